/** An image that can be included in the deck. */
export interface FoundImage {
  /** URL relative to the compiled file. */
  url: string
  /** Size in px, as stated in the file. */
  width: number
  height: number
  /** It has light text or lines on a transparent background, so it needs a dark one. */
  hasLightInk?: boolean
  /** Set if `#xywh=` cropped it: the URL that the whole image has. */
  wholeUrl?: string
  /** Why another machine may not find it. */
  warning?: string
}

/** Resolves an article's image, or returns why it can't be used. */
export type ImageLookup = (url: string) => FoundImage | { problem: string }
