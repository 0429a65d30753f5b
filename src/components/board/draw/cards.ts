import type { Amounts, Card } from '../../../scenes/board-parts.ts'
import type { Piece } from './drawing.ts'
import type { Said } from './said.ts'
import type { Box, Shape } from './shapes.ts'
import { piece } from './drawing.ts'
import { widthOf } from './letters.ts'
import { box, edge, hueOf, ink, paper, path, raised, soft, words } from './shapes.ts'

const pad = 10
const tagPad = 13
/** Of the sign ≠ before a value. */
const unequalWidth = 20
/** What shows that a card lies on others, px to the right for each. */
const pile = 4

/** Heights of a card: kind, name and field below each other, or kind and name in one line. */
export const cardHeight = { tall: 82, flat: 54 } as const

/** Width that a card needs for its words, px. */
export function cardWidth({ kind, name, field, also, says }: Said<Card>, isFlat: boolean): number {
  if (says) {
    return (
      Math.ceil(
        Math.max(widthOf(`${kind} ${name}`, 18, 700), ...shownOf(says, isFlat).map(text => widthOf(text, 18, 700))),
      )
      + 2 * pad
      + 2 * pile
    )
  }
  const head = isFlat
    ? [widthOf(kind, 18, 500) + 7 + widthOf(name, 18, 700)]
    : [widthOf(kind, 18, 500), widthOf(name, 19, 700)]
  // A second value stands nearer to the card's edge.
  const foot = (field ? widthOf(field, 18, 700) : 0)
    + (also ? widthOf(also.text) + tagPad + (field ? 7 : -10) + (also.differs ? unequalWidth : 0) : 0)
  return Math.ceil(Math.max(...head, foot)) + 2 * pad
}

/** As much smaller as the words of a low card may be set where there is no more room. */
const tight = 0.89

/** What a low card of this width can do with, px. */
export function leastWidth(width: number): number {
  return Math.ceil((width - 2 * pad) * tight) + pad
}

/** A stack tells what most of its cards say, and last what has changed. */
function shownOf(says: readonly string[], isFlat: boolean): string[] {
  return isFlat || says.length < 2 ? says.slice(-1) : [says[0]!, says.at(-1)!]
}

/** Cards of one kind for which there is no room side by side: how many they are, and what they say. */
function stack({ id, kind, name, says = [], by }: Said<Card>, { x, y, w, h }: Box, isFlat: boolean): Piece {
  const top = { x, y, w: w - 2 * pile, h }
  const edges = [2, 1].map(at =>
    box(x + at * pile, y + at * 3, top.w, h - at * 6, { fill: paper, stroke: edge, width: 1 }))
  const lines = shownOf(says, isFlat)
  const base = y + h - (isFlat ? 7.5 : 9)
  return piece(id, { x, y, w, h }, [
    ...edges,
    box(x, y, top.w, h, { fill: paper, stroke: by ? hueOf(by) : edge, width: by ? 3 : 1 }),
    ...(by ? [band(top, isFlat ? 26 : 30, hueOf(by))] : []),
    words(x + pad, y + 21, kind, { fill: soft }),
    words(x + pad + widthOf(`${kind} `, 18, 500), y + 21, name, { weight: 700 }),
    ...lines.map((line, at) => {
      const isLast = at === lines.length - 1
      return words(x + pad, isLast ? base : base - 27, line, {
        fill: by && isLast ? hueOf(by, 'on') : soft,
        weight: by && isLast ? 700 : 500,
      })
    }),
  ])
}

/** The rounded lower part of a box: the band in which the changed field stands. */
function band({ x, y, w, h }: Box, height: number, fill: string): Shape {
  const r = 8
  const top = y + h - height
  return path(`M${x} ${top}h${w}v${height - r}a${r} ${r} 0 0 1 ${-r} ${r}h${2 * r - w}a${r} ${r} 0 0 1 ${-r} ${-r}z`, {
    fill,
  })
}

/** Room for what a pod asks for, beside its card. */
export const asksWidth = 220

/** What a pod asks for, as blocks on the nodes' scale: its card's tag. */
function asked({ cpu, memory = 0 }: Amounts, { x, y, h }: Box, unit: number): Shape[] {
  const middle = y + h / 2
  const bar = Math.max(8, memory * unit / 2)
  return [
    box(x - 12, y + 4, asksWidth + 12, h - 8, { fill: paper, stroke: edge, width: 1 }),
    box(x + 9, middle - cpu * unit / 2 + 1, 138, cpu * unit - 2, { r: 3, fill: paper, stroke: ink, width: 2 }),
    words(x + 78, middle + 6.5, `${cpu} CPU`, { anchor: 'middle', weight: 650 }),
    ...(memory
      ? [
          box(x + 158, y + h - 10 - bar, 50, bar, { r: 2, fill: paper, stroke: ink, width: 2 }),
          words(x + 183, y + h - 16 - bar, `${memory} GiB`, { anchor: 'middle', weight: 650 }),
        ]
      : []),
  ]
}

