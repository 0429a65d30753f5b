import type { DrawingPart, PartStyle, ShapePart } from './types.ts'
import { isOpaque, listShapesAt, probeBelow, sharesClick } from './find-surfaces.ts'
import { containsPoint, getCenter, getCorners, interpolate, intersects } from './geometry.ts'

/** Hues that look the same as another. */
const HUE_ALIASES: Record<string, string> = { good: 'green', bad: 'red' }
/** The theme decides their colour, so they may look like any hue. */
const ACCENTS = ['focus', 'contrast']
/** Their solids are nearly as light as their tints. */
const LIGHT_HUES = ['contrast', 'gold', 'orange']
const TONE_STEPS: Record<string, number> = { pale: -1, dark: 1 }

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

/** Whether a tint in the paper's colour would look like a hole in a shape. */
function isStrong({ kind, style }: ShapePart): boolean {
  return ['solid', 'code', 'photo'].includes(kind) || style.modifiers.includes('shaded')
}

/** No ink is readable on every mix of two hues, so a tint that holds a label hides the solid below it. */
function isPlate(tint: ShapePart, later: DrawingPart[]): boolean {
  const holds = (label: DrawingPart): boolean =>
    (label.type === 'text' ? label.ink : getCorners(label.bounds)).every(point => containsPoint(tint.outlines, point))
  return later.some(part => part.type !== 'shape' && sharesClick(part.style, tint.style) && holds(part))
}

function isTranslucent(tint: ShapePart, earlier: DrawingPart[], later: DrawingPart[]): boolean {
  const below = probeBelow(tint, earlier)
    .filter(shape => shape !== undefined)
    .filter(isStrong)

  if (below.some(({ kind }) => kind !== 'code' && kind !== 'photo') && isPlate(tint, later)) return false
  return below.length > 0 || tint.style.modifiers.includes('blurred')
}

/** Lets tints and strong fills show through a tint. It hides other parts, such as the line that ends below a node. */
export function blendTints(parts: DrawingPart[]): void {
  for (const [index, part] of parts.entries()) {
    if (!isTint(part)) continue

    const earlier = parts.slice(0, index)
    if (isTranslucent(part, earlier, parts.slice(index + 1))) part.isTranslucent = true
    else part.lowestTint = findLowestTint(part, earlier)
  }
}

export function hasColour({ hue }: PartStyle): boolean {
  return hue !== undefined && hue !== 'idle' && hue !== 'muted'
}

export function isColouredBox({ kind, style }: ShapePart): boolean {
  return kind === 'box' && hasColour(style)
}

/** How far a fill is from the paper's colour, from 0 for the faintest. */
function getStrength({ kind, style }: ShapePart): number {
  const step = TONE_STEPS[style.tone ?? ''] ?? 0
  if (kind === 'solid') return style.hue === 'idle' ? 2 : 3 + step
  if (kind === 'group' || style.hue === 'idle') return 0
  return kind === 'box' && !hasColour(style) ? 0 : 1 + step
}

function hasSimilarHue(shape: ShapePart, below: ShapePart): boolean {
  const hues = [shape, below].map(({ style: { hue = 'idle' } }) => HUE_ALIASES[hue] ?? hue)
  return hues[0] === hues[1] || (!hues.includes('idle') && hues.some(hue => ACCENTS.includes(hue)))
}

function isLightSolidOnTint(shape: ShapePart, below: ShapePart): boolean {
  const { hue = '', tone } = shape.style
  const isLight = tone === 'pale' || (tone === undefined && LIGHT_HUES.includes(hue))
  return shape.kind === 'solid' && isLight && ['tint', 'box'].includes(below.kind) && hasSimilarHue(shape, below)
}

/** Whether only its fill sets a shape apart. Other boxes have an outline, and blended tints add up. */
function dependsOnFill(shape: ShapePart): boolean {
  if (!isOpaque(shape) || shape.lowestTint) return false
  return shape.kind === 'box'
    ? ACCENTS.includes(shape.style.hue ?? '')
    : ['tint', 'group', 'solid'].includes(shape.kind)
}

/** Whether a shape gets a stronger fill than usual, which leaves too little contrast for a hue's own ink. */
export function hasStrongFill(shape: ShapePart, nested: Set<DrawingPart>): boolean {
  return (
    shape.style.tone === 'dark' ||
    shape.style.modifiers.includes('shaded') ||
    (shape.kind !== 'group' && nested.has(shape))
  )
}

/** Finds the shapes that would vanish on the fill below them. */
export function findNestedFills(parts: DrawingPart[]): Set<DrawingPart> {
  const nested = new Set<DrawingPart>()

  for (const [index, shape] of parts.entries()) {
    if (shape.type !== 'shape' || !dependsOnFill(shape)) continue

    const stack = listShapesAt(parts.slice(0, index), getCenter(shape.bounds))
    const below = stack.findLast(({ style }) => sharesClick(style, shape.style))
    if (!below || below.kind === 'code' || below.photo) continue

    const strength = getStrength(shape)
    const isStrengthened = nested.has(below) && (below.kind === 'tint' || below.kind === 'box')
    const isSimilar =
      strength === getStrength(below) + Number(isStrengthened) && (strength === 0 || hasSimilarHue(shape, below))
    // Solids that only overlap make up one figure, such as a cloud.
    if (isSimilar && (shape.kind !== 'solid' || isInside(shape, below))) nested.add(shape)
    if (isLightSolidOnTint(shape, below)) nested.add(shape)
  }
  return nested
}
