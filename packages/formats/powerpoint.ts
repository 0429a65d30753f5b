export type { FigurePages } from './src/converters/powerpoint/figures/create-figure-deck.ts'
export { createFigureDeck } from './src/converters/powerpoint/figures/create-figure-deck.ts'
export type { Figure } from './src/converters/powerpoint/figures/types.ts'
export type { Presentation } from './src/converters/powerpoint/types.ts'
