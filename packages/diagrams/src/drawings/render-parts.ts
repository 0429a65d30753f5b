import type { Surface } from './find-surfaces.ts'
import type { ClickRange, DrawingPart, IconPart, PartStyle, ShapePart, TextPart, TextSpan } from './types.ts'
import { findSurfaces } from './find-surfaces.ts'
import { containsPoint } from './geometry.ts'
import { getFont } from './layout-text.ts'

type Attributes = Record<string, string | number | undefined>

/** Includes braces, which Vue would evaluate. */
const RE_SPECIAL = /[&<>"{}]/g

function round(value: number): number {
  return Number(value.toFixed(4))
}

/** Values are numbers and known names, so they need no escaping. */
export function renderTag(name: string, attributes: Attributes, content = ''): string {
  const defined = Object.entries(attributes).filter(([, value]) => value !== undefined)
  return `<${name}${defined.map(([key, value]) => ` ${key}="${value}"`).join('')}>${content}</${name}>`
}

function formatClasses(...names: (string | false | undefined)[]): string {
  return names.flatMap(name => (name ? `dr-${name}` : [])).join(' ')
}

function getClickAttributes({ from, to }: ClickRange, clicks: number): Attributes {
  if (to < clicks) return { 'data-from': from, 'data-to': to }
  return { 'data-from': from || undefined }
}

/** A line takes the ink of text if it starts and ends on one panel. Elsewhere, that ink would be invisible. */
function chooseStroke(line: ShapePart, parts: DrawingPart[], clicks: number): (string | undefined)[] {
  const surfaces = findSurfaces(line, parts, clicks)
  const shape = surfaces.length === 1 ? surfaces[0]!.shape : undefined
  const isPanel = shape?.kind === 'code' || (shape?.kind === 'solid' && shape.style.hue !== 'muted')
  const ends = [line.outlines[0]![0]!, line.outlines.at(-1)!.at(-1)!]

  if (!shape || !isPanel || !ends.every(point => containsPoint(shape.outlines, point))) return [line.style.hue]
  return chooseInk(line.style, surfaces[0]!)
}

function renderShape(shape: ShapePart, parts: DrawingPart[], clicks: number): string {
  const { kind, path, style, arrowheads } = shape
  const colours = shape.isFilled ? [style.hue] : chooseStroke(shape, parts, clicks)
  const attributes = getClickAttributes(style, clicks)
  const bodyClass = formatClasses(kind, shape.lowestTint && 'blended', ...colours, ...style.modifiers)
  const body = renderTag('path', { class: bodyClass, d: path, ...attributes })
  const headClass = formatClasses('head', ...colours, ...style.modifiers)
  const heads = arrowheads.map(head =>
    renderTag('path', { class: headClass, d: `M${head.flat().map(round).join(' ')}Z`, ...attributes }),
  )
  return body + heads.join('')
}

function chooseInk({ hue, size, modifiers }: PartStyle, { shape, isOverlap }: Surface): (string | undefined)[] {
  if (shape?.kind === 'solid') return ['on-solid', shape.style.hue]
  if (shape?.kind === 'code') return ['on-code', hue]
  if (isOverlap) return ['on-overlap', hue]

  const isNote = size === 'small' && !modifiers.includes('bold') && !modifiers.includes('mono')
  return ['ink', hue ?? (isNote ? 'muted' : shape?.style.hue)]
}

function renderSpan({ text, style, dx, dy }: TextSpan, lineStyle: PartStyle, surface: Surface, clicks: number): string {
  const { size, weight, isMono } = getFont(style)
  const hasOwnClicks = style.from > surface.from || style.to < surface.to
  const shared = { from: Math.max(style.from, surface.from), to: Math.min(style.to, surface.to) }
  const attributes = {
    'class': formatClasses(...chooseInk({ ...lineStyle, hue: style.hue }, surface), isMono && 'mono'),
    'font-size': `${round(size)}px`,
    'font-weight': weight,
    'dx': round(dx) || undefined,
    'dy': round(dy) || undefined,
    ...(hasOwnClicks && getClickAttributes(shared, clicks)),
  }
  const escaped = text.replace(RE_SPECIAL, char => `&#${char.charCodeAt(0)};`)
  return renderTag('tspan', attributes, escaped)
}

function renderLabel(part: TextPart | IconPart, surface: Surface, clicks: number): string {
  const { style } = part
  const attributes = {
    transform: `matrix(${style.matrix.map(round).join(' ')})`,
    ...getClickAttributes(surface, clicks),
  }
  if (part.type === 'icon')
    return renderTag('g', { class: formatClasses('icon', ...chooseInk(style, surface)), ...attributes }, part.markup)

  const [x, y] = part.origin.map(round)
  const spans = part.spans.map(span => renderSpan(span, style, surface, clicks))
  return renderTag('text', { x, y, 'text-anchor': style.anchor ?? 'middle', ...attributes }, spans.join(''))
}

/** A label is repeated for each surface only if no single ink is readable on all of them. */
function mergeSurfaces(surfaces: Surface[]): Surface[] {
  const getInk = ({ shape, isOverlap }: Surface): ShapePart | string | boolean => {
    if (isOverlap) return 'overlap'
    return shape?.kind === 'solid' ? shape : shape?.kind === 'code'
  }
  const inks = new Set(surfaces.map(getInk))
  return inks.size > 1 ? surfaces : [{ ...surfaces[0]!, to: surfaces.at(-1)!.to }]
}

/** A blended tint is translucent, so it gets an opaque backing below the tints that show through it. */
function renderBackings(shape: ShapePart, parts: DrawingPart[], clicks: number): string[] {
  return parts
    .filter((part): part is ShapePart => part.type === 'shape' && part.lowestTint === shape)
    .map(({ path, style }) => renderTag('path', { class: 'dr-backing', d: path, ...getClickAttributes(style, clicks) }))
}

export function renderParts(parts: DrawingPart[], clicks: number): string {
  const tags = parts.flatMap(part => {
    if (part.type === 'shape') return [...renderBackings(part, parts, clicks), renderShape(part, parts, clicks)]
    return mergeSurfaces(findSurfaces(part, parts, clicks)).map(surface => renderLabel(part, surface, clicks))
  })
  return tags.join('\n')
}
