/** Writes the cleaned article of a web page as Markdown. */
export { isInvisibleOn } from './src/converters/colours.ts'
export { convertWebArticle } from './src/converters/html-article.ts'
export type { Formula } from './src/converters/html-marks.ts'
export { createFormulaMark, RE_MARK, UNKNOWN_MARK } from './src/converters/html-marks.ts'
