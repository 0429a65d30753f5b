/**
 * A part that moves is printed in its original position, and the player transforms it. Its inks and its checks depend
 * on where it is in each state.
 */
import type { Element } from '@xmldom/xmldom'
import type { Point } from '#base/geometry'
import type { DrawingPart, Matrix, Move, PartStyle } from './types.ts'
import {
  appendTransform,
  getBounds,
  getCorners,
  IDENTITY,
  invertMatrix,
  multiplyMatrices,
  transformPoint,
} from './geometry.ts'
import { measureLine } from './layout-text.ts'
import { formatTransform } from './normalize-transform.ts'
import { DrawingError, getLine, isInRange } from './parse-svg.ts'
import { readMoveEntries } from './read-moves.ts'

function getMoveMatrix({ moves }: PartStyle): Matrix {
  return moves.at(-1)?.matrix ?? IDENTITY
}

/** Returns an element's moves, after those of its ancestors. An entry acts as if it preceded the element's `transform`. */
export function readMoves(element: Element, parent: PartStyle): Move[] {
  const entries = readMoveEntries(element)
  // A group that is scaled to nothing has no inverse, and nothing to show.
  if (entries.length === 0 || !invertMatrix(parent.matrix).every(Number.isFinite)) return parent.moves

  const line = getLine(element)
  const frame = parent.matrix
  const functions = entries.findLast(({ click }) => click <= parent.state.from)?.functions ?? []
  const movedFrame = appendTransform(multiplyMatrices(getMoveMatrix(parent), frame), formatTransform(functions))
  if (!movedFrame.every(isInRange))
    throw new DrawingError(line, 'data-transform moves a part far off the canvas. Use smaller numbers')

  return [...parent.moves, { line, entries, frame, matrix: multiplyMatrices(movedFrame, invertMatrix(frame)) }]
}

/** Converts a point from a part's original position to where it is in its state. */
export function movePoint(point: Point, style: PartStyle): Point {
  return transformPoint(point, getMoveMatrix(style))
}

function measureMovedPart(part: DrawingPart): Partial<DrawingPart> {
  const { style } = part
  const movePoints = (points: Point[]): Point[] => points.map(point => movePoint(point, style))

  if (part.type === 'icon') return { bounds: getBounds(movePoints(getCorners(part.bounds))) }
  if (part.type === 'text') {
    const matrix = multiplyMatrices(getMoveMatrix(style), style.matrix)
    return { ...measureLine({ ...part, style: { ...style, matrix } }), style }
  }

  const outlines = part.outlines.map(movePoints)
  return { outlines, arrowheads: part.arrowheads.map(movePoints), bounds: getBounds(outlines.flat()) }
}

/** Moves the points and bounds of each part to where they are in its state. Its path and matrix stay, for printing. */
export function placeParts(parts: DrawingPart[]): void {
  for (const part of parts) {
    if (part.style.moves.length > 0) Object.assign(part, measureMovedPart(part), { original: { ...part } })
  }
}

export function getOriginal<Part extends DrawingPart>(part: Part): Part {
  return (part.original as Part | undefined) ?? part
}

export function wrapMoves(markup: string, moves: Move[]): string {
  return markup && moves.reduceRight((content, { id }) => `<g data-move="${id}">${content}</g>`, markup)
}
