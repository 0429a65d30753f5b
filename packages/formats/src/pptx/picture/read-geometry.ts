/** Recognizes PowerPoint's preset shapes in SVG paths, so that they keep their handles. */
import type { Point } from '#base/geometry'
import type { Box, Geometry, PathPart, Subpath } from '../types.ts'
import svgpath from 'svgpath'
import { getBounds, getCenter } from '../boxes.ts'

const SAMPLE_POSITIONS = [0.125, 0.25, 0.375, 0.5, 0.625, 0.75, 0.875, 1]
/** In px. */
const TOLERANCE = 0.25

export function getDistance([ax, ay]: Point, [bx, by]: Point): number {
  return Math.hypot(ax - bx, ay - by)
}

export function getEnd({ start, segments }: Subpath): Point {
  return segments.at(-1)?.at(-1) ?? start
}

/** Returns the subpaths in the slide's coordinates. */
export function parsePath({ data, matrix, fill, stroke }: PathPart): Subpath[] {
  const subpaths: Subpath[] = []
  const path = svgpath(data).abs().unshort().unarc().matrix(matrix)

  path.iterate(([command, ...values], _, x, y) => {
    if (command === 'H') values = [values[0]!, y]
    if (command === 'V') values = [x, values[0]!]
    const points = values.flatMap((value, i): Point[] => (i % 2 === 0 ? [[value, values[i + 1]!]] : []))

    // A segment after `Z` starts another subpath.
    if (command === 'M' || subpaths.at(-1)!.isClosed)
      subpaths.push({ start: command === 'M' ? points[0]! : [x, y], segments: [], isClosed: false })
    if (points.length === 0) subpaths.at(-1)!.isClosed = true
    else if (command !== 'M') subpaths.at(-1)!.segments.push(points)
  })

  const drawn = subpaths.filter(({ segments }) => segments.length > 0)
  // LibreOffice fills only what is closed.
  const closes = (subpath: Subpath) => fill && (!stroke || getDistance(subpath.start, getEnd(subpath)) < TOLERANCE)
  return drawn.map(subpath => (closes(subpath) ? { ...subpath, isClosed: true } : subpath))
}

function getPointOnCurve(points: Point[], position: number): Point {
  if (points.length === 1) return points[0]!

  const mix = (from: number, to: number) => from + (to - from) * position
  const inner = points.slice(1).map(([x, y], i): Point => [mix(points[i]![0], x), mix(points[i]![1], y)])
  return getPointOnCurve(inner, position)
}

export function samplePoints({ start, segments, isClosed }: Subpath): Point[] {
  const all = isClosed ? [...segments, [start]] : segments
  const samples = all.flatMap((points, index) => {
    const from = all[index - 1]?.at(-1) ?? start
    return SAMPLE_POSITIONS.map(position => getPointOnCurve([from, ...points], position))
  })
  return [start, ...samples]
}

function isEllipse(points: Point[], box: Box): boolean {
  const [centerX, centerY] = getCenter(box)
  return points.every(
    ([x, y]) => Math.abs(Math.hypot((x - centerX) / box.width, (y - centerY) / box.height) - 0.5) < 0.005,
  )
}

/** Returns the corner radius if all points are on the edge of a rectangle. */
function findRadius(points: Point[], box: Box): number | undefined {
  const [centerX, centerY] = getCenter(box)
  const radius = getBounds(points.filter(([, y]) => y - box.y < 0.001)).x - box.x

  const isOnEdge = ([x, y]: Point) => {
    const dx = Math.abs(x - centerX) - box.width / 2 + radius
    const dy = Math.abs(y - centerY) - box.height / 2 + radius
    const distance = Math.hypot(Math.max(dx, 0), Math.max(dy, 0)) + Math.min(Math.max(dx, dy), 0)
    return Math.abs(distance - radius) < TOLERANCE
  }
  return points.every(isOnEdge) ? radius : undefined
}

function findPreset(subpath: Subpath, box: Box): Geometry | undefined {
  const { start, segments, isClosed } = subpath
  if (!isClosed) {
    const [x, y] = getEnd(subpath)
    return segments.flat().length === 1 ? { type: 'line', flipsX: x < start[0], flipsY: y < start[1] } : undefined
  }

  const points = samplePoints(subpath)
  if (isEllipse(points, box)) return { type: 'ellipse' }

  const radius = findRadius(points, box)
  if (radius === undefined) return undefined
  return radius < TOLERANCE ? { type: 'rect' } : { type: 'roundRect', radius }
}

function isClockwise(subpath: Subpath): boolean {
  const points = samplePoints(subpath)
  return points.reduce((area, [x, y], i) => area + x * points.at(i - 1)![1] - y * points.at(i - 1)![0], 0) < 0
}

/** DrawingML turns every overlap into a hole. By default, SVG does so only if the subpaths run in opposite directions. */
function splitOutlines(subpaths: Subpath[], { fill, isEvenOdd }: PathPart): Subpath[][] {
  const hasHoles = isEvenOdd || new Set(subpaths.map(isClockwise)).size > 1
  return fill && !hasHoles ? subpaths.map(subpath => [subpath]) : [subpaths]
}

export function readGeometry(subpaths: Subpath[], part: PathPart): { box: Box; geometry: Geometry } {
  const box = getBounds(subpaths.flatMap(samplePoints))
  const preset = subpaths.length === 1 ? findPreset(subpaths[0]!, box) : undefined
  return { box, geometry: preset ?? { type: 'path', viewBox: box, outlines: splitOutlines(subpaths, part) } }
}
