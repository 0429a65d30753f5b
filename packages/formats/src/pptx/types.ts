/** A deck as plain data. Lengths are pixels on the 980 × 552 canvas, and colours are `RRGGBB`. */

export interface Box {
  x: number
  y: number
  width: number
  height: number
}

/** A URL, or the one-based position of a slide in the exported file. */
export type LinkTarget = string | number

export interface TextRun {
  /** `\n` is a line break within the paragraph. */
  text: string
  size: number
  color: string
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
}

export type ListMarker =
  | { type: 'bullet'; character: string }
  /** `scheme` is a DrawingML numbering scheme, such as `arabicPeriod`. `start` is the number of the first item. */
  | { type: 'number'; scheme: string; start: number }

export interface TextParagraph {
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
  marker?: ListMarker
  /** Defaults to the theme's accent colour. */
  markerColor?: string
}

export interface TextShape {
  type: 'text'
  /** Titles and bodies fill the layout's placeholders. */
  role: 'title' | 'body' | 'other'
  box: Box
  paragraphs: TextParagraph[]
  fill?: string
  padding?: { x: number; y: number }
}

export interface TableCell {
  paragraphs: TextParagraph[]
  fill?: string
  borderBottom?: { width: number; color: string }
  padding?: { left: number; right: number }
}

export interface TableShape {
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

export interface ImageShape {
  type: 'image'
  box: Box
  alt: string
  image: MediaFile
  /** Plays in place of the image. */
  video?: MediaFile
  /** The fraction of the image that is cut from each edge. */
  crop?: Record<'left' | 'top' | 'right' | 'bottom', number>
  /** The colour behind a transparent image. */
  fill?: string
}

/** An invisible clickable area over an image. */
export interface LinkShape {
  type: 'link'
  box: Box
  label: string
  link: LinkTarget
}

export type Shape = TextShape | TableShape | ImageShape | LinkShape

export interface PptxSlide {
  /** The name of the Podium layout. */
  layout: string
  background: string
  /** The layout's decoration, such as a logo or panels, as a PNG of the whole slide. */
  backdrop?: Uint8Array
  /** From back to front. */
  shapes: Shape[]
  slideNumber?: { box: Box; size: number; color: string }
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
