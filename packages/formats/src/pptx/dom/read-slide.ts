/**
 * Reads a rendered slide's structure: title, text, code and tables. Everything else becomes an image region for the
 * caller to rasterize. Runs in the browser.
 */
import type { Box, LinkShape, PptxSlide, PptxTheme, Shape, TextShape } from '../types.ts'
import type { SlideContext } from './read-blocks.ts'
import type { OriginalImage } from './read-original.ts'
import type { LinkResolver } from './read-runs.ts'
import { getBackground, isVisible, mergeRects, parsePixels, toBox, toHexColor } from './measure.ts'
import { isRegularTable, readCode, readTable, readTextBlocks } from './read-blocks.ts'
import { readOriginalImage } from './read-original.ts'
import { listNonTextElements } from './read-runs.ts'

export interface ImageRegion {
  type: 'region'
  box: Box
  alt: string
  isPhoto: boolean
  hasVideo: boolean
  /** Part of a text or table, which must stay visible while the region is rasterized. */
  isInline?: boolean
  original?: OriginalImage
  /** The video that the region stands for. */
  videoUrl?: string
}

export interface SlideContent extends Omit<PptxSlide, 'shapes'> {
  shapes: (Shape | ImageRegion)[]
}

const CONTAINERS =
  '.slidev-layout, .slide-head, .slide-title, .slide-body, .slide-text, .slide-aside, .side, .cover-text, ' +
  '.slide-byline, .cover-image, .cover-agenda, .section-row, .end-link, .claim-link, ' +
  '.section-text, .end-text, .table-box, .slidev-code-wrapper, blockquote, div:not([class], [style]), ' +
  // A credit that lies on a photo is an image, so that it keeps its backdrop.
  ':not(.photo-half) > .slide-foot, .slide-footnotes, :not(.photo-half, .illustrated) > .slide-credit, ' +
  '.slide-caption, .slide-closing, .items, .items > li, .item-number, .bar-chart, .bar-chart > div, .quiz-answer, p:has(> img:only-child)'
const TEXT_BLOCKS = ':is(h1, h2, h3, h4, h5, h6, p, ul, ol):not([aria-hidden="true"], .items)'
const SECONDARY_TEXT =
  '.slide-footnotes > p, .slide-credit > p, ' +
  '.slide-kicker, .claim-link > p, .cover-imprint, .byline-text, .section-row > p, .diagram-caption, .code-file, .code-title, .bar-chart p, .item-number > p'
/** Installed everywhere, and no wider than Inter, in which the slides are laid out. */
const DEFAULT_FONT = 'Arial'
/** Replaces the journal theme's Newsreader. */
const SERIF_FONT = 'Georgia'
/** Keeps strokes and shadows that extend beyond an element. */
const REGION_MARGIN = 4

/** Sets `data-pptx`, which lets a style sheet hide what is exported separately. */
function markExported(element: Element, kind: 'text' | 'image'): void {
  element.setAttribute('data-pptx', kind)
}

function hasOwnText(element: Element): boolean {
  return [...element.childNodes].some(node => node instanceof Text && node.data.trim() !== '')
}

function collectText(node: Node): string {
  if (!(node instanceof Element)) return node instanceof Text ? node.data : ''
  if (node.matches('.katex')) return node.querySelector('annotation')?.textContent ?? ''
  if (node instanceof HTMLImageElement) return node.alt
  if (node.matches('style, script') || (!node.matches('.sr-only') && !isVisible(node))) return ''
  const labels = [
    node.getAttribute('aria-label'),
    ...Array.from(node.querySelectorAll(':scope > :is(title, desc)'), child => child.textContent),
  ]
  const label = node.matches('svg, video, [role="img"]') ? [...new Set(labels)].filter(Boolean).join('. ') : ''
  return label || Array.from(node.childNodes, collectText).join(' ')
}

function getAltText(...nodes: Node[]): string {
  return nodes.map(collectText).join(' ').replaceAll(/\s+/g, ' ').trim()
}

/** Some illustrations draw beyond their SVG, up to the edge of the slide. */
function hasVisibleOverflow(element: Element): boolean {
  return element instanceof SVGSVGElement && getComputedStyle(element).overflow === 'visible'
}

