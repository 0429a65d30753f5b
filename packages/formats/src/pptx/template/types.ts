import type { PptxPackage } from '../pptx-package.ts'
import type { Box, MediaFile, Placeholder, PptxSlide, Shape } from '../types.ts'

export interface LayoutPlaceholder extends Placeholder {
  /** Without its padding. */
  box: Box
  /** The font size of the first level. */
  size: number
  color?: string
  /** Its font, if that isn't the theme's for body text. */
  font?: string
  /** The width of its letters, relative to those of our slides. */
  letterWidth?: number
  hasBullets?: boolean
  /** Text inherits no position, size or colour from it, so it has to state them. */
  needsOwnStyle?: boolean
}

/** PowerPoint's standard types of layouts. */
export type LayoutType = 'title' | 'obj' | 'secHead' | 'twoObj' | 'titleOnly' | 'blank'

export interface Layout {
  name: string
  path: string
  title?: LayoutPlaceholder
  bodies: LayoutPlaceholder[]
  footer?: LayoutPlaceholder
  slideNumber?: LayoutPlaceholder
  /** The theme's colours by name, such as `accent1`. */
  schemeColors: Record<string, string>
  /** The body's font, if it isn't the theme's. */
  font?: string
}

/** A slide whose shapes have their final positions and placeholders. */
export interface ArrangedSlide extends Pick<PptxSlide<Shape>, 'shapes' | 'openingClick' | 'notes'> {
  layout: Layout
  /** A colour or an image. Defaults to the layout's. */
  background?: string | MediaFile
  hidesMasterShapes?: boolean
}

export interface Template {
  /** The masters, with their layouts, themes and images. */
  parts: PptxPackage
  masters: { id: number; path: string }[]
  /** In EMU. */
  size: { width: number; height: number }
  /** The XML of the style that text boxes start from. */
  defaultTextStyle?: string
  arrange: (slides: PptxSlide<Shape>[]) => ArrangedSlide[]
}
