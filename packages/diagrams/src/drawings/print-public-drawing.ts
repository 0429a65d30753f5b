import type { Element } from '@xmldom/xmldom'
import type { PhotoLookup } from '#compiler'
import type { PartStyle } from './types.ts'
import { XMLSerializer } from '@xmldom/xmldom'
import { isElement, isText } from '#base/xml'
import { isDrawing } from './is-drawing.ts'
import { DrawingError, parseSvg, readHref } from './parse-svg.ts'
import { readParts } from './read-parts.ts'
import { parseChanges, readChanges } from './read-style.ts'
import { isTextVisible } from './visibility.ts'

/** An editor puts the names of layers and files in others. */
const RE_PUBLIC_ATTRIBUTE =
  /^(?:[cdr]?[xy][12]?|[dr]|width|height|points|transform|viewBox|class|data-click|data-class|(?:xlink:)?href|xmlns(?::xlink|:svg)?|xml:space|style|display|visibility|opacity|(?:fill|stroke|font|text|baseline|dominant)[a-z-]*)$/

/** What isn't a change may be an editor's private data. */
function pruneChanges(element: Element): void {
  const changes = readChanges(element)
  const written = parseChanges(element).flatMap(change => change?.classes ?? [''])
  if (written.length === changes.flatMap(({ classes }) => classes).length) return

  const value = changes.map(({ click, classes }) => `${click}: ${classes.join(' ')}`).join('; ')
  if (value) element.setAttribute('data-class', value)
  else element.removeAttribute('data-class')
}

/**
 * Prints a drawing's source with only what is drawn: without comments, hidden layers, metadata and unpublished images.
 * @returns undefined unless it is a valid drawing
 */
export function printPublicDrawing(
  source: string,
  findPhoto?: PhotoLookup,
): { source: string; hasPrivateParts: boolean } | undefined {
  let root: Element
  let drawn: Map<Element, PartStyle>
  try {
    if (!isDrawing(source)) return undefined
    root = parseSvg(source)
    drawn = readParts(root, [1, 0, 0, 1, 0, 0], { findPhoto }).drawn
  } catch (error) {
    if (!(error instanceof DrawingError)) throw error
    return undefined
  }

  const targets = [...drawn.keys()].map(element => element.getAttribute('href') || element.getAttribute('xlink:href'))

  /** Returns whether anything in it is drawn. */
  function prune(element: Element): boolean {
    const style = drawn.get(element)
    const showsText = style && ['text', 'tspan', 'a'].includes(element.localName) && isTextVisible(style.paint)
    const drawnHref = style && ['use', 'image'].includes(element.localName) ? readHref(element) : undefined
    for (const { name, value } of Array.from(element.attributes)) {
      const isLink = name.endsWith('href') && value.trim() !== drawnHref
      const isPublic = name === 'id' ? targets.includes(`#${value}`) : RE_PUBLIC_ATTRIBUTE.test(name) && !isLink
      if (!isPublic) element.removeAttribute(name)
    }
    pruneChanges(element)

    for (const child of Array.from(element.childNodes)) {
      const isPublic = isElement(child) ? prune(child) : isText(child) && (showsText || child.data.trim() === '')
      if (!isPublic) element.removeChild(child)
    }
    return style !== undefined || Array.from(element.childNodes).some(isElement)
  }

  const serialize = () => new XMLSerializer().serializeToString(root)
  const whole = serialize()
  prune(root)

  const hasPrivateParts = serialize() !== whole || !/^\s*<svg.*<\/svg>\s*$/s.test(source)
  return { source: (hasPrivateParts ? serialize() : source).replace(/\r\n?/g, '\n').trim(), hasPrivateParts }
}