/** Returns the area that an element paints, without the empty bands around a letterboxed image. */
function getPaintedRect(element: Element): DOMRect {
  const rect = element.getBoundingClientRect()
  if (element instanceof HTMLImageElement) {
    const { objectFit, objectPosition } = getComputedStyle(element)
    const ratio = element.naturalWidth / element.naturalHeight
    if (objectFit !== 'contain' || objectPosition !== '50% 50%' || !ratio) return rect
    const [width, height] = [Math.min(rect.width, rect.height * ratio), Math.min(rect.height, rect.width / ratio)]
    return new DOMRect(rect.x + (rect.width - width) / 2, rect.y + (rect.height - height) / 2, width, height)
  }
  const rects = [element, ...element.querySelectorAll('*:not(svg *, .katex *)')]
    .flatMap(child => (hasVisibleOverflow(child) ? [child, ...child.children] : [child]))
    // A photo's box includes what is cropped away.
    .filter(child => !child.matches('.svg-drawing image'))
    .filter(isVisible)
    .map(child => child.getBoundingClientRect())
    .filter(({ width, height }) => width > 0 && height > 0)
  if (rects.length === 0) return new DOMRect()
  const { x, y, width, height } = mergeRects(rects)
  return new DOMRect(x - REGION_MARGIN, y - REGION_MARGIN, width + 2 * REGION_MARGIN, height + 2 * REGION_MARGIN)
}

function readLinkAreas(nodes: Node[], { slide, resolveLink }: SlideContext): LinkShape[] {
  const elements = nodes.flatMap(node => (node instanceof Element ? [node, ...node.querySelectorAll('a')] : []))
  return elements.flatMap((anchor): LinkShape[] => {
    const link = anchor.matches('a') && isVisible(anchor) ? resolveLink(anchor) : undefined
    return link
      ? [{ type: 'link', box: toBox(anchor.getBoundingClientRect(), slide), label: getAltText(anchor), link }]
      : []
  })
}

function readInlineRegion(rect: DOMRect, nodes: Node[], context: SlideContext): (ImageRegion | LinkShape)[] {
  const [box, alt] = [toBox(rect, context.slide), getAltText(...nodes)]
  if (box.width === 0 || box.height === 0) return []
  const region = { type: 'region', box, alt, isPhoto: false, hasVideo: false, isInline: true } as const
  return [region, ...readLinkAreas(nodes, context)]
}

function readRegion(element: Element, context: SlideContext): (ImageRegion | LinkShape)[] {
  const box = toBox(getPaintedRect(element), context.slide)
  if (box.width === 0 || box.height === 0) return []
  const original = readOriginalImage(element, context.slide)
  markExported(element, 'image')
  const links = readLinkAreas([element], context)
  const isPhoto = element instanceof HTMLImageElement && /^data:image\/jpeg|\.jpe?g(?:\?|$)/i.test(element.src)
  const hasVideo = element.matches('video, :has(video)')
  const videoUrl = (element.querySelector('[data-video]') ?? element).getAttribute('data-video') ?? undefined
  return [{ type: 'region', box, alt: getAltText(element), isPhoto, hasVideo, original, videoUrl }, ...links]
}

function getTextRole(element: Element): TextShape['role'] | undefined {
  if (!element.matches(TEXT_BLOCKS) || element.matches('[data-video], :has([data-video])')) return undefined
  // A list is read item by item.
  const images = element.matches('ul, ol') ? [] : listNonTextElements([...element.childNodes])
  if (!images.every(image => image.matches('.katex:not(.katex-display *)'))) return undefined
  return element.matches('h1') ? 'title' : element.matches(SECONDARY_TEXT) ? 'other' : 'body'
}

function readElement(element: Element, context: SlideContext): SlideContent['shapes'] {
  // The line that joins a note to its code stays in the backdrop, like the badge that it leads to.
  if (element.matches('.callout-line')) return []
  if (element.matches(CONTAINERS) && !hasOwnText(element)) return readChildren(element, context)
  const isTable = element instanceof HTMLTableElement && isRegularTable(element)
  const isCode = element.matches('pre') && listNonTextElements([...element.childNodes]).length === 0
  if (!isTable && !isCode) return readRegion(element, context)
  markExported(element, 'text')
  return [isTable ? readTable(element, context) : readCode(element, context)]
}

