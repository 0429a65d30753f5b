import type { PageView } from './draw-glyphs.ts'
import type { Pixels } from './pixels.ts'
import type { Box } from './types.ts'
import { drawGlyphs } from './draw-glyphs.ts'
import { getContrast, readPixels } from './pixels.ts'

/** In px, which are points on all but huge pages. A stroke of up to 3 pt isn't dense enough. */
const WINDOW = 5
const MIN_OPAQUE_PIXELS = 16
/** Between a pixel on black and on white. It is 0 for an opaque one, and 255 for a clear one. */
const MAX_SEE_THROUGH = 100

/**
 * Finds the areas that comments hide, such as a filled box or a scribble. Outlines, arrows, handwriting and highlights
 * hide nothing, so the page is read as if they weren't there.
 */
export async function findCovers(view: PageView, commentIds: Set<string>, scale: number): Promise<Box[]> {
  const comments = { ...view, layers: commentIds }

  async function drawOn(background: string): Promise<Pixels> {
    const { canvas } = await drawGlyphs(comments, { scale, background }, () => false)
    return readPixels(canvas, scale)
  }

  const { colors: onWhite, width, height } = await drawOn('white')
  const { colors: onBlack } = await drawOn('black')
  const opaque = onWhite.map((color, index) => Number(getContrast(color, onBlack[index]!) < MAX_SEE_THROUGH))

  function isDense(left: number, top: number): boolean {
    let count = 0
    for (let y = top; y < top + WINDOW; y++) for (let x = left; x < left + WINDOW; x++) count += opaque[y * width + x]!
    return count >= MIN_OPAQUE_PIXELS
  }

  const covers: Box[] = []
  for (let y = 0; y <= height - WINDOW; y++) {
    for (let x = 0; x <= width - WINDOW; x++) {
      if (!isDense(x, y)) continue

      const left = x
      while (x < width - WINDOW && isDense(x + 1, y)) x++
      covers.push({ left: left / scale, top: y / scale, right: (x + WINDOW) / scale, bottom: (y + WINDOW) / scale })
    }
  }
  return covers
}
