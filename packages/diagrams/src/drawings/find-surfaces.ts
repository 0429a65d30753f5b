import type { Point } from '#base/geometry'
import type { ClickRange, DrawingPart, ShapePart } from './types.ts'
import { containsPoint, getCenter, getCorners, interpolate, intersects } from './geometry.ts'

/** The shape below a part during some clicks. Without one, the part is on the page. */
export interface Surface extends ClickRange {
  shape?: ShapePart
  /** Another tint shows through the shape. */
  isOverlap?: boolean
}

export function sharesClick(a: ClickRange, b: ClickRange): boolean {
  return a.from <= b.to && b.from <= a.to
}

/** A muted shape is hollow, unless it is solid, a code panel or a photo. */
export function isOpaque({ isFilled, isTranslucent, kind, style }: ShapePart): boolean {
  return (
    isFilled && !isTranslucent && (style.hue !== 'muted' || kind === 'solid' || kind === 'code' || kind === 'photo')
  )
}

/** Whether what is on a shape takes the dark scheme's colours. A panel's own inks are for a handout's light panel too. */
export function hasDarkPalette(shape: ShapePart | undefined): boolean {
  return Boolean(shape?.photo ? shape.photo.isDark : shape?.isOnDark)
}

export function isWithinClips({ clips = [] }: DrawingPart, point: Point): boolean {
  return clips.every(clip => containsPoint(clip.outlines, point))
}

function coversPoint(part: DrawingPart, point: Point): part is ShapePart {
  const bounds = { left: point[0], top: point[1], right: point[0], bottom: point[1] }
  if (part.type !== 'shape' || !intersects(part.bounds, bounds) || !isOpaque(part)) return false

  return containsPoint(part.outlines, point) && isWithinClips(part, point)
}

export function listShapesAt(parts: DrawingPart[], point: Point): ShapePart[] {
  return parts.filter(part => coversPoint(part, point))
}

/** Returns the topmost of some parts below a shape's centre, and below four points around it. */
export function probeBelow({ bounds, style }: ShapePart, earlier: DrawingPart[]): (ShapePart | undefined)[] {
  const center = getCenter(bounds)
  // They are within an ellipse of the shape's size.
  const points = [center, ...getCorners(bounds).map(corner => interpolate(center, corner, 0.6))]

  return points.map(point =>
    earlier.findLast((part): part is ShapePart => sharesClick(part.style, style) && coversPoint(part, point)),
  )
}

/** Splits a part's clicks by the shape that is below its centre. */
export function findSurfaces(part: DrawingPart, parts: DrawingPart[], clicks: number): Surface[] {
  const below = listShapesAt(parts.slice(0, parts.indexOf(part)), getCenter(part.bounds))
  return splitClicks(part.style, below, clicks)
}

/** Splits a range of clicks by the topmost of some shapes that is visible. */
export function splitClicks({ from, to }: ClickRange, below: ShapePart[], clicks: number): Surface[] {
  const surfaces: Surface[] = []

  for (let click = from; click <= Math.min(to, clicks); click++) {
    const [shape, next] = below.filter(({ style }) => style.from <= click && click <= style.to).reverse()
    const isOverlap = shape?.lowestTint !== undefined && next?.kind === 'tint'
    const last = surfaces.at(-1)
    if (last && last.shape === shape && last.isOverlap === isOverlap) last.to = click
    else surfaces.push({ shape, isOverlap, from: click, to: click })
  }
  return surfaces
}
