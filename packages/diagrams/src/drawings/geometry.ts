import type { Point } from '#base/geometry'
import type { Bounds, Matrix } from './types.ts'
import svgpath from 'svgpath'

const CURVE_STEPS = 8
export const IDENTITY: Matrix = [1, 0, 0, 1, 0, 0]

export function transformPoint([x, y]: Point, [a, b, c, d, e, f]: Matrix): Point {
  return [a * x + c * y + e, b * x + d * y + f]
}

/** The result applies `inner` first. */
export function multiplyMatrices(outer: Matrix, inner: Matrix): Matrix {
  return appendTransform(outer, `matrix(${inner.join(' ')})`)
}

export function invertMatrix([a, b, c, d, e, f]: Matrix): Matrix {
  const determinant = a * d - b * c
  return [d, -b, -c, a, c * f - d * e, b * e - a * f].map(value => value / determinant) as Matrix
}

/** svgpath doesn't expose matrices, so this reads the result from where the unit vectors land. */
export function appendTransform(matrix: Matrix, transform: string): Matrix {
  const [points] = flattenPath(svgpath('M0 0L1 0L0 1').transform(transform).matrix(matrix))
  const [[e, f], xAxis, yAxis] = points as [Point, Point, Point]
  return [xAxis[0] - e, xAxis[1] - f, yAxis[0] - e, yAxis[1] - f, e, f]
}

export function interpolate(start: Point, end: Point, ratio: number): Point {
  return [start[0] + (end[0] - start[0]) * ratio, start[1] + (end[1] - start[1]) * ratio]
}

export function getDistance(start: Point, end: Point): number {
  return Math.hypot(end[0] - start[0], end[1] - start[1])
}

/** De Casteljau's algorithm. */
function getCurvePoint(controls: Point[], ratio: number): Point {
  if (controls.length === 1) return controls[0]!
  const reduced = controls.slice(1).map((point, index) => interpolate(controls[index]!, point, ratio))
  return getCurvePoint(reduced, ratio)
}

/** Approximates each subpath with straight lines. */
export function flattenPath(path: ReturnType<typeof svgpath>, curveSteps: number = CURVE_STEPS): Point[][] {
  const outlines: Point[][] = []
  const normalized = path.abs().unshort().unarc()

  normalized.iterate((segment, _index, x, y) => {
    const [command, ...values] = segment as [string, ...number[]]
    if (command === 'M') outlines.push([])
    const outline = outlines.at(-1)!

    if (command === 'H') outline.push([values[0]!, y])
    else if (command === 'V') outline.push([x, values[0]!])
    else if (command === 'Z') outline.push(outline[0]!)
    else if (values.length === 2) outline.push(readPoint(values, 0))
    else outline.push(...sampleCurve([x, y, ...values], curveSteps))
  })
  return outlines
}

function readPoint(values: number[], index: number): Point {
  const [x = 0, y = 0] = values.slice(2 * index)
  return [x, y]
}

function sampleCurve(values: number[], steps: number): Point[] {
  const controls = Array.from({ length: values.length / 2 }, (_, i) => readPoint(values, i))
  return Array.from({ length: steps }, (_, step) => getCurvePoint(controls, (step + 1) / steps))
}

export function getBounds(points: Point[]): Bounds {
  const bounds = { left: Infinity, top: Infinity, right: -Infinity, bottom: -Infinity }
  for (const [x, y] of points) {
    bounds.left = Math.min(bounds.left, x)
    bounds.top = Math.min(bounds.top, y)
    bounds.right = Math.max(bounds.right, x)
    bounds.bottom = Math.max(bounds.bottom, y)
  }
  return bounds
}

export function getCorners({ left, top, right, bottom }: Bounds): Point[] {
  return [
    [left, top],
    [right, top],
    [right, bottom],
    [left, bottom],
  ]
}

export function getCenter({ left, top, right, bottom }: Bounds): Point {
  return [(left + right) / 2, (top + bottom) / 2]
}

export function intersects(a: Bounds, b: Bounds): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
}

/** The sign tells on which side of a line the point is. */
function getSide(start: Point, end: Point, point: Point): number {
  return (end[0] - start[0]) * (point[1] - start[1]) - (end[1] - start[1]) * (point[0] - start[0])
}

/** Uses SVG's default fill rule, nonzero. */
export function containsPoint(outlines: Point[][], point: Point): boolean {
  let winding = 0
  for (const outline of outlines) {
    let start = outline.at(-1)!
    for (const end of outline) {
      if (start[1] <= point[1] && end[1] > point[1] && getSide(start, end, point) > 0) winding++
      if (start[1] > point[1] && end[1] <= point[1] && getSide(start, end, point) < 0) winding--
      start = end
    }
  }
  return winding !== 0
}

function crossesEdge(start: Point, end: Point, polygon: Point[]): boolean {
  return polygon.some((corner, index) => {
    const previous = polygon.at(index - 1)!
    return (
      getSide(start, end, previous) > 0 !== getSide(start, end, corner) > 0 &&
      getSide(previous, corner, start) > 0 !== getSide(previous, corner, end) > 0
    )
  })
}

/** Whether any stretch of a polyline is inside a polygon. */
export function entersPolygon(line: Point[], polygon: Point[]): boolean {
  return containsPoint([polygon], line[0]!) || line.some((end, i) => i > 0 && crossesEdge(line[i - 1]!, end, polygon))
}
