/** A deck as plain data. Lengths are pixels on the 980 × 552 canvas, and colours are `RRGGBB`. */
import type { Point } from '#base/geometry'

export interface Box {
  x: number
  y: number
  width: number
  height: number
}

export interface Animated {
  /** The slide's click at which it appears. */
  click?: number
}

/** A URL, or the one-based position of a slide in the exported file. */
export type LinkTarget = string | number

/** A placeholder provides the size, colour and weight that its runs leave out. */
export interface TextRun {
  /** `\n` is a line break within the paragraph. */
  text: string
  size?: number
  color?: string
  opacity?: number
  isBold?: boolean
  isItalic?: boolean
  isUnderlined?: boolean
  isStruck?: boolean
  isCode?: boolean
  /** Set in the theme's title font, also outside a title. */
  isDisplay?: boolean
  script?: 'super' | 'sub'
  highlight?: string
  letterSpacing?: number
  link?: LinkTarget
  /** The colour behind a link, if it is known. */
  background?: string
  isSlideNumber?: boolean
  /** The part of a byline that it belongs to. */
  field?: 'author' | 'date'
}

export type ListMarker =
  /** The placeholder's own bullet and indent, if it has any. */
  | { type: 'inherited' }
  | { type: 'bullet'; character: string }
  /** `scheme` is a DrawingML numbering scheme, such as `arabicPeriod`. `start` is the number of the first item. */
  | { type: 'number'; scheme: string; start: number }

export interface TextParagraph extends Animated {
  runs: TextRun[]
  /** Relative to the text direction. */
  align?: 'start' | 'center' | 'end'
  isRtl?: boolean
  /** A multiple of the font size. */
  lineHeight?: number
  spaceBefore?: number
  /** Zero-based list depth. */
  level?: number
  indent?: number
  /** Only wrapped lines are indented. */
  isHanging?: boolean
  marker?: ListMarker
  /** Defaults to the colour of the text. */
  markerColor?: string
}

/** A layout matches a slide's placeholder by its type and index. */
export interface Placeholder {
  /** `obj` accepts text, a table or an image. */
  type: 'title' | 'ctrTitle' | 'subTitle' | 'body' | 'obj' | 'ftr' | 'sldNum'
  index: number
}

export type Padding = Record<'left' | 'top' | 'right' | 'bottom', number>

export interface TextShape {
  type: 'text'
  /** Titles and bodies fill the layout's placeholders. `agenda` is the list of sections on a cover or a divider. */
  role: 'title' | 'body' | 'footer' | 'agenda' | 'other'
  box: Box
  paragraphs: TextParagraph[]
  fill?: string
  /** Of its corners. */
  radius?: number
  padding?: Padding
  placeholder?: Placeholder
  /** What it takes from the layout: its padding and anchor, or also its position. */
  inherits?: 'style' | 'frame'
  /** The viewer reduces the font size if the text overflows, as it may in a fallback font. */
  shrinksToFit?: boolean
}

export interface TableCell {
  paragraphs: TextParagraph[]
  fill?: string
  borderBottom?: { width: number; color: string }
  padding?: { left: number; right: number }
}

export interface TableShape extends Animated {
  type: 'table'
  box: Box
  hasHeader: boolean
  columnWidths: number[]
  rows: { height: number; cells: TableCell[] }[]
}

export interface MediaFile {
  format: 'png' | 'jpeg' | 'gif' | 'mp4' | 'webm'
  bytes: Uint8Array
}

export interface Playback {
  loops?: boolean
  isMuted?: boolean
}

export interface ImageShape extends Animated {
  type: 'image'
  box: Box
  alt: string
  image: MediaFile
  /** Plays in place of the image. */
  video?: MediaFile & Playback
  /** The fraction of the image that is cut from each edge. */
  crop?: Record<'left' | 'top' | 'right' | 'bottom', number>
  /** The colour behind a transparent image. */
  fill?: string
  /** `inline` stands for a part of a text, such as a formula. */
  role?: 'logo' | 'inline'
}

