/** Reads rendered slides, as the input of `pptx.ts`. */
export { addAnswerPages } from './src/pptx/dom/add-answer-pages.ts'
export { convertNotesToText } from './src/pptx/dom/convert-notes-to-text.ts'
export type { ImageRegion } from './src/pptx/dom/read-slide.ts'
export { readSlide, readTheme } from './src/pptx/dom/read-slide.ts'
export { HIDE_CONTENT_CSS, HIDE_TEXT_CSS } from './src/pptx/hide-css.ts'
export { ANSWER_SUFFIX, listPageNotes, splitNotes } from './src/pptx/split-notes.ts'
export { removeInvalidXml } from './src/pptx/text-xml.ts'
export type { Box, MediaFile, PptxSlide, PptxTheme, Shape } from './src/pptx/types.ts'
