import type { FoundImage } from '#compiler'
import { readLatin1 } from './bytes.ts'
import { isJpeg, readJpegOrientation } from './strip-jpeg.ts'

/** A spatial media fragment (https://www.w3.org/TR/media-frags/), here also with decimals. */
const RE_REGION = /#xywh=(percent:|pixel:)?([\d.]+),([\d.]+),([\d.]+),([\d.]+)$/
const SUBTYPES: Record<string, string> = { jpg: 'jpeg', svg: 'svg+xml' }
/** EXIF orientations from this one swap the width and the height. */
const FIRST_TRANSPOSED = 5

/**
 * Wraps an image in an SVG that shows the region that `url` names, because only Chromium can crop an `<img>` in CSS.
 * The SVG contains the whole image.
 * @param url as written in the article
 * @param bytes the image, without metadata
 * @param image its URL in the deck, and its stored size
 * @returns undefined if `url` names no region of a still image
 */
export function cropImage(
  url: string,
  bytes: Uint8Array,
  image: FoundImage,
): { svg: string; width: number; height: number } | undefined {
  const [, unit, ...numbers] = RE_REGION.exec(url) ?? []
  const [, extension] = /\.(png|jpe?g|gif|svg|webp|avif)$/.exec(image.url) ?? []
  if (numbers.length === 0 || !extension) return undefined
  const sides = [image.width, image.height]
  if (isJpeg(bytes) && readJpegOrientation(bytes) >= FIRST_TRANSPOSED) sides.reverse()
  const [fullWidth = 0, fullHeight = 0] = sides
  const [x = 0, y = 0, w = 0, h = 0] = numbers.map(
    (number, at) => (Number(number) * (unit === 'percent:' ? sides[at % 2]! : 100)) / 100,
  )
  const width = Math.min(w, fullWidth - x)
  const height = Math.min(h, fullHeight - y)
  if (!(width > 0 && height > 0)) return undefined
  const href = `data:image/${SUBTYPES[extension] ?? extension};base64,${btoa(readLatin1(bytes))}`
  // The inner element clips. The outer one alone would show more of the image in a frame of another shape.
  const svg =
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">` +
    `<svg width="${width}" height="${height}">` +
    `<image x="${-x}" y="${-y}" width="${fullWidth}" height="${fullHeight}" href="${href}"/></svg></svg>`
  return { svg, width, height }
}
