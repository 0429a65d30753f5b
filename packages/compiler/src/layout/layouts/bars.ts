/** A two-column table as a bar chart. The lengths, in px, are those of bars.css. */
import type { TableRow } from 'mdast'
import type { Arrangement, SlideContent, SlideSpace } from './definition.ts'
import { measureContentWidths, toTextRuns } from '../../text/measure/text-metrics.ts'
import { readBarValues } from './bar-values.ts'
import { getFigureHeight, measureText } from './measure.ts'

export const BAR_ROWS = { min: 2, max: 6 }
const HEADER_HEIGHT = 34
const MAX_WIDTHS = { label: 340, value: 220, valueHeader: 480 }
const VALUE_SCALE = 1.15
const BOLD = 680

function measureCell({ children }: TableRow, column: number, size: number): number {
  return measureContentWidths(toTextRuns(children[column]?.children ?? [], size, BOLD)).max
}

/** An article's table stays a table unless its author asks, since it wasn't written for a slide. */
export function arrangeBars(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const { figure } = content
  if (figure?.type !== 'table' || !(space.isVerbatim || space.isRequested)) return undefined
  const [header, ...rows] = figure.children as [TableRow, ...TableRow[]]
  if (rows.length < BAR_ROWS.min || rows.length > BAR_ROWS.max) return undefined

  const { shares, isCertain } = readBarValues(figure, space.language)
  if (!shares || !(isCertain || space.isRequested)) return undefined

  if (measureCell(header, 0, 20) > MAX_WIDTHS.label || measureCell(header, 1, 20) > MAX_WIDTHS.valueHeader)
    return undefined
  const rowHeight = (getFigureHeight(content, space) - HEADER_HEIGHT) / rows.length
  const measureValues = (size: number) => Math.max(...rows.map(row => measureCell(row, 1, size * VALUE_SCALE)))
  const text = [26, 22, 20].find(
    size =>
      measureValues(size) <= MAX_WIDTHS.value &&
      rows.every(row => measureText(row.children[0]!.children, size, MAX_WIDTHS.label, 1.15, BOLD) + 12 <= rowHeight),
  )
  if (!text) return undefined
  return { sizes: { text }, props: { bars: { shares, valueWidth: Math.ceil(measureValues(text)) } } }
}
