/** LibreOffice ignores the crop of a shape's fill and of WMF and TIFF, so it gets only the visible pixels. */
import type { Element } from '@xmldom/xmldom'
import type { Crop } from '../../types.ts'
import { findChild, findDescendants, getAttribute } from '../../office/xml.ts'
import { parseFraction } from '../../word/images.ts'

/** Both take the relationship ID of an image. */
interface CropHandlers {
  isEmf: (id: string) => boolean
  /** Returns the relationship ID of a cropped copy. */
  addCropped: (id: string, crop: Crop) => string
}

const UNIT = 100_000

function readInset(rectangle: Element | undefined, edge: string): number {
  const value = rectangle?.getAttribute(edge) ?? ''
  return value.startsWith('-') ? -parseFraction(value.slice(1), UNIT) : parseFraction(value, UNIT)
}

/**
 * Returns the shares to cut at two opposite edges, and rewrites the fill for an image without them.
 * A negative inset is a margin in `a:srcRect`, but a part beyond the shape in `a:fillRect`.
 */
function takeCuts(fill: Element, edges: [string, string]): [number, number] {
  const source = findChild(fill, 'a:srcRect')
  const stretch = findChild(fill, 'a:stretch', 'a:fillRect')
  const span = (rectangle: Element | undefined) => 1 - readInset(rectangle, edges[0]) - readInset(rectangle, edges[1])
  const scale = span(source) / span(stretch)

  const [start = 0, end = 0] = edges.map(
    edge => readInset(source, edge) - Math.min(0, readInset(stretch, edge)) * scale,
  )
  const cuts: [number, number] = [Math.max(0, start), Math.max(0, end)]
  const margins = [start, end].map(inset => Math.min(0, inset) / (1 - cuts[0] - cuts[1]))

  edges.forEach((edge, index) => {
    source?.setAttribute(edge, String(Math.round(margins[index]! * UNIT)))
    if (readInset(stretch, edge) < 0) stretch?.setAttribute(edge, '0')
  })
  return cuts
}

export function applyCrops(root: Element, { isEmf, addCropped }: CropHandlers): void {
  for (const fill of findDescendants(root, ['blipFill', 'a:blipFill'])) {
    const reference = getAttribute(findChild(fill, 'a:blip'), 'r:embed')
    // Only LibreOffice can decode EMF, and it does crop that in a picture.
    if (!reference || (fill.parentElement?.localName === 'pic' && isEmf(reference.value))) continue

    const [left, right] = takeCuts(fill, ['l', 'r'])
    const [top, bottom] = takeCuts(fill, ['t', 'b'])
    if (left + top + right + bottom > 0) reference.value = addCropped(reference.value, { left, top, right, bottom })
  }
}
