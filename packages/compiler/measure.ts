/** Prepares and measures text, and has the slide's geometry. */
export { curlApostrophes } from './src/text/curl-apostrophes.ts'
export { findFontFamily } from './src/text/measure/font-family.ts'
export type { WidthTable } from './src/text/measure/font-metrics.ts'
export { getFontVariant, opticalSizes } from './src/text/measure/font-metrics.ts'
export {
  body,
  bodyGap,
  caption,
  closingLine,
  code,
  columns,
  gaps,
  margin,
  padding,
  table,
  title,
} from './src/text/measure/geometry.ts'
export { countLines, getCharWidth, toTextRuns, weights } from './src/text/measure/text-metrics.ts'
export { RE_UNBREAKABLE_WORD } from './src/text/measure/text-metrics.ts'
export { default as builtInWidths } from './src/text/measure/widths.json' with { type: 'json' }
