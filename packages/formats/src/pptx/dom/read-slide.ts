/**
 * Reads a rendered slide: its title, text, code, tables and pictures. Everything else becomes an image region for the
 * caller to rasterize. Runs in the browser.
 */
import type { Picture, PptxSlide, PptxTheme, Shape, SlideKind, TextShape } from '../types.ts'
import type { SlideContext } from './read-blocks.ts'
import type { Figure, SlidePictures } from './read-pictures.ts'
import type { ImageRegion } from './read-region.ts'
import type { LinkResolver } from './read-runs.ts'
import { encodeTarget, MAX_LINK_LENGTH } from '../xml/text-xml.ts'
import { getBackground, getFill, isVisible, parsePixels, toBox, toHexColor } from './measure.ts'
import { isRegularTable, readCode, readTable, readTextBlocks } from './read-blocks.ts'
import { readPageClicks, removeEarlyHighlights, STATIC_PAGE } from './read-clicks.ts'
import { isOurPicture, readPictures, removeClicks } from './read-pictures.ts'
import { markExported, readInlineRegion, readLinkAreas, readRegion } from './read-region.ts'
import { listNonTextElements } from './read-runs.ts'

export interface SlideContent
  extends PptxSlide<Shape | Picture | ImageRegion>, Pick<SlidePictures, 'needsBackdrop' | 'obstacles'> {
  /** The URLs that are too long for PowerPoint. Their text or image has no link. */
  longLinks: string[]
}

const CONTAINERS =
  '.slidev-layout, .slide-head, .slide-title, .slide-body, .slide-text, .slide-aside, .side, .cover-text, ' +
  '.slide-byline, .cover-image, .cover-agenda, .section-row, .end-link, .claim-link, ' +
  '.section-text, .end-text, .table-box, .slidev-code-wrapper, blockquote, div:not([class], [style]), ' +
  // A credit that lies on a photo is a picture, so that it keeps its backdrop.
  ':not(.photo-half, .full-drawing) > .slide-foot, :not(.photo-half, .full-drawing, .illustrated) > .slide-credit, ' +
  '.slide-footnotes, ' +
  '.slide-caption, .slide-closing, .items, .items > li, .bar-chart, .bar-chart > div, .quiz-answer, p:has(> img:only-child)'
const TEXT_BLOCKS = ':is(h1, h2, h3, h4, h5, h6, p, ul, ol):not([aria-hidden="true"], .items)'
const COVERED_TITLE = '.full-drawing .slide-title'
/** Above the slide, where PowerPoint itself puts a hidden title. */
const HIDDEN_TITLE_BOX = { x: 56, y: -100, width: 868, height: 90 }
const CAPTIONS = '.step-caption, .view-caption, figcaption'
/** The first that matches. Any other text is a body. */
const TEXT_ROLES: [TextShape['role'], string][] = [
  ['title', 'h1'],
  ['agenda', '.section-row > p, .cover-agenda p'],
  [
    'other',
    '.slide-footnotes > p, .slide-credit > p, .slide-kicker, .claim-link > p, .cover-imprint, .diagram-caption, ' +
      '.byline-text, .code-file, .code-title, .bar-chart p',
  ],
]
/** The cards and lines of the layout. */
const DECORATION = '.callout-line, .bar-fill'
/** Installed everywhere, and no wider than Inter, in which the slides are laid out. */
const DEFAULT_FONT = 'Arial'
/** Replaces the journal theme's Newsreader. */
const SERIF_FONT = 'Georgia'

function hasOwnText(element: Element): boolean {
  return [...element.childNodes].some(node => node instanceof Text && node.data.trim() !== '')
}

function getTextRole(element: Element): TextShape['role'] | undefined {
  if (!element.matches(TEXT_BLOCKS) || element.matches('[data-video], :has([data-video])')) return undefined
  // A section's tab is a shape with a label.
  if (element.matches('.slide-kicker') && getFill(element)) return undefined

  // A list is read item by item.
  const images = element.matches('ul, ol') ? [] : listNonTextElements([...element.childNodes])
  if (!images.every(image => image.matches('.katex:not(.katex-display *)'))) return undefined
  return TEXT_ROLES.find(([, selector]) => element.matches(selector))?.[0] ?? 'body'
}

function readText(elements: Element[], role: TextShape['role'], context: SlideContext): TextShape[] {
  elements.forEach(element => markExported(element, 'text'))
  return readTextBlocks(elements, role, context)
}

function readFigure(element: Element, context: SlideContext): (Shape | Figure)[] {
  const links = readLinkAreas([element], context)
  // A caption is a paragraph that wraps, unlike a picture's labels.
  const captions = [...(isOurPicture(element) ? element.querySelectorAll(CAPTIONS) : [])]
    .filter(caption => isVisible(caption) && listNonTextElements([...caption.childNodes]).length === 0)
    .flatMap(caption => (caption.closest('[data-pptx]') ? [] : readText([caption], 'other', context)))

  const region = readRegion(element, context)
  return region ? [{ type: 'figure', element, region }, ...captions, ...links] : captions
}

/** It is plain text, because only the outline and screen readers use it. */
function readCoveredTitle(element: Element): TextShape {
  const copy = element.cloneNode(true) as Element
  copy.querySelectorAll('.katex-mathml, rt, rp').forEach(hidden => hidden.remove())
  markExported(element, 'text')

  // A long title in a larger size would overflow onto the slide.
  const runs = [{ text: copy.textContent.trim(), size: 18 }]
  return { type: 'text', role: 'title', box: HIDDEN_TITLE_BOX, paragraphs: [{ runs }] }
}

