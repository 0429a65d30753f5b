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
