import type { Box } from './types.ts'

export const getWidth = (box: Box): number => box.right - box.left
export const getHeight = (box: Box): number => box.bottom - box.top
export const getArea = (box: Box): number => Math.max(0, getWidth(box)) * Math.max(0, getHeight(box))

export function unite(boxes: Box[]): Box {
  const union = { left: Infinity, top: Infinity, right: -Infinity, bottom: -Infinity }
  for (const { left, top, right, bottom } of boxes) {
    union.left = Math.min(union.left, left)
    union.top = Math.min(union.top, top)
    union.right = Math.max(union.right, right)
    union.bottom = Math.max(union.bottom, bottom)
  }
  return union
}

/** Its width or height is negative if the boxes are apart, by the size of the gap. */
export function intersect(a: Box, b: Box): Box {
  return {
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  }
}

export function pad({ left, top, right, bottom }: Box, margin: number): Box {
  return { left: left - margin, top: top - margin, right: right + margin, bottom: bottom + margin }
}

/** The distance between two boxes, which is negative if they overlap. */
export function getGap(a: Box, b: Box): number {
  const common = intersect(a, b)
  return -Math.min(getWidth(common), getHeight(common))
}

export const sharesColumn = (a: Box, b: Box): boolean => getWidth(intersect(a, b)) > 0
export const isMostlyIn = (inner: Box, outer: Box): boolean => getArea(intersect(inner, outer)) > getArea(inner) / 2

/** The bounds of the rectangle `[x0, y0, x1, y1]` after a PDF matrix is applied. */
export function transformRect(rect: Iterable<number>, matrix: number[]): Box {
  const [x0 = 0, y0 = 0, x1 = 0, y1 = 0] = rect
  const [a = 1, b = 0, c = 0, d = 1, e = 0, f = 0] = matrix
  return {
    left: e + Math.min(a * x0, a * x1) + Math.min(c * y0, c * y1),
    top: f + Math.min(b * x0, b * x1) + Math.min(d * y0, d * y1),
    right: e + Math.max(a * x0, a * x1) + Math.max(c * y0, c * y1),
    bottom: f + Math.max(b * x0, b * x1) + Math.max(d * y0, d * y1),
  }
}
