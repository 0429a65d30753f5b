/** Writes rendered slides as one HTML file. */
export { createStandaloneHtml, GENERATOR_TAG } from './src/renderer/standalone/create-standalone-html.ts'
export { collectStyles, inlineMedia, toDataUrl } from './src/renderer/standalone/inline-assets.ts'
