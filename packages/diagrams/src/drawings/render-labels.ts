import type { Surface } from './find-surfaces.ts'
import type { Attributes } from './render-tag.ts'
import type { DrawingPart, IconPart, PartStyle, RenderContext, ShapePart, TextPart, TextSpan } from './types.ts'
import { curlApostrophes } from '#compiler/measure'
import { hasColour, hasStrongFill, isColouredBox } from './blend-tints.ts'
import { findSurfaces, hasDarkPalette, sharesClick } from './find-surfaces.ts'
import { getCorners, intersects } from './geometry.ts'
import { getFont, measureSpans } from './layout-text.ts'
import { applyPalette, formatClasses, formatPath, getClickAttributes, renderTag, round } from './render-tag.ts'

interface LabelSurface extends Surface {
  /** A coloured box is below the label during some of these clicks. */
  isOnColour?: boolean
  /** So is a translucent tint. */
  isOnTint?: boolean
}

/** Includes braces, which Vue would evaluate. */
const RE_SPECIAL = /[&<>"{}]/g
const RE_RIGHT_TO_LEFT = /[\p{Script=Arabic}\p{Script=Hebrew}]/u

export function chooseInk(
  { hue, tone, size, modifiers }: PartStyle,
  surface: LabelSurface,
): (string | false | undefined)[] {
  const { shape, isOverlap, isOnColour, isOnTint } = surface
  if (shape?.kind === 'solid') return ['on-solid', shape.style.hue, shape.style.tone]
  if (shape?.kind === 'code' && shape.style.hue !== 'idle') return ['on-code', hue, tone, isOnTint && 'on-tint']
  if (isOverlap) return ['on-overlap', hue]

  const isNote = size === 'small' && !modifiers.includes('bold') && !modifiers.includes('mono')
  return ['ink', hue ?? (isNote ? 'muted' : shape?.style.hue), tone, isOnColour && 'on-colour']
}

/** Bold, coloured code on a panel gets a marker, unless the browser may reorder the line's spans. */
function isMarked({ text, style }: TextSpan, line: TextPart, { shape }: Surface): boolean {
  if (shape?.kind !== 'code' || shape.style.hue === 'idle' || !text.trim()) return false

  const isBoldCode = style.modifiers.includes('bold') && style.modifiers.includes('mono')
  return isBoldCode && hasColour(style) && !line.spans.some(span => RE_RIGHT_TO_LEFT.test(span.text))
}

/** A span needs click attributes only if it is shown for less long than its line. */
function getSpanClicks(style: PartStyle, surface: Surface, clicks: number): Attributes {
  if (style.from <= surface.from && style.to >= surface.to) return {}

  return getClickAttributes({ from: Math.max(style.from, surface.from), to: Math.min(style.to, surface.to) }, clicks)
}

/** A marker's stroke adds 3 px to each side. It may reach into a space, but not into another character. */
function getMarkerInset(neighbour = ' '): number {
  return neighbour === ' ' ? 1.5 : 3
}

function renderMarkers(line: TextPart, surface: Surface, clicks: number): string {
  const markers = measureSpans(line).map((box, index) => {
    const span = line.spans[index]!
    if (!isMarked(span, line, surface)) return ''

    const left = box.left + getMarkerInset(line.spans[index - 1]?.text.at(-1))
    const right = box.right - getMarkerInset(line.spans[index + 1]?.text[0])
    const corners = getCorners({ ...box, left, right })
    return renderTag('path', {
      class: formatClasses('marker', span.style.hue),
      d: `${formatPath(corners)}Z`,
      ...getSpanClicks(span.style, surface, clicks),
    })
  })
  return markers.join('')
}

function renderSpan(span: TextSpan, line: TextPart, surface: LabelSurface, clicks: number): string {
  const { text, style, dx, dy } = span
  const { size, weight, isMono, isHeading } = getFont(style)
  const ink = chooseInk({ ...line.style, hue: style.hue, tone: style.tone }, surface)
  const attributes = {
    'class': formatClasses(...ink, isMono && 'mono', isHeading && 'heading', isMarked(span, line, surface) && 'marked'),
    'font-size': `${round(size)}px`,
    'font-weight': weight,
    'font-style': style.modifiers.includes('italic') ? 'italic' : undefined,
    'dx': round(dx) || undefined,
    'dy': round(dy) || undefined,
    ...getSpanClicks(style, surface, clicks),
  }
  const escaped = text.replace(RE_SPECIAL, char => `&#${char.charCodeAt(0)};`)
  return renderTag('tspan', attributes, escaped)
}

/** An apostrophe may start a span, so this looks at the whole line. Code keeps its straight ones. */
function curlSpans({ spans }: TextPart, { shape }: Surface): TextSpan[] {
  if (shape?.kind === 'code') return spans

  const curled = curlApostrophes(spans.map(({ text }) => text).join(''))
  let end = 0

  return spans.map(span => {
    const start = end
    end += span.text.length
    return getFont(span.style).isMono ? span : { ...span, text: curled.slice(start, end) }
  })
}

function renderLabel(part: TextPart | IconPart, surface: LabelSurface, clicks: number): string {
  const { style } = part
  const attributes = {
    transform: `matrix(${style.matrix.map(round).join(' ')})`,
    ...getClickAttributes(surface, clicks),
  }
  if (part.type === 'icon')
    return renderTag('g', { class: formatClasses('icon', ...chooseInk(style, surface)), ...attributes }, part.markup)

  const [x, y] = part.origin.map(round)
  const spans = curlSpans(part, surface).map(span => renderSpan(span, part, surface, clicks))
  const text = renderTag('text', { x, y, 'text-anchor': style.anchor ?? 'middle', ...attributes }, spans.join(''))
  const markers = renderMarkers(part, surface, clicks)
  return markers ? renderTag('g', attributes, markers) + text : text
}

/** A label is repeated for each surface only if no single ink is readable on all of them. */
function mergeSurfaces(surfaces: Surface[]): Surface[] {
  const getInk = ({ shape, isOverlap }: Surface): ShapePart | string | boolean => {
    if (hasDarkPalette(shape) && shape?.kind !== 'solid') return `dark ${isOverlap}`
    if (isOverlap) return 'overlap'
    return shape?.kind === 'solid' ? shape : shape?.kind === 'code' && shape.style.hue !== 'idle'
  }
  const inks = new Set(surfaces.map(getInk))
  return inks.size > 1 ? surfaces : [{ ...surfaces[0]!, to: surfaces.at(-1)!.to }]
}

/** Chooses an ink that suits the strongest fill among the merged surfaces, since a repeated label adds a PDF page. */
function listLabelSurfaces(surfaces: Surface[], nested: Set<DrawingPart>): LabelSurface[] {
  return mergeSurfaces(surfaces).map(merged => {
    const shapes = surfaces.filter(surface => sharesClick(surface, merged)).flatMap(({ shape }) => shape ?? [])
    const isOverlap = merged.isOverlap || shapes.some(shape => hasStrongFill(shape, nested))
    return { ...merged, isOverlap, isOnColour: shapes.some(isColouredBox) }
  })
}

/** Keeps a label's surfaces in one state. They span all of its clicks, or it would seem to disappear with the state. */
function selectStateSurfaces(surfaces: Surface[], { from, to, state }: PartStyle): Surface[] {
  const selected = surfaces.filter(surface => sharesClick(surface, state))

  return selected.map(surface => ({
    ...surface,
    from: surface === selected[0] ? from : surface.from,
    to: surface === selected.at(-1) ? to : surface.to,
  }))
}

export function renderLabels(label: TextPart | IconPart, { parts, nested, clicks }: RenderContext): string {
  const surfaces = selectStateSurfaces(findSurfaces(label, parts, clicks), label.style)
  if (surfaces.length === 0) return ''

  const isOnTint = parts.some(
    part =>
      part.type === 'shape' &&
      part.kind === 'tint' &&
      sharesClick(part.style, label.style) &&
      intersects(part.bounds, label.bounds),
  )

  return listLabelSurfaces(surfaces, nested)
    .map(surface => applyPalette(renderLabel(label, { ...surface, isOnTint }, clicks), hasDarkPalette(surface.shape)))
    .join('\n')
}
