/**
 * No ink is readable on every photo, so lines and labels get a backing in the paper's colour. The styles are inline,
 * so that a page without photos loads none of them.
 */
import type { Surface } from './find-surfaces.ts'
import type { Attributes } from './render-tag.ts'
import type { DrawingPart, IconPart, Photo, RenderContext, ShapePart, TextPart } from './types.ts'
import { findSurfaces, isOpaque, listShapesAt, splitClicks } from './find-surfaces.ts'
import { getCorners, intersects } from './geometry.ts'
import { getOriginal, movePoint } from './moves.ts'
import { applyPalette, formatPath, getClickAttributes, renderTag, round } from './render-tag.ts'
import { splitLine } from './split-lines.ts'

interface Backing {
  markup: string
  /** The line or the label that it is for. */
  owner: DrawingPart
}

const RE_JPEG = /\.jpe?g$/
const LABEL_BACKING = 'fill:var(--paper);stroke:var(--paper);stroke-width:16px'

function isPhoto(part: DrawingPart): boolean {
  return part.type === 'shape' && part.photo !== undefined
}

function isCovering(part: DrawingPart): boolean {
  return part.type === 'shape' && isOpaque(part)
}

function formatClipPath({ box, whole, radius }: Photo): string {
  const top = box.y - whole.y
  const left = box.x - whole.x
  const insets = [top, whole.width - left - box.width, whole.height - top - box.height, left]
  return `clip-path:inset(${insets.map(inset => `${round(inset)}px`).join(' ')} round ${round(radius)}px)`
}

export function renderPhoto({ path, style }: ShapePart, photo: Photo, clicks: number): string {
  const { url, whole, hasLightInk } = photo
  const opacity = style.hue === 'idle' || style.hue === 'muted' ? ';opacity:0.35' : ''
  const attributes = {
    href: url,
    x: round(whole.x),
    y: round(whole.y),
    width: round(whole.width),
    height: round(whole.height),
    transform: `matrix(${style.matrix.map(round).join(' ')})`,
    style: `${formatClipPath(photo)};color-scheme:light${opacity}`,
  }
  const range = getClickAttributes(style, clicks)
  const image = renderTag('image', { ...attributes, ...range })
  if (RE_JPEG.test(url)) return image

  // A transparent image needs the background that it was made for.
  const background = renderTag('path', { d: path, style: `fill:${hasLightInk ? '#222' : '#fff'}${opacity}`, ...range })
  return `${background}\n${image}`
}

/** A backing lasts as long as its part and its photo. Ending it sooner would add a page to the PDF. */
function listBackings(owner: DrawingPart, surfaces: Surface[], attributes: Attributes, clicks: number): Backing[] {
  return surfaces.flatMap(({ shape, from }) => {
    if (!shape?.photo) return []

    const range = getClickAttributes({ from, to: Math.min(owner.style.to, shape.style.to) }, clicks)
    return { markup: applyPalette(renderTag('path', { ...attributes, ...range }), shape.photo.isDark), owner }
  })
}

function listLabelBackings(label: TextPart | IconPart, { parts, clicks }: RenderContext): Backing[] {
  const original = getOriginal(label)
  const corners = original.type === 'text' ? original.corners : getCorners(original.bounds)
  const attributes = { d: `${formatPath(corners)}Z`, style: LABEL_BACKING }
  return listBackings(label, findSurfaces(label, parts, clicks), attributes, clicks)
}

function listLineBackings(line: ShapePart, earlier: DrawingPart[], { spacing, clicks }: RenderContext): Backing[] {
  const shapes = earlier.filter(part => part.type === 'shape').filter(({ bounds }) => intersects(bounds, line.bounds))
  if (!shapes.some(isPhoto)) return []

  const heads = getOriginal(line).arrowheads.map(head => ({
    points: [...head, head[0]!],
    below: listShapesAt(shapes, movePoint(head[0]!, line.style)),
  }))
  const style = `fill:none;stroke:var(--paper);stroke-width:${line.style.modifiers.includes('thick') ? 8.5 : 6.5}px`

  return [...splitLine(line, shapes, spacing, isPhoto), ...heads].flatMap(({ points, below }) =>
    listBackings(line, splitClicks(line.style, below, clicks), { d: formatPath(points), style }, clicks),
  )
}

/**
 * Lists what to paint after a filled shape: the backings of the lines and labels up to the next such shape. They come
 * first, so that none covers a neighbour's ink.
 */
export function listPhotoBackings(shape: ShapePart, context: RenderContext): Backing[] {
  const { parts } = context
  const earlier = parts.slice(0, parts.indexOf(shape) + 1)
  if (!isOpaque(shape) || !earlier.some(isPhoto)) return []

  const backings: Backing[] = []
  for (const part of parts.slice(earlier.length)) {
    if (isCovering(part)) break
    if (part.style.modifiers.includes('blurred')) continue

    if (part.type !== 'shape') backings.push(...listLabelBackings(part, context))
    else if (!part.isTranslucent) backings.push(...listLineBackings(part, earlier, context))
  }
  return backings
}
