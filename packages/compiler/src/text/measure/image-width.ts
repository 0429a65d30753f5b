import type { Image } from 'mdast'

/** Largest scale at which a bitmap still looks sharp. */
const MAX_BITMAP_SCALE = 1.6

/** How far an image may be enlarged, in px. A vector image has no limit, and neither has a detail of an image. */
export function getMaxImageWidth({ url, data }: Image): number {
  const isBitmap = !data?.wholeUrl && !/\.svg$/i.test(url)
  return isBitmap && data?.width ? Math.floor(data.width * MAX_BITMAP_SCALE) : Infinity
}
