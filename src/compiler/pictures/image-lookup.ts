/** An image that the deck can hold. */
export interface FoundImage {
  /** The address that the deck uses, relative to the compiled file. */
  url: string
  /** Size in px, as far as the file says. */
  width: number
  height: number
}

/** Finds an article's image: `undefined` when there is none that may be used, or why. */
export type ImageLookup = (url: string) => FoundImage | { problem: string }
