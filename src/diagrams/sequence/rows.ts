import type { Head } from '../laid.ts'
import type { Columns } from './columns.ts'
import type { Participant, Row } from './read.ts'
import { isActor } from '../../components/symbols/symbols.ts'
import { drawHead, drawLines, drawSymbol, escape, nodeGroup, number, radius } from '../svg.ts'
import { weights, widthOf } from '../words.ts'
import { head, isSymbol } from './columns.ts'

/** A participant's box and its line down to `bottom`. */
export function drawParticipant(
  { id, symbol }: Participant,
  index: number,
  { type, edges, middles, heads, headHeight, top }: Columns,
  bottom: number,
): string {
  const shown = isSymbol(symbol) ? symbol : undefined
  const [x, width] = [middles[index]!, edges[index + 1]! - edges[index]! - 8]
  return nodeGroup(
    ['node', 'participant', ...(shown ? [shown] : [])],
    id,
    isActor(shown) ? shown : undefined,
    `<path class="life" d="M${number(x)} ${number(top + headHeight)}V${number(bottom)}"/>`
    + `<rect class="box" x="${number(x - width / 2)}" y="${number(top + 1)}" `
    + `width="${number(width)}" height="${number(headHeight - 1)}" rx="${radius}"/>`
    + `${shown ? drawSymbol(shown, x - head.symbol / 2, top + 6, head.symbol) : ''}`
    + `${drawLines(heads[index]!, x, top + (headHeight + (shown ? head.symbol : 0)) / 2, type, 'middle')}`,
  )
}

/** One message: its words above its arrow, on the side of whoever sends it. */
export function drawMessage(
  row: Row & { kind: 'message' },
  lines: string[],
  ids: string[],
  { type, width, middles }: Columns,
  y: number,
): string {
  const [start, end] = [middles[row.from]!, middles[row.to]!]
  const open = `<g class="edge${row.dashed ? ' dashed' : ''}" `
    + `data-from="${escape(ids[row.from]!)}" data-to="${escape(ids[row.to]!)}">`
  if (row.from === row.to) {
    const side = width - start > start ? 1 : -1
    const [top, out] = [y - type * 0.9, start + side * 22]
    const way = `M${number(start)} ${number(top)}H${number(out)}V${number(y)}H${number(start + side * 8)}`
    const tip = drawHead(row.heads[1], { x: start + side * 2, y }, { x: out, y })
    const middle = (top + y) / 2 - (lines.length - 1) * type * 0.1
    const words = drawLines(lines, out + side * 8, middle, type, side > 0 ? 'start' : 'end')
    return `${open}<path class="line" d="${way}"/>${tip}<g class="words">${words}</g></g>`
  }
  const right = end > start
  const [from, to] = right ? [start + 2, end - 2] : [start - 2, end + 2]
  const back = (head: Head) => head === 'arrow' ? (right ? 6 : -6) : 0
  const way = `M${number(from + back(row.heads[0]))} ${number(y)}H${number(to - back(row.heads[1]))}`
  const tips = drawHead(row.heads[0], { x: from, y }, { x: to, y })
    + drawHead(row.heads[1], { x: to, y }, { x: from, y })
  const above = y - type * (0.72 + (lines.length - 1) * 0.6)
  const words = drawLines(lines, start + (right ? 10 : -10), above, type, right ? 'start' : 'end')
  return `${open}<path class="line" d="${way}"/>${tips}<g class="words">${words}</g></g>`
}

/** A note's paper, between `y` and `height` below it. */
export function drawNote(
  row: Row & { kind: 'note' },
  lines: string[],
  { type: usual, edges, middles }: Columns,
  y: number,
  height: number,
): string {
  const type = usual * 0.9
  const own = Math.max(...lines.map(line => widthOf(line, type, weights.words))) + 18
  const middle = (middles[row.from]! + middles[row.to]!) / 2
  const width
    = row.side === 'over' && row.to > row.from ? Math.max(own, edges[row.to + 1]! - edges[row.from]! - 24) : own
  const x = row.side === 'over' ? middle - width / 2 : row.side === 'left' ? middle - 10 - width : middle + 10
  return `<g class="note" font-size="${number(type)}"><rect class="paper" x="${number(x)}" `
    + `y="${number(y + usual * 0.25)}" width="${number(width)}" height="${number(height - usual * 0.45)}" `
    + `rx="3"/>${drawLines(lines, x + width / 2, y + height / 2 + usual * 0.02, type, 'middle')}</g>`
}
