import type { Element } from '@xmldom/xmldom'
import type { TextPaint } from './types.ts'
import { formatAttributes, isHidden, isTextVisible, readTextPaint } from './visibility.ts'

/** An element that a `<use>` can name. It inherits nothing from its ancestors, except that they hide it. */
export interface UseTarget {
  element: Element
  /** It or one of its ancestors is hidden. */
  isHidden: boolean
  /** Set if its ancestors make its text invisible. */
  paint?: TextPaint
}

/** Prefixed elements are an editor's metadata. */
const RE_METADATA = /^(?:title|desc|metadata)$|^(?!svg:)\w+:/

/** By `#id`. The first of several elements with one id wins. */
export function indexTargets(root: Element): Map<string, UseTarget> {
  const targets = new Map<string, UseTarget>()
  const layers = new Map<Element | null, { isHidden: boolean; paint: TextPaint }>()

  // In document order, a parent precedes its children.
  for (const element of [root, ...Array.from(root.getElementsByTagName('*'))]) {
    const parent = layers.get(element.parentElement)
    const layer = {
      isHidden: parent?.isHidden || RE_METADATA.test(element.tagName) || isHidden(formatAttributes(element)),
      paint: readTextPaint(element, parent?.paint),
    }
    layers.set(element, layer)

    const key = `#${element.getAttribute('id')}`
    if (!parent || !element.hasAttribute('id') || targets.has(key)) continue
    targets.set(key, {
      element,
      isHidden: layer.isHidden,
      paint: isTextVisible(parent.paint) ? undefined : parent.paint,
    })
  }
  return targets
}
