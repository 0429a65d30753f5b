/** Lists what an element and its descendants paint, whether they are SVG or HTML. */
import type { Box } from '../../types.ts'
import type { ClickReader } from '../read-clicks.ts'
import type { Effect, Glyph, MeasuredPath, PaintContext, PaintedPart } from './types.ts'
import { containsBox, getCenter, inflateBox, intersectBoxes, SLIDE_BOX } from '../../boxes.ts'
import { getFill, getScale, toPaint } from '../measure.ts'
import { readEffect } from './draw-effects.ts'
import { measurePseudoElement, readCssBox } from './read-css-box.ts'
import { readGlyphs, readTextStyle } from './read-glyphs.ts'
import { readPhoto, readSvgShape } from './read-svg-shape.ts'
import { UnsupportedPaintError } from './types.ts'

/** What is never painted where it stands, and what is exported separately. */
const SKIPPED = 'defs, marker, symbol, clipPath, mask, pattern, title, desc, style, .sr-only, [data-pptx]'
/** The compiler puts no text in them. */
const EFFECTS = '.svg-drawing g[data-effect]'
const UNSUPPORTED_ELEMENTS = {
  'a formula': '.katex, math',
  'an image': 'img, canvas, video, iframe, object, embed, image:not(.svg-drawing *)',
  'a form control': 'input, select, textarea, progress, meter',
  'a reused shape': 'use',
  'text on a path': 'textPath',
}
/** Each property's only supported value. */
const UNSUPPORTED_STYLES = [
  ['a gradient or a background image', 'background-image', 'none'],
  ['a filter', 'filter', 'none'],
  ['a mask', 'mask-image', 'none'],
  ['a shadow', 'box-shadow', 'none'],
  ['a blend mode', 'mix-blend-mode', 'normal'],
] as const
/** In px. A larger group is more than an icon. */
const MAX_ICON_SIZE = 130
/** In px. A stroke may reach a little beyond its picture. */
const CLIP_TOLERANCE = 3
const RE_STRING = /^"(.*)"$/

interface WalkContext extends PaintContext {
  readClick: ClickReader
  /** The highlights behind words of code. They become part of their text, which may be narrower in PowerPoint. */
  markers: MeasuredPath[]
  countIcon: () => number
}

function assertSupportedStyle(style: CSSStyleDeclaration): void {
  for (const [name, property, value] of UNSUPPORTED_STYLES)
    if (![value, ''].includes(style.getPropertyValue(property))) throw new UnsupportedPaintError(name)
}

function assertSupported(element: Element, style: CSSStyleDeclaration): void {
  const name = Object.entries(UNSUPPORTED_ELEMENTS).find(([, selector]) => element.matches(selector))?.[0]
  if (name) throw new UnsupportedPaintError(name)

  assertSupportedStyle(style)
  if (style.clipPath !== 'none' && !element.matches('image')) throw new UnsupportedPaintError('a clip path')
  if (element instanceof HTMLElement && new DOMMatrix(style.transform).b !== 0)
    throw new UnsupportedPaintError('a rotated element')
}

function measure(element: Element, { origin }: PaintContext): Box {
  const { x, y, width, height } = element.getBoundingClientRect()
  return { x: x - origin.x, y: y - origin.y, width, height }
}

function readPseudoElement(parent: HTMLElement, name: string, inherited: PaintContext): PaintedPart[] {
  const css = getComputedStyle(parent, name)
  if (['none', 'normal'].includes(css.content) || css.display === 'none' || css.visibility !== 'visible') return []

  const context = { ...inherited, opacity: inherited.opacity * Number(css.opacity) }
  const scale = getScale(parent)
  assertSupportedStyle(css)
  const isSpacer = css.content === '""' && readCssBox(css, SLIDE_BOX, scale, context).length === 0
  if (isSpacer) return []

  const box = measurePseudoElement(parent, css, context.origin)
  const text = RE_STRING.exec(css.content)?.[1]
  if (text === undefined) throw new UnsupportedPaintError('generated content')

  const paint = toPaint(css.color, context.opacity)
  const style = text && paint && readTextStyle(css, scale, paint)
  const { click } = context
  const glyphs: Glyph[] = style
    ? [{ type: 'glyph', text, style, box, owner: parent, align: 'left', rotation: 0, click }]
    : []
  return [...readCssBox(css, box, scale, context), ...glyphs]
}

