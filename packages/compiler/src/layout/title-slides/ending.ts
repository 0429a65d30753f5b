/** The last slide: the takeaways, or a closing title. The lengths, in px, are those of title-slides.css. */
import type { Link, List, Paragraph, PhrasingContent, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { Slide } from '../../model/slide.ts'
import type { SizeName } from '../../text/measure/heights.ts'
import type { TransformContext } from '../transform-context.ts'
import { findLinks, getBlockKind, isLinkList, isNotesOnly, isText } from '../../model/blocks.ts'
import { decodeUrl } from '../../model/decode-url.ts'
import { createText, toPlainText } from '../../model/nodes.ts'
import { isIllustrated, isParagraph } from '../../model/slide.ts'
import { sum } from '../../model/sum.ts'
import { rewriteTree } from '../../model/tree.ts'
import { listDirectiveNames } from '../../parse/directives/definitions.ts'
import { columns, table } from '../../text/measure/geometry.ts'
import { getFontSize, measureBlocks, measureColumns, measureInlineHeight } from '../../text/measure/heights.ts'
import { countLines, toTextRuns } from '../../text/measure/text-metrics.ts'
import { arrangeSlide } from '../fit/arrange-slide.ts'
import { parseContent } from '../layouts/content.ts'
import { getRole } from '../layouts/registry.ts'
import { normalizeBlocks } from '../sections/normalize-blocks.ts'
import { isOptionalSection } from '../selection/optional-sections.ts'
import { countNameLines, splitNames } from './authors.ts'
import { createTitleProps, measureTitle, NOTE_TYPE } from './measure.ts'

const HEIGHT = 444
/** The text's width next to the column with the QR code, and that column's. */
const WIDTHS = { besideLink: 568, link: 240 }
const ROW = { indent: 48, lineHeight: 1.22, maxLines: 2 }
/** Font sizes and the padding of a row, from the largest. */
const TAKEAWAY_SIZES = [
  { title: 56, text: 32, gap: 20 },
  { title: 56, text: 28, gap: 20 },
  { title: 44, text: 28, gap: 16 },
  { title: 44, text: 25, gap: 12 },
  { title: 38, text: 25, gap: 12 },
  { title: 38, text: 22, gap: 10 },
  { title: 32, text: 22, gap: 10 },
]
/** The title's size in px and the table's, from the largest. `text` enlarges the table's type beyond its named size. */
const TABLE_SIZES: { title: number; size: SizeName; text?: number }[] = [
  { title: 56, size: 'huge', text: 32 },
  { title: 44, size: 'huge', text: 32 },
  { title: 56, size: 'huge', text: 28 },
  { title: 44, size: 'huge', text: 28 },
  { title: 56, size: 'huge' },
  { title: 44, size: 'huge' },
  { title: 44, size: 'large' },
  { title: 38, size: 'normal' },
  { title: 32, size: 'small' },
]
const CLOSING_SIZES = [112, 88, 72, 56, 44, 38]
const BYLINE_HEIGHT = 113
const ITEMS = { min: 2, max: 4 }
/** Takeaways sum up at least this many other sections. */
const MIN_SECTIONS_BEFORE = 2
/** A longer URL makes a QR code that can't be scanned from a seat. */
const MAX_URL_LENGTH = 200
const MAX_LABEL_LINES = 3

const RE_WEB_URL = /^https?:\/\//
const RE_HOST = /^https?:\/\/(?:[^/?#]*@)?(?:www\.)?([^/?#]*)/
const RE_DATA_LAYOUT = /^(?:timeline|figures|bars)$/

/** Options that don't choose a slide's content or layout, like every directive that can follow `this`. */
const NEUTRAL_OPTIONS = new Set(['ask', 'notes', ...listDirectiveNames(({ scope }) => scope === 'slide')])

function removeScheme(url: string): string {
  return url.replace(/^https?:\/\/|\/$/g, '')
}

/** Fits a paragraph below its link's QR code. A URL that it spells out loses its scheme, and then all but its host. */
function fitLinkLabel({ children }: Paragraph, link: Link): PhrasingContent[] | undefined {
  const relabel = (text: string) =>
    rewriteTree(children, { enter: node => (node === link ? { ...link, children: [createText(text)] } : undefined) })
  const url = removeScheme(link.url)
  const isSpelledOut = decodeUrl(removeScheme(toPlainText(link))) === decodeUrl(url)
  const labels = isSpelledOut ? [url, RE_HOST.exec(link.url)![1]!].map(relabel) : [children]

  return labels.find(label => countLines(toTextRuns(label, 20, 600), WIDTHS.link) <= MAX_LABEL_LINES)
}

/** Moves a short last paragraph with one web link next to a QR code. */
function extractLink(slide: Slide): Slide {
  const last = slide.body.at(-1)
  const [link, ...others] = last && isText(last) ? findLinks(last) : []
  if (!last || !isText(last) || !link || others.length > 0) return slide
  if (!RE_WEB_URL.test(link.url) || link.url.length > MAX_URL_LENGTH) return slide

  const children = fitLinkLabel(last, link)
  if (!children) return slide

  return {
    ...slide,
    body: slide.body.slice(0, -1),
    slots: [{ name: 'right', nodes: [{ ...last, children }] }],
    props: { ...slide.props, qrCode: link.url },
  }
}

/** A long list of authors is only on the cover. */
function createByline({ meta: { authors, date } }: Article): Slide['props'] {
  const names = splitNames(authors)
  const fits = countNameLines(names, 20, WIDTHS.link) <= 3
  return { ...(names.length > 0 && { authors: fits ? names : [] }), ...(date && { date }) }
}

function getTextWidth({ props }: Slide): number {
  return props.qrCode ? WIDTHS.besideLink : columns.full
}

/** Returns the text of each item, unless the list is nested, a task list or a list of links. */
function getPlainItems(list: List): Paragraph[] | undefined {
  const items = list.children.flatMap(({ children: [only, ...rest], checked }) =>
    only && isText(only) && rest.length === 0 && typeof checked !== 'boolean' ? [only] : [],
  )
  return items.length === list.children.length && !isLinkList(list) ? items : undefined
}

function measureNotes(paragraphs: Paragraph[], width: number): number {
  return paragraphs.reduce(
    (sum, { children }) => sum + 14 + measureInlineHeight(children, width, 22, NOTE_TYPE.lineHeight),
    0,
  )
}

/** Only an outline's table with a link below it is an ending. An article's last table is rarely a summary. */
function fitTable(slide: Slide): Slide | undefined {
  const { lead, figure, closing } = parseContent(slide.body)
  if (figure?.type !== 'table' || !slide.isVerbatim || !slide.props.qrCode) return undefined
  const width = getTextWidth(slide)
  const room = HEIGHT - 20 - measureNotes([...lead, ...closing], width)
  const sizes = TABLE_SIZES.find(({ title, size, text }) => {
    // Larger type wraps as the named size does in a narrower box.
    const scale = text ? text / getFontSize(table, size) : 1
    const height = measureBlocks([figure], width / scale, NOTE_TYPE, size) * scale
    const minWidth = sum(measureColumns(figure, size).map(({ min }) => min)) * scale
    return minWidth <= width && measureTitle(slide.title, title, width, 2) + height <= room
  })
  if (!sizes) return undefined

  const { title, size, text } = sizes
  const props = { ...createTitleProps(slide.title, title), size, ...(text && { itemSize: text }) }
  return { ...slide, props: { ...slide.props, ...props } }
}

/** Returns undefined if the slide isn't a short list, with at most a line before and after it. */
function fitTakeaways(slide: Slide): Slide | undefined {
  const { lead, figure, closing } = parseContent(slide.body)
  const items = figure?.type === 'list' ? getPlainItems(figure) : undefined
  if (!items || items.length < ITEMS.min || items.length > ITEMS.max || lead.length > 1 || closing.length > 1)
    return undefined
  const width = getTextWidth(slide)
  const notesHeight = measureNotes([...lead, ...closing], width)
  const sizes = TAKEAWAY_SIZES.find(({ title, text, gap }) => {
    const rows = items.map(({ children }) => {
      const lines = countLines(toTextRuns(children, text, 500), width - ROW.indent)
      const extra = measureInlineHeight(children, Infinity, text, ROW.lineHeight) - text * ROW.lineHeight
      return lines > ROW.maxLines ? Infinity : lines * text * ROW.lineHeight + extra + 2 * gap + 1
    })
    const listHeight = rows.reduce((sum, height) => sum + height, 20 - gap)
    return measureTitle(slide.title, title, width, 2) + notesHeight + listHeight <= HEIGHT
  })
  if (!sizes) return undefined
  const props = { ...createTitleProps(slide.title, sizes.title), itemSize: sizes.text, itemGap: sizes.gap }
  return { ...slide, props: { ...slide.props, ...props } }
}

/** Whether the author left the closing slide as it is. */
function isDefaultEnding({ config, slots }: Slide, { directives }: Article): boolean {
  return Object.keys(config).length === 0 && slots.length === 0 && !directives.some(({ end }) => end)
}

/** Ends the deck with the last section, instead of the default closing slide, if it is a short list or a table. */
export function endWithTakeaways(slides: Slide[], { structure, article, language }: TransformContext): Slide[] {
  if (structure.finalClaimId !== undefined) return slides

  const closing = slides.find(slide => getRole(slide) === 'ending')
  const section = structure.sections.at(-1)
  const body = slides.filter(slide => slide !== closing)
  const start = body.findIndex(({ id }) => id === section?.id || id.startsWith(`${section?.id}/`))
  const own = body.slice(start)
  const [first] = own
  if (!section || !first || start < 0 || (closing && !isDefaultEnding(closing, article))) return slides

  const before = new Set(body.slice(1, start).map(({ id }) => id))
  const isSubsection = first.section.length > 0 && !first.isVerbatim
  const hasOptions = Object.keys(first.config).some(key => !NEUTRAL_OPTIONS.has(key))
  const hasDirectives =
    article.slideDirectives.some(({ line, together }) => together || line >= section.firstLine) ||
    article.directives.some(({ line, file }) => file !== undefined && line >= section.firstLine)
  if (before.size < MIN_SECTIONS_BEFORE || isSubsection || section.isContinued || hasOptions || hasDirectives)
    return slides
  if (isOptionalSection(toPlainText(section.title)) || own.some(isIllustrated)) return slides
  if (section.blocks.some(({ data }) => data?.footnote)) return slides
  if (own.some(slide => getRole(slide) === 'question')) return slides
  // Dates and big figures lose more than they gain as takeaways.
  if (own.some(slide => RE_DATA_LAYOUT.test(arrangeSlide(slide, language)?.layout ?? ''))) return slides

  const shown = normalizeBlocks(section.blocks).filter(block => !isNotesOnly(block) && getBlockKind(block) !== 'aside')
  const texts = new Set(shown.map(block => toPlainText(block)))
  const isShown = (block: RootContent) => !isNotesOnly(block) && texts.has(toPlainText(block))
  const ending = extractLink({
    ...first,
    layout: 'takeaways',
    id: section.id,
    alias: section.id,
    mergedIds: ['end'],
    title: section.title,
    // They sum up the whole talk, not the part that they follow.
    section: [],
    source: { first: first.source.first, last: section.lastLine },
    body: shown,
    slots: [],
    notes: [...own, ...(closing ? [closing] : [])].flatMap(({ notes }) => notes).filter(block => !isShown(block)),
    props: createByline(article),
  })
  const takeaways = fitTakeaways(ending) ?? fitTable(ending)
  return takeaways ? [...body.slice(0, start), takeaways] : slides
}

/**
 * Lists what keeps an outline's last slide from being the takeaways with a QR code, if it is a list or table above a link.
 * @param slide the final slide
 * @param blocks its section's blocks
 * @param slidesBefore the number of slides between it and the cover
 */
export function listEndingFixes(slide: Slide, blocks: RootContent[], slidesBefore: number): string[] {
  const body = normalizeBlocks(blocks).filter(block => !isNotesOnly(block) && block.type !== 'html')
  const { figure, closing } = parseContent(body)
  const link = closing
    .slice(-1)
    .flatMap(block => findLinks(block))
    .find(({ url }) => RE_WEB_URL.test(url))
  if (!link || (figure?.type !== 'list' && figure?.type !== 'table') || slide.props.qrCode) return []
  if (slide.config.layout || getRole(slide) === 'question' || RE_DATA_LAYOUT.test(slide.layout)) return []

  const ending = extractLink({ ...slide, body })
  const fixes: string[] = []
  if (slidesBefore < MIN_SECTIONS_BEFORE) fixes.push(`put at least ${MIN_SECTIONS_BEFORE} slides before this one`)

  if (link.url.length > MAX_URL_LENGTH) fixes.push(`use a URL of up to ${MAX_URL_LENGTH} characters`)
  else if (findLinks(closing.at(-1)!).length > 1) fixes.push('keep only one link in the last paragraph')
  else if (!ending.props.qrCode)
    fixes.push('shorten the last paragraph to fit three lines below the code, as in "[Read the article](URL)"')
  else if (!fitTakeaways(ending) && !fitTable(ending))
    fixes.push(figure.type === 'table' ? 'shorten the table' : `write ${ITEMS.min} to ${ITEMS.max} short items`)

  return fixes
}

/** Sizes a closing title, and repeats the cover's authors and date. */
export function arrangeClosing(input: Slide, article: Article): Slide {
  const withLink = input.body.every(isParagraph) ? extractLink(input) : input
  const findSize = (slide: Slide) => {
    const width = getTextWidth(slide)
    const room = HEIGHT - BYLINE_HEIGHT - 20 - measureBlocks(slide.body, width, NOTE_TYPE, 'normal')
    return CLOSING_SIZES.find(size => measureTitle(slide.title, size, width, 3) <= room)
  }
  const slide = findSize(withLink) ? withLink : input
  const props = { ...createTitleProps(slide.title, findSize(slide) ?? 32), ...createByline(article) }
  return { ...slide, props: { ...slide.props, ...props } }
}
