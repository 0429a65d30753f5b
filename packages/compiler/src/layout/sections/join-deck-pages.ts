/** In Marp and Slidev, a slide is everything between two rules, however many headings it has. */
import type { Heading, Nodes, Paragraph, PhrasingContent, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { DeckEntry } from '../../model/deck-config.ts'
import type { PositionedDirective } from '../../model/directive.ts'
import { isImageBlock, isNotesOnly } from '../../model/blocks.ts'
import { getHeadingId, parseHeading, pinHeadingIds } from '../../model/headings.ts'
import { getIllustrationKey } from '../../model/illustration-types.ts'
import { isMediaFile } from '../../model/media.ts'
import { createText, getStartLine, toPlainText, withData } from '../../model/nodes.ts'
import { SLOT_MARKER } from '../../model/sentinel-characters.ts'
import { isParent, rewriteTree } from '../../model/tree.ts'
import { countWords } from '../../text/prose/terms.ts'
import { getAlternativeSlugs } from './build-structure.ts'
import { assignColumns } from './slidev-columns.ts'

interface Page {
  rule?: RootContent
  blocks: RootContent[]
}

/** In characters. */
const MAX_SUBTITLE_LENGTH = 160
/** A page with more than this is a part of an article. */
const PAGE_LIMITS = { headings: 4, proseWords: 150 }
const RE_FINAL_RULE = /\n {0,3}([-*_])\1{2,}\s*$/

const getOffset = (block: RootContent | undefined) => block?.position?.start.offset

function splitIntoPages({ meta, tree, text }: Article): Page[] {
  const pages: Page[] = [{ blocks: [] }]
  for (const [index, block] of tree.children.entries()) {
    // A page's image is written above its heading.
    const next = tree.children[index + 1]
    const image = next && isImageBlock(next) ? next : undefined
    const offset = Math.min(getOffset(block) ?? 0, getOffset(image) ?? Infinity)
    // A hidden section takes the rule at its end with it.
    const lostRule = block.type === 'heading' && RE_FINAL_RULE.test(text.slice(Math.max(0, offset - 40), offset))
    const isSeparator =
      block.type === 'thematicBreak' && (meta.tool === 'marp' || text.startsWith('---', getOffset(block)))
    if (isSeparator) pages.push({ rule: block, blocks: [] })
    else if (lostRule && pages.at(-1)!.blocks.length > 0) pages.push({ blocks: [block] })
    else pages.at(-1)!.blocks.push(block)
  }
  return pages
}

function looksLikeSlide({ blocks }: Page): boolean {
  const [title, ...others] = blocks.filter(block => block.type === 'heading')
  const hasOneTitle = others.every(({ depth, data }) => depth > title!.depth || data?.side)
  const prose = toPlainText(blocks.filter(({ type }) => type === 'paragraph'))

  return hasOneTitle && others.length < PAGE_LIMITS.headings && countWords(prose) <= PAGE_LIMITS.proseWords
}

function listStarts(pages: Page[]): number[] {
  return pages.map(({ rule, blocks }, index) => (index === 0 ? 0 : (getOffset(rule ?? blocks[0]) ?? 0)))
}

/** Returns no pages for an article, which can have Slidev's settings and a few rules too. */
function listSlidevPages(article: Article): Page[] {
  const { meta, text } = article
  const hasSyntax = meta.tool === 'slidev' || text.includes(SLOT_MARKER)
  if (!hasSyntax || meta.extends) return []

  // Some headings become labels, but the reading view numbers them all.
  const plainPages = splitIntoPages(pinHeadingIds(article))
  const starts = listStarts(plainPages)
  const pages = plainPages.map(({ rule, blocks }, index) => ({
    rule,
    blocks: assignColumns(blocks, text.slice(starts[index], starts[index + 1]), starts[index]!),
  }))

  return pages.filter(looksLikeSlide).length > pages.length / 2 ? pages : []
}

/** Whether a directive needs the heading above it, or the next one, to stay a heading. */
function needsHeadings({ skip, text, end, together, title, config }: PositionedDirective): boolean {
  return Boolean(
    skip || text || end || together || title || config.layout || config.credit || getIllustrationKey(config),
  )
}

function toLabel(heading: Heading): Paragraph {
  const id = getHeadingId(heading)
  const { title } = parseHeading(heading)
  const alternatives = getAlternativeSlugs(toPlainText(title))

  return {
    type: 'paragraph',
    children: [{ type: 'strong', children: title }],
    position: heading.position,
    data: { ...heading.data, formerId: id, anchors: [id, ...alternatives, ...(heading.data?.anchors ?? [])] },
  }
}

function splitAtLineBreaks(node: Nodes): Nodes | PhrasingContent[] | undefined {
  // Images on consecutive lines share a row.
  if (node.type === 'paragraph' && node.children.some(({ type }) => type === 'image')) return node
  if (node.type === 'heading') return node
  if (node.type !== 'text' || !node.value.includes('\n')) return undefined

  return node.value.split(/(\n)/).map(part => (part === '\n' ? { type: 'break' } : createText(part)))
}

/** Marp keeps the line breaks of a paragraph, also in a list, a quotation or emphasis. */
function keepLineBreaks(block: RootContent): RootContent {
  return rewriteTree(block, { enter: splitAtLineBreaks })
}

/** Two columns under equal headings have no title above them, so both headings make it. */
function addColumnsTitle(blocks: RootContent[], isConfigured: (id: string) => boolean): RootContent[] {
  const [left] = blocks
  const right = blocks.find(({ data }) => data?.side?.at === 1)
  if (left?.type !== 'heading' || right?.type !== 'heading') return blocks
  if (left.data?.side?.at !== 0 || left.depth !== right.depth || isConfigured(getHeadingId(right))) return blocks

  const id = createText(` {#${getHeadingId(left)}}`)
  const children = [...parseHeading(left).title, createText(' · '), ...parseHeading(right).title, id]
  return [{ ...left, children }, { ...toLabel(left), data: left.data }, ...blocks.slice(1)]
}

/** Puts the first heading first, and turns the others into labels. */
function joinHeadings(blocks: RootContent[], isConfigured: (id: string) => boolean): RootContent[] {
  const title = blocks.find(block => block.type === 'heading')
  const rest = blocks
    .filter(block => block !== title)
    .map(block => (block.type === 'heading' && !isConfigured(getHeadingId(block)) ? toLabel(block) : block))
  return title ? [title, ...rest] : rest
}

/** A subtitle is a string, so it can't keep a formula, a footnote or a link's target. */
function isPlainText(node: Nodes): boolean {
  if (node.type === 'link') return node.url.endsWith(toPlainText(node))
  if (['image', 'inlineMath', 'footnoteReference'].includes(node.type)) return false
  return !isParent(node) || node.children.every(isPlainText)
}

function listLines({ children }: Paragraph): string[] {
  const lines: PhrasingContent[][] = [[]]
  for (const node of children) {
    if (node.type === 'break') lines.push([])
    else lines.at(-1)!.push(node)
  }
  return lines.map(line => toPlainText(line)).filter(Boolean)
}

/** Returns the cover's front matter, if a page has only the title, a few short lines and at most one image. */
function readCover([heading, ...blocks]: RootContent[], { meta }: Article): Article['meta'] | undefined {
  if (heading?.type !== 'heading' || blocks.some(isNotesOnly)) return undefined
  const title = toPlainText(parseHeading(heading).title)
  const image = blocks.find(isImageBlock)?.children[0]
  const rest = blocks.filter(block => block !== blocks.find(isImageBlock))
  const paragraphs = rest.filter((block): block is Paragraph => block.type === 'paragraph' && isPlainText(block))
  const subtitle = paragraphs.flatMap(listLines).join(' · ')
  const isTaken = (meta.title ?? title) !== title || (subtitle !== '' && meta.subtitle !== meta.description)
  if (isTaken || paragraphs.length < rest.length || subtitle.length > MAX_SUBTITLE_LENGTH) return undefined
  if (image && (image.data?.drawing || isMediaFile(image.url))) return undefined
  return {
    ...meta,
    subtitle: subtitle || meta.subtitle,
    ...(image && {
      image: image.url,
      coverImage: { width: 0, height: 0, ...image.data, url: image.url, drawing: undefined },
    }),
  }
}

/** What joining one page needs to know about the deck. */
interface PageContext {
  isMarp: boolean
  /** Whether the deck config has an entry for a heading or one of its items. */
  isConfigured: (id: string) => boolean
}

/** The directives on one page. */
type PageDirectives = Pick<Article, 'directives' | 'slideDirectives'>

function listPageDirectives(article: Article, start: number, end = Infinity): PageDirectives {
  const isInside = ({ offset }: PositionedDirective) => offset >= start && offset < end
  return { directives: article.directives.filter(isInside), slideDirectives: article.slideDirectives.filter(isInside) }
}

function joinPage(blocks: RootContent[], own: PageDirectives, context: PageContext): RootContent[] {
  const { isMarp, isConfigured } = context
  const lines = isMarp ? blocks.map(keepLineBreaks) : blocks
  if (own.directives.some(needsHeadings)) return lines

  return joinHeadings(isMarp ? lines : addColumnsTitle(lines, isConfigured), isConfigured)
}

function listHeadingIds({ blocks }: Page): string[] {
  return blocks.filter(block => block.type === 'heading').map(getHeadingId)
}

/** Whether no directive, config entry or later page needs the first page to stay a section. */
function canBecomeCover(page: Page, next: Page, own: PageDirectives, context: PageContext): boolean {
  const { isMarp, isConfigured } = context
  if (own.directives.some(needsHeadings) || own.slideDirectives.length > 0) return false

  const isContinued = !next.blocks.some(({ type }) => type === 'heading')
  return isMarp || !(isContinued || listHeadingIds(page).some(isConfigured))
}

/**
 * Makes one section of each page of a Marp or Slidev deck, and the cover of its first page.
 * @param article any normalized article
 * @param config slide options by heading ID
 */
export function joinDeckPages(article: Article, config: DeckEntry['slides'] = {}): Article {
  const isMarp = article.meta.tool === 'marp'
  const pages = isMarp ? splitIntoPages(article) : listSlidevPages(article)
  if (pages.length < 2) return article

  // A list item that has a config entry keeps its own slide.
  const itemKeys = isMarp ? [] : Object.keys(config).filter(key => key.includes('/'))
  const density = itemKeys.length > 0 ? 'reading' : 'slides'
  const isConfigured = (id: string) => Object.hasOwn(config, id) || itemKeys.some(key => key.startsWith(`${id}/`))
  const context: PageContext = { isMarp, isConfigured }

  const starts = listStarts(pages)
  const directives = [...article.directives]
  let meta = article.meta

  const children = pages.flatMap((page, at): RootContent[] => {
    const start = starts[at]!
    const own = listPageDirectives(article, start, starts[at + 1])
    const joined = joinPage(page.blocks, own, context)

    if (page.rule && joined[0]?.type !== 'heading' && !own.directives.some(({ offset }) => offset === start))
      directives.push({ break: true, config: {}, line: getStartLine(page.rule, article), offset: start })

    const cover = at === 0 && canBecomeCover(page, pages[1]!, own, context) && readCover(joined, article)
    if (!cover) return joined

    meta = cover
    return [withData(joined[0]!, { isTitle: true, coverIds: listHeadingIds(page) })]
  })

  return {
    ...article,
    meta: { ...meta, density: meta.density ?? density },
    directives: directives.sort((a, b) => a.offset - b.offset),
    tree: { ...article.tree, children },
  }
}
