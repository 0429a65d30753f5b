/** Line breaking for drawings. Browsers load it too. */
export { fillLines, splitToFit, wrapPieces } from './src/line-breaking.ts'
