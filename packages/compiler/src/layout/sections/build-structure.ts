import type { Heading, PhrasingContent, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { Section } from '../../model/section.ts'
import type { AppliedDirectives } from './apply-directives.ts'
import type { CitationTest } from './find-final-claim.ts'
import GithubSlugger from 'github-slugger'
import { locateLine } from '../../model/article.ts'
import { isImageBlock, isNotesOnly } from '../../model/blocks.ts'
import { createUniqueSlug, getSlugText, parseHeading, splitHeadingId } from '../../model/headings.ts'
import { OPEN_COMMENT_PATTERN } from '../../model/html-comments.ts'
import { getIllustrationKey } from '../../model/illustration-types.ts'
import { createText, getEndLine, getStartLine, hasVisibleText, toPlainText } from '../../model/nodes.ts'
import { isParagraph } from '../../model/slide.ts'
import { applyDirectives } from './apply-directives.ts'
import { findFinalClaim } from './find-final-claim.ts'

/** An article as its sections, in reading order, before directives are applied. */
export interface RawStructure {
  title: string
  /** The heading used as the article's title, if any. */
  heading?: PhrasingContent[]
  /** Pandoc's rule: the highest heading level that is directly followed by content. */
  slideLevel: number
  sections: Section[]
  /** Anchors of the title heading, which lead to the cover. */
  coverAnchors: string[]
  /** The IDs of the headings on a deck's page that became the cover. */
  coverIds: string[]
}

export type ArticleStructure = RawStructure & AppliedDirectives

/** Splits an article at its headings and applies the directives. */
export function buildStructure(article: Article, hasCitation?: CitationTest): ArticleStructure {
  const cut = splitIntoSections(article)
  const ending = hasCitation && findFinalClaim(cut.sections, article, hasCitation)
  const applied = applyDirectives(cut.sections, article, ending?.finalClaimId)
  applied.ends.end.title ??= ending?.closingTitle

  return { ...cut, ...applied }
}

/** Comments, and the inline footnotes that `readArticle` appends. */
const RE_NO_CONTENT = new RegExp(String.raw`${OPEN_COMMENT_PATTERN}|\n\n\[\^note-\d+\]: [\s\S]*$`, 'g')
const RE_RULE = /^ {0,3}[-*_][-*_ ]{2,}$/gm

/** Whether the Markdown below a heading has content, up to the next section that is hidden. */
function hasContent(markdown: string, heading: Heading): boolean {
  const text = markdown.replace(RE_RULE, '')
  const [own = ''] = text.split(new RegExp(`\\n#{1,${heading.depth}}[ \\t]`), 1)
  return own.replace(RE_NO_CONTENT, '').trim() !== ''
}

/** On a deck's page, an image can be written above the heading. */
function findStartOffset(section: RawSection | undefined): number | undefined {
  if (!section?.heading) return undefined

  const { heading, blocks } = section
  const images = blocks.slice(0, 1).filter(isImageBlock)
  return Math.min(...[heading, ...images].map(({ position }) => position?.start.offset ?? Infinity))
}

/** Splits an article at its headings, keeping all content in source order. */
export function splitIntoSections(article: Article): RawStructure {
  const groups = groupByHeading(article)
  const titleCandidate = findTitleHeading(groups)
  const { title, heading } = resolveTitle(article, groups, titleCandidate?.heading)
  const titleGroup = heading ? titleCandidate : undefined

  const outline = buildOutline(groups, titleGroup, article)
  const sections = outline
    .filter(entry => !entry.isTitle || entry.blocks.length > 0 || hasIllustration(entry, article))
    .map(entry => createSection(entry, title, article))

  const coverIds = titleCandidate?.heading?.data?.coverIds ?? []
  const coverAnchors = [...coverIds, ...outline.filter(entry => entry.isTitle).flatMap(listAnchors)]

  return { title, heading, slideLevel: findSlideLevel(outline), coverAnchors, coverIds, sections }
}

/** Chooses the article's title. `heading` is set only if the candidate has the same text. */
function resolveTitle(
  { meta, file }: Article,
  groups: RawSection[],
  candidate: Heading | undefined,
): Pick<RawStructure, 'title' | 'heading'> {
  const heading = candidate && parseHeading(candidate).title
  const headingText = heading && toPlainText(heading)
  const declared = hasVisibleText(meta.title ?? '') ? meta.title : undefined
  const title =
    declared ||
    headingText ||
    getTitleFromFileName(file) ||
    findFirstHeadingText(groups, file) ||
    humanizeFileName(file)

  return { title, heading: headingText === title ? heading : undefined }
}

/** A heading and its blocks, with everything that depends on the other headings. */
interface OutlineEntry extends RawSection, Pick<Section, 'id' | 'level' | 'above' | 'firstLine'> {
  /** Empty if the heading is missing or has no visible text. */
  title: PhrasingContent[]
  /** Its heading is the article's title. */
  isTitle: boolean
  next: RawSection | undefined
}

function buildOutline(groups: RawSection[], titleGroup: RawSection | undefined, article: Article): OutlineEntry[] {
  const assignId = createIdAssigner(article)
  const outline: OutlineEntry[] = []
  let ancestors: { level: number; text: string }[] = []

  for (const [index, group] of groups.entries()) {
    const { heading, blocks } = group
    const firstNode = heading ?? blocks[0]
    if (!firstNode) continue

    const firstLine = getStartLine(firstNode, article)
    const id = assignId(heading, firstLine)
    const title = heading ? parseHeading(heading).title : []
    const level = heading?.depth ?? 0
    const isTitle = group === titleGroup

    ancestors = ancestors.filter(ancestor => ancestor.level < level)
    const above = ancestors.map(({ text }) => text)
    if (!isTitle && title.length > 0) ancestors.push({ level, text: toPlainText(title) })

    outline.push({ heading, blocks, id, title, level, above, firstLine, isTitle, next: groups[index + 1] })
  }

  return outline
}

/** Returns a function that gives each heading a unique ID, and warns if its explicit `{#id}` is taken. */
function createIdAssigner(article: Article): (heading: Heading | undefined, line: number) => string {
  const slugger = new GithubSlugger()
  const linesById = new Map<string, number>()

  return (heading, line) => {
    const explicitId = heading && splitHeadingId(heading).id
    const id = createUniqueSlug(slugger, heading ? getSlugText(heading) : '', explicitId)

    if (explicitId !== undefined && id !== explicitId && !heading?.data?.isRepeated) {
      const firstUse = locateLine(article, linesById.get(explicitId) ?? 1)
      const message = `id ${explicitId} is already used on line ${firstUse.line}, so this heading gets ${id}. Rename one of them`
      article.report.warn(line, message, 'duplicate-id')
    }

    linesById.set(id, line)
    return id
  }
}

function hasIllustration({ firstLine, next }: OutlineEntry, article: Article): boolean {
  const endLine = next?.heading ? getStartLine(next.heading, article) : Infinity
  return article.directives.some(
    ({ line, config }) => line >= firstLine && line < endLine && getIllustrationKey(config) !== undefined,
  )
}

function createSection(entry: OutlineEntry, articleTitle: string, article: Article): Section {
  const { heading, blocks, title, above } = entry

  return {
    title: title.length > 0 ? title : [createText(above.at(-1) ?? articleTitle)],
    level: entry.isTitle ? 0 : entry.level,
    id: entry.id,
    anchors: listAnchors(entry),
    blocks,
    above,
    hasChildren: hasSubsections(entry),
    ...(isEmptied(entry, article) && { isEmptied: true }),
    ...(isTocOnly(entry) && { isEmptied: true, isTocOnly: true }),
    ...(heading?.data?.isActivity && { isActivity: true }),
    divs: heading?.data?.divs,
    firstLine: entry.firstLine,
    lastLine: getEndLine(blocks.at(-1) ?? heading!, article),
    config: {},
    annotations: [],
  }
}

function listAnchors({ id, title, heading, blocks }: OutlineEntry): string[] {
  const anchors = new Set([
    id,
    ...getAlternativeSlugs(toPlainText(title)),
    ...getAlternativeSlugs(heading?.data?.slugText ?? ''),
    ...blocks.flatMap(block => block.data?.anchors ?? []),
  ])
  return [...anchors]
}

function hasSubsections({ isTitle, level, next }: OutlineEntry): boolean {
  return !isTitle && next?.heading !== undefined && next.heading.depth > level
}

/** Whether the source has content below the heading, none of which is rendered. */
function isEmptied({ heading, blocks, next }: OutlineEntry, article: Article): boolean {
  if (!heading || blocks.length > 0) return false
  return hasContent(article.text.slice(heading.position!.end.offset, findStartOffset(next)), heading)
}

function isTocOnly(entry: OutlineEntry): boolean {
  return entry.heading?.data?.hasTocMarker === true && entry.blocks.length === 0 && !hasSubsections(entry)
}

function findSlideLevel(outline: OutlineEntry[]): number {
  const withContent = outline.filter(({ heading, isTitle, blocks }) => heading && !isTitle && blocks.length > 0)
  return Math.min(6, ...withContent.map(({ level }) => level))
}

interface RawSection {
  heading?: Heading
  blocks: RootContent[]
}

function groupByHeading({ tree }: Article): RawSection[] {
  const sections: RawSection[] = [{ blocks: [] }]
  for (const node of tree.children) {
    if (node.type === 'heading') sections.push({ heading: node, blocks: [] })
    // Slide separators are directives by now, and a trailing rule makes no slide.
    else if (node.type !== 'thematicBreak') sections.at(-1)!.blocks.push(node)
  }
  return sections
}

/**
 * Returns the first section if nothing precedes it and it has the only top-level heading, or looks like a title slide:
 * an empty H1 followed by another H1.
 */
function findTitleHeading(sections: RawSection[]): RawSection | undefined {
  const withHeading = sections.filter(section => section.heading)
  const [first, ...rest] = withHeading
  if (!first || sections[0]!.blocks.length > 0) return undefined
  const { depth } = first.heading!
  const isLone = rest.every(({ heading }) => heading!.depth > depth)
  const isTitleSlide = depth === 1 && first.blocks.length === 0 && rest[0]?.heading!.depth === 1 && rest.length > 1
  return (first.heading!.data?.isTitle ?? (isLone || isTitleSlide)) ? first : undefined
}

/** A subheading below the opening text names only its section, so a file name like time-server.md is preferred. */
function findFirstHeadingText(sections: RawSection[], file: string): string {
  const heading = sections.find(({ heading }) => heading && toPlainText(parseHeading(heading).title) !== '')?.heading
  if (!heading) return ''
  const hasOpening = sections[0]!.blocks.some(
    block => isParagraph(block) && !isNotesOnly(block) && !isImageBlock(block),
  )
  const namesSection = heading.depth > 1 && hasOpening && humanizeFileName(file).includes(' ')
  return namesSection ? '' : toPlainText(parseHeading(heading).title)
}

/** The id that Notion appends to exported file names. */
const RE_NOTION_SUFFIX = / [\da-f]{32}$/

/** Note-taking apps store the title in the file name: "How to water a bed.md". */
function getTitleFromFileName(file: string): string {
  const name = (file.split(/[\\/]/).at(-1) ?? '').replace(/\.\w+$/, '').replace(RE_NOTION_SUFFIX, '')
  return /\p{L}\S* \S*\p{L}/u.test(name) ? name : ''
}

/** "my-article.fr.md" → "my article". */
function humanizeFileName(file: string): string {
  const [name = ''] = (file.split(/[\\/]/).at(-1) ?? '').split('.')
  return name.replace(/[-_]+/g, ' ').trim() || 'Article'
}

/** The slugs that other site generators would give: without accents, and with the case kept. */
export function getAlternativeSlugs(text: string): string[] {
  const plain = text.normalize('NFD').replace(/\p{M}/gu, '')
  return [
    plain
      .toLowerCase()
      .replace(/[^a-z0-9]+/g, '-')
      .replace(/^-|-$/g, ''),
    text.replace(/\s+/g, '-'),
  ].filter(Boolean)
}
