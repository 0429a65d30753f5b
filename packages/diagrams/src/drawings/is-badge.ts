import type { DrawingPart, TextPart } from './types.ts'
import { containsPoint, getCenter } from './geometry.ts'

/** The largest side of a badge, in font sizes. */
const MAX_SIDE = 3.5
const MAX_ASPECT_RATIO = 1.25

/** Whether a text is in a circle or a square that is little larger than itself, like the number of a step. */
export function isBadge(text: TextPart, parts: DrawingPart[]): boolean {
  return parts.some(part => {
    if (part.type !== 'shape') return false

    const { left, top, right, bottom } = part.bounds
    const longSide = Math.max(right - left, bottom - top)
    const shortSide = Math.min(right - left, bottom - top)
    const hasBadgeSize = longSide <= MAX_SIDE * text.fontSize && longSide <= MAX_ASPECT_RATIO * shortSide
    return hasBadgeSize && containsPoint(part.outlines, getCenter(text.bounds))
  })
}
