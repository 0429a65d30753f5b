import type { Element, Node } from '@xmldom/xmldom'
import type { DrawingProblem, PhotoLookup } from '#compiler'
import type { ClickRange, DrawingLookups, DrawingPart, Matrix, PartStyle, TextPart } from './types.ts'
import { isElement, isText } from '#base/xml'
import { listHrefUrls } from '#compiler/photos'
import { blendTints } from './blend-tints.ts'
import { checkMarkup } from './check-markup.ts'
import { checkObscured, isObscuring } from './check-obscured.ts'
import { choosePalettes } from './choose-palettes.ts'
import { clipParts, isClipped } from './clip-parts.ts'
import { appendTransform, getBounds, getCorners, transformPoint } from './geometry.ts'
import { layoutText } from './layout-text.ts'
import { placeParts } from './moves.ts'
import { DrawingError, getLine, quote, readHref, readLength } from './parse-svg.ts'
import { PartLibrary } from './part-library.ts'
import { readPhoto } from './read-photo.ts'
import { readShape, SHAPES } from './read-shape.ts'
import { readStyle } from './read-style.ts'
import { listStates } from './states.ts'
import { formatAttributes, isHidden } from './visibility.ts'

/** Each copy that `<use>` makes counts. Together they bound the time of the checks, which compare pairs of parts. */
const LIMITS = {
  'elements': 4000,
  'characters': 1_000_000,
  'path points': 60_000,
  'lines of text': 300,
  'images': 100,
}
/** All states of a drawing together may have this many times the limits. */
const STATE_ALLOWANCE = 4
const MAX_DEPTH = 32

const GRAPHIC_ELEMENTS = [...SHAPES, 'g', 'a', 'use', 'text', 'image']
const INLINE_ELEMENTS = ['tspan', 'a']
/** Leaving these out loses nothing visible. Prefixed elements are an editor's metadata. */
const RE_UNRENDERED =
  /^(?:defs|symbol|title|desc|metadata|marker|clipPath|mask|filter|pattern|\w+Gradient)$|^(?!svg:)\w+:/

const ICON_GRID = 256
/** Icons leave the edge of their grid empty. */
const ICON_CORNERS = getCorners({ left: 32, top: 32, right: 224, bottom: 224 })
/** The duotone weight would put a tile behind these. */
const RE_GLYPH_ICON = /^(?:x|check|plus|minus|dots|arrows?|caret|equals)(?:-(?!circle|square)|$)/

interface DrawingContent {
  /** In painting order, once for each state. */
  parts: DrawingPart[]
  /** The lines of each `<text>`. */
  texts: TextPart[][]
  clicks: number
  problems: DrawingProblem[]
  /** The elements that aren't hidden or left out. */
  drawn: Map<Element, PartStyle>
  /** The element that each `<use>` names. Undefined if another drawing doesn't supply it. */
  targets: Map<Element, Element | undefined>
}

interface ReadContext extends DrawingContent, DrawingLookups {
  library: PartLibrary
  checked: Set<Element>
  budget: typeof LIMITS
}

function spend(context: ReadContext, node: Node, unit: keyof typeof LIMITS, amount: number): void {
  context.budget[unit] -= amount
  if (context.budget[unit] < 0)
    throw new DrawingError(getLine(node), `the drawing has over ${LIMITS[unit]} ${unit}, with its copies. Simplify it`)
}

function report(context: ReadContext, node: Node, message: string, isNotice?: boolean): void {
  context.problems.push({ line: getLine(node), message, isNotice })
}

/** It never quotes an image's path, which may be private. */
function describeOmission({ tagName }: Element, allowed: string[]): string {
  const names = allowed
    .filter(name => name !== 'a')
    .map(name => (name === 'image' ? 'or an image that the article shows' : name))
  return `<${tagName}> is left out. Use ${names.join(', ')}`
}

/** The photo of a shared part is relative to that part's own drawing. */
function findPhoto(context: ReadContext, image: Element): ReturnType<PhotoLookup> {
  const urls = listHrefUrls(readHref(image), context.library.getSharedUrl(image) ?? '')
  return urls.map(url => context.findPhoto?.(url)).find(Boolean)
}

