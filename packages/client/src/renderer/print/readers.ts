/** What exports run inside the print view. It is loaded on demand, also into Slidev's. */
export { addAnswerPages, convertNotesToText, getSlideKind, readSlide, readTheme } from '#formats/read-slides'
export { createStandaloneHtml } from '../standalone/create-standalone-html.ts'
export { collectStyles, fetchDataUrl, inlineMedia } from '../standalone/inline-assets.ts'
