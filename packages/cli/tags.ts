/** Parses the tags of a hand-written slide. */
export { extractTemplate } from './src/build/deck/tags/extract-template.ts'
export type { Tag } from './src/build/deck/tags/parse-tags.ts'
export { parseTags } from './src/build/deck/tags/parse-tags.ts'
