/** Finds the title and the headings, by their size, weight and numbers and by the PDF's bookmarks. */
import type { Block, Line, TextBlock } from './types.ts'
import { looksLikeNames, RE_CAPTION } from '#compiler/prose'
import { roundSize } from './typography.ts'

export interface Bookmark {
  title: string
  depth: number
  page: number
}

interface Heading {
  block: TextBlock
  size: number
  /** 2 for "3.1 Naming", and 0 without a number. */
  numberParts: number
  bookmarkDepth?: number
}

const MAX_HEADING_LENGTH = 160
const MAX_BOLD_HEADING_LENGTH = 90
const MIN_HEADING_SCALE = 1.12
const RE_NUMBER = /^(\d{1,2}(?:\.\d{1,2})*\.?|[A-Z](?:\.\d{1,2})+\.?|[IVX]{1,5}\.) (?=\S)/
/** "Chapter 3", on a line of its own. */
const RE_LABEL = /^(?:\p{Lu}\p{L}+ )?(?:\d{1,2}|[IVX]{1,5}|[A-Z])$/u
const RE_ABSTRACT = /^(?:abstract|résumé|zusammenfassung|resumen|introduction)\b/iu
const RE_INSTITUTION = /univ|institut|college|school|[ée]cole|lyc[ée]e|department|\b(?:inc|labs?)\b/iu

export const getBlockText = ({ lines }: TextBlock): string => lines.map(line => line.text).join(' ')

export const isText = (block: Block | undefined): block is TextBlock => block?.type === 'text'

function getBookmarkKey(title: string, page: number): string {
  return `${page} ${title.normalize('NFKC').replace(RE_NUMBER, '').replaceAll(/\P{L}/gu, '').toLowerCase()}`
}

export function canBeHeading(block: TextBlock): boolean {
  const text = getBlockText(block)
  const isBullet = block.marker?.label === ''

  return !isBullet && text.length <= MAX_HEADING_LENGTH && /\p{L}{2}|\p{Lo}/u.test(text) && !RE_CAPTION.test(text)
}

/** Whether a line in the size of the body is set like a heading. */
function isEmphasized(block: TextBlock, next: Block | undefined): boolean {
  const text = getBlockText(block)
  const isNumbered = RE_NUMBER.test(text)
  const isSentence = /[,;:]$/.test(text) || (/[.!]$/.test(text) && text.split(' ').length > 6)
  if (!next || isSentence || text.length > MAX_BOLD_HEADING_LENGTH || /^\p{Ll}/u.test(text)) return false
  // A bold item of a list has a sibling below it.
  if (block.marker && isText(next) && next.marker?.style === block.marker.style) return false
  if (block.lines.every(line => line.isBold && !line.hasGap)) return true

  const isItalic = block.lines[0].runs.at(-1)!.font.isItalic
  return isNumbered && ((isItalic && !block.marker) || /^\S+ \p{Lu}{4}\P{Ll}*$/u.test(text))
}

/** Negative if `a` is the higher heading. */
function compareRank(a: Heading, b: Heading): number {
  if (a.bookmarkDepth && b.bookmarkDepth) return a.bookmarkDepth - b.bookmarkDepth
  if (a.numberParts && b.numberParts && a.numberParts !== b.numberParts) return a.numberParts - b.numberParts

  return b.size - a.size || Number(!a.bookmarkDepth) - Number(!b.bookmarkDepth) || a.numberParts - b.numberParts
}

/** Moves "Chapter 3" into the large heading below it. */
function mergeLabels(blocks: Block[], bodySize: number): Block[] {
  const isLarge = (block: Block | undefined): block is TextBlock =>
    isText(block) && block.lines[0].size >= bodySize * 1.3 && !block.lines[0].isUncertain

  return blocks.filter((block, index) => {
    const next = blocks[index + 1]
    if (!isLarge(block) || !isLarge(next) || !RE_LABEL.test(getBlockText(block))) return true
    if (next.lines[0].page !== block.lines[0].page || next.lines[0].size < block.lines[0].size) return true

    next.lines.unshift(...block.lines)
    return false
  })
}

export function findLargest(blocks: TextBlock[]): TextBlock | undefined {
  return blocks.toSorted((a, b) => roundSize(b.lines[0].size) - roundSize(a.lines[0].size))[0]
}

const isProse = (block: Block) => isText(block) && getBlockText(block).length > MAX_HEADING_LENGTH

