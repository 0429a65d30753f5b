import type { ObjectDetail } from '../../frames/detail-views.ts'
import type { Piece } from '../drawing-pieces.ts'
import type { Endpoint } from '../edge-routing.ts'
import type { Localized } from '../localize.ts'
import type { Box, Hue, Shape } from '../shapes.ts'
import { createPiece } from '../drawing-pieces.ts'
import {
  apiServerFill,
  createCross,
  createRect,
  createSymbol,
  createText,
  createTick,
  edge,
  faint,
  getColour,
  ink,
  paper,
  red,
  round,
  soft,
} from '../shapes.ts'
import { fitLabelSize, LABEL_SIZES, measureText } from '../text-metrics.ts'

/** Collects a step's pieces, and the endpoints and obstacles for its lines. */
export class PieceCanvas {
  readonly pieces: Piece[] = []
  readonly ends = new Map<string, Endpoint>()
  readonly obstacles: Box[] = []

  /** Adds a piece. `end` configures it as an endpoint, and `isSolid` makes it an obstacle. */
  add(piece: Piece, end: Partial<Endpoint> = {}, isSolid = false): void {
    const { id, x, y, w, h } = piece

    this.pieces.push(piece)
    this.ends.set(id, { x, y, w, h, ...end })
    if (isSolid) this.obstacles.push({ x, y, w, h })
  }
}

export const noteSize = { w: 68, h: 48 } as const

/** Draws a copy of an etcd change with its revision. `isNew`: arrived in this step. `isOpen`: not yet committed. */
export function drawRevision(
  id: string,
  x: number,
  y: number,
  number: number,
  name: string,
  { hue = 'kube-apiserver' as Hue, isNew = false, isOpen = false, isPale = false, ground = '' } = {},
): Piece {
  const { w, h } = noteSize
  const fill = isNew ? getColour(hue, 'on') : isPale ? soft : getColour(hue)
  return createPiece(
    id,
    { x, y, w, h },
    [
      createRect(x, y, w, h, {
        r: 6,
        fill: isNew ? getColour(hue) : paper,
        stroke: isPale ? faint : getColour(hue),
        width: isOpen ? 2.5 : 1.5,
        ...(isOpen && { dash: '6 5' }),
      }),
      createText(x + w / 2, y + 20, isOpen ? '?' : String(number), {
        anchor: 'middle',
        size: fitLabelSize(String(number), w - 8, 700),
        weight: 700,
        fill,
      }),
      createText(x + w / 2, y + 41, name, {
        anchor: 'middle',
        size: fitLabelSize(name, w - 8, 500),
        fill: isNew ? getColour(hue, 'on') : isOpen ? getColour(hue) : soft,
      }),
    ],
    ground,
  )
}

const firstLine = 52
const lineStep = 26
/** An object at least this wide, in px, has room to label its resourceVersion. */
const MIN_LABELLED_WIDTH = 280

export function getObjectDetailHeight(lines: number): number {
  return firstLine + lines * lineStep + 5
}

/** Draws an object's fields with the changed ones highlighted, and its resource version. */
export function drawObjectDetail(
  { id, kind, name, lines, version, state }: Localized<ObjectDetail>,
  { x, y, w }: Omit<Box, 'h'>,
  by?: Hue,
): Piece {
  const h = getObjectDetailHeight(lines.length)
  const isDone = state === 'done'
  const strong = isDone ? soft : ink
  const size = w >= MIN_LABELLED_WIDTH ? LABEL_SIZES.large : LABEL_SIZES.small
  const shapes: Shape[] = [
    createRect(x, y, w, h, { fill: paper, stroke: by ? getColour(by) : isDone ? faint : edge, width: by ? 3 : 1 }),
    createText(x + 10, y + 21, kind, { fill: soft }),
    name === undefined
      ? createRect(x + 10, y + 31, 44, 11, { r: 5, fill: faint })
      : createText(x + 10, y + 43, name, { weight: isDone ? 500 : 700, size: 19, fill: strong }),
  ]
  lines.forEach(({ text, by: writer, wrong, kept }, at) => {
    const top = y + firstLine + at * lineStep
    const hue: Hue | undefined = wrong ? 'failure' : writer === 'user' ? 'ink' : writer
    if (text === undefined)
      return shapes.push(createRect(x + 10, top + 7, [96, 118, 80, 104][at % 4]!, 11, { r: 5, fill: faint }))
    if (hue) shapes.push(createRect(x + 1.5, top, w - 3, lineStep - 1, { r: 0, fill: getColour(hue) }))
    if (kept) shapes.push(createTick(x + w - 20, top + 12, ink, 14))
    return shapes.push(
      createText(x + 10, top + 19, text, { size, fill: hue ? getColour(hue, 'on') : soft, weight: hue ? 700 : 500 }),
    )
  })
  if (version !== undefined) {
    // Large if it fits beside the kind, or else smaller beside the name.
    const hasLabel = w >= MIN_LABELLED_WIDTH
    const labelEnd = round(x + w - 18 - measureText(String(version), 26, 750))
    if (hasLabel) shapes.push(createText(labelEnd, y + 43, 'resourceVersion', { anchor: 'end', fill: soft }))
    const isLow = hasLabel || version > 99 || measureText(kind) + measureText(String(version), 36, 750) > w - 26
    shapes.push(
      createText(x + w - 10, y + (isLow ? 45 : 41), String(version), {
        anchor: 'end',
        size: isLow ? 26 : 36,
        weight: 750,
        fill: state === 'stale' ? red : by ? getColour(by) : strong,
      }),
    )
  }
  return createPiece(id, { x, y, w, h }, shapes)
}

/** Draws an API error verbatim, on one line. */
export function drawStatusError({ code, words: text }: { code?: string; words: string }, x: number, y: number): Piece {
  const codeWidth = code ? measureText(code, 18, 750) + 10 : 0
  return createPiece('refusal', { x, y: y - 20, w: 32 + codeWidth + measureText(text, 18, 500), h: 26 }, [
    ...createCross(x + 11, y - 6),
    ...(code ? [createText(x + 30, y, code, { fill: red, weight: 750 })] : []),
    createText(round(x + 30 + codeWidth), y, text, { fill: red }),
  ])
}

export function drawApiServerBox(
  id: string,
  name: string,
  { x, y, w, h }: Box,
  nameY = y + h / 2,
  size: number = LABEL_SIZES.small,
): Piece {
  const hue = getColour('kube-apiserver')
  return createPiece(id, { x, y, w, h }, [
    createRect(x, y, w, h, { r: 12, fill: apiServerFill, stroke: hue, width: 1.5 }),
    createSymbol('kube-apiserver', x + 14, nameY - 10, 20, hue),
    createText(x + 40, nameY + 6.5, name, { size, fill: hue, weight: 650 }),
  ])
}

export function drawPerson(id: string, name: string, x: number, y: number): Piece {
  return createPiece(id, { x, y, w: 40, h: 56 }, [
    createSymbol('user', x + 4, y, 32, ink),
    createText(x + 20, y + 50, name, { anchor: 'middle', weight: 650 }),
  ])
}