/** As large as a text may be set in a card of this width, px: the last row reads what is short without effort. */
function sizeFor(text: string, weight: number, width: number, most: number): number {
  return Math.max(18, Math.min(most, Math.floor(18 * (width - 2 * pad) / widthOf(text, 18, weight))))
}

/**
 * Where a low card's field begins, and its size, px: in a row of many on a phone, a long word takes all of its card.
 */
function fittingIn(field: string, weight: number, width: number): [left: number, size: number] {
  const length = widthOf(field, 18, weight)
  return length > width - 2 * pad + 1 ? [pad / 2, Math.max(16, Math.floor(18 * (width - pad) / length))] : [pad, 18]
}

/** A card that has no part in the step: its name and what it says, in grey, without a card's edge. */
function idle({ id, kind, name, field, also }: Said<Card>, place: Box, isFlat: boolean): Piece {
  const { x, y, w, h } = place
  const says = field || also?.text || ''
  const [left, size] = isFlat ? fittingIn(says, 500, w) : [pad, 18]
  return piece(id, place, [
    words(x + pad, isFlat ? y + 21 : y + 45, isFlat && kind === 'Pod' ? `${kind} ${name}` : name, {
      weight: 600,
      fill: soft,
      size: isFlat ? 18 : sizeFor(name, 700, w, 24),
    }),
    ...(says
      ? [words(x + left, isFlat ? y + h - 7.5 : y + h - 9, says, { fill: soft, ...(size !== 18 && { size }) })]
      : []),
  ])
}

/**
 * An object on the board:
 * kind, name, and the one field that matters, which is a band in the writer's colour when it has just changed.
 */
export function card(card: Said<Card>, whole: Box, isFlat: boolean, { unit = 0, isIdle = false } = {}): Piece {
  if (card.says)
    return stack(card, whole, isFlat)
  if (isIdle)
    return idle(card, whole, isFlat)
  const place = card.asks ? { ...whole, w: whole.w - asksWidth } : whole
  const { x, y, w, h } = place
  const { kind, name, field, also, state, by } = card
  const isLeaving = state === 'deleting'
  const bandHeight = isFlat ? 26 : 30
  const base = y + h - (isFlat ? 7.5 : 9)
  // Where a field and a second value have no room side by side, they stand below each other, and the name moves up.
  const isStacked = !isFlat
    && field !== undefined
    && field !== ''
    && also !== undefined
    && widthOf(field, 18, 700) + widthOf(also.text) + tagPad + pad + 9 > w
  const isOneLine = isFlat || isStacked
  const nameX = isOneLine ? x + pad + widthOf(kind, 18, 500) + 7 : x + pad
  const colour = by ? hueOf(by, 'on') : soft
  const weight = by ? 700 : 500
  const [left, size]
    = isFlat && !also ? fittingIn(field ?? '', weight, w) : [pad, also ? 18 : sizeFor(field ?? '', weight, w, 21)]
  const shapes: Shape[] = [
    ...(card.asks ? asked(card.asks, { ...place, x: x + w }, unit) : []),
    box(x, y, w, h, { fill: isLeaving ? raised : paper, stroke: by ? hueOf(by) : edge, width: by ? 3 : 1 }),
    ...(by ? [band(place, bandHeight, hueOf(by))] : []),
    words(x + pad, y + (isOneLine ? 21 : 20), kind, { fill: soft }),
    words(nameX, y + (isOneLine ? 21 : 45), name, {
      weight: 700,
      size: isOneLine ? 18 : sizeFor(name, 700, w, 24),
      fill: isLeaving ? soft : ink,
      ...(isLeaving && name.length > 1 && { struck: true }),
    }),
    ...(field ? [words(x + left, base, field, { fill: colour, weight, ...(size !== 18 && { size }) })] : []),
  ]
  if (also) {
    const tag = widthOf(also.text) + tagPad
    // Alone in its row it stands at the left, like a field.
    const left = field && !isStacked ? x + w - tag - 5 : x + 5
    const line = isStacked ? base - 28 : base
    const fill = also.named || also.differs ? ink : isStacked ? soft : colour
    if (also.named) {
      shapes.push(
        box(left, line - 18.5, tag, 24, { r: 6, fill: paper, stroke: by && !isStacked ? paper : ink, width: 2 }),
      )
    }
    // No font of ours has the sign ≠.
    if (also.differs)
      shapes.push(path(`M${left - 15} ${line - 9}h13m0 6h-13m3 6l7 -18`, { stroke: ink, width: 2.5 }))
    shapes.push(
      words(left + tag / 2, line, also.text, {
        anchor: 'middle',
        fill,
        weight: also.named || also.differs ? 650 : 500,
      }),
    )
  }
  return piece(card.id, whole, shapes)
}
