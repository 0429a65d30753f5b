import type { DrawingPart, PartStyle, ShapePart } from './types.ts'
import { isOpaque, listShapesAt, sharesClick } from './find-surfaces.ts'
import { containsPoint, getCenter, interpolate, intersects } from './geometry.ts'

function isTint(part: DrawingPart): part is ShapePart & { kind: 'tint' } {
  return part.type === 'shape' && part.kind === 'tint' && isOpaque(part)
}

/** Tolerates a shared edge. */
function isInside(inner: ShapePart, outer: ShapePart): boolean {
  const center = getCenter(inner.bounds)
  return inner.outlines.flat().every(point => containsPoint(outer.outlines, interpolate(point, center, 0.01)))
}

/** Whether a tint covers a label or a shape, or lies on one. It then hides that part and all below it. */
function isHiddenBy(part: DrawingPart, tint: ShapePart): boolean {
  // A tint inside one of another hue shows as it is, and mixing would only muddy it.
  if (isTint(part)) return part.style.hue !== tint.style.hue && isInside(tint, part)

  const isCovered = containsPoint(tint.outlines, getCenter(part.bounds))
  if (part.type === 'shape') return isOpaque(part) && (isCovered || isInside(tint, part))
  return isCovered || (part.type === 'text' && part.corners.some(corner => containsPoint(tint.outlines, corner)))
}

function findLowestTint(tint: ShapePart, earlier: DrawingPart[]): ShapePart | undefined {
  const below = earlier.filter(part => intersects(part.bounds, tint.bounds) && sharesClick(part.style, tint.style))
  if (!below.some(isTint)) return undefined

  return below.slice(below.findLastIndex(part => isHiddenBy(part, tint)) + 1).find(isTint)
}

/** Lets the tints or the photo below a tint show through it. It hides other parts, like any filled shape. */
export function blendTints(parts: DrawingPart[]): void {
  for (const [index, part] of parts.entries()) {
    if (!isTint(part)) continue

    const earlier = parts.slice(0, index)
    if (listShapesAt(earlier, getCenter(part.bounds)).at(-1)?.photo) part.isTranslucent = true
    else part.lowestTint = findLowestTint(part, earlier)
  }
}

export function hasColour({ hue }: PartStyle): boolean {
  return hue !== undefined && hue !== 'idle' && hue !== 'muted'
}

export function isColouredBox({ kind, style }: ShapePart): boolean {
  return kind === 'box' && hasColour(style)
}

/** Finds the coloured tints on coloured boxes, whose fill is a tint too. */
export function findNestedTints(parts: DrawingPart[]): Set<DrawingPart> {
  const nested = parts.filter((part, index) => {
    if (!isTint(part) || !hasColour(part.style)) return false

    const below = listShapesAt(parts.slice(0, index), getCenter(part.bounds))
    return below.some(shape => isColouredBox(shape) && sharesClick(shape.style, part.style))
  })
  return new Set(nested)
}
