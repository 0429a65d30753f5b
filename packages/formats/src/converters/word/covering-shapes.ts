/** Finds the shapes that people draw over a name or a face. Markdown would show what is below them. */
import type { Element } from '@xmldom/xmldom'
import { isBlackOrWhite } from '../covered-content.ts'
import { findChild, findDescendants, getAttribute, getChildren, getName } from '../office/xml.ts'

const EMU_PER_POINT = 12_700
/** In points. Anything thinner is a rule. */
const MIN_COVER_SIZE = 4
/** In points: a line of small text. */
const MIN_LINE_HEIGHT = 12
const MIN_OPACITY = 0.8
const IMAGES = ['a:blip', 'v:imagedata']
const TEXTS = ['w:t', 'm:t']
const FILLED_VML_SHAPES = ['v:shape', 'v:rect', 'v:roundrect', 'v:oval']
const RE_LINE_GEOMETRY = /^line|Connector/

function hasContent(element: Element): boolean {
  const hasText = findDescendants(element, TEXTS).some(text => text.textContent?.trim())
  return hasText || findDescendants(element, [...IMAGES, 'v:textpath']).length > 0
}

function findAncestor(element: Element, names: string[]): Element | undefined {
  const parent = element.parentElement
  if (!parent || getName(parent) === 'w:txbxContent') return undefined
  return names.includes(getName(parent)) ? parent : findAncestor(parent, names)
}

function readPoints(element: Element | undefined, name: string): number {
  return Number(element?.getAttribute(name) || Number.NaN) / EMU_PER_POINT
}

/** `paint` is a fill, or a reference to the theme's. */
function isOpaqueBlackOrWhite(paint: Element | undefined): boolean {
  const [colour] = getChildren(paint)
  const alpha = Number(findChild(colour, 'a:alpha')?.getAttribute('val') ?? 100_000) / 100_000
  return !(alpha < MIN_OPACITY) && isBlackOrWhite(colour?.getAttribute('val') ?? '')
}

function findPaint(properties: Element | undefined, reference: Element | undefined): Element | undefined {
  const fill = getChildren(properties).find(child => getName(child).endsWith('Fill'))
  return fill ?? (reference?.getAttribute('idx') === '0' ? undefined : reference)
}

function isOpaqueShape(shape: Element): boolean {
  const properties = findChild(shape, 'spPr')
  if (RE_LINE_GEOMETRY.test(findChild(properties, 'a:prstGeom')?.getAttribute('prst') ?? '')) {
    const line = findChild(properties, 'a:ln')
    const isThick = readPoints(line, 'w') > MIN_COVER_SIZE
    return isThick && isOpaqueBlackOrWhite(findPaint(line, findChild(shape, 'style', 'a:lnRef')))
  }

  // A group has units of its own.
  const extent = findAncestor(shape, ['wgp']) ? undefined : findChild(properties, 'a:xfrm', 'a:ext')
  const isRule = ['cx', 'cy'].some(side => readPoints(extent, side) < MIN_COVER_SIZE)
  return !isRule && isOpaqueBlackOrWhite(findPaint(properties, findChild(shape, 'style', 'a:fillRef')))
}

function isOpaqueVmlShape(shape: Element): boolean {
  const isLine = getAttribute(shape, 'connectortype') !== undefined || getAttribute(shape, 'hr') !== undefined
  const isFilled = !(shape.getAttribute('filled') ?? '').startsWith('f')
  const opacity = findChild(shape, 'v:fill')?.getAttribute('opacity') || '1'
  const isOpaque = Number.parseFloat(opacity) / (opacity.endsWith('f') ? 65_536 : 1) >= MIN_OPACITY
  return !isLine && isFilled && isOpaque && isBlackOrWhite(shape.getAttribute('fillcolor') || 'white')
}

/** A worksheet's answer box lies on the empty paragraphs that make room for it. */
function isOnEmptyParagraphs(anchor: Element): boolean {
  const position = findChild(anchor, 'wp:positionV')
  const top = Number(findChild(position, 'wp:posOffset')?.textContent) / EMU_PER_POINT
  if (position?.getAttribute('relativeFrom') !== 'paragraph' || !(top >= 0)) return false

  const paragraph = findAncestor(anchor, ['w:p'])!
  const siblings = getChildren(paragraph.parentElement!)
  const lineCount = Math.ceil((top + readPoints(findChild(anchor, 'wp:extent'), 'cy')) / MIN_LINE_HEIGHT)
  const below = siblings.slice(siblings.indexOf(paragraph)).slice(0, lineCount)
  return below.length === lineCount && !below.some(hasContent)
}

/** Text flows around a wrapped shape, but another floating object doesn't. */
function hasFloatingContentNearby(shape: Element): boolean {
  const paragraph = findAncestor(shape, ['w:p'])
  return paragraph !== undefined && findDescendants(paragraph, ['wp:anchor', 'w:pict']).some(hasContent)
}

function isInFrontOfText(shape: Element): boolean {
  const anchor = findAncestor(shape, ['wp:anchor'])
  if (anchor) {
    const isBehind = ['1', 'true'].includes(anchor.getAttribute('behindDoc') ?? '')
    return !isBehind && findChild(anchor, 'wp:wrapNone') !== undefined && !isOnEmptyParagraphs(anchor)
  }

  const owner = findAncestor(shape, ['v:group']) ?? shape
  const style = owner.getAttribute('style') ?? ''
  const isWrapped = (findChild(owner, 'wrap')?.getAttribute('type') || 'none') !== 'none'
  return /position:\s*absolute/.test(style) && !/z-index:\s*-/.test(style) && !isWrapped
}

function isInFrontOfContent(shape: Element): boolean {
  const group = findAncestor(shape, ['wgp', 'wpc', 'v:group'])
  if (!group) return isInFrontOfText(shape) || (!findAncestor(shape, ['wp:inline']) && hasFloatingContentNearby(shape))

  // A group paints its members in order. The first one may be the background of the others.
  const members = findDescendants(group, ['wsp', 'pic', ...FILLED_VML_SHAPES])
  if (members.slice(0, members.indexOf(shape)).some(hasContent)) return true
  return !hasContent(group) && isInFrontOfText(shape)
}

/** Whether an element is a black or white shape without text, in front of content. */
export function isCoveringShape(element: Element): boolean {
  const name = getName(element)
  const isOpaque =
    name === 'wsp' ? isOpaqueShape(element) : FILLED_VML_SHAPES.includes(name) && isOpaqueVmlShape(element)
  return isOpaque && !hasContent(element) && isInFrontOfContent(element)
}
