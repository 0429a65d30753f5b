import type { PageFigure, PdfPage, TextRun } from '../pages/types.ts'

export interface LineRun extends TextRun {
  script?: 'sub' | 'sup'
  /** The identifier of the footnote that it refers to. */
  footnote?: string
}

export interface Line {
  type: 'line'
  runs: LineRun[]
  /** Trimmed, with single spaces. */
  text: string
  page: number
  left: number
  right: number
  /** That of most of its characters, like `size`. */
  baseline: number
  size: number
  /** All its words are bold, or stand out by their colour. */
  isBold: boolean
  isCode: boolean
  isUncertain: boolean
  /** Its parts are far apart, like the cells of a row or a header and its page number. */
  hasGap: boolean
}

export interface Figure extends PageFigure {
  type: 'figure'
}

export interface TextPage extends Pick<PdfPage, 'number' | 'width' | 'height'> {
  /** In reading order. */
  items: (Line | Figure)[]
}

export interface ListMarker {
  /** Such as `2.` or `(b)`. Empty for a bullet. */
  label: string
  /** Equal for the items of one list. */
  style: string
  /** Where the item's text starts. */
  textLeft: number
  /** In characters, with the space after it. */
  length: number
}

export interface TextBlock {
  type: 'text' | 'code' | 'heading' | 'table'
  lines: [Line, ...Line[]]
  marker?: ListMarker
  /** Of a heading. The title has 1. */
  depth?: number
}

export type Block = TextBlock | Figure

export interface Footnote {
  identifier: string
  lines: Line[]
}

/** How a document sets its body text. */
export interface Typography {
  bodySize: number
  /** The distance between the baselines of a wrapped paragraph. */
  getLeading: (size: number) => number
}

export interface Bookmark {
  title: string
  depth: number
  page: number
}

/** What a PDF says about itself. No page shows it, so it only guides decisions and is never imported. */
export interface PdfHints {
  bookmarks: Bookmark[]
  /** It was made by a program that hyphenates by default. */
  isHyphenated?: boolean
}

export interface CoverFields {
  subtitle?: string
  author?: string
}
