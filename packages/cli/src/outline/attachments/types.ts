import type { CompiledSources } from '../../deck/compile-sources.ts'

export interface Attachment {
  /** Never the author's file name: `figure-1.jpg` or `slides-2.png`. */
  name: string
  data: Uint8Array
  /** For the prompt: `the article's image img/a.png` or `slides 2, 3 and 5`. */
  description: string
}

export interface FigureImage {
  data: Uint8Array
  extension: 'png' | 'jpg'
}

export interface AttachmentList {
  attachments: Attachment[]
  /** For the user: `img/b.png (more than 20 images)`. */
  omitted: string[]
  /** The numbers of the slides that had no room, or not for all of their pages. */
  omittedSlides?: number[]
}

export interface RenderedSlides {
  compiled: CompiledSources
  /** The number to label a slide with, by its index in the deck. Other slides are in no image. */
  numbers: ReadonlyMap<number, number>
}
