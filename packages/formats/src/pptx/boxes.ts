import type { Point } from '#base/geometry'
import type { Box } from './types.ts'

export const SLIDE_BOX: Box = { x: 0, y: 0, width: 980, height: 552 }

export function getCenter({ x, y, width, height }: Box): Point {
  return [x + width / 2, y + height / 2]
}

export function getArea({ width, height }: Box): number {
  return width * height
}

export function getBounds(points: readonly Point[]): Box {
  // A path can have more points than a function takes arguments.
  const x = points.reduce((least, [x]) => Math.min(least, x), Infinity)
  const y = points.reduce((least, [, y]) => Math.min(least, y), Infinity)
  const right = points.reduce((most, [x]) => Math.max(most, x), -Infinity)
  const bottom = points.reduce((most, [, y]) => Math.max(most, y), -Infinity)
  return { x, y, width: right - x, height: bottom - y }
}

export function listCorners({ x, y, width, height }: Box): Point[] {
  return [
    [x, y],
    [x + width, y],
    [x + width, y + height],
    [x, y + height],
  ]
}

export function uniteBoxes(boxes: readonly Box[]): Box {
  return getBounds(boxes.flatMap(listCorners))
}

/** Returns undefined if the boxes are apart. */
export function intersectBoxes(a: Box, b: Box): Box | undefined {
  const x = Math.max(a.x, b.x)
  const y = Math.max(a.y, b.y)
  const width = Math.min(a.x + a.width, b.x + b.width) - x
  const height = Math.min(a.y + a.height, b.y + b.height) - y
  return width >= 0 && height >= 0 ? { x, y, width, height } : undefined
}

/** Grows a box on every side. Negative lengths shrink it. */
export function inflateBox({ x, y, width, height }: Box, horizontal: number, vertical = horizontal): Box {
  return { x: x - horizontal, y: y - vertical, width: width + 2 * horizontal, height: height + 2 * vertical }
}

export function containsBox(outer: Box, inner: Box): boolean {
  const { width, height } = uniteBoxes([outer, inner])
  return width - outer.width < 1 && height - outer.height < 1
}

/** Turns a point clockwise around the origin. */
export function rotatePoint([x, y]: Point, degrees: number): Point {
  const cos = Math.cos((degrees * Math.PI) / 180)
  const sin = Math.sin((degrees * Math.PI) / 180)
  return [x * cos - y * sin, x * sin + y * cos]
}

/** Returns how far inside its box PowerPoint starts the text of a shape with round corners. */
export function getTextInset(radius: number): number {
  return radius * (1 - Math.SQRT1_2)
}
