/** A layout has room for one image beside text, so a slide's images become one figure, in their arrangement. */
import type { SourceShape, SourceSlide } from '../types.ts'
import type { Cluster } from './find-clusters.ts'
import { inflateBox, intersectBoxes, uniteBoxes } from '../../../pptx/boxes.ts'
import { findChild } from '../../office/xml.ts'
import { getImagePath } from '../read-presentation.ts'
import { mergeClusters } from './find-clusters.ts'

export const MAX_IMAGES_IN_ROW = 4
/** In points. */
const CAPTION_REACH = 16

function isAnimated({ element }: SourceShape, slide: SourceSlide): boolean {
  const path = getImagePath(slide, findChild(element, 'blipFill', 'a:blip'))
  return /\.gif$/i.test(path)
}

function isRow(images: Cluster[]): boolean {
  const top = Math.max(...images.map(({ box }) => box.y))
  return images.length <= MAX_IMAGES_IN_ROW && images.every(({ box }) => box.y + box.height > top)
}

/**
 * @param images the pictures and diagrams that appear on one click
 * @param labels the short texts of that click, which may be their captions
 * @param hasText whether the slide has any text besides its title and its diagrams
 * @param slide their slide
 * @returns undefined if they are better apart
 */
export function joinImages(
  images: Cluster[],
  labels: Cluster[],
  hasText: boolean,
  slide: SourceSlide,
): Cluster | undefined {
  if (images.length < 2 || (!hasText && isRow(images))) return undefined
  if (images.some(({ shapes }) => shapes.some(shape => isAnimated(shape, slide)))) return undefined

  const bounds = uniteBoxes(images.map(({ box }) => box))
  const captions = labels.filter(({ box }) => intersectBoxes(inflateBox(bounds, 0, CAPTION_REACH), box))
  return mergeClusters([...images, ...captions])
}