/** Returns the style of an element to draw. Other nodes only count towards the limits. */
function enterNode(
  context: ReadContext,
  node: Node,
  parent: PartStyle,
  depth: number,
  allowed: string[],
): PartStyle | undefined {
  spend(context, node, 'characters', node.nodeValue?.length || 1)
  if (!isElement(node)) return undefined

  const attributes = formatAttributes(node)
  spend(context, node, 'elements', 1)
  spend(context, node, 'characters', node.tagName.length + attributes.length)
  if (depth > MAX_DEPTH)
    throw new DrawingError(
      getLine(node),
      `elements nest over ${MAX_DEPTH} deep. Ungroup them, or remove a circular <use>`,
    )

  // Ignoring these attributes like the others would publish a hidden layer.
  if (isHidden(attributes)) return undefined
  const isUnpublished = node.localName === 'image' && !findPhoto(context, node)
  if (isUnpublished || !allowed.includes(node.localName)) {
    if (!RE_UNRENDERED.test(node.tagName)) report(context, node, describeOmission(node, allowed))
    return undefined
  }

  const style = { ...readStyle(node, parent), isObscured: parent.isObscured || isObscuring(node) }
  if (!context.checked.has(node)) context.problems.push(...checkMarkup(node, style))
  context.checked.add(node)

  if (style.from > style.to) {
    report(context, node, `<${node.tagName}> never appears. Give it a data-click within that of its group`)
    return undefined
  }

  const leak = checkObscured(node, style, parent)
  if (leak) {
    context.problems.push(leak)
    return undefined
  }

  context.clicks = Math.max(context.clicks, style.to === Infinity ? style.from : style.to)
  context.drawn.set(node, style)
  return style
}

function addIcon(context: ReadContext, element: Element, name: string, style: PartStyle): void {
  const { findIcon } = context
  if (!findIcon) return report(context, element, 'icons are not shown here. They appear with the podium command', true)

  const width = readLength(element, 'width', readLength(element, 'height', 40))
  const height = readLength(element, 'height', width)
  const size = Math.min(width, height)
  const markup = findIcon(`${name}-${size < 30 || RE_GLYPH_ICON.test(name) ? 'bold' : 'duotone'}`) ?? findIcon(name)
  if (!markup) return report(context, element, `unknown icon ${quote(name)}. Use a name from phosphoricons.com`)

  spend(context, element, 'characters', markup.length)
  // Like an SVG symbol, an icon is centred in its box.
  const offset = `translate(${(width - size) / 2} ${(height - size) / 2})`
  const matrix = appendTransform(style.matrix, `${offset} scale(${size / ICON_GRID})`)
  const bounds = getBounds(ICON_CORNERS.map(point => transformPoint(point, matrix)))
  context.parts.push({ type: 'icon', name, markup, line: getLine(element), style: { ...style, matrix }, bounds })
}

function addPhoto(context: ReadContext, element: Element, style: PartStyle): void {
  const photo = findPhoto(context, element)!
  if ('problem' in photo) {
    context.problems.push({ line: getLine(element), message: `<image> ${photo.problem}`, code: 'image-not-cropped' })
    return
  }

  try {
    const { part, problems } = readPhoto(element, style, photo, context.isDarkPhoto?.(photo.url))
    context.parts.push(part)
    context.problems.push(...problems)
  } catch (error) {
    if (!(error instanceof DrawingError)) throw error
    // The rest of the drawing is still worth showing.
    report(context, element, `<image> is left out. ${error.message}`)
  }
}

