import type { Point } from '#base/geometry'
import type { ArrowSize, PathPart, Subpath } from '../types.ts'
import { getDistance, getEnd, samplePoints } from './read-geometry.ts'

export interface ParsedPath extends PathPart {
  subpaths: Subpath[]
}

/** PowerPoint sizes an arrowhead by the width of its line, or by this one if that is thinner. */
const MIN_LINE_WIDTH = 2
/** The longest triangle that each size stands for, in line widths. The sizes are 2, 3 and 5 widths long. */
const SIZES: [ArrowSize, number][] = [
  ['sm', 2.5],
  ['med', 3.8],
  ['lg', 7],
]

function listTriangleCorners({ subpaths, fill }: ParsedPath): Point[] | undefined {
  const { start, segments, isClosed } = subpaths[0]!
  const corners = [start, ...segments.flat().filter(point => getDistance(point, start) > 0.01)]
  return fill && isClosed && subpaths.length === 1 && corners.length === 3 ? corners : undefined
}

/** Returns the corner that continues a line, if the triangle is at the line's end and points away from it. */
function findTip(corners: Point[], line: Point[], length: number): Point | undefined {
  const end = line.at(-1)!
  const before = line.findLast(point => getDistance(point, end) > 1)
  if (!before || corners.some(corner => getDistance(corner, end) > length * 1.3)) return undefined

  const step = getDistance(before, end)
  const dx = (end[0] - before[0]) / step
  const dy = (end[1] - before[1]) / step
  const [tip] = corners.toSorted((a, b) => (b[0] - a[0]) * dx + (b[1] - a[1]) * dy)
  const offCourse = Math.abs((tip![0] - end[0]) * dy - (tip![1] - end[1]) * dx)
  return offCourse < length / 3 ? tip : undefined
}

/**
 * Makes a triangle the arrowhead of the line before it, so that they move together.
 * @returns the line, extended to the tip, or undefined if the paths aren't an arrow
 */
export function joinArrowhead(line: ParsedPath, head: ParsedPath): ParsedPath | undefined {
  const { stroke, subpaths } = line
  const subpath = subpaths[0]!
  const corners = listTriangleCorners(head)
  // LibreOffice would put a head on each subpath.
  if (!corners || !stroke || line.fill || subpaths.length > 1 || subpath.isClosed) return undefined
  if (stroke.color !== head.fill!.color || line.click !== head.click) return undefined

  const length = Math.max(...corners.map((corner, i) => getDistance(corner, corners.at(i - 1)!)))
  const lineWidths = (length + (head.stroke?.width ?? 0)) / Math.max(stroke.width, MIN_LINE_WIDTH)
  const size = SIZES.find(([, limit]) => lineWidths < limit)?.[0]
  if (!size) return undefined

  const points = samplePoints(subpath)
  const isNearerToEnd = getDistance(corners[0]!, getEnd(subpath)) < getDistance(corners[0]!, subpath.start)
  const tip = findTip(corners, isNearerToEnd ? points : points.toReversed(), length)
  if (!tip) return undefined
  if (!isNearerToEnd)
    return { ...line, stroke: { ...stroke, startArrow: size }, subpaths: [{ ...subpath, start: tip }] }

  const segments = subpath.segments.with(-1, subpath.segments.at(-1)!.with(-1, tip))
  return { ...line, stroke: { ...stroke, endArrow: size }, subpaths: [{ ...subpath, segments }] }
}
