import type { Amounts, Card } from '../../scenes/frame-parts.ts'
import type { Piece } from './drawing-pieces.ts'
import type { Localized } from './localize.ts'
import type { Box, Shape } from './shapes.ts'
import { createPiece } from './drawing-pieces.ts'
import { createPath, createRect, createText, edge, getColour, ink, paper, raised, soft } from './shapes.ts'
import { measureText } from './text-metrics.ts'

const pad = 10
const tagPad = 13
/** Width of the ≠ sign before a value. */
const unequalWidth = 20
/** Horizontal offset of each card in a stack, in px. */
const STACK_OFFSET = 4

/** A tall card has kind, name and field on separate lines. A flat one has kind and name on one. */
export const cardHeight = { tall: 82, flat: 54 } as const

/** In px. */
export function getCardWidth({ kind, name, field, also, label }: Localized<Card>, isFlat: boolean): number {
  if (label) {
    return (
      Math.ceil(
        Math.max(
          measureText(`${kind} ${name}`, 18, 700),
          ...selectStackLines(label, isFlat).map(text => measureText(text, 18, 700)),
        ),
      ) +
      2 * pad +
      2 * STACK_OFFSET
    )
  }
  const head = isFlat
    ? [measureText(kind, 18, 500) + 7 + measureText(name, 18, 700)]
    : [measureText(kind, 18, 500), measureText(name, 19, 700)]
  // A second value sits closer to the card's edge.
  const foot =
    (field ? measureText(field, 18, 700) : 0) +
    (also ? measureText(also.text) + tagPad + (field ? 7 : -10) + (also.differs ? unequalWidth : 0) : 0)
  return Math.ceil(Math.max(...head, foot)) + 2 * pad
}

/** How far a flat card's text may shrink when room is short. */
const MIN_TEXT_SCALE = 0.89

/** Minimum width of a flat card, in px. */
export function getMinCardWidth(width: number): number {
  return Math.ceil((width - 2 * pad) * MIN_TEXT_SCALE) + pad
}

/** A stack shows its most common value, then the one that changed. */
function selectStackLines(label: readonly string[], isFlat: boolean): string[] {
  return isFlat || label.length < 2 ? label.slice(-1) : [label[0]!, label.at(-1)!]
}

/** Draws objects of one kind that don't fit side by side, as a count and a summary. */
function drawStack({ id, kind, name, label = [], by }: Localized<Card>, { x, y, w, h }: Box, isFlat: boolean): Piece {
  const top = { x, y, w: w - 2 * STACK_OFFSET, h }
  const edges = [2, 1].map(at =>
    createRect(x + at * STACK_OFFSET, y + at * 3, top.w, h - at * 6, { fill: paper, stroke: edge, width: 1 }),
  )
  const lines = selectStackLines(label, isFlat)
  const base = y + h - (isFlat ? 7.5 : 9)
  return createPiece(id, { x, y, w, h }, [
    ...edges,
    createRect(x, y, top.w, h, { fill: paper, stroke: by ? getColour(by) : edge, width: by ? 3 : 1 }),
    ...(by ? [drawBand(top, isFlat ? 26 : 30, getColour(by))] : []),
    createText(x + pad, y + 21, kind, { fill: soft }),
    createText(x + pad + measureText(`${kind} `, 18, 500), y + 21, name, { weight: 700 }),
    ...lines.map((line, at) => {
      const isLast = at === lines.length - 1
      return createText(x + pad, isLast ? base : base - 27, line, {
        fill: by && isLast ? getColour(by, 'on') : soft,
        weight: by && isLast ? 700 : 500,
      })
    }),
  ])
}

/** The highlighted band behind a changed field, with rounded bottom corners. */
function drawBand({ x, y, w, h }: Box, height: number, fill: string): Shape {
  const r = 8
  const top = y + h - height
  return createPath(
    `M${x} ${top}h${w}v${height - r}a${r} ${r} 0 0 1 ${-r} ${r}h${2 * r - w}a${r} ${r} 0 0 1 ${-r} ${-r}z`,
    {
      fill,
    },
  )
}

/** Room beside a pod's card for its resource requests. */
export const REQUESTS_WIDTH = 220

/** Draws a pod's requests as blocks on the nodes' scale. */
function drawRequests({ cpu, memory = 0 }: Amounts, { x, y, h }: Box, unit: number): Shape[] {
  const middle = y + h / 2
  const bar = Math.max(8, (memory * unit) / 2)
  return [
    createRect(x - 12, y + 4, REQUESTS_WIDTH + 12, h - 8, { fill: paper, stroke: edge, width: 1 }),
    createRect(x + 9, middle - (cpu * unit) / 2 + 1, 138, cpu * unit - 2, { r: 3, fill: paper, stroke: ink, width: 2 }),
    createText(x + 78, middle + 6.5, `${cpu} CPU`, { anchor: 'middle', weight: 650 }),
    ...(memory
      ? [
          createRect(x + 158, y + h - 10 - bar, 50, bar, { r: 2, fill: paper, stroke: ink, width: 2 }),
          createText(x + 183, y + h - 16 - bar, `${memory} GiB`, { anchor: 'middle', weight: 650 }),
        ]
      : []),
  ]
}

