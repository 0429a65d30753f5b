import type { Element } from '@xmldom/xmldom'
import type { Point } from '#base/geometry'
import type { PhotoLookup } from '#compiler'
import type { Region } from '#compiler/photos'
import type { Definitions } from './definitions.ts'
import type { PartLibrary } from './part-library.ts'

export type Matrix = [a: number, b: number, c: number, d: number, e: number, f: number]

export interface Bounds {
  left: number
  top: number
  right: number
  bottom: number
}

/** The first and the last click at which a part is visible. */
export interface ClickRange {
  from: number
  to: number
}

export interface TransformFunction {
  name: string
  values: number[]
}

/** An entry of `data-transform`. */
export interface MoveEntry {
  click: number
  functions: TransformFunction[]
}

/** An element's `data-transform`, in one state. */
export interface Move {
  /** Its row in the table of moves. */
  id?: number
  line: number
  entries: MoveEntry[]
  /** The matrix of the element's parent, without any moves. */
  frame: Matrix
  /** From the original position to that of this state, in pixels, with the moves of its ancestors. */
  matrix: Matrix
}

/** The inherited properties that can make text invisible. A child can override each of them. */
export interface TextPaint {
  lacksFill?: boolean
  lacksFillOpacity?: boolean
  lacksStroke?: boolean
  lacksStrokeOpacity?: boolean
  lacksStrokeWidth?: boolean
  lacksSize?: boolean
}

/** What an element's classes, transform and clicks amount to, with those of its ancestors. */
export interface PartStyle extends ClickRange {
  /** The clicks during which no element of the drawing changes its classes or moves. */
  state: ClickRange
  /** To the original position. */
  matrix: Matrix
  /** Outermost first. */
  moves: Move[]
  hue?: string
  tone?: string
  /** The click at which it became idle. */
  idleSince?: number
  /** The click at which it or a group last became sharp. */
  sharpSince?: number
  kind?: string
  size?: string
  anchor?: string
  /** `sub` or `super` for each baseline shift, outermost first. */
  scripts: string[]
  paint?: TextPaint
  /** It or an ancestor is clipped, or blurred at some click. */
  isObscured?: boolean
  modifiers: string[]
}

/** Bounds, paths and points are in pixels of the slide. */
interface BasePart {
  line: number
  style: PartStyle
  bounds: Bounds
  /** The shapes that cut it, outermost first. */
  clips?: ShapePart[]
  /** Set if it moves: the part with the points and bounds of its original position. */
  original?: DrawingPart
}

/** Its lengths are in the units of its `<image>`. */
export interface Photo {
  url: string
  hasLightInk?: boolean
  isDark?: boolean
  box: Region
  /** Set if it is a crop: the URL that the whole image has. */
  wholeUrl?: string
  /** Where the image would be if its box didn't clip it. */
  whole: Region
  radius: number
}

export interface ShapePart extends BasePart {
  type: 'shape'
  name: string
  kind: string
  isFilled: boolean
  path: string
  outlines: Point[][]
  /** Triangles, tip first. */
  arrowheads: Point[][]
  /** The earliest tint that shows through this one. */
  lowestTint?: ShapePart
  /** What is below shows through it, and decides the ink of labels. */
  isTranslucent?: boolean
  /** It lies on a dark panel or photo, or is a night sky. */
  isOnDark?: boolean
  /** It holds a box in another colour. */
  isContainer?: boolean
  isContained?: boolean
  /** It is the first shape of a clipped group, and a later part shades it. */
  hasOverlay?: boolean
  /** Set on that part, which paints nothing else. */
  overlaid?: ShapePart
  photo?: Photo
}

export interface TextSpan {
  text: string
  style: PartStyle
  dx: number
  dy: number
}

/** One line of text. */
export interface TextPart extends BasePart {
  type: 'text'
  origin: Point
  spans: TextSpan[]
  /** Clockwise from the top left. Unlike the bounds, they rotate with the text. */
  corners: Point[]
  /** The corners of what the characters paint. */
  ink: Point[]
  fontSize: number
}

export interface IconPart extends BasePart {
  type: 'icon'
  name: string
  markup: string
}

export type DrawingPart = ShapePart | TextPart | IconPart

/** One state of a drawing. */
export interface RenderContext {
  parts: DrawingPart[]
  clicks: number
  /** The distance between the points at which a line is tested. */
  spacing: number
  /** The shapes that would vanish on the fill below them. */
  nested: Set<DrawingPart>
  definitions: Definitions
}

/** Looks up Phosphor icons. */
type IconLookup = (name: string) => string | undefined

export interface DrawingLookups {
  findIcon?: IconLookup
  findPhoto?: PhotoLookup
  /** Takes the URL that `findPhoto` returned. */
  isDarkPhoto?: (url: string) => boolean
  library?: PartLibrary
  /** Adjusts a shape before it is read. */
  prepareShape?: (element: Element) => void
}
