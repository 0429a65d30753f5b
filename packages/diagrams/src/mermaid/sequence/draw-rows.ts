import type { ArrowHead } from '../layout-types.ts'
import type { SequenceColumns } from './column-layout.ts'
import type { Participant, SequenceRow } from './parse.ts'
import { escapeHtml } from '#base/html'
import { isActor } from '../../symbols.ts'
import { createNodeGroup, drawHead, drawLines, drawSymbol, formatNumber, radius } from '../svg-utils.ts'
import { FONT_WEIGHTS, measureLabel } from '../text-metrics.ts'
import { head, isSymbol, measureStagedHeader } from './column-layout.ts'

/** Draws a participant's box and its lifeline down to `bottom`. */
export function drawParticipant(
  { id, symbol }: Participant,
  index: number,
  {
    fontSize: type,
    edges,
    centres: middles,
    headerLines: heads,
    headerHeight: headHeight,
    top,
    spacing,
  }: SequenceColumns,
  bottom: number,
): string {
  const shown = isSymbol(symbol) ? symbol : undefined
  const x = middles[index]!
  const stagedWidth = measureStagedHeader({ headerLines: heads, fontSize: type })
  const isStaged = spacing !== undefined
  const width = Math.min(edges[index + 1]! - edges[index]! - 8, isStaged ? stagedWidth : Infinity)
  return createNodeGroup(
    ['node', 'participant', ...(shown ? [shown] : [])],
    id,
    isActor(shown) ? shown : undefined,
    `<path class="life" d="M${formatNumber(x)} ${formatNumber(top + headHeight)}V${formatNumber(bottom)}"/>` +
      `<rect class="box" x="${formatNumber(x - width / 2)}" y="${formatNumber(top + 1)}" ` +
      `width="${formatNumber(width)}" height="${formatNumber(headHeight - 1)}" rx="${isStaged ? 12 : radius}"/>` +
      `${shown ? drawSymbol(shown, x - head.symbol / 2, top + 6, head.symbol) : ''}` +
      `${drawLines(heads[index]!, x, top + (headHeight + (shown ? head.symbol : 0)) / 2, type, 'middle')}`,
  )
}

/** Draws a message with its label above the arrow: on the sender's side, or centred on the stage if it fits. */
export function drawMessage(
  row: SequenceRow & { kind: 'message' },
  lines: string[],
  ids: string[],
  { fontSize: type, width, centres: middles, spacing }: SequenceColumns,
  y: number,
): string {
  const scale = spacing === undefined ? 1 : Math.min(1.75, type / 12)
  const look = row.isFocused ? ' focused' : row.heads.includes('cross') ? ' bad' : ''
  const [start, end] = [middles[row.from]!, middles[row.to]!]
  const open =
    `<g class="edge${look}${row.dashed ? ' dashed' : ''}" ` +
    `data-from="${escapeHtml(ids[row.from]!)}" data-to="${escapeHtml(ids[row.to]!)}">`
  if (row.from === row.to) {
    const side = width - start > start ? 1 : -1
    const [top, out] = [y - type * 0.9, start + side * 22 * scale]
    const pathData = `M${formatNumber(start)} ${formatNumber(top)}H${formatNumber(out)}V${formatNumber(y)}H${formatNumber(start + side * 8 * scale)}`
    const tip = drawHead(row.heads[1], { x: start + side * 2, y }, { x: out, y }, scale)
    const middle = (top + y) / 2 - (lines.length - 1) * type * 0.1
    const label = drawLines(lines, out + side * 8, middle, type, side > 0 ? 'start' : 'end')
    return `${open}<path class="line" d="${pathData}"/>${tip}<g class="words">${label}</g></g>`
  }
  const right = end > start
  const [from, to] = right ? [start + 2, end - 2] : [start - 2, end + 2]
  const getHeadInset = (head: ArrowHead) =>
    (head === 'arrow' ? 6 : head === 'cross' ? 14 : 0) * (right ? scale : -scale)
  const pathData = `M${formatNumber(from + getHeadInset(row.heads[0]))} ${formatNumber(y)}H${formatNumber(to - getHeadInset(row.heads[1]))}`
  const tips =
    drawHead(row.heads[0], { x: from, y }, { x: to, y }, scale) +
    drawHead(row.heads[1], { x: to, y }, { x: from, y }, scale)
  const above = y - type * (0.72 + (lines.length - 1) * 0.6)
  const isCentred =
    spacing !== undefined &&
    lines.every(line => measureLabel(line, type, FONT_WEIGHTS.words) < Math.abs(end - start) - 16)
  const label = isCentred
    ? drawLines(lines, (start + end) / 2, above - 2, type, 'middle')
    : drawLines(lines, start + (right ? 10 : -10), above, type, right ? 'start' : 'end')
  return `${open}<path class="line" d="${pathData}"/>${tips}<g class="words">${label}</g></g>`
}

/** Draws a note from `y` to `y + height`. */
export function drawNote(
  row: SequenceRow & { kind: 'note' },
  lines: string[],
  { fontSize: baseSize, edges, centres: middles }: SequenceColumns,
  y: number,
  height: number,
): string {
  const type = baseSize * 0.9
  const textWidth = Math.max(...lines.map(line => measureLabel(line, type, FONT_WEIGHTS.words))) + 18
  const middle = (middles[row.from]! + middles[row.to]!) / 2
  const width =
    row.side === 'over' && row.to > row.from
      ? Math.max(textWidth, edges[row.to + 1]! - edges[row.from]! - 24)
      : textWidth
  const x = row.side === 'over' ? middle - width / 2 : row.side === 'left' ? middle - 10 - width : middle + 10
  return (
    `<g class="note" font-size="${formatNumber(type)}"><rect class="paper" x="${formatNumber(x)}" ` +
    `y="${formatNumber(y + baseSize * 0.25)}" width="${formatNumber(width)}" height="${formatNumber(height - baseSize * 0.45)}" ` +
    `rx="3"/>${drawLines(lines, x + width / 2, y + height / 2 + baseSize * 0.02, type, 'middle')}</g>`
  )
}
