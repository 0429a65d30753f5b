import type { MediaFile } from '../types.ts'

export type RelationshipType =
  | 'hyperlink'
  | 'image'
  | 'media'
  | 'notesMaster'
  | 'notesSlide'
  | 'presProps'
  | 'slide'
  | 'slideLayout'
  | 'slideMaster'
  | 'tableStyles'
  | 'theme'
  | 'themeOverride'
  | 'video'
  | 'viewProps'

/** What the shapes of one slide or layout share. */
export interface PartContext {
  /** The theme's colours by name, such as `accent1`. */
  schemeColors: Record<string, string>
  /** The font of text boxes, if it isn't the theme's. */
  font?: string
  language: string
  /** Registers a relationship to a part's path or to a URL, and returns its ID. */
  addRelationship: (type: RelationshipType, target: string) => string
  /** Stores a file, and returns its path. */
  addMedia: (file: MediaFile) => string
  /** Returns an ID that no other shape of the part has. */
  createShapeId: () => number
}
