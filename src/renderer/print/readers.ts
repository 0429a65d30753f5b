/** What exports run inside the print view. It is loaded on demand, also into Slidev's. */
export { addAnswerPages } from '../../pptx/dom/add-answer-pages.ts'
export { convertNotesToText, readSlide, readTheme } from '../../pptx/dom/read-slide.ts'
export { createStandaloneHtml } from '../standalone/create-standalone-html.ts'
export { collectStyles, fetchDataUrl, inlineMedia } from '../standalone/inline-assets.ts'
