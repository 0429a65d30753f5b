/** Where a reader of `podium import` sends everything but its Markdown, so that it keeps no finished page in memory. */
export interface ImportTarget {
  /** Writes an image, and returns its URL relative to the Markdown. Equal bytes share a file. */
  saveImage: (bytes: Uint8Array, extension: string) => string
  /**
   * Lists something that was left out, or that the author must check. It never quotes hidden content.
   * @param description a noun phrase such as "covered text", equal for all of its kind
   * @param page the page or slide, counted from 1
   */
  reportOmission: (description: string, page?: number) => void
  /** `counted` names what is counted, for a later pass over the same pages. */
  reportProgress: (done: number, total: number, counted?: string) => void
}