/** Lists the text of the first page, up to its first paragraph or section. */
function listCoverBlocks(blocks: Block[]): TextBlock[] {
  const texts = blocks.filter(isText)
  const end = texts.findIndex(block => {
    const text = getBlockText(block)
    const isSection = RE_ABSTRACT.test(text) || RE_NUMBER.test(text)
    return block.lines[0].page !== texts[0]!.lines[0].page || isProse(block) || (isSection && block !== texts[0])
  })

  return texts.slice(0, end < 0 ? undefined : end)
}

/** Finds the first line of names below the title. */
export function findAuthor(cover: TextBlock[], title: TextBlock): TextBlock | undefined {
  const isPlain = (line: Line) => !line.isUncertain && !line.runs.some(run => run.script)

  return cover.slice(cover.indexOf(title) + 1).find(block => {
    const text = getBlockText(block)
    const hasCase = /\p{Ll}/u.test(text)
    return !block.marker && block.lines.every(isPlain) && hasCase && looksLikeNames(text) && !RE_INSTITUTION.test(text)
  })
}

const getStyle = ({ lines: [line] }: TextBlock) => `${roundSize(line.size)} ${line.isBold}`

function listHeadings(blocks: Block[], bodySize: number, bookmarks: Bookmark[]): Heading[] {
  const depths = new Map(bookmarks.map(({ title, depth, page }) => [getBookmarkKey(title, page), depth]))

  return blocks.flatMap((block, index) => {
    if (!isText(block) || !canBeHeading(block)) return []

    const text = getBlockText(block)
    const last = block.lines.at(-1)!
    const size = roundSize(last.size)
    const bookmarkDepth = [text, last.text].map(title => depths.get(getBookmarkKey(title, last.page))).find(Boolean)
    const isLarge = size >= bodySize * MIN_HEADING_SCALE && !/[,;]$/.test(text)
    if (!bookmarkDepth && !isLarge && !(size >= bodySize * 0.95 && isEmphasized(block, blocks[index + 1]))) return []

    const numberParts = RE_NUMBER.exec(text)?.[1]!.split('.').filter(Boolean).length ?? 0
    return [{ block, size, numberParts, bookmarkDepth }]
  })
}

export function markHeading(block: TextBlock, depth: number): void {
  Object.assign(block, { type: 'heading', depth: Math.min(depth, 6), marker: undefined })
}

/** @returns the blocks with the title first, and without the authors */
export function findHeadings(
  content: Block[],
  bodySize: number,
  bookmarks: Bookmark[],
): { blocks: Block[]; author?: string } {
  const blocks = mergeLabels(content, bodySize)
  const headings = listHeadings(blocks, bodySize, bookmarks)
  const cover = listCoverBlocks(blocks)
  const inCover = new Set(cover)
  const onCover = headings.filter(({ block }) => inCover.has(block)).map(({ block }) => block)
  const laterStyles = new Set(headings.filter(({ block }) => !inCover.has(block)).map(({ block }) => getStyle(block)))

  // A book's title may be set like its chapters, but then it has a page without prose.
  const largest = findLargest(onCover)
  const hasTitlePage = !blocks.some(
    block => isProse(block) && isText(block) && block.lines[0].page === largest?.lines[0].page,
  )
  const title = largest && (hasTitlePage || !laterStyles.has(getStyle(largest))) ? largest : undefined
  const sections = headings.filter(({ block }) => {
    if (!title || !inCover.has(block)) return true
    // Authors and their addresses are often large or bold.
    return (
      block !== title &&
      laterStyles.has(getStyle(block)) &&
      !(hasTitlePage && cover.length < 12 && isAlone(cover, blocks))
    )
  })
  const sectionBlocks = new Set(sections.map(({ block }) => block))
  const firstSection = cover.findIndex(block => sectionBlocks.has(block))
  const author = title && findAuthor(cover.slice(0, firstSection < 0 ? undefined : firstSection), title)

  const open: Heading[] = []
  for (const heading of sections) {
    open.length = open.findLastIndex(parent => compareRank(parent, heading) < 0) + 1
    open.push(heading)
    markHeading(heading.block, open.length + 1)
  }
  if (!title) return { blocks }

  markHeading(title, 1)
  return {
    blocks: [title, ...blocks.filter(block => block !== title && block !== author)],
    author: author && getBlockText(author),
  }
}

/** Whether the cover has its page to itself. */
function isAlone(cover: TextBlock[], blocks: Block[]): boolean {
  const next = blocks.filter(isText)[cover.length]
  return next !== undefined && next.lines[0].page !== cover[0]!.lines[0].page
}