function expandUse(context: ReadContext, element: Element, style: PartStyle, depth: number): void {
  const href = readHref(element)
  const offset = `translate(${readLength(element, 'x')} ${readLength(element, 'y')})`
  const moved = { ...style, matrix: appendTransform(style.matrix, offset) }
  const target = context.library.findTarget(element)
  if (!target) {
    if (href.startsWith('#ph-')) return addIcon(context, element, href.slice('#ph-'.length), moved)

    const fix = 'Name an id in this file, an icon such as "#ph-lock", or a part such as "parts.drawing.svg#moon"'
    return report(context, element, `<use> can't find ${quote(href)}. ${fix}`)
  }

  context.targets.set(element, 'element' in target ? target.element : undefined)
  if ('problem' in target) return report(context, element, `<use> ${target.problem}`)
  if (target.isHidden) return report(context, element, '<use> names a part of a hidden layer. Move the part to <defs>')

  if (target.element.hasAttribute('viewBox'))
    report(context, target.element, `the viewBox of ${quote(href)} is ignored. Use a transform`)
  const inherited = { ...moved, paint: target.paint ?? moved.paint }
  visitNode(context, target.element, inherited, depth + 1, ['symbol', ...GRAPHIC_ELEMENTS])
}

function visitNode(
  context: ReadContext,
  node: Node,
  parent: PartStyle,
  depth: number,
  allowed = GRAPHIC_ELEMENTS,
): void {
  const style = enterNode(context, node, parent, depth, allowed)
  if (isText(node) && node.data.trim())
    report(context, node, `${quote(node.data.trim())} is left out. Put it in <text>`)
  if (!style || !isElement(node)) return

  if (node.localName === 'text') {
    const lines = layoutText(node, style, (...position) => enterNode(context, ...position, INLINE_ELEMENTS))
    spend(context, node, 'lines of text', lines.length)
    context.parts.push(...lines)
    if (lines.length > 0) context.texts.push(lines)
    return
  }

  if (node.localName === 'use') expandUse(context, node, style, depth)
  if (node.localName === 'image') {
    spend(context, node, 'images', 1)
    addPhoto(context, node, style)
  }
  if (SHAPES.includes(node.localName)) {
    context.prepareShape?.(node)
    const shape = readShape(node, style)
    spend(context, node, 'path points', shape.outlines.flat().length)
    context.parts.push(shape)
  }

  const start = context.parts.length
  for (const child of Array.from(node.childNodes)) visitNode(context, child, style, depth + 1)
  if (isClipped(node)) context.parts.push(...clipParts(node, style, context.parts.splice(start)))
}

function readState(root: Element, matrix: Matrix, lookups: DrawingLookups, state: ClickRange): ReadContext {
  const context: ReadContext = {
    parts: [],
    texts: [],
    clicks: 0,
    problems: [],
    drawn: new Map(),
    targets: new Map(),
    ...lookups,
    library: lookups.library ?? new PartLibrary(),
    checked: new Set(),
    budget: { ...LIMITS },
  }
  visitNode(context, root, { state, matrix, from: 0, to: Infinity, moves: [], scripts: [], modifiers: [] }, 0, ['svg'])
  placeParts(context.parts)
  blendTints(context.parts)
  choosePalettes(context.parts)
  return context
}

function checkStateCount(root: Element, { budget }: ReadContext, count: number): void {
  for (const [unit, limit] of Object.entries(LIMITS)) {
    const used = limit - budget[unit as keyof typeof LIMITS]
    if (used * count <= limit * STATE_ALLOWANCE) continue

    const problem = `the drawing has over ${limit * STATE_ALLOWANCE} ${unit}, with a copy for each click in data-class or data-transform`
    throw new DrawingError(getLine(root), `${problem}. Simplify it, or use fewer clicks`)
  }
}

/** Flattens the tree to shapes, text and icons. They hold numbers, known names and text, and none of its markup. */
export function readParts(root: Element, matrix: Matrix, lookups: DrawingLookups): DrawingContent {
  const initial = readState(root, matrix, lookups, { from: 0, to: Infinity })
  const states = listStates([...initial.drawn.keys()])
  if (states.length === 1) return initial

  checkStateCount(root, initial, states.length)
  const contents = states.map(state => readState(root, matrix, lookups, state))
  return {
    ...contents[0]!,
    parts: contents.flatMap(({ parts }) => parts),
    clicks: Math.max(initial.clicks, states.at(-1)!.from),
  }
}
