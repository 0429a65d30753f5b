import type { FoundImage } from '../../model/image-lookup.ts'

type Size = Pick<FoundImage, 'width' | 'height'>

export interface Region extends Size {
  x: number
  y: number
}

/** Whatever asks for a crop, even if it is malformed. */
export const RE_CROP = /[#?](?:[^#]*&)?xywh\b.*/is

/** A spatial media fragment (https://www.w3.org/TR/media-frags/), here also with decimals. */
const RE_REGION = /#xywh=(percent:|pixel:)?([\d.]+),([\d.]+),([\d.]+),([\d.]+)$/

/** Returns the pixels that a URL's `#xywh=` names, or undefined if the image has none of them. */
export function parseRegion(url: string, size: Size): Region | undefined {
  const [, unit, ...numbers] = RE_REGION.exec(url) ?? []
  const sides = [size.width, size.height]
  const [x = 0, y = 0, w = 0, h = 0] = numbers.map(
    (number, index) => (Number(number) * (unit === 'percent:' ? sides[index % 2]! : 100)) / 100,
  )

  const width = Math.min(w, size.width - x)
  const height = Math.min(h, size.height - y)
  return width > 0 && height > 0 ? { x, y, width, height } : undefined
}
