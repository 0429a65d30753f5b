import type { Heading, PhrasingContent, RootContent } from 'mdast'
import type { Article } from '../article/article.ts'
import type { PositionedDirective } from '../directives/types.ts'
import type { Section, SectionOptions } from './section.ts'
import GithubSlugger from 'github-slugger'
import { locateLine } from '../article/article.ts'
import { getRules } from '../compat/layout-rules.ts'
import {
  findDirectiveTitle,
  markIfSkipped,
  mergeDirectives,
  removeSkippedSections,
  splitSection,
} from '../directives/split-sections.ts'
import { getIllustrationKey } from '../illustration-types.ts'
import { isImageBlock, isNotesOnly } from '../markdown/blocks.ts'
import { createText, getEndLine, getStartLine, hasVisibleText, toPlainText } from '../markdown/nodes.ts'
import { isParagraph } from '../slide.ts'

declare module 'mdast' {
  interface Data {
    /** Replaces a heading's text as the source of its ID. */
    slugText?: string
  }
}

/** An article as its sections, in reading order. */
export interface ArticleStructure {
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
  /** Directives for the cover and the closing slide. */
  ends: Record<'cover' | 'end', SectionOptions & { title?: string }>
  /** The content between `slide: end` and the next heading. */
  closingBlocks: RootContent[]
  /** The line of the first heading after `slide: end`, where the appendix starts. */
  appendix?: number
}

