import type { SceneFrame } from '../frames/frame.ts'
import type { Localized } from './localize.ts'
import type { Box, Shape } from './shapes.ts'
import { renderShape } from './shapes-to-svg.ts'

/** An element of the view, as shapes. Its ID is stable across steps. */
export interface Piece extends Box {
  id: string
  /** CSS background colour, if uniform within 2 px of its box. */
  ground?: string
  shapes: readonly Shape[]
}

/** A change of a CSS property between two times, in ms from the start of the step. */
export type Tween = [
  property: 'opacity' | 'transform' | 'clipPath',
  from: string,
  to: string,
  start: number,
  end: number,
  easing?: 'linear',
]

/** How a part gets to its resting state. Used by charts instead of the default transition. */
export interface Motion {
  /** In chronological order for each property. */
  tweens?: readonly Tween[]
  /** When the part's previous version fades out. By default it disappears at once. */
  replaces?: [start: number, end: number]
  /** When the part moves from its previous position and size. */
  morphs?: [start: number, end: number]
  /** Parts that exist only during the animation. */
  overlays?: readonly RenderedPart[]
}

/** An element rendered for one step. */
export interface RenderedPart extends Box {
  id: string
  /** SVG markup. Browsers parse it much faster than scripts can create elements. */
  marks: string
  /** It updates once this turn's messages arrive. 0 means before the first message. */
  turn: number
  /** See `Piece.ground`. */
  ground?: string
  motion?: Motion
}

/** A message's line and label. */
export interface RenderedLine extends RenderedPart {
  /** The x or y coordinate from which it grows in both directions. */
  grows: { x: number } | { y: number }
  /** A revision number that travels along these SVG paths, and then remains as the line's last text. */
  carries?: { word: string; ways: readonly string[]; fill: string; ink: string }
}

/** A step that is laid out and translated. */
export interface StepDrawing {
  index: number
  caption: string
  simplified?: string
  /** The answer to an audience question. */
  answer?: string
  /** Text description of the messages, for screen readers. */
  altText: string
  isPrinted: boolean
  /** The step to show where there are no clicks. */
  isStill?: boolean | undefined
  parts: readonly RenderedPart[]
  lines: readonly RenderedLine[]
}

export type LocalizedFrame = Localized<SceneFrame>

export function createPiece(
  id: string,
  { x, y, w, h }: Box,
  shapes: readonly (Shape | readonly Shape[])[],
  ground?: string,
): Piece {
  return { id, x, y, w, h, ...(ground && { ground }), shapes: shapes.flat() }
}

export function renderPiece({ shapes, ...piece }: Piece, turn: number): RenderedPart {
  return { ...piece, turn, marks: shapes.map(renderShape).join('') }
}

/** How far a piece's background colour extends past its box, in px. */
const BACKGROUND_MARGIN = 2

/** Whether the background of a box would overlap a shape's border. */
function touchesBorder({ x, y, w, h }: Box, shape: Shape): boolean {
  if (shape.is !== 'box' || !shape.stroke) return false

  const margin = BACKGROUND_MARGIN + (shape.width ?? 1) / 2
  const left = x - margin
  const right = x + w + margin
  const top = y - margin
  const bottom = y + h + margin

  const isOutside = right <= shape.x || left >= shape.x + shape.w || bottom <= shape.y || top >= shape.y + shape.h
  const isInside = left >= shape.x && right <= shape.x + shape.w && top >= shape.y && bottom <= shape.y + shape.h
  return !isOutside && !isInside
}

function touchesAnyBorder(box: Box, pieces: readonly Piece[]): boolean {
  return pieces.some(piece => piece.shapes.some(shape => touchesBorder(box, shape)))
}

/**
 * Renders pieces from bottom to top. One on a border loses its background colour, since painting it would erase part of
 * that border.
 */
export function renderPieces(pieces: readonly Piece[], getTurn: (id: string) => number): RenderedPart[] {
  return pieces.map((piece, index) => {
    const { ground, ...transparentPiece } = piece
    const wouldEraseBorder = ground && touchesAnyBorder(piece, pieces.slice(0, index))

    return renderPiece(wouldEraseBorder ? transparentPiece : piece, getTurn(piece.id))
  })
}
