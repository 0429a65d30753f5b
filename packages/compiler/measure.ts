/** Text measurement and slide geometry. */
export { findFontFamily } from './src/measure/font-family.ts'
export type { WidthTable } from './src/measure/font-metrics.ts'
export { getFontVariant, opticalSizes } from './src/measure/font-metrics.ts'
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
} from './src/measure/geometry.ts'
export { countLines, getCharWidth, toTextRuns, weights } from './src/measure/text-metrics.ts'
export { RE_UNBREAKABLE_WORD } from './src/measure/text-metrics.ts'
export { default as builtInWidths } from './src/measure/widths.json' with { type: 'json' }
