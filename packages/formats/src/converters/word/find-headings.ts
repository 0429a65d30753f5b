/** Finds a document's title and headings. */
import type { Role, WordBlock, WordParagraph } from './paragraphs.ts'
import { RE_SPEAKER_LINE, toPlainText } from '#compiler/source'
import { getSpanText, hasText, hasWords, isBlank, toPhrasing } from '../office/spans-to-markdown.ts'
import { markContinuations } from './indentation.ts'
import { isWordParagraph } from './paragraphs.ts'
import { splitRunInHeadings } from './run-in-headings.ts'
import { convertTypedLists } from './typed-lists.ts'

const MAX_HEADING_LENGTH = 80
/** How much larger than the body text a line must be to count as a heading. */
const MIN_HEADING_SCALE = 1.15
const MIN_BOLD_HEADINGS = 3
/** A cover has lines of one size in a row too, but less than this share of the text. */
const MIN_BODY_SHARE = 1 / 3
const COVER_ROLES: Role[] = ['title', 'subtitle', 'author', 'date']

const getText = ({ spans }: WordParagraph) => toPlainText(toPhrasing(spans))

const isShortLine = (paragraph: WordParagraph) =>
  getText(paragraph).length <= MAX_HEADING_LENGTH && !/[.,;]$|___|……/.test(getText(paragraph))

const getLineSize = ({ spans }: WordParagraph) => Math.min(...spans.filter(hasText).map(span => span.size))

/** Whether most lines of a size are followed by another, which headings aren't. */
function isRunningText(paragraphs: WordParagraph[], size: number): boolean {
  const sizes = paragraphs.map(getLineSize)
  const nextSizes = sizes.flatMap((own, index) => (own === size ? [sizes[index + 1]] : []))
  return nextSizes.filter(next => next === size).length > nextSizes.length / 2
}

/** The most common size, unless that is the small type of listings or notes below running text. */
function findBodySize(paragraphs: WordParagraph[]): number {
  const lengths = new Map<number, number>()
  for (const span of paragraphs.flatMap(({ spans }) => spans))
    lengths.set(span.size, (lengths.get(span.size) ?? 0) + getSpanText(span).length)

  const sizes = [...lengths].sort((a, b) => b[1] - a[1])
  const total = sizes.reduce((sum, [, length]) => sum + length, 0)
  const running = sizes.filter(([size, length]) => length >= MIN_BODY_SHARE * total && isRunningText(paragraphs, size))
  return Math.max(sizes[0]?.[0] ?? 0, ...running.map(([size]) => size))
}

const isBold = ({ spans }: WordParagraph) =>
  spans.some(hasWords) && spans.filter(hasWords).every(span => span.marks.includes('strong'))

/** Lists the bold lines above plain content, and a bold first line above one of them. */
function findBoldHeadings(blocks: WordBlock[]): { headings: Set<WordBlock>; title?: WordBlock } {
  const filled = blocks.filter(block => !isWordParagraph(block) || !block.spans.every(isBlank))
  const isBoldLine = (block: WordBlock | undefined) =>
    isWordParagraph(block) && !block.marker && isBold(block) && !/[!\t]/.test(block.spans.map(getSpanText).join(''))
  const headings = new Set(
    filled.slice(0, -1).filter((block, index) => isBoldLine(block) && !isBoldLine(filled[index + 1])),
  )
  const [first, second] = filled
  return { headings, title: second && headings.has(second) && isBoldLine(first) ? first : undefined }
}

/** Lists bullets, sub-items, indented descriptions, and numbered items that directly follow or precede a sibling. */
function findListContent(blocks: WordBlock[]): Set<WordBlock> {
  const filled = blocks.filter(block => !isWordParagraph(block) || !block.spans.every(isBlank))
  const markers = markContinuations(convertTypedLists(filled)).map(block =>
    isWordParagraph(block) ? block.marker : undefined,
  )
  return new Set(
    filled.filter((_, at) => {
      const marker = markers[at]
      const isSibling = (other?: WordParagraph['marker']) =>
        other?.label && other.listId === marker?.listId && other.level === 0
      const isTyped = marker?.listId === 'typed'
      return (
        marker &&
        (marker.isBullet ||
          (!isTyped && (marker.level > 0 || isSibling(markers[at - 1]) || isSibling(markers[at + 1]))))
      )
    }),
  )
}

/**
 * In a document without heading styles, short lines in larger type are headings, and a single largest one is the title.
 * Bold lines in the size of the body are the lowest levels.
 */
function inferHeadings(paragraphs: WordParagraph[], blocks: WordBlock[]): void {
  const bodySize = findBodySize(paragraphs)
  const bold = findBoldHeadings(blocks)
  const listContent = findListContent(blocks)
  const getSize = (paragraph: WordParagraph) => {
    const size = getLineSize(paragraph)
    if (size >= bodySize * MIN_HEADING_SCALE) return size
    return paragraph === bold.title ? bodySize + 1 : bold.headings.has(paragraph) ? bodySize : 0
  }
  const headings = paragraphs.filter(
    paragraph =>
      paragraph.role === 'text' && !listContent.has(paragraph) && isShortLine(paragraph) && getSize(paragraph) > 0,
  )
  const sizes = [...new Set(headings.map(getSize))].sort((a, b) => b - a)
  const largest = headings.filter(heading => getSize(heading) === sizes[0])
  const hasTitle =
    largest.length === 1 &&
    largest[0] === headings[0] &&
    (sizes[0] !== bodySize || largest[0] === paragraphs[0]) &&
    !paragraphs.some(({ role }) => role === 'title')
  for (const heading of headings) {
    heading.level = sizes.indexOf(getSize(heading)) + (hasTitle ? 0 : 1)
    heading.role = heading.level === 0 ? 'title' : 'heading'
  }
}

