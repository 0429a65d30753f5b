import type { Role, WordBlock, WordParagraph } from './paragraphs.ts'
import { toPlainText } from '#compiler/source'
/** Finds a document's title and headings. */
import { markContinuations } from './indentation.ts'
import { isWordParagraph } from './paragraphs.ts'
import { getSpanText, hasText, isBlank, toPhrasing } from './spans-to-markdown.ts'
import { convertTypedLists } from './typed-lists.ts'

const MAX_HEADING_LENGTH = 80
/** How much larger than the body text a line must be to count as a heading. */
const MIN_HEADING_SCALE = 1.15
const COVER_ROLES: Role[] = ['title', 'subtitle', 'author', 'date']

const getText = ({ spans }: WordParagraph) => toPlainText(toPhrasing(spans))

function findBodySize(paragraphs: WordParagraph[]): number {
  const lengths = new Map<number, number>()
  for (const span of paragraphs.flatMap(({ spans }) => spans))
    lengths.set(span.size, (lengths.get(span.size) ?? 0) + getSpanText(span).length)
  return [...lengths].sort((a, b) => b[1] - a[1])[0]?.[0] ?? 0
}

const isBold = ({ spans }: WordParagraph) =>
  spans.some(hasText) && spans.filter(hasText).every(span => span.marks.includes('strong'))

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
    const size = Math.min(...paragraph.spans.filter(hasText).map(span => span.size))
    if (size >= bodySize * MIN_HEADING_SCALE) return size
    return paragraph === bold.title ? bodySize + 1 : bold.headings.has(paragraph) ? bodySize : 0
  }
  const headings = paragraphs.filter(
    paragraph =>
      paragraph.role === 'text' &&
      !listContent.has(paragraph) &&
      getText(paragraph).length <= MAX_HEADING_LENGTH &&
      !/[.,;]$|___|……/.test(getText(paragraph)) &&
      getSize(paragraph) > 0,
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

/** Moves the title to the top as the only first-level heading, and extracts the rest of the cover as frontmatter. */
export function buildOutline(blocks: WordBlock[]): { frontmatter: Record<string, string>; body: WordBlock[] } {
  const paragraphs = blocks.filter(isWordParagraph).filter(({ spans }) => spans.some(hasText))
  if (!paragraphs.some(({ role }) => role === 'heading')) inferHeadings(paragraphs, blocks)
  const title = paragraphs.find(({ role }) => role === 'title')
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
    frontmatter: { description: read('subtitle', ' '), author: read('author', ', '), date: read('date', ' ') },
    body: title ? [{ ...title, role: 'heading', level: 1 }, ...body] : body,
  }
}
