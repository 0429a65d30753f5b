/** The frames of an illustration, and their SVG. */
export type { IllustrationDefinition, IllustrationFrame, IllustrationPart } from './src/illustration/frame-parts.ts'
export { addCaptions, createPart, defineIllustration, moveParts, showBetween } from './src/illustration/frame-parts.ts'
export { IllustrationSvg } from './src/illustration/IllustrationSvg.ts'
