import type { PptxPackage } from '../pptx-package.ts'
import type { Box, MediaFile, Padding, Placeholder, PptxSlide, Shape, TextRun } from '../types.ts'

export interface LayoutPlaceholder extends Placeholder {
  /** Without its padding. */
  box: Box
  padding?: Padding
  /** It isn't where the master has it. */
  isMoved?: boolean
  /** We changed its box, so the slide has to state it. */
  hasOwnFrame?: boolean
  /** What it asks for, on a cover. */
  field?: TextRun['field'] | 'subtitle'
  /** The font size of the first level. */
  size: number
  color?: string
  fill?: string
  isCentered?: boolean
  /** Relative to single spacing. */
  lineSpacing?: number
  paragraphGap?: number
  /** Its font, if that isn't the theme's for body text. */
  font?: string
  /** The width of its letters, relative to those of our slides. */
  letterWidth?: number
  hasBullets?: boolean
  /** Google Slides keeps a list's hanging indent in placeholders without bullets. */
  isHanging?: boolean
  /** The number of list levels that have a style to inherit. */
  levelCount?: number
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
  /** The theme's colours by their names in the theme, such as `dk1`. */
  themeColors: Record<string, string>
  /** The name in the theme for each name that slides use. */
  colorMap: Record<string, string>
  /** The body's font, if it isn't the theme's. */
  font?: string
}

/** A fixed shape of a layout or its master. */
export interface Artwork {
  type: 'picture' | 'text' | 'shape'
  box: Box
  /** Only if it fills the whole box. */
  color?: string
}

export interface UserMaster {
  name: string
  /** The number of the template's own slides that use it. */
  slideCount: number
}

export interface UserLayout extends Layout {
  master: UserMaster
  /** Such as `secHead`. Many templates leave it out. */
  type: string
  /** The zero-based positions of the template's own slides that use it. */
  slides: number[]
  /** The number of its placeholders for pictures, charts and the like. */
  extras: number
  /** From back to front. */
  artwork: Artwork[]
  /** Apart from the master's. */
  hasFixedText: boolean
  /** Undefined for an image. */
  background?: string
  /** Where content goes if the layout has no body. */
  masterBody?: LayoutPlaceholder
}

/** A slide whose shapes have their final positions and placeholders. */
export interface ArrangedSlide extends Pick<PptxSlide<Shape>, 'shapes' | 'openingClick' | 'notes'> {
  layout: Layout
  /** A colour or an image. Defaults to the layout's. */
  background?: string | MediaFile
  hidesMasterShapes?: boolean
  /** Defaults to the layout's. */
  colorMap?: Layout['colorMap']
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