/** The largest font size at which the text fits, so that the back row can read short text. */
function fitFontSize(text: string, weight: number, width: number, maxSize: number): number {
  return Math.max(18, Math.min(maxSize, Math.floor((18 * (width - 2 * pad)) / measureText(text, 18, weight))))
}

/** Offset and font size of a card's field, in px. On a phone, a long word may fill the whole card. */
function fitField(field: string, weight: number, width: number, size: number): [left: number, size: number] {
  const length = measureText(field, size, weight)
  return length > width - 2 * pad + 1
    ? [pad / 2, Math.max(16, Math.floor((size * (width - pad)) / length))]
    : [pad, size]
}

/** Draws an API object: its kind, its name and one key field, highlighted in the writer's colour if it just changed. */
export function drawCard(
  card: Localized<Card>,
  bounds: Box,
  isFlat: boolean,
  { unit = 0, isEventSource = false, flatSize = 18 } = {},
): Piece {
  if (card.label) return drawStack(card, bounds, isFlat)
  const place = card.asks ? { ...bounds, w: bounds.w - REQUESTS_WIDTH } : bounds
  const { x, y, w, h } = place
  const { kind, name, field, also, state, by } = card
  const isLeaving = state === 'deleting'
  const bandHeight = isFlat ? 26 : 30
  const base = y + h - (isFlat ? 7.5 : 9)
  // If the field and the second value don't fit side by side, stack them and move the name up.
  const isStacked =
    !isFlat &&
    field !== undefined &&
    field !== '' &&
    also !== undefined &&
    measureText(field, 18, 700) + measureText(also.text) + tagPad + pad + 9 > w
  const isOneLine = isFlat || isStacked
  const nameX = isOneLine ? x + pad + measureText(kind, flatSize, 500) + 7 : x + pad
  const colour = by ? getColour(by, 'on') : soft
  const weight = by ? 700 : 500
  const preferredSize = isFlat ? flatSize : fitFontSize(field ?? '', weight, w, 21)
  const [left, size] = also ? [pad, 18] : fitField(field ?? '', weight, w, preferredSize)
  const border = by
    ? { stroke: getColour(by), width: 3 }
    : isEventSource
      ? { stroke: getColour('kube-apiserver'), width: 2.5 }
      : { stroke: edge, width: 1 }
  const shapes: Shape[] = [
    ...(card.asks ? drawRequests(card.asks, { ...place, x: x + w }, unit) : []),
    createRect(x, y, w, h, { fill: isLeaving ? raised : paper, ...border }),
    ...(by ? [drawBand(place, bandHeight, getColour(by))] : []),
    createText(x + pad, y + (isOneLine ? 21 : 20), kind, { fill: soft, ...(flatSize !== 18 && { size: flatSize }) }),
    createText(nameX, y + (isOneLine ? 21 : 45), name, {
      weight: 700,
      size: isOneLine ? flatSize : fitFontSize(name, 700, w, 24),
      fill: isLeaving ? soft : ink,
      ...(isLeaving && name.length > 1 && { struck: true }),
    }),
    ...(field ? [createText(x + left, base, field, { fill: colour, weight, ...(size !== 18 && { size }) })] : []),
  ]
  if (also) {
    const tag = measureText(also.text) + tagPad
    // Alone in its row, it is left-aligned like a field.
    const left = field && !isStacked ? x + w - tag - 5 : x + 5
    const line = isStacked ? base - 28 : base
    const fill = also.named || also.differs ? ink : isStacked ? soft : colour
    if (also.named) {
      shapes.push(
        createRect(left, line - 18.5, tag, 24, { r: 6, fill: paper, stroke: by && !isStacked ? paper : ink, width: 2 }),
      )
    }
    // Our fonts have no ≠ glyph.
    if (also.differs)
      shapes.push(createPath(`M${left - 15} ${line - 9}h13m0 6h-13m3 6l7 -18`, { stroke: ink, width: 2.5 }))
    shapes.push(
      createText(left + tag / 2, line, also.text, {
        anchor: 'middle',
        fill,
        weight: also.named || also.differs ? 650 : 500,
      }),
    )
  }
  return createPiece(card.id, bounds, shapes)
}
