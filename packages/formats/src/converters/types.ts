export interface ImportedFile {
  path: string
  bytes: Uint8Array
}

/** Content that was left out or simplified. Each is the key of a message in the catalogs. */
export type ImportWarningType =
  | 'hidden-text'
  | 'invisible-text'
  | 'uncroppable-image'
  | 'unsupported-image'
  | 'rotated-image'
  | 'dropped-chart'
  | 'dropped-shape'
  | 'dropped-object'
  | 'dropped-header'
  | 'dropped-contents'
  | 'dropped-output'
  | 'shortened-output'
  | 'unknown-symbol'
  | 'simplified-smartart'
  | 'simplified-colour'
  | 'simplified-numbering'
  | 'merged-cells'
  | 'nested-table'
  | 'pandoc-formatting'

/** A place in a document: a notebook cell, counted from 1, or the start of a paragraph and the heading above it. */
export interface ImportLocation {
  cell?: number
  text?: string
  heading?: string
}

export interface ImportWarning {
  type: ImportWarningType
  /** Empty if the warning is about the whole document. */
  locations: ImportLocation[]
}

/** Where converters report to. A `Set` collects the warnings without their locations. */
export interface WarningSink {
  add: (type: ImportWarningType) => void
}

export interface ImportResult {
  files: ImportedFile[]
  warnings: ImportWarning[]
  /** The entries of a ZIP archive that aren't in `files`. They are saved with the article, and never compiled. */
  unreadFiles?: ImportedFile[]
}

/** The fraction of the width or height to cut from each edge, from 0 to 1. */
export interface Crop {
  left: number
  top: number
  right: number
  bottom: number
  /** Rounds the corners by this fraction of each side. 0.5 leaves an ellipse. */
  radius?: number
}

export interface ImportOptions {
  /**
   * Returns the remaining pixels as a new image of the given type, and fails if it can't decode the image.
   * It needs an image codec, so each platform supplies its own.
   */
  cropImage: (bytes: Uint8Array, crop: Crop, type: 'image/png' | 'image/jpeg') => Uint8Array | Promise<Uint8Array>
}
