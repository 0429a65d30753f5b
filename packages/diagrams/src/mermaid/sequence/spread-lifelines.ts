import type { SequenceColumns } from './column-layout.ts'
import type { SequenceRow } from './parse.ts'
import { FONT_WEIGHTS, measureLabel } from '../text-metrics.ts'
import { getRowHeight, measureStagedHeader, wrapRowText } from './column-layout.ts'

/** Space in px between a box and the drawing's edge. */
const MARGIN = 4
/** The most that a note adds to its text's width, in px. */
const NOTE_PADDING = 30

/** How far a note on one lifeline reaches towards the drawing's edge, in px. */
function measureOverhang(row: SequenceRow, columns: SequenceColumns): number {
  if (row.kind !== 'note' || row.to > row.from || row.side === (row.from === 0 ? 'right' : 'left')) return 0

  const widths = wrapRowText(row, columns).map(line => measureLabel(line, columns.fontSize, FONT_WEIGHTS.words))
  const width = Math.max(0, ...widths) + NOTE_PADDING
  return row.side === 'over' ? width / 2 : width
}

/** Moves two lifelines towards the stage's edges, if that saves a line of text. More of them already fill the stage. */
export function spreadLifelines(rows: SequenceRow[], columns: SequenceColumns): SequenceColumns {
  if (columns.centres.length !== 2 || columns.spacing === undefined) return columns

  const [left, right] = columns.centres as [number, number]
  const overhang = Math.max(measureStagedHeader(columns) / 2, ...rows.map(row => measureOverhang(row, columns)))
  const shift = Math.max(0, Math.min(left, columns.width - right) - overhang - MARGIN)
  const spread = { ...columns, centres: [left - shift, right + shift] }

  const savings = rows.map(row => getRowHeight(row, columns) - getRowHeight(row, spread))
  return savings.some(height => height > 0) && savings.every(height => height >= 0) ? spread : columns
}
