import type { FoundImage } from '#compiler'
import { parseRegion } from '#compiler/photos'
import { readLatin1 } from './bytes.ts'

const SUBTYPES: Record<string, string> = { jpg: 'jpeg', svg: 'svg+xml' }

/**
 * Wraps an image in an SVG that shows the region that `url` names, because only Chromium can crop an `<img>` in CSS.
 * The SVG contains the whole image.
 * @param url as written in the article
 * @param bytes the image, without metadata
 * @param image its URL in the deck, and its size
 * @returns undefined if `url` names no region of a still image
 */
export function cropImage(
  url: string,
  bytes: Uint8Array,
  image: FoundImage,
): ({ svg: string } & Pick<FoundImage, 'width' | 'height'>) | undefined {
  const [, extension] = /\.(png|jpe?g|gif|svg|webp|avif)$/.exec(image.url) ?? []
  const region = parseRegion(url, image)
  if (!region || !extension) return undefined

  const { x, y, width, height } = region
  const href = `data:image/${SUBTYPES[extension] ?? extension};base64,${btoa(readLatin1(bytes))}`
  // The inner element clips. The outer one alone would show more of the image in a frame of another shape.
  const svg =
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">` +
    `<svg width="${width}" height="${height}">` +
    `<image x="${-x}" y="${-y}" width="${image.width}" height="${image.height}" href="${href}"/></svg></svg>`

  return { svg, width, height }
}
