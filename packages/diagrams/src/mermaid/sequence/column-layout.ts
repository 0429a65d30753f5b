import type { SymbolName } from '../../symbols.ts'
import type { Sequence, SequenceRow } from './parse.ts'
import { symbols } from '../../symbols.ts'
import { DIAGRAM_BOX } from '../svg-utils.ts'
import { FONT_WEIGHTS, measureLabel, wrapText } from '../text-metrics.ts'

/** Sizes in em: line height, and the spacing around messages, notes and frame labels. */
const em = { line: 1.22, message: 0.55, self: 1.3, note: 0.9, name: 1.7, ends: 0.5 }
/** Room for notes beside the outer columns, and the maximum column width, in px. */
const margin = 60
const MAX_COLUMN_WIDTH = 300
export const head = { padding: 9, symbol: 22 }

/** Column positions for one font size. */
export interface SequenceColumns {
  fontSize: number
  width: number
  edges: number[]
  centres: number[]
  headerLines: string[][]
  headerHeight: number
  top: number
  /** On the stage: the height added to each message. */
  spacing?: number
}

export function isSymbol(name: string | undefined): name is SymbolName {
  return name !== undefined && name in symbols
}

/** Gives columns equal widths unless a name needs more. `maxWidth` is the total, in px. */
export function layOutColumns(
  { participants, rows }: Sequence,
  type: number,
  maxWidth: number = DIAGRAM_BOX.width,
  maxColumnWidth = MAX_COLUMN_WIDTH,
): SequenceColumns {
  const hasSideNote = (side: 'left' | 'right', participant: number) =>
    rows.some(row => row.kind === 'note' && row.side === side && row.from === participant)
  const [left, right] = [
    hasSideNote('left', 0) ? margin : 0,
    hasSideNote('right', participants.length - 1) ? margin : 0,
  ]
  const room = Math.min(maxWidth - left - right, participants.length * maxColumnWidth)
  const natural = participants.map(
    ({ text }) =>
      Math.max(
        40,
        ...wrapText(text, type, FONT_WEIGHTS.box, Infinity).map(line => measureLabel(line, type, FONT_WEIGHTS.box)),
      ) +
      2 * head.padding +
      8,
  )
  let even = room / participants.length
  // Wide names take the space that narrow ones don't need.
  const narrow = natural.filter(width => width < even)
  if (natural.some(width => width > even) && narrow.length > 0)
    even = (room - narrow.reduce((sum, width) => sum + width, 0)) / (natural.length - narrow.length)
  const shares = natural.map(width =>
    natural.every(other => other <= room / natural.length) ? room / natural.length : Math.min(width, even),
  )
  const spare = (room - shares.reduce((sum, width) => sum + width, 0)) / shares.length
  const edges = shares.reduce((out, width) => [...out, out.at(-1)! + width + spare], [left])
  const heads = participants.map(({ text }, i) =>
    wrapText(text, type, FONT_WEIGHTS.box, edges[i + 1]! - edges[i]! - 8 - 2 * head.padding),
  )
  const headHeight =
    Math.max(
      ...heads.map((lines, i) => lines.length * type * em.line + (isSymbol(participants[i]!.symbol) ? head.symbol : 0)),
    ) +
    2 * head.padding
  return {
    fontSize: type,
    width: edges.at(-1)! + right,
    edges,
    centres: shares.map((_, i) => (edges[i]! + edges[i + 1]!) / 2),
    headerLines: heads,
    headerHeight: headHeight,
    top: participants.some(({ box }) => box?.name) ? type * 1.6 : 0,
  }
}

/** The width of the participants' boxes on the stage, unless a column is narrower. */
export function measureStagedHeader({
  headerLines,
  fontSize,
}: Pick<SequenceColumns, 'headerLines' | 'fontSize'>): number {
  return Math.max(220, ...headerLines.flat().map(line => measureLabel(line, fontSize, FONT_WEIGHTS.bold) + 32))
}

/** Wraps a row's text. A message wraps at its arrow's length, and may overhang a short arrow. */
export function wrapRowText(
  row: SequenceRow,
  { fontSize: type, width, edges, centres: middles, spacing }: SequenceColumns,
): string[] {
  if (row.kind === 'message') {
    const [start, end] = [middles[row.from]!, middles[row.to]!]
    const free = end >= start ? width - start : start
    return wrapText(
      row.text,
      type,
      FONT_WEIGHTS.words,
      row.from === row.to
        ? Math.max(width - start, start) - (spacing === undefined ? 34 : 50)
        : Math.min(free - 8, Math.max(Math.abs(end - start) - 20, 190)),
    )
  }
  if (row.kind === 'note') {
    const room =
      row.side === 'over'
        ? edges[row.to + 1]! - edges[row.from]!
        : row.side === 'left'
          ? middles[row.from]! - (middles[row.from - 1] ?? 0)
          : (middles[row.from + 1] ?? width) - middles[row.from]!
    return wrapText(row.text, type * 0.9, FONT_WEIGHTS.words, room - 30)
  }
  return []
}

/** A row's height, in px. */
export function getRowHeight(row: SequenceRow, columns: SequenceColumns): number {
  const { fontSize: type } = columns
  switch (row.kind) {
    case 'message':
      return (
        (columns.spacing ?? 0) +
        type * (wrapRowText(row, columns).length * em.line + (row.from === row.to ? em.self - em.line / 2 : em.message))
      )
    case 'note':
      return type * (wrapRowText(row, columns).length * 0.9 * em.line + em.note)
    case 'opens':
    case 'goes-on':
      return type * em.name
    case 'ends':
      return type * em.ends
    default:
      return 0
  }
}
