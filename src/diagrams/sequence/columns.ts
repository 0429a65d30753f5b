import type { SymbolName } from '../../components/symbols/symbols.ts'
import type { Row, Sequence } from './read.ts'
import { symbols } from '../../components/symbols/symbols.ts'
import { frame } from '../svg.ts'
import { inLines, weights, widthOf } from '../words.ts'

/** Sizes in em of the words: of a line, and of the air around a message, a note and a frame's name. */
const em = { line: 1.22, message: 0.55, self: 1.3, note: 0.9, name: 1.7, ends: 0.5 }
/** Room in px for notes beside the outermost columns, and the widest column. */
const margin = 60
const widest = 300
export const head = { padding: 9, symbol: 22 }

/** Where the columns stand at a size of type. */
export interface Columns {
  type: number
  width: number
  edges: number[]
  middles: number[]
  heads: string[][]
  headHeight: number
  top: number
}

export function isSymbol(name: string | undefined): name is SymbolName {
  return name !== undefined && name in symbols
}

/**
 * Columns as wide as one another, or, where a name needs more, as wide as their names. `most`: px that all may have.
 */
export function columnsOf({ participants, rows }: Sequence, type: number, most: number = frame.width): Columns {
  const beside = (side: 'left' | 'right', who: number) =>
    rows.some(row => row.kind === 'note' && row.side === side && row.from === who)
  const [left, right] = [beside('left', 0) ? margin : 0, beside('right', participants.length - 1) ? margin : 0]
  const room = Math.min(most - left - right, participants.length * widest)
  const natural = participants.map(
    ({ text }) =>
      Math.max(40, ...inLines(text, type, weights.box, Infinity).map(line => widthOf(line, type, weights.box)))
      + 2 * head.padding
      + 8,
  )
  let even = room / participants.length
  // Wide names take what narrow ones leave.
  const narrow = natural.filter(width => width < even)
  if (natural.some(width => width > even) && narrow.length > 0)
    even = (room - narrow.reduce((sum, width) => sum + width, 0)) / (natural.length - narrow.length)
  const shares = natural.map(width =>
    natural.every(other => other <= room / natural.length) ? room / natural.length : Math.min(width, even))
  const spare = (room - shares.reduce((sum, width) => sum + width, 0)) / shares.length
  const edges = shares.reduce((out, width) => [...out, out.at(-1)! + width + spare], [left])
  const heads = participants.map(({ text }, i) =>
    inLines(text, type, weights.box, edges[i + 1]! - edges[i]! - 8 - 2 * head.padding))
  const headHeight
    = Math.max(
      ...heads.map((lines, i) => lines.length * type * em.line + (isSymbol(participants[i]!.symbol) ? head.symbol : 0)),
    )
    + 2 * head.padding
  return {
    type,
    width: edges.at(-1)! + right,
    edges,
    middles: shares.map((_, i) => (edges[i]! + edges[i + 1]!) / 2),
    heads,
    headHeight,
    top: participants.some(({ box }) => box) ? type * 1.6 : 0,
  }
}

/** A row's words in lines: a message's as wide as its arrow or, where that is short, some way beyond it. */
export function linesOf(row: Row, { type, width, edges, middles }: Columns): string[] {
  if (row.kind === 'message') {
    const [start, end] = [middles[row.from]!, middles[row.to]!]
    const free = end >= start ? width - start : start
    return inLines(
      row.text,
      type,
      weights.words,
      row.from === row.to
        ? Math.max(width - start, start) - 34
        : Math.min(free - 8, Math.max(Math.abs(end - start) - 20, 190)),
    )
  }
  if (row.kind === 'note') {
    const room = row.side === 'over'
      ? edges[row.to + 1]! - edges[row.from]!
      : row.side === 'left'
        ? middles[row.from]! - (middles[row.from - 1] ?? 0)
        : (middles[row.from + 1] ?? width) - middles[row.from]!
    return inLines(row.text, type * 0.9, weights.words, room - 30)
  }
  return []
}

/** A row's height, in px. */
export function heightOf(row: Row, columns: Columns): number {
  const { type } = columns
  switch (row.kind) {
    case 'message':
      return (
        type * (linesOf(row, columns).length * em.line + (row.from === row.to ? em.self - em.line / 2 : em.message))
      )
    case 'note':
      return type * (linesOf(row, columns).length * 0.9 * em.line + em.note)
    case 'opens':
    case 'goes-on':
      return type * em.name
    case 'ends':
      return type * em.ends
    default:
      return 0
  }
}
