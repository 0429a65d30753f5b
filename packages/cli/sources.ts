/** Reads an article, its includes and the talk's captions. */
export { createTextLookup } from './src/build/deck/include-lookup.ts'
export { readSource } from './src/build/deck/read-source.ts'
export { createSiteResolver } from './src/build/deck/resolve-site-generator-paths.ts'
export type { CompiledSource } from './src/build/deck/types.ts'
export { findTalkCaptions } from './src/slidev/borrow-captions.ts'
