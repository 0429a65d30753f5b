/** Helpers for xmldom trees. Elements are matched by namespace, because documents may use any prefix. */
import type { Attr, Element } from '@xmldom/xmldom'
import { isElement, parseXml } from '#base/xml'
import { getEncoding } from '#compiler/utils'

/** The ends of the transitional and strict namespace URIs. */
const NAMESPACES = Object.entries({
  w: /\/wordprocessingml\/(?:2006\/)?main$/,
  m: /\/officeDocument\/(?:2006\/)?math$/,
  r: /\/officeDocument\/(?:2006\/)?relationships$/,
  a: /\/drawingml\/(?:2006\/)?main$/,
  wp: /\/wordprocessingDrawing$/,
  v: /:vml$/,
})

export function parsePart(bytes: Uint8Array): Element {
  // Invalid bytes mean a damaged document, which the user can't save as UTF-8.
  return parseXml(new TextDecoder(getEncoding(bytes), { fatal: true }).decode(bytes))
}

const prefixes = new Map<string | null, string | undefined>()

/** The name with its conventional prefix, such as `w:p`. */
export function getName({ namespaceURI, localName }: Element | Attr): string {
  if (!prefixes.has(namespaceURI))
    prefixes.set(namespaceURI, NAMESPACES.find(([, pattern]) => pattern.test(namespaceURI ?? ''))?.[0])
  const prefix = prefixes.get(namespaceURI)
  return prefix ? `${prefix}:${localName}` : localName
}

export function getAttribute(element: Element | undefined, name: string): Attr | undefined {
  return Array.from(element?.attributes ?? []).find(attribute => getName(attribute) === name)
}

export function getChildren(parent: Element | undefined): Element[] {
  return Array.from(parent?.childNodes ?? []).filter(isElement)
}

/** Follows a path of child names. */
export function findChild(parent: Element | undefined, ...path: string[]): Element | undefined {
  return path.reduce((element, name) => getChildren(element).find(child => getName(child) === name), parent)
}

export function findChildren(parent: Element | undefined, name: string): Element[] {
  return getChildren(parent).filter(child => getName(child) === name)
}

/** Reads the `val` attribute at the end of a path of child names. */
export function readValue(parent: Element | undefined, ...path: string[]): string | undefined {
  const element = findChild(parent, ...path)
  return (getAttribute(element, 'w:val') ?? getAttribute(element, 'm:val'))?.value
}

export function findDescendants(parent: Element, names: string[], found: Element[] = []): Element[] {
  for (const child of getChildren(parent)) {
    if (names.includes(getName(child))) found.push(child)
    findDescendants(child, names, found)
  }
  return found
}

/** Reads an on/off property such as `<w:vanish/>`. Returns undefined if it isn't set. */
export function readToggle(property: Element | undefined): boolean | undefined {
  const value = getAttribute(property, 'w:val') ?? getAttribute(property, 'm:val')
  return property && !['0', 'false', 'off'].includes(value?.value ?? '')
}

export function removeElement(element: Element): void {
  element.parentNode?.removeChild(element)
}

/** Word stores newer content twice. Drawings are read from the new form, everything else from the fallback. */
export function selectAlternative(element: Element): Element | undefined {
  const choice = findChild(element, 'Choice')
  const isKnown = choice && findDescendants(choice, ['w:drawing', 'm:oMath']).length > 0
  return isKnown ? choice : (findChild(element, 'Fallback') ?? choice)
}

/** Lists the children of an element, looking through content controls and other wrappers. */
export function listContent(parent: Element | undefined, names: string[]): Element[] {
  return getChildren(parent).flatMap(child => {
    const name = getName(child)
    if (names.includes(name)) return [child]
    return name.endsWith('Pr') ? [] : listContent(name === 'AlternateContent' ? selectAlternative(child) : child, names)
  })
}
