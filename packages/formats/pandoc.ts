/** Prepares a document for Pandoc, and adapts its Markdown. */
export { adaptPandocMarkdown, convertEmbeddedPdfs } from './src/converters/adapt-pandoc-markdown.ts'
export { convertFrames } from './src/converters/beamer/convert-frames.ts'
export { isBeamer } from './src/converters/beamer/rewrite-frames.ts'
export { markAsCovered } from './src/converters/covered-content.ts'
export { prepareLatex } from './src/converters/prepare-latex.ts'
export { prepareOpenDocument } from './src/converters/prepare-open-document.ts'
export { prepareRichText } from './src/converters/prepare-rich-text.ts'
