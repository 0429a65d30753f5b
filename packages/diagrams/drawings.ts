/** Rebuilds and checks `.drawing.svg` files, without a browser. */
export { listMissingParts } from './src/drawings/list-missing-parts.ts'
export { mergeParts } from './src/drawings/merge-parts.ts'
export { normalizeDrawings } from './src/drawings/normalize-drawings.ts'
export { printPublicDrawings } from './src/drawings/print-public-drawing.ts'
export { resolveDrawing } from './src/drawings/resolve-drawing.ts'
