/** Splits a diagram into steps and shows them on its SVG. Doesn't load Mermaid. */
export type { Highlight, ParsedDiagram, UnfoldAnimation } from './src/animation-types.ts'
export { getFirstNodeId } from './src/animation-types.ts'
export { BLOCK_CLOSERS, createUnfoldAnimation, groupMovesByLine } from './src/build-animation-steps.ts'
export { showStep } from './src/show-step.ts'
export { parseSizeError } from './src/size-limit.ts'
export { restoreElements, storeElements } from './src/stored-elements.ts'
export type { Decoration, DiagramElements } from './src/svg-elements.ts'
