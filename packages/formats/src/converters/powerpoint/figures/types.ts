import type { Box } from '../../../pptx/types.ts'

/** Shapes that become one image. It holds no tree, so that a finished slide's can be freed. */
export interface Figure {
  slideNumber: number
  slidePath: string
  box: Box
  /** What the image may show: the box, with room for text that overflows its shape. */
  region: Box
  /** If so, and it draws nothing, its pictures are blank. */
  isOnlyPictures: boolean
  /** The text that nothing covers, in reading order. */
  labels: string[]
  /** A slide with the figure, on its background and among the shapes that may cover it. */
  xml: string
  /** The same slide without the figure. The figure is where the two differ. */
  backdropXml: string
}
