import type { Element } from '@xmldom/xmldom'
import type { DrawingSource, PartLookup, PhotoLookup } from '#compiler'
import { XMLSerializer } from '@xmldom/xmldom'
import { isElement, isText } from '#base/xml'
import { getDrawingKey } from '#compiler/photos'
import { isDrawing } from './is-drawing.ts'
import { DrawingError, parseSvg, readHref } from './parse-svg.ts'
import { PartLibrary } from './part-library.ts'
import { pruneMoves } from './read-moves.ts'
import { readParts } from './read-parts.ts'
import { parseChanges, readChanges } from './read-style.ts'
import { isTextVisible } from './visibility.ts'

export interface PublicDrawing {
  source: string
  hasPrivateParts: boolean
  /** If it is shown: the URLs of the drawings that it takes parts from, directly or not. */
  uses: string[]
}

/** The elements that some drawing shows. */
interface PublicElements {
  drawn: Set<Element>
  withText: Set<Element>
  targets: Set<Element>
}

/** An editor puts the names of layers and files in others. */
const RE_PUBLIC_ATTRIBUTE =
  /^(?:[cdr]?[xy][12]?|[dr]|width|height|points|transform|viewBox|class|data-click|data-class|data-transform|(?:xlink:)?href|xmlns(?::xlink|:svg)?|xml:space|style|display|visibility|opacity|(?:fill|stroke|font|text|baseline|dominant)[a-z-]*)$/

/** What isn't a change may be an editor's private data. */
function pruneChanges(element: Element): void {
  const changes = readChanges(element)
  const written = parseChanges(element).flatMap(change => change?.classes ?? [''])
  if (written.length === changes.flatMap(({ classes }) => classes).length) return

  const value = changes.map(({ click, classes }) => `${click}: ${classes.join(' ')}`).join('; ')
  if (value) element.setAttribute('data-class', value)
  else element.removeAttribute('data-class')
}

function pruneAttributes(element: Element, { drawn, targets }: PublicElements): void {
  const isDrawn = drawn.has(element)
  const drawnHref = isDrawn && ['use', 'image'].includes(element.localName) ? readHref(element) : undefined
  // The attributes of a part's ancestors don't apply to it.
  const hasEffect = isDrawn || element === element.ownerDocument.documentElement

  for (const { name, value } of Array.from(element.attributes)) {
    const isLink = name.endsWith('href') && value.trim() !== drawnHref
    const isPublic = name === 'id' ? targets.has(element) : hasEffect && RE_PUBLIC_ATTRIBUTE.test(name) && !isLink
    if (!isPublic) element.removeAttribute(name)
  }
  pruneChanges(element)
  pruneMoves(element)
}

/** Returns whether anything in it is drawn. */
function prune(element: Element, elements: PublicElements): boolean {
  pruneAttributes(element, elements)

  const showsText = elements.withText.has(element)
  for (const child of Array.from(element.childNodes)) {
    const isPublic = isElement(child) ? prune(child, elements) : isText(child) && (showsText || !child.data.trim())
    if (!isPublic) element.removeChild(child)
  }
  return elements.drawn.has(element) || Array.from(element.childNodes).some(isElement)
}

function addDrawnElements({ drawn, targets }: ReturnType<typeof readParts>, elements: PublicElements): void {
  for (const [element, { paint }] of drawn) {
    const target = targets.get(element)
    // Its `href` would name a hidden part or a private file.
    if (targets.has(element) && !(target && drawn.has(target))) continue

    elements.drawn.add(element)
    if (target) elements.targets.add(target)
    if (['text', 'tspan', 'a'].includes(element.localName) && isTextVisible(paint)) elements.withText.add(element)
  }
}

function printPruned(root: Element, source: string, elements: PublicElements): Omit<PublicDrawing, 'uses'> {
  const serialize = () => new XMLSerializer().serializeToString(root)
  const whole = serialize()
  prune(root, elements)

  const hasPrivateParts = serialize() !== whole || !/^\s*<svg.*<\/svg>\s*$/s.test(source)
  return { source: (hasPrivateParts ? serialize() : source).replace(/\r\n?/g, '\n').trim(), hasPrivateParts }
}

/**
 * Prints the sources of drawings, and of those that they take parts from, with only what is drawn: without comments,
 * hidden layers, unused parts, metadata and unpublished images.
 * @returns the valid drawings, by URL
 */
export function printPublicDrawings(
  shown: DrawingSource[],
  findPart?: PartLookup,
  createPhotoLookup?: (url: string) => PhotoLookup,
): Map<string, PublicDrawing> {
  const roots = new Map<string, Element>()
  const elements: PublicElements = { drawn: new Set(), withText: new Set(), targets: new Set() }
  const sharedByDrawing = new Map<DrawingSource, DrawingSource[]>()

  function parseOnce(drawing: DrawingSource): Element {
    const root = roots.get(getDrawingKey(drawing)) ?? parseSvg(drawing.source)
    roots.set(getDrawingKey(drawing), root)
    return root
  }

  for (const drawing of shown.filter(({ source }) => isDrawing(source))) {
    const library = new PartLibrary(drawing, findPart, parseOnce)
    const lookups = { library, findPhoto: createPhotoLookup?.(drawing.url) }
    try {
      addDrawnElements(readParts(parseOnce(drawing), [1, 0, 0, 1, 0, 0], lookups), elements)
    } catch (error) {
      if (!(error instanceof DrawingError)) throw error
      continue
    }
    const usedRoots = new Set(Array.from(elements.targets, ({ ownerDocument }) => ownerDocument.documentElement))
    sharedByDrawing.set(
      drawing,
      library.shared.filter(shared => usedRoots.has(parseOnce(shared))),
    )
  }

  // One drawing may have several URLs.
  const printed = new Map<Element, Omit<PublicDrawing, 'uses'>>()
  function print(drawing: DrawingSource): [string, PublicDrawing] {
    const root = parseOnce(drawing)
    if (!printed.has(root)) printed.set(root, printPruned(root, drawing.source, elements))

    const uses = sharedByDrawing.get(drawing)?.map(({ url }) => url) ?? []
    return [drawing.url, { ...printed.get(root)!, uses }]
  }
  return new Map([...[...sharedByDrawing.values()].flat(), ...sharedByDrawing.keys()].map(print))
}
