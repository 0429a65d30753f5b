/** Light and shade. A PDF stores a filter or a mask as pixels, so only a blur that no gradient can draw uses one. */
import type { Definitions } from './definitions.ts'
import type { Attributes } from './render-tag.ts'
import type { Bounds, DrawingPart, PartStyle, ShapePart } from './types.ts'
import { getBounds, getCenter, getCorners, getDistance } from './geometry.ts'
import { getOriginal } from './moves.ts'
import { formatClasses, renderTag, round } from './render-tag.ts'

interface Circle {
  cx: number
  cy: number
  r: number
}

interface Stop {
  offset: number
  opacity: number
  classes: string
}

/** A size class sets how far a blur or a halo reaches. */
const REACH_FACTORS: Record<string, number> = { small: 0.4, medium: 1, large: 2, huge: 4 }
/** A standard deviation, in px. */
const BLUR = 5
/** The corners of a diamond or an octagon are on a circle too. */
const MIN_CIRCLE_POINTS = 24
const FADE_STEPS = Array.from({ length: 9 }, (_, step) => step / 8)
/** From the lit point to the rim: the offset, the colour and its opacity. */
const SHADE_STOPS = [
  [0, 'light', 1],
  [0.22, 'light', 0.62],
  [0.5, 'light', 0],
  [0.3, 'shadow', 0],
  [0.6, 'shadow', 0.14],
  [0.8, 'shadow', 0.45],
  [1, 'shadow', 1],
] as const

function getReachFactor({ size = 'medium' }: PartStyle): number {
  return REACH_FACTORS[size]!
}

function getShortSide({ left, top, right, bottom }: Bounds): number {
  return Math.min(right - left, bottom - top)
}

export function findCircle({ bounds, outlines, isFilled, photo }: ShapePart): Circle | undefined {
  const [cx, cy] = getCenter(bounds).map(round) as [number, number]
  const r = getShortSide(bounds) / 2
  const isRound = outlines.flat().every(point => Math.abs(getDistance(point, [cx, cy]) - r) < 0.01 * r)
  const isOneCurve = outlines.length === 1 && outlines[0]!.length >= MIN_CIRCLE_POINTS
  return isRound && isOneCurve && isFilled && !photo ? { cx, cy, r } : undefined
}

function renderStops(stops: Stop[]): string {
  return stops
    .map(({ offset, opacity, classes }) =>
      renderTag('stop', { 'class': classes, 'offset': round(offset), 'stop-opacity': round(opacity) }),
    )
    .join('')
}

/** Draws a disc whose colour changes between two radii. */
function renderFade(circle: Circle, stops: Stop[], shape: ShapePart, definitions: Definitions): string {
  const attributes = { class: shape.isOnDark ? 'night' : undefined }
  const fill = definitions.add('radialGradient', attributes, renderStops(stops))
  return renderTag('circle', { ...circle, r: round(circle.r), fill })
}

export function renderHalo(shape: ShapePart, definitions: Definitions): string {
  const { style, path, isFilled } = shape
  const original = getOriginal(shape)
  const classes = formatClasses('glow-paint', style.hue, style.tone)
  const circle = findCircle(original)
  const usualReach = isFilled ? Math.min(Math.max(getShortSide(original.bounds) * 0.35, 12), 56) : 10
  const reach = usualReach * getReachFactor(style)

  if (!circle) {
    // Faint strokes of growing width add up towards the outline.
    const widths = FADE_STEPS.slice(1).map(step =>
      round(4 + Math.min(reach, 24 * getReachFactor(style)) * 1.6 * step ** 1.5),
    )
    return widths.map(width => renderTag('path', { 'class': classes, 'd': path, 'stroke-width': width })).join('')
  }

  const r = circle.r + reach
  const edge = circle.r / r
  const fade = FADE_STEPS.map(step => ({
    offset: edge + (1 - edge) * step,
    opacity: 0.62 * (1 - step) ** 2.4,
    classes,
  }))
  // A hollow or a translucent shape would show the halo's middle. A blurred one has no edge to start from.
  const start = style.modifiers.includes('blurred') ? [] : [{ offset: edge - 0.01, opacity: 0, classes }]
  return renderFade({ ...circle, r }, [...start, ...fade], shape, definitions)
}

