/** Rebuilds and checks `.drawing.svg` files, without a browser. */
export { isElement, isText } from './src/drawings/parse-svg.ts'
export { isDrawingFile, resolveDrawing } from './src/drawings/resolve-drawing.ts'