/** An invisible clickable area over an image. */
export interface LinkShape extends Animated {
  type: 'link'
  box: Box
  label: string
  link: LinkTarget
}

export interface Paint {
  color: string
  opacity?: number
}

export type ArrowSize = 'sm' | 'med' | 'lg'

export interface Stroke extends Paint {
  width: number
  cap?: CanvasLineCap
  join?: CanvasLineJoin
  /** The lengths of dashes and gaps, in turns. */
  dashes?: number[]
  startArrow?: ArrowSize
  endArrow?: ArrowSize
}

export interface Subpath {
  start: Point
  /** Each has its control points, if it is a curve, and then its end. */
  segments: Point[][]
  isClosed: boolean
}

export type Geometry =
  | { type: 'rect' | 'ellipse' }
  | { type: 'roundRect'; radius: number }
  | { type: 'line'; flipsX: boolean; flipsY: boolean }
  /** `viewBox` is the area of the coordinates that fills the shape's box. Overlaps within one outline are holes. */
  | { type: 'path'; viewBox: Box; outlines: Subpath[][] }

/** Text that is vertically centred in a shape. */
export interface Label {
  paragraphs: TextParagraph[]
  padding?: Padding
  wraps: boolean
}

/** Without a fill and a stroke, it is only a label. */
export interface VectorShape extends Animated {
  type: 'vector'
  box: Box
  geometry: Geometry
  fill?: Paint
  stroke?: Stroke
  label?: Label
  /** Clockwise, in degrees. */
  rotation?: number
  alt?: string
  /** A card, panel or rule of the layout. */
  isDecoration?: boolean
}

export interface GroupShape extends Animated {
  type: 'group'
  box: Box
  name: string
  alt?: string
  children: Shape[]
}

export type Shape = TextShape | TableShape | ImageShape | LinkShape | VectorShape | GroupShape

/** An SVG path, or the background or border of an HTML element. */
export interface PathPart extends Animated {
  type: 'path'
  data: string
  /** Maps the path's coordinates to the slide's, like SVG's `matrix()`. */
  matrix: number[]
  fill?: Paint
  isEvenOdd?: boolean
  stroke?: Stroke
  /** The parts of one icon have the same number. */
  icon?: number
}

/** One line of text. A rotation turns its box around the centre. */
export interface TextPart extends Animated {
  type: 'line'
  box: Box
  runs: TextRun[]
  /** Its width in the font that replaces the slide's. */
  fallbackWidth: number
  align: 'left' | 'center' | 'right'
  rotation: number
}

export type PicturePart = PathPart | TextPart | ImageShape

/** What a drawing, a diagram, a scene or a layout's decoration paints, from back to front. */
export interface Picture {
  type: 'picture'
  /** Decoration has none. */
  alt?: string
  parts: PicturePart[]
}

/** Covers, dividers and closing slides have a large title and little else. */
export type SlideKind = 'cover' | 'section' | 'content'

export interface PptxSlide<Content = Shape | Picture> {
  kind: SlideKind
  /** A drawing fills the slide, and the title is outside it. */
  isFullDrawing?: boolean
  background: string
  /** Decoration that shapes can't express, as a PNG of the whole slide. */
  backdrop?: Uint8Array
  /** From back to front. */
  shapes: Content[]
  /** The whole area of each picture, which is the same on all pages of a slide. */
  figureBoxes?: Box[]
  slideNumber?: { box: Box; size: number; color: string }
  /** The click that leads to this page. What it reveals enters by itself. */
  openingClick?: number
  notes?: string
}

export interface PptxTheme {
  font: string
  /** Defaults to `font`. */
  titleFont?: string
  background: string
  text: string
  mutedText: string
  surface: string
  /** The author chose the font, so it applies to every script. */
  isOwnFont?: boolean
  /** The first is the deck's accent colour. */
  accents: string[]
}

export interface PptxDeck {
  title: string
  language: string
  author?: string
  subject?: string
  theme: PptxTheme
  slides: PptxSlide[]
}
