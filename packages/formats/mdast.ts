/** Builds and writes the Markdown of an imported document. */
export type { Mark, Span } from './src/converters/office/spans-to-markdown.ts'
export { groupAdjacent, toPhrasing } from './src/converters/office/spans-to-markdown.ts'
export { formatFrontmatter, serializeShown } from './src/converters/serialize-markdown.ts'
