import type { Paper } from '../../../../scenes/inside.ts'
import type { Piece } from '../drawing.ts'
import type { Said } from '../said.ts'
import type { Box, Hue, Shape } from '../shapes.ts'
import type { End } from '../ways.ts'
import { piece } from '../drawing.ts'
import { widthOf } from '../letters.ts'
import {
  boardFill,
  box,
  cross,
  edge,
  faint,
  hueOf,
  ink,
  paper,
  red,
  round,
  soft,
  symbol,
  tick,
  words,
} from '../shapes.ts'

/** What a look inside a program draws: pieces, and where lines may begin and end. */
export class Scenery {
  readonly pieces: Piece[] = []
  readonly ends = new Map<string, End>()
  readonly obstacles: Box[] = []

  /** Adds a piece; `end` says what lines that begin or end there must know, `isSolid` that others must go round it. */
  put(one: Piece, end: Partial<End> = {}, isSolid = false): void {
    this.pieces.push(one)
    this.ends.set(one.id, { x: one.x, y: one.y, w: one.w, h: one.h, ...end })
    if (isSolid)
      this.obstacles.push({ x: one.x, y: one.y, w: one.w, h: one.h })
  }
}

export const noteSize = { w: 68, h: 48 } as const

/**
 * Something that carries a number of etcd's tape: a copy of a change. `isNew`: it came in this step. `isOpen`:
 * noted, but it doesn't count yet.
 */
export function note(
  id: string,
  x: number,
  y: number,
  number: number,
  name: string,
  { hue = 'kube-apiserver' as Hue, isNew = false, isOpen = false, isPale = false, ground = '' } = {},
): Piece {
  const { w, h } = noteSize
  const fill = isNew ? hueOf(hue, 'on') : isPale ? soft : hueOf(hue)
  return piece(id, { x, y, w, h }, [
    box(x, y, w, h, {
      r: 6,
      fill: isNew ? hueOf(hue) : paper,
      stroke: isPale ? faint : hueOf(hue),
      width: isOpen ? 2.5 : 1.5,
      ...(isOpen && { dash: '6 5' }),
    }),
    words(x + w / 2, y + 20, isOpen ? '?' : String(number), { anchor: 'middle', weight: 700, fill }),
    words(x + w / 2, y + 40, name, { anchor: 'middle', fill: isNew ? hueOf(hue, 'on') : isOpen ? hueOf(hue) : soft }),
  ], ground)
}

const firstLine = 52
const lineStep = 26

export function sheetHeight(lines: number): number {
  return firstLine + lines * lineStep + 5
}

/** An object laid open: its lines below each other, those that changed as bands, its version large. */
export function sheet(
  { id, kind, name, lines, version, state }: Said<Paper>,
  { x, y, w }: Omit<Box, 'h'>,
  by?: Hue,
): Piece {
  const h = sheetHeight(lines.length)
  const isDone = state === 'done'
  const strong = isDone ? soft : ink
  const shapes: Shape[] = [
    box(x, y, w, h, { fill: paper, stroke: by ? hueOf(by) : isDone ? faint : edge, width: by ? 3 : 1 }),
    words(x + 10, y + 21, kind, { fill: soft }),
    name === undefined
      ? box(x + 10, y + 31, 44, 11, { r: 5, fill: faint })
      : words(x + 10, y + 43, name, { weight: isDone ? 500 : 700, size: 19, fill: strong }),
  ]
  lines.forEach(({ text, by: writer, wrong, kept }, at) => {
    const top = y + firstLine + at * lineStep
    const hue: Hue | undefined = wrong ? 'failure' : writer === 'user' ? 'ink' : writer
    if (text === undefined)
      return shapes.push(box(x + 10, top + 7, [96, 118, 80, 104][at % 4]!, 11, { r: 5, fill: faint }))
    if (hue)
      shapes.push(box(x + 1.5, top, w - 3, lineStep - 1, { r: 0, fill: hueOf(hue) }))
    if (kept)
      shapes.push(tick(x + w - 20, top + 12, ink, 14))
    return shapes.push(words(x + 10, top + 19, text, { fill: hue ? hueOf(hue, 'on') : soft, weight: hue ? 700 : 500 }))
  })
  if (version !== undefined) {
    // As large as there is room beside the kind; a smaller one stands beside the name.
    const isLow = version > 99 || widthOf(kind) + widthOf(String(version), 36, 750) > w - 26
    shapes.push(
      words(x + w - 10, y + (isLow ? 45 : 41), String(version), {
        anchor: 'end',
        size: isLow ? 26 : 36,
        weight: 750,
        fill: state === 'stale' ? red : by ? hueOf(by) : strong,
      }),
    )
  }
  return piece(id, { x, y, w, h }, shapes)
}

/** The real words of a refusal, in one line. */
export function refusal({ code, words: text }: { code?: string, words: string }, x: number, y: number): Piece {
  const codeWidth = code ? widthOf(code, 18, 750) + 10 : 0
  return piece('refusal', { x, y: y - 20, w: 32 + codeWidth + widthOf(text, 18, 500), h: 26 }, [
    ...cross(x + 11, y - 6),
    ...(code ? [words(x + 30, y, code, { fill: red, weight: 750 })] : []),
    words(round(x + 30 + codeWidth), y, text, { fill: red }),
  ])
}

/** A box of the API server's, with its name. */
export function server(id: string, name: string, { x, y, w, h }: Box, nameY = y + h / 2): Piece {
  const hue = hueOf('kube-apiserver')
  return piece(id, { x, y, w, h }, [
    box(x, y, w, h, { r: 12, fill: boardFill, stroke: hue, width: 1.5 }),
    symbol('kube-apiserver', x + 14, nameY - 10, 20, hue),
    words(x + 40, nameY + 6.5, name, { fill: hue, weight: 650 }),
  ])
}

export function person(id: string, name: string, x: number, y: number): Piece {
  return piece(id, { x, y, w: 40, h: 56 }, [
    symbol('user', x + 4, y, 32, ink),
    words(x + 20, y + 50, name, { anchor: 'middle', weight: 650 }),
  ])
}
