import type { Element } from '@xmldom/xmldom'
import { findChild, getAttribute, getChildren, getName, readToggle } from '../office/xml.ts'

export interface HiddenStyles {
  /** Whether the document defaults hide text. */
  isDefaultHidden: boolean
  /** Whether the style that a `w:pStyle`, `w:rStyle` or `w:tblStyle` names, or else the default style, hides text. */
  isHidden: (type: 'paragraph' | 'character' | 'table', reference: Element | undefined) => boolean
}

const readVanish = (parent: Element | undefined) => readToggle(findChild(parent, 'w:rPr', 'w:vanish'))

/** @param root the root of `styles.xml` */
export function readHiddenStyles(root: Element | undefined): HiddenStyles {
  const styles = new Map<string | undefined, Element>()
  const defaults = new Map<string | undefined, Element>()
  for (const style of getChildren(root).filter(child => getName(child) === 'w:style')) {
    styles.set(getAttribute(style, 'w:styleId')?.value ?? '', style)
    if (['1', 'true', 'on'].includes(getAttribute(style, 'w:default')?.value ?? ''))
      defaults.set(getAttribute(style, 'w:type')?.value, style)
  }
  const findStyle = (reference: Element | undefined) => styles.get(getAttribute(reference, 'w:val')?.value)
  const cache = new Map<Element, boolean>()
  const resolve = (style: Element | undefined): boolean => {
    if (style && !cache.has(style)) {
      // The first entry ends a cycle of `basedOn` references.
      cache.set(style, false)
      cache.set(style, readVanish(style) ?? resolve(findStyle(findChild(style, 'w:basedOn'))))
    }
    return !!style && cache.get(style) === true
  }
  return {
    isDefaultHidden: readVanish(findChild(root, 'w:docDefaults', 'w:rPrDefault')) ?? false,
    isHidden: (type, reference) => resolve(findStyle(reference) ?? defaults.get(type)),
  }
}