const RE_HEADING_ID = /\{ ?#([^\s{}]+)(?: [^{}]*)?\}$/

/** A structure before directives are applied. */
export type RawStructure = Omit<ArticleStructure, 'ends' | 'closingBlocks' | 'appendix'>

/** Splits an article at its headings and applies the directives. */
export function buildStructure(article: Article): ArticleStructure {
  const cut = splitIntoSections(article)
  return { ...cut, ...applyDirectives(cut.sections, article) }
}

/** Comments, and the inline footnotes that `readArticle` appends. */
const RE_NO_CONTENT = /<!--[\s\S]*?(?:-->|$)|\n\n\[\^note-\d+\]: [\s\S]*$/g
const RE_RULE = /^ {0,3}[-*_][-*_ ]{2,}$/gm

/** Whether the Markdown below a heading has content, up to the next section that is hidden. */
function hasContent(markdown: string, heading: Heading): boolean {
  const text = markdown.replace(RE_RULE, '')
  if (!getRules(heading).ignoresCommentsInEmptySections) return text.trim() !== ''
  const [own = ''] = text.split(new RegExp(`\\n#{1,${heading.depth}}[ \\t]`), 1)
  return own.replace(RE_NO_CONTENT, '').trim() !== ''
}

/** On a deck's page, an image can be written above the heading. */
function findStartOffset(section: RawSection | undefined): number | undefined {
  if (!section?.heading) return undefined

  const { heading, blocks } = section
  const images = getRules(heading).readsSlidevPages ? blocks.slice(0, 1).filter(isImageBlock) : []
  return Math.min(...[heading, ...images].map(({ position }) => position?.start.offset ?? Infinity))
}

/** Splits an article at its headings, keeping all content in source order. */
export function splitIntoSections(article: Article): RawStructure {
  const slugger = new GithubSlugger()
  const takenBy = new Map<string, number>()
  const raw = groupByHeading(article)
  const titleSection = findTitleHeading(raw)
  const content = titleSection && toPlainText(parseHeading(titleSection.heading!).title)
  const title =
    (hasVisibleText(article.meta.title ?? '') && article.meta.title) ||
    content ||
    getTitleFromFileName(article.file) ||
    findFirstHeadingText(raw, article.file) ||
    humanizeFileName(article.file)
  const isTitle = (section: RawSection) => section === titleSection && content === title
  const slideLevel = Math.min(
    6,
    ...raw
      .filter(section => section.heading && !isTitle(section) && section.blocks.length > 0)
      .map(section => section.heading!.depth),
  )
  const coverIds = titleSection?.heading?.data?.coverIds ?? []
  const coverAnchors = [...coverIds]
  const sections: Section[] = []
  const path: { level: number; text: string }[] = []
  raw.forEach((section, i) => {
    const { heading, blocks } = section
    if (!heading && blocks.length === 0) return
    const firstLine = getStartLine(heading ?? blocks[0]!, article)
    const { title: headingTitle, id } = heading ? parseHeading(heading) : { title: [], id: undefined }
    const level = heading?.depth ?? 0
    while (path.length > 0 && path.at(-1)!.level >= level) path.pop()
    const slug = createUniqueSlug(slugger, heading ? getSlugText(heading) : '', id)
    if (id !== undefined && slug !== id) {
      article.report.warn(
        firstLine,
        `id ${id} is already used on line ${locateLine(article, takenBy.get(id) ?? 1).line}, so this heading gets ${slug}. Rename one of them`,
        'duplicate-id',
      )
    }
    takenBy.set(slug, firstLine)
    const next = raw[i + 1]?.heading
    const anchors = [
      ...new Set([
        slug,
        ...(heading ? getAlternativeSlugs(toPlainText(headingTitle)) : []),
        ...getAlternativeSlugs(heading?.data?.slugText ?? ''),
        ...blocks.flatMap(block => block.data?.anchors ?? []),
      ]),
    ]
    const asTitle = isTitle(section)
    if (asTitle) coverAnchors.push(...anchors)
    const end = next ? getStartLine(next, article) : Infinity
    const isIllustrated = ({ line, config }: PositionedDirective) =>
      line >= firstLine && line < end && getIllustrationKey(config) !== undefined
    if (!asTitle || blocks.length > 0 || article.directives.some(isIllustrated)) {
      sections.push({
        title:
          headingTitle.length > 0 && toPlainText(headingTitle) !== ''
            ? headingTitle
            : [createText(path.at(-1)?.text ?? title, article.tree)],
        level: asTitle ? 0 : level,
        id: slug,
        anchors,
        blocks,
        above: path.map(({ text }) => text),
        hasChildren: !asTitle && next !== undefined && next.depth > level,
        ...(blocks.length === 0 &&
          heading &&
          hasContent(article.text.slice(heading.position!.end.offset, findStartOffset(raw[i + 1])), heading) && {
            isEmptied: true,
          }),
        ...(heading?.data?.isActivity && { isActivity: true }),
        firstLine,
        lastLine: getEndLine(blocks.at(-1) ?? heading!, article),
        config: {},
        annotations: [],
      })
    }
    if (heading && !asTitle && toPlainText(headingTitle) !== '') path.push({ level, text: toPlainText(headingTitle) })
  })
  const heading =
    titleSection && content === title && content !== '' ? parseHeading(titleSection.heading!).title : undefined
  return { title, heading, slideLevel, coverAnchors, coverIds, sections }
}

/** Applies to each section the directives between its heading and the next. Earlier directives apply to the cover. */
function applyDirectives(
  all: Section[],
  { directives }: Article,
): Pick<ArticleStructure, 'sections' | 'ends' | 'closingBlocks' | 'appendix'> {
  const closing = directives.findIndex(({ end }) => end)
  const appendix =
    closing < 0 ? undefined : all.find(({ firstLine }) => firstLine > directives[closing]!.line)?.firstLine
  const { sections, words: content } =
    closing < 0 ? { sections: all, words: [] } : extractClosingContent(all, directives[closing]!, directives)
  const belongsToClosing = ({ line }: PositionedDirective, at: number) =>
    closing >= 0 && at >= closing && line < (appendix ?? Infinity)
  const bodyDirectives = directives.filter((mark, at) => !belongsToClosing(mark, at))
  const ends = {
    cover: bodyDirectives.filter(({ line }) => line < (sections[0]?.firstLine ?? Infinity)),
    end: directives.filter(belongsToClosing),
  }
  const options = {
    cover: { ...mergeDirectives(ends.cover), title: findDirectiveTitle(ends.cover) },
    end: { ...mergeDirectives(ends.end), title: findDirectiveTitle(ends.end) },
  }
  const parts = sections.flatMap((section, i) =>
    splitSection(
      section,
      bodyDirectives.filter(({ line }) => line >= section.firstLine && line < (sections[i + 1]?.firstLine ?? Infinity)),
    ),
  )
  const closingBlocks = content.map(block => markIfSkipped(block, ends.end))
  return { sections: removeSkippedSections(parts, options.cover), ends: options, closingBlocks, appendix }
}

/**
 * Extracts the content between `slide: end` and the next heading, for the closing slide. A heading with no
 * content before the directive gets no slide.
 */
function extractClosingContent(
  sections: Section[],
  mark: PositionedDirective,
  directives: PositionedDirective[],
): { sections: Section[]; words: RootContent[] } {
  const owner = sections.findLast(({ firstLine }) => firstLine <= mark.line)
  const isBelow = (block: RootContent) => !block.data?.footnote && (block.position?.start.offset ?? 0) > mark.offset
  const content = owner?.blocks.filter(isBelow) ?? []
  if (!owner || content.length === 0) return { sections, words: content }
  const left = { ...owner, blocks: owner.blocks.filter(block => !isBelow(block)) }
  const isIllustrated = directives.some(
    ({ line, offset, config }) =>
      line >= owner.firstLine && offset < mark.offset && (config.task ?? config.scene) !== undefined,
  )
  return {
    sections: sections.flatMap(section =>
      section !== owner ? [section] : left.blocks.length > 0 || left.hasChildren || isIllustrated ? [left] : [],
    ),
    words: content,
  }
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
  return isLone || isTitleSlide || first.heading!.data?.isTitle ? first : undefined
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

/** Returns a heading's visible text, which may be empty, and its Zola-style `{#id}`. */
export function parseHeading(heading: Heading): { title: PhrasingContent[]; id?: string } {
  const { title: all, id } = splitHeadingId(heading)
  const content = removeRepeatedAltText(all.filter(node => !isLogo(node)))
  const isBreak = (node: PhrasingContent) => node.type === 'break' || (node.type === 'text' && node.value.trim() === '')
  const title = hasVisibleText(toPlainText(content))
    ? content.slice(
        content.findIndex(node => !isBreak(node)),
        content.findLastIndex(node => !isBreak(node)) + 1,
      )
    : all
  return { title: hasVisibleText(toPlainText(title)) ? title : [], id }
}

/** Returns the text from which a heading's ID is made. */
export function getSlugText(heading: Heading): string {
  const { title, id } = parseHeading(heading)
  return id ?? heading.data?.slugText ?? toPlainText(title)
}

/** Removes a missing logo's alt text when the next line repeats it. */
function removeRepeatedAltText(title: PhrasingContent[]): PhrasingContent[] {
  const at = title.findLastIndex(({ type }) => type === 'break')
  const [before, after] = [title.slice(0, Math.max(at, 0)), title.slice(at + 1)]
  return at > 0 && toPlainText(before) === toPlainText(after) ? after : title
}

/** An image next to a title only repeats it. */
function isLogo(node: PhrasingContent): boolean {
  return node.type === 'image' || (node.type === 'link' && node.children.length > 0 && node.children.every(isLogo))
}

function splitHeadingId(heading: Heading): { title: PhrasingContent[]; id?: string } {
  const last = heading.children.at(-1)
  const match = last?.type === 'text' ? RE_HEADING_ID.exec(last.value.trimEnd()) : null
  if (!last || !match || last.type !== 'text') return { title: heading.children }
  const remainder = last.value.slice(0, match.index).trimEnd()
  const rest = heading.children.slice(0, -1)
  return { title: remainder === '' ? rest : [...rest, { ...last, value: remainder }], id: match[1] }
}

export function createUniqueSlug(slugger: GithubSlugger, text: string, id?: string): string {
  if (id && !Object.hasOwn(slugger.occurrences, id)) {
    slugger.occurrences[id] = 0
    return id
  }
  return slugger.slug(text) || slugger.slug('slide')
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
