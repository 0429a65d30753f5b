/**
 * No ink is readable on every photo, so lines and labels get a backing in the paper's colour. The styles are inline,
 * so that a page without photos loads none of them.
 */
import type { Point } from '#base/geometry'
import type { Surface } from './find-surfaces.ts'
import type { ClickRange, DrawingPart, IconPart, Photo, ShapePart, TextPart } from './types.ts'
import { findSurfaces, isOpaque, listShapesAt, splitClicks } from './find-surfaces.ts'
import { getCorners, intersects } from './geometry.ts'
import { splitLine } from './split-lines.ts'

interface PhotoTag {
  name: string
  attributes: Record<string, string>
  range: ClickRange
}

const RE_JPEG = /\.jpe?g$/
const LABEL_BACKING = 'fill:var(--paper);stroke:var(--paper);stroke-width:16px'

function formatNumbers(...values: number[]): string {
  return values.map(value => Number(value.toFixed(4))).join(' ')
}

function tracePoints(points: Point[]): string {
  return `M${points.map(point => formatNumbers(...point)).join(' ')}`
}

function isPhoto(part: DrawingPart): boolean {
  return part.type === 'shape' && part.photo !== undefined
}

function isCovering(part: DrawingPart): boolean {
  return part.type === 'shape' && isOpaque(part)
}

/** A `<clipPath>` would need an ID, which the copies of a drawing on one page would share. */
function formatClipPath({ box, whole, radius }: Photo): string {
  const top = box.y - whole.y
  const left = box.x - whole.x
  const insets = [top, whole.width - left - box.width, whole.height - top - box.height, left]
  return `clip-path:inset(${insets.map(inset => `${formatNumbers(inset)}px`).join(' ')} round ${formatNumbers(radius)}px)`
}

function listImageTags({ path, style }: ShapePart, photo: Photo): PhotoTag[] {
  const { url, whole, hasLightInk } = photo
  const opacity = style.hue === 'idle' || style.hue === 'muted' ? ';opacity:0.35' : ''
  const attributes = {
    href: url,
    x: formatNumbers(whole.x),
    y: formatNumbers(whole.y),
    width: formatNumbers(whole.width),
    height: formatNumbers(whole.height),
    transform: `matrix(${formatNumbers(...style.matrix)})`,
    style: `${formatClipPath(photo)};color-scheme:light${opacity}`,
  }
  const image = { name: 'image', attributes, range: style }
  if (RE_JPEG.test(url)) return [image]

  // A transparent image needs the background that it was made for.
  const background = { d: path, style: `fill:${hasLightInk ? '#222' : '#fff'}${opacity}` }
  return [{ name: 'path', attributes: background, range: style }, image]
}

/** A backing lasts as long as its part and its photo. Ending it sooner would add a page to the PDF. */
function listBackings({ style }: DrawingPart, surfaces: Surface[], attributes: PhotoTag['attributes']): PhotoTag[] {
  return surfaces.flatMap(({ shape, from }) =>
    shape?.photo ? { name: 'path', attributes, range: { from, to: Math.min(style.to, shape.style.to) } } : [],
  )
}

function listLabelBackings(label: TextPart | IconPart, parts: DrawingPart[], clicks: number): PhotoTag[] {
  const corners = label.type === 'text' ? label.corners : getCorners(label.bounds)
  return listBackings(label, findSurfaces(label, parts, clicks), {
    d: `${tracePoints(corners)}Z`,
    style: LABEL_BACKING,
  })
}

function listLineBackings(line: ShapePart, earlier: DrawingPart[], spacing: number, clicks: number): PhotoTag[] {
  const shapes = earlier.filter(part => part.type === 'shape').filter(({ bounds }) => intersects(bounds, line.bounds))
  if (!shapes.some(isPhoto)) return []

  const heads = line.arrowheads.map(head => ({ points: [...head, head[0]!], below: listShapesAt(shapes, head[0]!) }))
  const style = `fill:none;stroke:var(--paper);stroke-width:${line.style.modifiers.includes('thick') ? 8.5 : 6.5}px`

  return [...splitLine(line, shapes, spacing, isPhoto), ...heads].flatMap(({ points, below }) =>
    listBackings(line, splitClicks(line.style, below, clicks), { d: tracePoints(points), style }),
  )
}

/**
 * Lists what to paint after a filled shape: its photo, and the backings of the lines and labels up to the next such
 * shape. They come first, so that none covers a neighbour's ink.
 */
export function listPhotoTags(shape: ShapePart, parts: DrawingPart[], spacing: number, clicks: number): PhotoTag[] {
  const earlier = parts.slice(0, parts.indexOf(shape) + 1)
  if (!isOpaque(shape) || !earlier.some(isPhoto)) return []

  const tags = shape.photo ? listImageTags(shape, shape.photo) : []
  for (const part of parts.slice(earlier.length)) {
    if (isCovering(part)) break
    if (part.type !== 'shape') tags.push(...listLabelBackings(part, parts, clicks))
    else if (!part.isTranslucent) tags.push(...listLineBackings(part, earlier, spacing, clicks))
  }
  return tags
}