/** A single line with a heading style doesn't stop the bold lines from being headings. */
function addBoldHeadings(paragraphs: WordParagraph[], blocks: WordBlock[]): void {
  const styled = paragraphs.filter(({ role }) => role === 'heading')
  const [{ headings }, listContent] = [findBoldHeadings(blocks), findListContent(blocks)]
  const bold = paragraphs.filter(
    line => line.role === 'text' && headings.has(line) && !listContent.has(line) && isShortLine(line),
  )
  if (styled.length > 1 || bold.length < MIN_BOLD_HEADINGS) return
  for (const line of bold) Object.assign(line, { role: 'heading', level: styled[0]?.level ?? 1 })
}

/** A short first line above the first heading is the title, unless the headings have one of their own. */
function findUnstyledTitle(paragraphs: WordParagraph[], blocks: WordBlock[]): WordParagraph | undefined {
  const [first] = paragraphs
  if (!first || first.role !== 'text' || first.marker || !isShortLine(first)) return undefined
  const before = blocks.slice(0, blocks.indexOf(first))
  const isPlain =
    first.spans.every(({ node }) => node.type === 'text') &&
    !/\t|[:?] \S|[?!]$/.test(first.spans.map(getSpanText).join(''))
  const headings = paragraphs.filter(({ role }) => role === 'heading')
  const top = headings.filter(({ level }) => level <= (headings[0]?.level ?? 0))
  return isPlain && before.every(isWordParagraph) && top.length > 1 ? first : undefined
}

function findHeadings(blocks: WordBlock[]): WordBlock[] {
  const listParagraphs = (some: WordBlock[]) => some.filter(isWordParagraph).filter(({ spans }) => spans.some(hasText))
  const paragraphs = listParagraphs(blocks)
  const hasStyles = paragraphs.some(({ role }) => role === 'heading')
  if (!hasStyles) inferHeadings(paragraphs, blocks)
  // Speaker notes last until the next heading, so one more heading could publish their end.
  if (paragraphs.some(line => RE_SPEAKER_LINE.test(getText(line)))) return blocks
  if (hasStyles) addBoldHeadings(paragraphs, blocks)
  const lowest = paragraphs.reduce((max, { role, level }) => (role === 'heading' ? Math.max(max, level) : max), 1)
  const split = hasStyles ? blocks : splitRunInHeadings(blocks, lowest)
  const title = !paragraphs.some(({ role }) => role === 'title') && findUnstyledTitle(listParagraphs(split), split)
  if (title) title.role = 'title'
  return split
}

/**
 * Moves the title to the top as the only first-level heading, and extracts the rest of the cover as frontmatter. A document
 * without a title takes it from its page header.
 */
export function buildOutline(
  content: WordBlock[],
  pageHeader: string,
): { frontmatter: Record<string, string>; body: WordBlock[] } {
  const blocks = findHeadings(content)
  const paragraphs = blocks.filter(isWordParagraph).filter(({ spans }) => spans.some(hasText))
  const title = paragraphs.find(({ role }) => role === 'title')
  const [first, ...others] = paragraphs.filter(({ role }) => role === 'heading')
  const hasTitle = title ?? (first === paragraphs[0] && first && others.every(({ level }) => level > first.level))
  const start = title ? paragraphs.indexOf(title) : 0
  const end = paragraphs.findIndex(
    ({ role }, index) => index > start && (role === 'title' || !COVER_ROLES.includes(role)),
  )
  // Frontmatter can't hold a footnote, a formula or an image.
  const cover = paragraphs
    .slice(start, end < 0 ? undefined : end)
    .filter(
      ({ role, spans }) =>
        COVER_ROLES.includes(role) &&
        (role === 'title' || spans.every(({ node }) => ['text', 'break'].includes(node.type))),
    )
  const read = (role: Role, separator: string) =>
    cover
      .filter(line => line.role === role)
      .map(getText)
      .join(separator)

  const moved = new Set<WordBlock>(cover)
  const body = blocks
    .filter(block => !moved.has(block))
    .map((block): WordBlock => {
      const isHeading = isWordParagraph(block) && (block.role === 'heading' || block.role === 'title')
      return title && isHeading ? { ...block, role: 'heading', level: Math.max(1, block.level) + 1 } : block
    })
  return {
    frontmatter: {
      title: hasTitle ? '' : pageHeader,
      description: read('subtitle', ' '),
      author: read('author', ', '),
      date: read('date', ' '),
    },
    body: title ? [{ ...title, role: 'heading', level: 1 }, ...body] : body,
  }
}