function readChildren(parent: Element, context: SlideContext): SlideContent['shapes'] {
  const groups: { role?: TextShape['role']; elements: [Element, ...Element[]] }[] = []
  for (const element of [...parent.children].filter(isVisible)) {
    const role = getTextRole(element)
    const previous = groups.at(-1)
    if (role === 'body' && previous?.role === role) previous.elements.push(element)
    else groups.push({ role, elements: [element] })
  }
  return groups.flatMap(({ role, elements }) => {
    if (!role) return readElement(elements[0], context)
    elements.forEach(element => markExported(element, 'text'))
    return readTextBlocks(elements, role, context)
  })
}

/** Reads the footer's texts and page number. Its logo stays in the backdrop. */
function readFooter(context: SlideContext): Pick<SlideContent, 'shapes' | 'slideNumber'> {
  const page = context.slide.querySelector('.slide-footer .footer-page')
  if (!page || !isVisible(page)) return { shapes: [] }
  const texts = [...context.slide.querySelectorAll('.footer-text, .footer-credit, .footer-section')].filter(isVisible)
  for (const element of [...texts, page]) markExported(element, 'text')
  const { fontSize, color } = getComputedStyle(page)
  const { x, y, width, height } = page.getBoundingClientRect()
  const box = toBox(new DOMRect(x + width - 60, y + 4, 60, height - 4), context.slide)
  return {
    shapes: texts.flatMap(text => readTextBlocks([text], 'other', context)),
    slideNumber: { box, size: parsePixels(fontSize), color: toHexColor(color) },
  }
}

function createLinkResolver(pageIds: string[]): LinkResolver {
  return anchor => {
    const href = anchor.getAttribute('href') ?? ''
    if (href.startsWith('#')) return pageIds.indexOf(href.slice(1)) + 1 || undefined
    return /^(?:https?|mailto|tel):/i.test(href) && URL.canParse(href) ? new URL(href).href : undefined
  }
}

/**
 * @param slide a page of the print view
 * @param pageIds the element IDs of all exported pages, in order
 */
export function readSlide(slide: Element, pageIds: string[]): SlideContent {
  // An image in a text must not cover its letters, and one in a table must not be covered by its cell.
  const behind: SlideContent['shapes'] = []
  const inFront: SlideContent['shapes'] = []
  const context: SlideContext = {
    slide,
    resolveLink: createLinkResolver(pageIds),
    addInlineImage: (rect, nodes) => {
      const isInCell = nodes[0]?.parentElement?.closest('table')
      for (const shape of readInlineRegion(rect, nodes, context))
        (isInCell || shape.type === 'link' ? inFront : behind).push(shape)
    },
  }
  const root = slide.querySelector('.slidev-layout')
  if (!root) return { layout: 'blank', background: getBackground(slide), shapes: readRegion(slide, context) }
  const content = readElement(root, context)
  const footer = readFooter(context)
  // Images go behind the text, because an illustration may fill the slide.
  const shapes = [
    ...content.filter(({ type }) => type === 'region'),
    ...behind,
    ...content.filter(({ type }) => type !== 'region'),
  ]
  return {
    layout: [...root.classList].find(name => !['slidev-layout', 'podium', 'framed'].includes(name)) ?? 'default',
    background: getBackground(root),
    shapes: [...shapes, ...inFront, ...footer.shapes],
    slideNumber: footer.slideNumber,
  }
}

/** Reads the deck's branding from the design tokens. */
export function readTheme(): PptxTheme {
  const style = getComputedStyle(document.documentElement)
  const readColor = (token: string) => toHexColor(style.getPropertyValue(token))
  const ownFont = style.getPropertyValue('--own-font').trim().slice(1, -1)
  const isSerif = style.getPropertyValue('--title-font').includes('Newsreader')
  return {
    font: ownFont || DEFAULT_FONT,
    titleFont: ownFont || (isSerif ? SERIF_FONT : DEFAULT_FONT),
    background: readColor('--paper'),
    text: readColor('--ink'),
    mutedText: readColor('--ink-soft'),
    surface: readColor('--raised'),
    isOwnFont: style.getPropertyValue('--own-font').trim() !== '',
    accents: [0, 1, 2, 3, 4].map(index => readColor(`--part-${index}`)),
  }
}
