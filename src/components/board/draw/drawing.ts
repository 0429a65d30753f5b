import type { BoardFrame } from '../../../scenes/board.ts'
import type { Said } from './said.ts'
import type { Box, Shape } from './shapes.ts'
import { draw } from './svg.ts'

/** A thing in the picture, as marks. The same id in two steps is the same thing. */
export interface Piece extends Box {
  id: string
  /** On what it lies, as a CSS colour, where that is of one colour in its box and 2 px around it. */
  ground?: string
  shapes: readonly Shape[]
}

/** A thing as a step shows it. */
export interface Part extends Box {
  id: string
  /** Its marks as SVG: the browser reads markup far faster than a program puts elements together. */
  marks: string
  /** It takes its new look when the messages of this turn have arrived; 0: before anything is sent. */
  turn: number
  /** As its piece's. */
  ground?: string
}

/** A message's line with its word. */
export interface Line extends Part {
  /** From where it grows to both sides: px along one of them. */
  grows: { x: number } | { y: number }
  /**
   * A number that goes along it to whom it is sent, and the ways that it takes, as SVG paths on the board.
   * It stands on the line afterwards, as its last text.
   */
  carries?: { word: string, ways: readonly string[], fill: string, ink: string }
}

/** A step, ready to be shown: everything has its place and every text is said. */
export interface Drawing {
  index: number
  caption: string
  simplified?: string
  /** Of a question to the room: what is right. */
  answer?: string
  /** What was sent, in words, for those who don't see the picture. */
  told: string
  onPaper: boolean
  parts: readonly Part[]
  lines: readonly Line[]
}

export type Frame = Said<BoardFrame>

export function piece(
  id: string,
  { x, y, w, h }: Box,
  shapes: readonly (Shape | readonly Shape[])[],
  ground?: string,
): Piece {
  return { id, x, y, w, h, ...(ground && { ground }), shapes: shapes.flat() }
}

export function partOf({ shapes, ...piece }: Piece, turn: number): Part {
  return { ...piece, turn, marks: shapes.map(draw).join('') }
}

/** Whether a thing lies across an edge of another one, or within 2 px of it. */
function isOnEdge({ x, y, w, h }: Box, { shapes }: Piece): boolean {
  return shapes.some((shape) => {
    if (shape.is !== 'box' || !shape.stroke)
      return false
    const near = 2 + (shape.width ?? 1) / 2
    const isOutside = x + w + near <= shape.x
      || x - near >= shape.x + shape.w
      || y + h + near <= shape.y
      || y - near >= shape.y + shape.h
    const isInside = x - near >= shape.x
      && x + w + near <= shape.x + shape.w
      && y - near >= shape.y
      && y + h + near <= shape.y + shape.h
    return !isOutside && !isInside
  })
}

/**
 * All things of a step, the lowest first. What lies on an edge has no ground of one colour:
 * to cover it would take a piece out of the edge.
 */
export function partsOf(pieces: readonly Piece[], turnOf: (id: string) => number): Part[] {
  return pieces.map((one, at) => {
    const { ground, ...bare } = one
    return partOf(ground && pieces.slice(0, at).some(below => isOnEdge(one, below)) ? bare : one, turnOf(one.id))
  })
}
