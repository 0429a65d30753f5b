/** Rebuilds and checks `.drawing.svg` files, without a browser. */
export { normalizeDrawings } from './src/drawings/normalize-drawings.ts'
export { printPublicDrawing } from './src/drawings/print-public-drawing.ts'
export { isDrawingFile, resolveDrawing } from './src/drawings/resolve-drawing.ts'
