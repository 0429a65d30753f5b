import type { Animated, Box, PathPart, TextPart, TextRun } from '../../types.ts'

/** `box` is the area that a part paints, on the slide. */
export type MeasuredPath = PathPart & { box: Box }

/** One grapheme. Its box is turned around its centre by `rotation`. */
export interface Glyph extends Omit<TextPart, 'type' | 'runs' | 'fallbackWidth'> {
  type: 'glyph'
  /** The glyphs of a text node share one style. */
  style: TextRun
  text: string
  /** The SVG text or the HTML block. A line never spans two. */
  owner: Element
}

export interface Photo extends Animated {
  type: 'photo'
  box: Box
  /** Only its visible pixels. */
  canvas: HTMLCanvasElement
  /** It shows a shape with an effect. Like any shape, it stays whole where it is partly covered. */
  isShape?: boolean
}

/** A drawing's shape with a gradient, a filter or a clip, which has yet to be drawn. */
export interface Effect extends Animated {
  type: 'effect'
  element: SVGGElement
  matrix: DOMMatrix
  /** It paints nothing outside this. */
  box: Box
  opacity: number
}

export type PaintedPart = MeasuredPath | Glyph | Photo

/** What an element inherits from its ancestors. */
export interface PaintContext extends Animated {
  /** The slide's rectangle in the viewport. */
  origin: DOMRect
  opacity: number
  /** Nothing is painted outside it. */
  clip: Box
  icon?: number
}

/** Its message names what a picture has that shapes can't express. */
export class UnsupportedPaintError extends Error {
  override name = 'UnsupportedPaintError'
}