function readElement(element: Element, context: SlideContext): (Shape | Figure)[] {
  if (element.matches(COVERED_TITLE)) return [readCoveredTitle(element)]
  if (element.matches(DECORATION)) return []
  if (element.matches(CONTAINERS) && !hasOwnText(element)) return readChildren(element, context)

  const isTable = element instanceof HTMLTableElement && isRegularTable(element)
  const isCode = element.matches('pre') && listNonTextElements([...element.childNodes]).length === 0
  if (!isTable && !isCode) return readFigure(element, context)

  markExported(element, 'text')
  return [isTable ? readTable(element, context) : readCode(element, context)]
}

function readChildren(parent: Element, context: SlideContext): (Shape | Figure)[] {
  const groups: { role?: TextShape['role']; elements: [Element, ...Element[]] }[] = []
  for (const element of [...parent.children].filter(isVisible)) {
    const role = getTextRole(element)
    const previous = groups.at(-1)
    if (role === 'body' && previous?.role === role) previous.elements.push(element)
    else groups.push({ role, elements: [element] })
  }
  return groups.flatMap(({ role, elements }) =>
    role ? readText(elements, role, context) : readElement(elements[0], context),
  )
}

function readFooter(context: SlideContext): { shapes: (Shape | Figure)[]; slideNumber?: PptxSlide['slideNumber'] } {
  const findAll = (selector: string) =>
    [...context.slide.querySelectorAll(`.slide-footer ${selector}`)].filter(isVisible)
  const [page] = findAll('.footer-page')
  if (!page) return { shapes: [] }

  markExported(page, 'text')
  const { fontSize, color } = getComputedStyle(page)
  const { x, y, width, height } = page.getBoundingClientRect()
  const box = toBox(new DOMRect(x + width - 60, y + 4, 60, height - 4), context.slide)

  return {
    shapes: [
      ...findAll(':is(.slide-logo, .day-bar)').flatMap(element => readFigure(element, context)),
      ...findAll(':is(.footer-text, .footer-section)').flatMap(text => readText([text], 'footer', context)),
      ...findAll('.footer-credit').flatMap(text => readText([text], 'other', context)),
    ],
    slideNumber: { box, size: parsePixels(fontSize), color: toHexColor(color) },
  }
}

function createLinkResolver(pageIds: string[], onLongLink: (url: string) => void): LinkResolver {
  return anchor => {
    const href = anchor.getAttribute('href') ?? ''
    if (href.startsWith('#')) return pageIds.indexOf(href.slice(1)) + 1 || undefined
    if (!/^(?:https?|mailto|tel):/i.test(href) || !URL.canParse(href)) return undefined

    const url = new URL(href).href
    if (encodeTarget(url).length <= MAX_LINK_LENGTH) return url

    onLongLink(url)
    return undefined
  }
}

export function getSlideKind(slide: Element): SlideKind {
  if (slide.querySelector('.slidev-layout.cover')) return 'cover'
  return slide.querySelector('.slidev-layout:is(.section, .end)') ? 'section' : 'content'
}

/**
 * @param slide a page of the print view
 * @param pageIds the element IDs of all exported pages, in order
 * @param isAnimated whether what is new since the previous page enters on clicks
 */
export async function readSlide(slide: Element, pageIds: string[], isAnimated: boolean): Promise<SlideContent> {
  // An image in a text must not cover its letters, and one in a table must not be covered by its cell.
  const behind: SlideContent['shapes'] = []
  const inFront: SlideContent['shapes'] = []
  const { readClick, openingClick } = isAnimated ? readPageClicks(slide) : STATIC_PAGE
  removeEarlyHighlights(slide, { readClick, openingClick })

  const longLinks = new Set<string>()
  const context: SlideContext = {
    slide,
    readClick,
    resolveLink: createLinkResolver(pageIds, url => longLinks.add(url)),
    addInlineImage: (rect, nodes) => {
      const isInCell = nodes[0]?.parentElement?.closest('table')
      for (const shape of readInlineRegion(rect, nodes, context))
        (isInCell || shape.type === 'link' ? inFront : behind).push(shape)
    },
  }

  const root = slide.querySelector('.slidev-layout')
  const background = getBackground(root ?? slide)
  const footer = root ? readFooter(context) : { shapes: [] }
  const content = [...(root ? readElement(root, context) : readFigure(slide, context)), ...footer.shapes]
  const figures = content.filter(shape => shape.type === 'figure')
  const { shapes: pictures, coveringClick, ...rest } = await readPictures(figures, background, context)

  // Pictures go behind the text, because an illustration may fill the slide.
  const shapes = [...pictures, ...behind, ...content.filter(shape => shape.type !== 'figure'), ...inFront]
  removeClicks(shapes, coveringClick)

  const figureBoxes = figures.filter(({ element }) => isOurPicture(element)).map(({ region }) => region.box)
  const { slideNumber } = footer
  return {
    ...rest,
    kind: getSlideKind(slide),
    isFullDrawing: slide.querySelector(COVERED_TITLE) !== null,
    background,
    shapes,
    figureBoxes,
    slideNumber,
    openingClick,
    longLinks: [...longLinks],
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
