/** Finds what a page may crop or cover. Nothing is laid out, so this knows only the usual ways to do it. */
import type { Style } from './create-cascade.ts'
import type { StyleRule } from './read-stylesheets.ts'
import { measureFrame, readColour, toPixels } from './compute-appearance.ts'

/** In px. A smaller box is a rule or a bullet. */
const MIN_COVER_SIZE = 12
/** In characters. A small box in a longer part of the page is taken for decoration. */
const MAX_PARTLY_COVERED_LENGTH = 2000
const RE_AFTER = /(?<=[^\s:]):{1,2}after$/

function isSet(style: Style, name: string): boolean {
  return /^(?!auto|none)./.test(style.get(name) ?? '')
}

export function mayBeCropped(image: Element, styles: Map<Element, Style>): boolean {
  const style: Style = styles.get(image) ?? new Map()
  const measure = (side: string) => toPixels(style.get(side) ?? image.getAttribute(side) ?? '', 0)
  const hasShape = ['height', 'max-height', 'aspect-ratio'].some(name => isSet(style, name)) || measure('height') > 0
  if (isSet(style, 'object-view-box') || (hasShape && /cover|none/.test(style.get('object-fit') ?? ''))) return true

  const isShifted = ['margin', 'margin-left', 'margin-top', 'left', 'top'].some(name => style.get(name)?.includes('-'))
  const canShrink = isSet(style, 'max-width')
  for (let parent = image.parentElement; parent; parent = parent.parentElement) {
    const { width, height } = measureFrame(styles.get(parent) ?? new Map())
    if (width === Infinity && height === Infinity) continue

    const isTooWide = !canShrink && measure('width') > width + 1
    const fitsHeight = height === Infinity || measure('height') <= height + 1
    if (isShifted || isTooWide || !fitsHeight) return true
  }
  return false
}

function isOpaqueLayer(style: Style): boolean {
  if (style.get('position') !== 'absolute' || style.get('z-index')?.startsWith('-')) return false

  const { alpha = 0 } = readColour(style.get('background-color') ?? style.get('background') ?? '') ?? {}
  return alpha * Number(style.get('opacity') ?? 1) >= 0.9
}

function fillsParent(style: Style): boolean {
  const spans = (side: string, edges: string[]) =>
    style.get(side) === '100%' ||
    (!isSet(style, side) && edges.every(edge => toPixels(style.get(edge) ?? style.get('inset')) === 0))
  return spans('width', ['left', 'right']) && spans('height', ['top', 'bottom'])
}

/** A cover that `::after` draws is no element, so these rules put its owner behind the page instead. */
export function listCoveringRules(rules: StyleRule[]): StyleRule[] {
  return rules.flatMap(({ selectors, declarations, isLayered }) => {
    const owners = selectors.filter(text => RE_AFTER.test(text)).map(text => text.replace(RE_AFTER, ''))
    const style: Style = new Map(declarations.map(({ name, value }) => [name, value]))
    if (owners.length === 0 || !isOpaqueLayer(style) || !fillsParent(style)) return []

    return { selectors: owners, declarations: [{ name: 'z-index', value: '-1', isImportant: true }], isLayered }
  })
}

function isCover(element: Element, style: Style): boolean {
  if (!isOpaqueLayer(style) || style.get('visibility') === 'hidden') return false
  if (fillsParent(style)) return !element.parentElement?.matches('html, body')

  const isBox = ['width', 'height'].every(side => toPixels(style.get(side)) >= MIN_COVER_SIZE)
  return isBox && !element.textContent.trim() && element.parentElement!.textContent.length <= MAX_PARTLY_COVERED_LENGTH
}

/** Lists the text and media beside an opaque box that is positioned over its parent. */
export function findCoveredNodes(styles: Map<Element, Style>, media: Set<string>): ChildNode[] {
  const covers = new Set([...styles].filter(entry => isCover(...entry)).map(([element]) => element))

  function listContent(node: ChildNode): ChildNode[] {
    const element = node as Element
    if (node.nodeType === node.TEXT_NODE || media.has(element.localName)) return [node]
    return covers.has(element) ? [] : [...node.childNodes].flatMap(listContent)
  }

  const parents = new Set([...covers].map(cover => cover.parentElement!))
  return [...parents].flatMap(parent => [...parent.childNodes].flatMap(listContent))
}
