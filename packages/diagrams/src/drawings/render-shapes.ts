import type { RenderContext, ShapePart } from './types.ts'
import { sharesClick } from './find-surfaces.ts'
import { containsPoint, getCenter } from './geometry.ts'
import { blurPhoto, renderBlurredCircle, renderShade } from './render-effects.ts'
import { renderPhoto } from './render-photos.ts'
import { applyPalette, formatClasses, getClickAttributes, renderTag } from './render-tag.ts'

/** In px: a full drawing's size, less a margin for rounding. */
const SLIDE = { width: 979, height: 551 }

/** Half of such a shape's outline would show as a hairline along the slide's edge. */
function spansSlide({ name, bounds: { left, top, right, bottom } }: ShapePart): boolean {
  return name === 'rect' && (right - left >= SLIDE.width || bottom - top >= SLIDE.height)
}

function formatShapeClasses(shape: ShapePart, { nested }: RenderContext): string {
  const { kind, style, lowestTint, isTranslucent, isContainer, isContained } = shape

  return formatClasses(
    kind,
    nested.has(shape) && 'nested',
    (isTranslucent || lowestTint !== undefined) && 'blended',
    isContainer && 'container',
    isContained && 'contained',
    spansSlide(shape) && 'backdrop',
    style.hue,
    style.tone,
    ...style.modifiers,
  )
}

function renderFill(shape: ShapePart, context: RenderContext): string {
  const { path, style, photo } = shape
  const { clicks, definitions } = context
  const classes = formatShapeClasses(shape, context)
  const markup = photo
    ? renderPhoto(shape, photo, clicks)
    : renderTag('path', { class: classes, d: path, ...getClickAttributes(style, clicks) })
  if (!style.modifiers.includes('blurred')) return markup

  return photo ? blurPhoto(markup, shape, definitions) : (renderBlurredCircle(shape, classes, definitions) ?? markup)
}

/** A label limits the light and the shade. In a clipped group, it may be on a light or on a dark part. */
function chooseLabelClass(shape: ShapePart, { parts }: RenderContext): string | undefined {
  const hasLabel = parts.some(
    ({ type, style, bounds }) =>
      type !== 'shape' && sharesClick(style, shape.style) && containsPoint(shape.outlines, getCenter(bounds)),
  )
  if (!hasLabel) return undefined
  return shape.overlaid ? 'any-label' : 'labelled'
}

function renderOverlay(shape: ShapePart, context: RenderContext): string {
  const { hue, modifiers } = shape.style
  // The overlay would outline a blurred shape, and fill an empty one.
  if (!modifiers.includes('shaded') || modifiers.includes('blurred') || hue === 'muted') return ''

  return renderShade(shape, chooseLabelClass(shape, context), context.definitions)
}

export function renderShape(shape: ShapePart, context: RenderContext): string {
  const fill = shape.overlaid ? '' : applyPalette(renderFill(shape, context), shape.isOnDark && !shape.photo)
  return fill + renderOverlay(shape, context)
}

export function renderTintBacking({ path, style, isOnDark }: ShapePart, clicks: number): string {
  const attributes = { class: formatClasses('backing', style.hue), d: path, ...getClickAttributes(style, clicks) }
  return applyPalette(renderTag('path', attributes), isOnDark)
}
