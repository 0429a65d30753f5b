/** Unpacks a document and converts it to Markdown. Each converter loads on demand. */
export { COVERED_COMMENT } from './src/converters/covered-content.ts'
export type { ImportTarget } from './src/converters/import-target.ts'
export { SizeLimitError } from './src/converters/size-budget.ts'
export { MAX_UNPACKED_BYTES, unpack } from './src/converters/unpack.ts'
export { formatImportWarning } from './src/converters/warnings.ts'
export { isUneditedExport } from './src/pptx/checksum.ts'
