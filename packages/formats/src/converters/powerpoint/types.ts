import type { Element } from '@xmldom/xmldom'
import type { Box } from '../../pptx/types.ts'
import type { OfficeArchive } from '../office/open-archive.ts'
import type { SchemeColors } from '../office/read-colors.ts'
import type { Relationships } from '../office/read-parts.ts'
import type { ImportOptions } from '../types.ts'

export interface XmlPart {
  path: string
  root: Element
  relationships: Relationships['entries']
}

export interface Presentation extends XmlPart {
  archive: OfficeArchive
  /** A slide's area. All boxes are in points. */
  box: Box
  /** In the order of the show. */
  slidePaths: string[]
  /** The paths of the images that many slides use. */
  repeatedImages: Set<string>
  /** Reads a part that slides share, such as a layout, once. Its tree must not be changed. */
  readSharedPart: (path: string | undefined) => XmlPart | undefined
}

export interface SourceSlide extends XmlPart {
  /** Counted from 1. */
  number: number
  isHidden: boolean
  presentation: Presentation
  layout?: XmlPart
  master?: XmlPart
  theme?: XmlPart
  notes?: XmlPart
  colors: SchemeColors
  /** From back to front. */
  shapes: SourceShape[]
}

/** `text` has neither a fill nor an outline, or is a placeholder or a text box. `shape` is any other `p:sp`. */
export type ShapeKind =
  | 'text'
  | 'shape'
  | 'connector'
  | 'picture'
  | 'group'
  | 'table'
  | 'chart'
  | 'smartart'
  | 'media'
  | 'object'
  | 'ink'

export interface SourceShape {
  /** In `mc:AlternateContent`, the content of `mc:Choice`. */
  element: Element
  /** The child of the shape tree or group: `element`, or the `mc:AlternateContent` around it. */
  outerElement: Element
  id: string
  kind: ShapeKind
  /** The placeholder's type, such as `title`, `body` or `obj`. */
  placeholder?: string
  /** `element`, then the placeholders of the layout and the master that it inherits from. */
  sources: Element[]
  /** The upright bounds on the slide, after rotation and the transforms of its groups. */
  box: Box
  /** In degrees, with that of its groups. */
  rotation: number
  /** A higher one is in front. */
  zIndex: number
  /** The visible text, with a line for each paragraph. */
  text: string
  /** The estimated bounds of the text, which may fill little of the box. */
  textBox?: Box
  /** The shapes in front that may hide some of its text. A figure with this shape needs them too. */
  coveredBy: SourceShape[]
  /** A group's members, or SmartArt's boxes. */
  children: SourceShape[]
}

/** A small copy of an image, with four bytes per pixel. */
export interface Thumbnail {
  width: number
  height: number
  data: Uint8ClampedArray
}

/** What converting a slide needs from its caller. */
export interface SlideServices {
  /** Lists something that is left out, without quoting it. */
  report: (description: string) => void
  saveImage: (bytes: Uint8Array, extension: string) => string
  cropImage: ImportOptions['cropImage']
  /** Otherwise, a figure becomes a placeholder. */
  canDrawFigures: boolean
  /** Takes a part's path. Returns undefined if it can't be decoded. */
  readThumbnail: (path: string) => Thumbnail | undefined
}
