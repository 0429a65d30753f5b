/** No colour is readable both on the page and on a panel, so a line is cut where it enters or leaves one. */
import type { Point } from '#base/geometry'
import type { DrawingPart, ShapePart } from './types.ts'
import svgpath from 'svgpath'
import { listShapesAt, sharesClick } from './find-surfaces.ts'
import { flattenPath, getDistance, interpolate, intersects } from './geometry.ts'
import { getOriginal, movePoint } from './moves.ts'

/** A piece of a line, and the shapes below it in painting order. */
interface LineSegment {
  points: Point[]
  below: ShapePart[]
}

/** A line this close to a panel's edge, such as the axis below a bar, is beside it. */
const EDGE_MARGIN = 2
/** A smaller shape is a marker, such as a chart's point, for a line that passes through it. */
const MIN_PANEL_SIZE = 21
const SMOOTH_CURVE_STEPS = 32
/** For a whole drawing. Beyond it, the cuts get less precise instead of slower. */
const MAX_SAMPLES = 20_000

/** Whether a shape's fill is too strong for a line in its usual colour. */
export function isPanel({ kind, style: { hue } }: ShapePart): boolean {
  return hue !== 'idle' && (kind === 'code' || (kind === 'solid' && hue !== 'muted'))
}

function changesInk(shape: ShapePart): boolean {
  return isPanel(shape) || Boolean(shape.photo?.isDark)
}

function isSmall({ bounds }: ShapePart): boolean {
  return Math.max(bounds.right - bounds.left, bounds.bottom - bounds.top) < MIN_PANEL_SIZE
}

/** Lists the shapes that may be below a line, if a panel is among them. */
export function listShapesNear(line: ShapePart, parts: DrawingPart[]): ShapePart[] {
  const shapes = parts
    .slice(0, parts.indexOf(line))
    .filter(part => part.type === 'shape')
    .filter(
      ({ isFilled, bounds, style }) => isFilled && intersects(bounds, line.bounds) && sharesClick(style, line.style),
    )
    .filter(shape => !isSmall(shape) || isSmall(line))
  return shapes.some(changesInk) ? shapes : []
}

/** Lists the shapes below a point, if it is well inside a panel. */
export function listShapesBelow([x, y]: Point, shapes: ShapePart[], isSurface = changesInk): ShapePart[] {
  const probes = [-EDGE_MARGIN, EDGE_MARGIN].flatMap((dx): Point[] => [
    [x + dx, y - EDGE_MARGIN],
    [x + dx, y + EDGE_MARGIN],
  ])
  const isInside = probes.every(probe => listShapesAt(shapes, probe).some(isSurface))
  // The offset picks one side of an edge that two panels share.
  return isInside ? listShapesAt(shapes, [x + 0.01, y + 0.01]) : []
}

/** Returns the distance, in pixels, between the points at which a drawing's lines are tested. */
export function getSampleSpacing(parts: DrawingPart[]): number {
  const length = parts
    .flatMap(part => (part.type === 'shape' && !part.isFilled ? getOriginal(part).outlines : []))
    .flatMap(outline => outline.slice(1).map((point, index) => getDistance(outline[index]!, point)))
    .reduce((sum, distance) => sum + distance, 0)
  return Math.max(0.5, length / MAX_SAMPLES)
}

function splitOutline(
  [first, ...rest]: Point[],
  listBelow: (point: Point) => ShapePart[],
  spacing: number,
): LineSegment[] {
  let segment: LineSegment = { points: [first!], below: listBelow(first!) }
  const segments = [segment]

  for (const end of rest) {
    const start = segment.points.at(-1)!
    const count = Math.ceil(getDistance(start, end) / spacing)

    for (let sample = 1; sample <= count; sample++) {
      const point = interpolate(start, end, sample / count)
      const below = listBelow(point)
      if (below.length === segment.below.length && segment.below.every(shape => below.includes(shape))) continue

      segment.points.push(point)
      segment = { points: [point], below }
      segments.push(segment)
    }
    segment.points.push(end)
  }
  return segments
}

/** The segments on panels come last, so that their round caps reach the panel's edge. */
export function splitLine(
  line: ShapePart,
  shapes: ShapePart[],
  spacing: number,
  isSurface = changesInk,
): LineSegment[] {
  return flattenPath(svgpath(line.path), SMOOTH_CURVE_STEPS)
    .flatMap(outline =>
      splitOutline(outline, point => listShapesBelow(movePoint(point, line.style), shapes, isSurface), spacing),
    )
    .sort((a, b) => a.below.length - b.below.length)
}