/** Returns an overlay that lights a shape like a ball, or a long rectangle like a cylinder. */
export function renderShade(shape: ShapePart, labelClass: string | undefined, definitions: Definitions): string {
  const { kind, name, path, style, isOnDark } = shape
  const { left, top, right, bottom } = getOriginal(shape).bounds
  const ratio = (right - left) / (bottom - top)
  const isCylinder = name === 'rect' && (ratio > 1.5 || ratio < 1 / 1.5)
  const axis = ratio > 1 ? { x1: 0, x2: 0, y1: 0.3, y2: 1 } : { x1: 0.3 }
  const geometry = isCylinder
    ? { ...axis, spreadMethod: 'reflect' }
    : { cx: 0.44, cy: 0.42, r: 0.6, fx: 0.36, fy: 0.32 }

  // A clipped group's shadow falls on all of its parts, but its highlight would light up a dark side.
  const layers = [!shape.hasOverlay && 'shadow', !shape.overlaid && 'light'].map(layer => {
    if (!layer) return ''

    const classes = formatClasses(`${layer}-paint`, kind, style.hue, style.tone, labelClass)
    const stops = SHADE_STOPS.filter(stop => stop[1] === layer).map(([offset, , opacity]) => ({
      offset,
      opacity,
      classes,
    }))
    const attributes = { ...geometry, class: isOnDark ? 'night' : undefined }
    const fill = definitions.add(isCylinder ? 'linearGradient' : 'radialGradient', attributes, renderStops(stops))
    return renderTag('path', { d: path, fill })
  })
  return layers.join('')
}

function addBlurFilter(
  region: Attributes,
  style: PartStyle,
  scale: number,
  definitions: Definitions,
  after = '',
): string {
  const blur = renderTag('feGaussianBlur', { stdDeviation: round((BLUR * getReachFactor(style)) / scale) })
  return definitions.add('filter', { 'color-interpolation-filters': 'sRGB', ...region }, blur + after)
}

function getScale({ matrix: [a, b] }: PartStyle): number {
  return Math.hypot(a, b) || 1
}

/** A photo's box cuts it after the blur. Its edges stay opaque, and its background keeps its edges. */
export function blurPhoto(markup: string, { style }: ShapePart, definitions: Definitions): string {
  const opaque = renderTag('feComponentTransfer', {}, renderTag('feFuncA', { type: 'linear', slope: 4 }))
  const filter = addBlurFilter({ x: 0, y: 0, width: 1, height: 1 }, style, getScale(style), definitions, opaque)
  return markup.replaceAll('<image ', `<image filter="${filter}" `)
}

export function blurIcon(markup: string, { style }: DrawingPart, definitions: Definitions): string {
  const filter = addBlurFilter({ x: -1, y: -1, width: 3, height: 3 }, style, getScale(style), definitions)
  return markup.replaceAll('<path ', `<path filter="${filter}" `)
}

/** Softens the markup of some shapes as a whole. A circle or a photo is soft already. */
export function blurShapes(markup: string, shapes: ShapePart[], definitions: Definitions): string {
  const first = getOriginal(shapes[0]!)
  const { style } = first
  if (!markup || first.photo || findFadingCircle(first)) return markup

  // A straight line's bounding box is empty.
  const { left, top, right, bottom } = getBounds(shapes.flatMap(shape => getCorners(getOriginal(shape).bounds)))
  const margin = 3 * BLUR * getReachFactor(style) + 10
  const region = {
    filterUnits: 'userSpaceOnUse',
    x: round(left - margin),
    y: round(top - margin),
    width: round(right - left + 2 * margin),
    height: round(bottom - top + 2 * margin),
  }
  return renderTag('g', { filter: addBlurFilter(region, style, 1, definitions) }, markup)
}

/** A gradient can't draw the dashes of a muted circle. */
function findFadingCircle(shape: ShapePart): Circle | undefined {
  return shape.style.hue === 'muted' ? undefined : findCircle(getOriginal(shape))
}

/** Returns undefined for any other shape. */
export function renderBlurredCircle(shape: ShapePart, classes: string, definitions: Definitions): string | undefined {
  const circle = findFadingCircle(shape)
  if (!circle) return undefined

  const reach = Math.min(2.2 * BLUR * getReachFactor(shape.style), circle.r)
  const r = circle.r + reach
  const stops = FADE_STEPS.map(step => ({
    offset: 1 - (2 * reach * (1 - step)) / r,
    opacity: (1 + Math.cos(Math.PI * step)) / 2,
    classes,
  }))
  return renderFade({ ...circle, r }, stops, shape, definitions)
}