function readOwnParts(element: Element, style: CSSStyleDeclaration, context: WalkContext): PaintedPart[] {
  if (element instanceof SVGImageElement) return readPhoto(element, context)
  if (element instanceof SVGGeometryElement) {
    const paths = readSvgShape(element, context)
    if (!element.matches('.dr-marker')) return paths

    context.markers.push(...paths)
    return []
  }
  if (element instanceof SVGElement && element.ownerSVGElement) return []
  // Its colour is the slide's background.
  if (element.matches('.slidev-layout, :has(.slidev-layout)')) return []

  // A background in its parent's colour may still cover a sibling, as that of an edge's label does.
  const hasBackground =
    element.closest('svg') !== null || style.position === 'absolute' || getFill(element) !== undefined
  return readCssBox(style, measure(element, context), getScale(element), context, hasBackground)
}

function readText(node: Text, context: WalkContext): Glyph[] {
  const glyphs = readGlyphs(node, context)
  const isBehind = ({ box }: MeasuredPath) => glyphs[0] && intersectBoxes(box, inflateBox(glyphs[0].box, -2, -4))
  const marker = node.parentElement!.matches('.dr-marked') ? context.markers.findLast(isBehind) : undefined
  if (marker) glyphs[0]!.style.highlight = marker.fill?.color
  return glyphs
}

/** Leaves out what is outside the clip. Only the slide's edge can cut a shape. */
function applyClip(parts: PaintedPart[], { clip }: PaintContext): PaintedPart[] {
  return parts.filter(({ type, box }) => {
    const [x, y] = getCenter(box)
    if (type === 'glyph') return intersectBoxes(clip, { x, y, width: 0, height: 0 })

    const onSlide = intersectBoxes(box, SLIDE_BOX)
    if (!onSlide || !intersectBoxes(onSlide, clip)) return false
    if (!containsBox(inflateBox(clip, CLIP_TOLERANCE), onSlide)) throw new UnsupportedPaintError('a cropped shape')
    return true
  })
}

function createChildContext(element: Element, style: CSSStyleDeclaration, context: WalkContext): WalkContext {
  const isViewport = !(element instanceof SVGElement) || element.matches('svg:not(svg *), foreignObject')
  const clips = isViewport && style.overflow !== 'visible' && style.display !== 'contents'
  if (!clips && !element.matches('g')) return context

  const box = measure(element, context)
  if (clips) return { ...context, clip: intersectBoxes(context.clip, box) ?? { x: -1e6, y: 0, width: 0, height: 0 } }

  const isIcon = Math.max(box.width, box.height) < MAX_ICON_SIZE && element.textContent.trim() === ''
  return isIcon && !context.icon ? { ...context, icon: context.countIcon() } : context
}

function readElement(element: Element, inherited: WalkContext): (PaintedPart | Effect)[] {
  if (element.matches(SKIPPED)) return []

  const style = getComputedStyle(element)
  const opacity = inherited.opacity * Number(style.opacity)
  if (style.display === 'none' || opacity < 0.01) return []

  // A hidden element's children may be visible.
  const isPainted = style.visibility === 'visible'
  if (isPainted) assertSupported(element, style)

  const context = { ...inherited, opacity, click: inherited.readClick(element) }
  if (element.matches(EFFECTS)) return isPainted ? readEffect(element as SVGGElement, context) : []

  const inner = createChildContext(element, style, context)
  const readPseudo = (name: string) =>
    element instanceof HTMLElement ? applyClip(readPseudoElement(element, name, inner), inner) : []
  const readChild = (child: Node) => {
    if (child instanceof Element) return readElement(child, inner)
    return child instanceof Text && isPainted ? applyClip(readText(child, inner), inner) : []
  }

  return [
    ...(isPainted ? applyClip(readOwnParts(element, style, context), context) : []),
    ...readPseudo('::before'),
    ...[...(element.shadowRoot ?? element).childNodes].flatMap(readChild),
    ...readPseudo('::after'),
  ]
}

/** Returns the opacity and the clip that an element gets from its ancestors. */
function inheritContext(element: Element, slide: Element, context: WalkContext): WalkContext {
  const parent = element.parentElement
  if (element === slide || !parent) return context

  const outer = inheritContext(parent, slide, context)
  const style = getComputedStyle(parent)
  return { ...createChildContext(parent, style, outer), opacity: outer.opacity * Number(style.opacity) }
}

/**
 * @returns the parts, from back to front
 * @throws {UnsupportedPaintError} if shapes would look different
 */
export function readPaintedParts(element: Element, slide: Element, readClick: ClickReader): (PaintedPart | Effect)[] {
  let icons = 0
  const origin = slide.getBoundingClientRect()
  const context = { origin, opacity: 1, clip: SLIDE_BOX, readClick, markers: [], countIcon: () => ++icons }
  return readElement(element, inheritContext(element, slide, context))
}
