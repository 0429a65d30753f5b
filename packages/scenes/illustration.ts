/** The frames of an illustration, and their SVG. */
export type { IllustrationFrame, IllustrationPart } from './src/illustration/frame-parts.ts'
export { addCaptions, createPart, moveParts } from './src/illustration/frame-parts.ts'
export { IllustrationSvg } from './src/illustration/IllustrationSvg.ts'
