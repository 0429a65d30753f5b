/** Reads a PowerPoint file for `podium import`. */
export type { ConvertedSlide } from './src/converters/powerpoint/convert-slide.ts'
export { convertSlide } from './src/converters/powerpoint/convert-slide.ts'
export type { FigurePages } from './src/converters/powerpoint/figures/create-figure-deck.ts'
export { createFigureDeck } from './src/converters/powerpoint/figures/create-figure-deck.ts'
export type { Figure } from './src/converters/powerpoint/figures/types.ts'
export { readPresentation, readSlide } from './src/converters/powerpoint/read-presentation.ts'
export type { Presentation, Thumbnail } from './src/converters/powerpoint/types.ts'
export { listFigures, writeMarkdown } from './src/converters/powerpoint/write-markdown.ts'
