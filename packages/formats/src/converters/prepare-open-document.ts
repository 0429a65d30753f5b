/** Removes the private content that pandoc would import from an OpenDocument file, and marks its title. */
import type { Element } from '@xmldom/xmldom'
import type { WarningSink } from './types.ts'
import { XMLSerializer } from '@xmldom/xmldom'
import { strToU8, zipSync } from 'fflate'
import { isInvisibleOn, WHITE } from './colours.ts'
import { isBlackOrWhite } from './covered-content.ts'
import { findDescendants, getAttribute, getChildren, parsePart, removeElement } from './office/xml.ts'
import { listZipEntries } from './read-zip.ts'
import { createSizeBudget } from './size-budget.ts'
import { MAX_UNPACKED_BYTES } from './unpack.ts'
import { MAX_XML_BYTES } from './word/convert.ts'

const SHAPES = ['rect', 'custom-shape', 'ellipse', 'circle', 'polygon', 'path', 'frame']
const MIN_OPACITY_PERCENT = 80

const readAttribute = (element: Element, name: string) => getAttribute(element, name)?.value ?? ''

/** Reads a property of an element's style, or of one that it inherits from. */
type StyleReader = (element: Element, property: string) => string | undefined

interface TextColours {
  text?: string
  background: string
}

function createStyleReader(roots: Element[]): StyleReader {
  const styles = roots.flatMap(root => findDescendants(root, ['style']))
  const byName = new Map(styles.map(style => [readAttribute(style, 'name'), style]))
  return (element, property) => {
    const seen = new Set<Element>()
    for (let style = byName.get(readAttribute(element, 'style-name')); style && !seen.has(style);) {
      seen.add(style)
      const value = getChildren(style)
        .map(child => readAttribute(child, property))
        .find(Boolean)
      if (value) return value
      style = byName.get(readAttribute(style, 'parent-style-name'))
    }
    return undefined
  }
}

function readColours(element: Element, inherited: TextColours, readStyle: StyleReader): TextColours {
  const fill = readStyle(element, readStyle(element, 'fill') === 'solid' ? 'fill-color' : 'background-color')
  const isAutomatic = readStyle(element, 'use-window-font-color') === 'true' && !readStyle(element, 'color')
  return {
    text: isAutomatic ? undefined : (readStyle(element, 'color')?.slice(1) ?? inherited.text),
    background: fill?.startsWith('#') ? fill.slice(1) : inherited.background,
  }
}

/** Removes an element's own text, and returns whether it had any. */
function removeText(element: Element): boolean {
  const texts = Array.from(element.childNodes).filter(
    node => node.nodeType === node.TEXT_NODE && node.nodeValue?.trim(),
  )
  texts.forEach(node => element.removeChild(node))
  return texts.length > 0
}

/** pandoc turns underlining into italics, drops tabs and highlights, and ignores symbol fonts. */
function isLossy(element: Element, readStyle: StyleReader): boolean {
  if (element.localName !== 'span') return element.localName === 'tab'
  return (
    (readStyle(element, 'text-underline-style') ?? 'none') !== 'none' ||
    (readStyle(element, 'background-color') ?? '').startsWith('#') ||
    /symbol|dings/i.test(readStyle(element, 'font-name') ?? '')
  )
}

/** Whether an element is a black or white shape without text, in front of content. */
function isCoveringShape(element: Element, readStyle: StyleReader): boolean {
  if (!SHAPES.includes(element.localName) || element.textContent?.trim()) return false
  if (findDescendants(element, ['image', 'object']).length > 0) return false

  const colour = readStyle(element, 'fill-color') ?? readStyle(element, 'background-color') ?? ''
  const isFaint = Number.parseFloat(readStyle(element, 'opacity') ?? '') < MIN_OPACITY_PERCENT
  const isOpaque = (readStyle(element, 'fill') ?? 'solid') === 'solid' && !isFaint

  const isInline = readAttribute(element, 'anchor-type') === 'as-char'
  const isWrapped = (readStyle(element, 'wrap') ?? 'run-through') !== 'run-through'
  const isBehind = readStyle(element, 'run-through') === 'background'
  return isOpaque && isBlackOrWhite(colour) && !isInline && !isWrapped && !isBehind
}

/** pandoc ignores the Title style, so the title becomes the only first-level heading. */
function promoteTitle(content: Element): void {
  const derived = findDescendants(content, ['style']).filter(
    style => readAttribute(style, 'parent-style-name') === 'Title',
  )
  const names = new Set(['Title', ...derived.map(style => readAttribute(style, 'name'))])
  const title = findDescendants(content, ['p']).find(
    paragraph => names.has(readAttribute(paragraph, 'style-name')) && paragraph.textContent?.trim(),
  )
  if (!title) return
  const setLevel = (heading: Element, level: number) =>
    heading.setAttributeNS(title.namespaceURI, `${title.prefix}:outline-level`, String(level))
  for (const heading of findDescendants(content, ['h']))
    setLevel(heading, (Number(readAttribute(heading, 'outline-level')) || 1) + 1)
  const heading = title.ownerDocument.createElementNS(title.namespaceURI, `${title.prefix}:h`)
  setLevel(heading, 1)
  Array.from(title.childNodes).forEach(child => heading.appendChild(child))
  title.parentNode?.replaceChild(heading, title)
}

export function prepareOpenDocument(bytes: Uint8Array, warnings: WarningSink, onCovered?: () => void): Uint8Array {
  const entries = listZipEntries(bytes)
  const [spend, spendOnXml] = [createSizeBudget(MAX_UNPACKED_BYTES), createSizeBudget(MAX_XML_BYTES)]
  entries.forEach(({ name, size }) => (name.endsWith('.xml') ? spendOnXml : spend)(size))
  const parts = Object.fromEntries(entries.map(({ name, read }) => [name, read()]))
  const roots = [parts['styles.xml'], parts['content.xml']].flatMap(part => (part ? [parsePart(part)] : []))
  const content = roots.at(-1)
  if (!content || !parts['content.xml']) throw new Error('not an OpenDocument file')
  const readStyle = createStyleReader(roots)

  function visit(element: Element, inherited: TextColours): void {
    const isHidden =
      /none|condition/.test(readStyle(element, 'display') ?? '') ||
      element.localName === 'hidden-text' ||
      (element.localName === 'section' && /none|condition/.test(readAttribute(element, 'display'))) ||
      getChildren(element).some(child => child.localName === 'hidden-paragraph')
    const isCropped = element.localName === 'frame' && /(?<![-\d.])[\d.]*[1-9]/.test(readStyle(element, 'clip') ?? '')
    if (isHidden || isCropped) warnings.add(isHidden ? 'hidden-text' : 'uncroppable-image')
    if (isHidden || isCropped || ['annotation', 'tracked-changes'].includes(element.localName))
      return removeElement(element)
    // A linked image is another file, which pandoc may not read.
    if (element.localName === 'image' && !Object.hasOwn(parts, readAttribute(element, 'href'))) {
      warnings.add('unsupported-image')
      return removeElement(element)
    }
    if (isCoveringShape(element, readStyle)) onCovered?.()
    const colours = readColours(element, inherited, readStyle)
    if (isInvisibleOn(colours.text, colours.background) && removeText(element)) warnings.add('invisible-text')
    if (isLossy(element, readStyle)) warnings.add('pandoc-formatting')
    getChildren(element).forEach(child => visit(child, colours))
  }

  visit(content, { background: WHITE })
  promoteTitle(content)
  return zipSync({ ...parts, 'content.xml': strToU8(new XMLSerializer().serializeToString(content)) }, { level: 0 })
}
