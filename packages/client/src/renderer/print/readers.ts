/** What exports run inside the print view. It is loaded on demand, also into Slidev's. */
export { addAnswerPages } from '../../../../formats/src/pptx/dom/add-answer-pages.ts'
export { convertNotesToText, readSlide, readTheme } from '../../../../formats/src/pptx/dom/read-slide.ts'
export { createStandaloneHtml } from '../standalone/create-standalone-html.ts'
export { collectStyles, fetchDataUrl, inlineMedia } from '../standalone/inline-assets.ts'
