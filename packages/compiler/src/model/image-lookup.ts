import type { Leak } from './diagnostics.ts'

/** The content of one `<text>` element. */
export interface DrawingLabel {
  text: string
  /** 1-based, in the SVG, or in `file`. */
  line: number
  /** Set if it is in a shared part. */
  file?: string
  /** It is `mono` text on a `code` panel. */
  isCode: boolean
  /** It is in a small circle or square. */
  isBadge: boolean
}

export interface DrawingProblem {
  /** 1-based, in the SVG, or in `file`. */
  line: number
  /** Set if it is in a shared part. */
  file?: string
  message: string
  isNotice?: boolean
  /** Defaults to `drawing`. */
  code?: 'image-enlarged' | 'image-not-cropped' | 'obscured-content'
}

/** A compiled `.drawing.svg`. */
export interface FoundDrawing {
  /** The key under which the deck looks it up. */
  name: string
  /** The file to name in diagnostics. */
  file: string
  /** How many lines of that file precede the SVG. */
  lineOffset?: number
  /** The class on its root that gives it a larger canvas. */
  size?: 'tall' | 'full'
  /** The size in px of its smallest text, if it has that class. */
  minFontSize?: number
  labels: DrawingLabel[]
  /** Identifies each shape, icon and line of text, whatever its colour and clicks. */
  partKeys?: string[]
  /** The resolved URLs of the images in it. Undefined if its source has no `<image>`. */
  photoUrls?: string[]
  /** The same, but for a crop, the URL that the whole image has. */
  wholePhotoUrls?: string[]
  clicks: number
  /** Markers in its source that leave text public. */
  leaks?: (Leak & { file?: string })[]
  /** The drawings that it takes parts from, directly or not. Undefined if no `<use>` names another drawing. */
  sharedDrawings?: Pick<DrawingSource, 'url' | 'file' | 'lineOffset'>[]
  problems: DrawingProblem[]
}

/** An image that can be included in the deck. */
export interface FoundImage {
  /** URL relative to the compiled file. */
  url: string
  /** Size in px, once its orientation is applied. */
  width: number
  height: number
  /** It has light text or lines on a transparent background, so it needs a dark one. */
  hasLightInk?: boolean
  /** Set if `#xywh=` cropped it: the URL that the whole image has. */
  wholeUrl?: string
  /** With `wholeUrl`: the fraction that was cut from each edge of the stored pixels. */
  crop?: Record<'left' | 'top' | 'right' | 'bottom', number>
  /** Why another machine may not find it, or not play it. */
  warning?: string
  /** Set if it was found by an absolute path on the author's disk: its path from the article. */
  relativePath?: string
  /** It is a PDF's page, or a file that only LaTeX's search finds. */
  isIndirect?: boolean
  drawing?: FoundDrawing
  /** It is the saved copy of a remote image. Any other result for a remote URL in the text is ignored. */
  isDownloaded?: boolean
}

export interface ImageProblem {
  problem: string
  /** The image exists, but its crop can't be applied. */
  isCropFailure?: boolean
}

/** An image on another site that would be shown if it had a copy. */
export interface RemoteImage {
  /** With a protocol, and without credentials. */
  url: string
  file: string
  line: number
}

/** Resolves the `href` of a drawing's `<image>` to its region of an image, if the article publishes that. */
export type PhotoLookup = (href: string) => FoundImage | ImageProblem | undefined

/** A drawing as its author wrote it, in a file or a code block. */
export interface DrawingSource extends Pick<FoundDrawing, 'file' | 'lineOffset'> {
  /** A block's name, or a file's URL as the article would spell it. */
  url: string
  source: string
  /** Public text shows all of it. */
  isShown?: boolean
}

/** Finds the drawing that a `<use>` names, or returns why its parts can't be used. */
export type PartLookup = (url: string) => DrawingSource | ImageProblem | undefined

export type PartAdapter = (findPart: PartLookup) => PartLookup

/** What a drawing may show besides its own elements. */
export interface DrawingAccess {
  findPhoto?: PhotoLookup
  /** Wraps the lookup of the project's files, to add code blocks or to hide private drawings. */
  adaptParts?: PartAdapter
}

/** Resolves an article's image, or returns why it can't be used. `source` is a drawing's SVG, to use instead of its file. */
export type ImageLookup = (url: string, source?: string, access?: DrawingAccess) => FoundImage | ImageProblem
