/** A model sees only what is drawn of an author's shared drawing, so its version can't simply replace that. */
import type { Element, Node } from '@xmldom/xmldom'
import { XMLSerializer } from '@xmldom/xmldom'
import { isElement, isText } from '#base/xml'
import { readHref, readProperty, tryParseSvg } from './parse-svg.ts'

interface Versions {
  /** With its unused parts, hidden layers and comments. */
  whole: string
  /** What the model saw of it. */
  shown: string
  revised: string
}

const CONTAINERS = ['svg', 'g', 'symbol']
/** Indentation, and the namespaces that the serializer repeats on a fragment. */
const RE_FORMATTING = /(?<=>)\s+(?=<)| xmlns(?::\w+)?="[^"]*"/g
/** The parser turns an XML declaration into this. */
const RE_EMPTY_COMMENT = /^\s*<!--\s*-->/

function getKey(node: Node): string {
  return new XMLSerializer().serializeToString(node).replace(RE_FORMATTING, '')
}

function getId(element: Element): string {
  return element.getAttribute('id')!
}

function listNestedParts(element: Element): Element[] {
  return Array.from(element.getElementsByTagName('*')).filter(child => child.hasAttribute('id'))
}

function indexParts(root: Element): Map<string, Element> {
  return new Map(
    listNestedParts(root)
      .toReversed()
      .map(part => [getId(part), part]),
  )
}

/** Without recursion, because an unused part may nest to any depth. */
function listOutermostParts(root: Element): Element[] {
  const parts: Element[] = []
  const parents = [root]
  for (const parent of parents) {
    for (const child of Array.from(parent.childNodes).filter(isElement)) {
      if (child.hasAttribute('id')) parts.push(child)
      else parents.push(child)
    }
  }
  return parts
}

function listContent(element: Element): Node[] {
  return Array.from(element.childNodes).flatMap(child => {
    if (isElement(child) && child.localName === 'defs') return Array.from(child.childNodes)
    return child
  })
}

/** Nothing in `<defs>` is drawn, but other drawings can still use it. */
function appendDefinitions(parent: Element, nodes: Node[]): void {
  if (nodes.length === 0) return

  const definitions = parent.ownerDocument.createElementNS(parent.namespaceURI, 'defs')
  appendLines(definitions, nodes)
  appendLines(parent, [definitions])
}

function appendLines(parent: Element, nodes: Node[]): void {
  for (const node of nodes) {
    parent.appendChild(node)
    parent.appendChild(parent.ownerDocument.createTextNode('\n'))
  }
}

/** A comment or a hidden layer, which stays where its author can find it. */
function isHiddenAnywhere(node: Node): boolean {
  return isElement(node) ? readProperty(node, 'display') === 'none' : !isText(node)
}

/** Keeps what the model didn't see of a part, and what has an ID, because a slide that it doesn't see may use that. */
function replacePart(original: Element, shown: Element, revised: Element): void {
  const part = original.ownerDocument.importNode(revised, true)
  for (const { name, value } of Array.from(original.attributes)) {
    if (!shown.hasAttribute(name) && !part.hasAttribute(name)) part.setAttribute(name, value)
  }
  original.parentNode!.replaceChild(part, original)

  const seen = new Set(listContent(shown).map(getKey))
  const hasId = (node: Node) => isElement(node) && (node.hasAttribute('id') || listNestedParts(node).length > 0)
  const kept = listContent(original).filter(node => getKey(node).trim() && (hasId(node) || !seen.has(getKey(node))))

  const container = CONTAINERS.includes(part.localName) ? part : part.parentElement!
  appendLines(container, kept.filter(isHiddenAnywhere))
  appendDefinitions(
    container,
    kept.filter(node => !isHiddenAnywhere(node)),
  )
}

/** In the merged drawing, such a `<use>` could find a part that the model didn't see. */
function removeDanglingUses(root: Element): void {
  const parts = indexParts(root)
  for (const use of Array.from(root.getElementsByTagNameNS('*', 'use'))) {
    const href = readHref(use)
    const isDangling = href.startsWith('#') && !href.startsWith('#ph-') && !parts.has(href.slice(1))
    if (isDangling) use.parentNode!.removeChild(use)
  }
}

/**
 * Puts a model's changes into an author's drawing. Unless a slide shows all of it (`isShown`), only its parts count.
 * @returns undefined if the model's version is malformed
 */
export function mergeParts(versions: Versions, isShown: boolean): string | undefined {
  const [whole, shown, revised] = [versions.whole, versions.shown, versions.revised].map(tryParseSvg)
  if (!whole || !shown || !revised) return undefined

  removeDanglingUses(revised)
  const originals = indexParts(whole)
  const seen = indexParts(shown)
  const isChanged = (part: Element) => !seen.has(getId(part)) || getKey(part) !== getKey(seen.get(getId(part))!)
  const changed = isShown ? [revised] : listOutermostParts(revised).filter(isChanged)

  // The parts inside a changed one come with it.
  const moved = new Set(changed.flatMap(listNestedParts).map(getId))
  for (const part of [whole, shown].flatMap(listNestedParts)) {
    if (moved.has(getId(part))) part.removeAttribute('id')
  }

  const document = whole.ownerDocument
  for (const part of changed) {
    if (isShown) replacePart(whole, shown, part)
    else if (seen.has(getId(part))) replacePart(originals.get(getId(part))!, seen.get(getId(part))!, part)
    else appendDefinitions(whole, [document.importNode(part, true)])
  }
  return new XMLSerializer().serializeToString(document).replace(RE_EMPTY_COMMENT, '').trim()
}
