import type { Png } from './png-pixels.ts'
import { readPixelRows } from './png-pixels.ts'

/** Bounding box of an image's content, as fractions of its width and height. */
export interface ContentBounds {
  left: number
  top: number
  width: number
  height: number
}

/** A pixel at least this light, or equally transparent, counts as blank. */
const BLANK_THRESHOLD = 246

/**
 * Finds the content inside a logo's margins. Returns undefined if there is none.
 * @param png the logo
 * @param isWhiteBlank whether white margins count, besides transparent ones
 */
export function findContentBounds(png: Png, isWhiteBlank = true): ContentBounds | undefined {
  const { width, height } = png
  const isBlank = (row: Uint8Array, at: number) =>
    row[at + 3]! < 255 - BLANK_THRESHOLD ||
    (isWhiteBlank && Math.min(row[at]!, row[at + 1]!, row[at + 2]!) >= BLANK_THRESHOLD)
  const box = { left: width, right: 0, top: height, bottom: 0 }
  // An interlaced image's row also stands for the unread ones beside it.
  const spread = Number(png.isInterlaced)
  let y = -1
  for (const row of readPixelRows(png)) {
    y += 1 + spread
    let first = 0
    while (first < width && isBlank(row, 4 * first)) first++
    if (first === width) continue
    let last = width - 1
    while (isBlank(row, 4 * last)) last--
    box.left = Math.min(box.left, first)
    box.right = Math.max(box.right, last + 1)
    box.top = Math.min(box.top, y - spread)
    box.bottom = Math.min(height, y + 1 + spread)
  }
  const { left, right, top, bottom } = box
  if (right === 0) return undefined
  return { left: left / width, top: top / height, width: (right - left) / width, height: (bottom - top) / height }
}
