/** Reads an article, its includes and the talk's captions. */
export { createTextLookup } from './src/deck/include-lookup.ts'
export { readSource } from './src/deck/read-source.ts'
export { createSiteResolver } from './src/deck/resolve-site-generator-paths.ts'
export { findTalkCaptions } from './src/slidev/borrow-captions.ts'
