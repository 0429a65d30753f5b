/** Finds the title and the headings, by their size, weight and numbers and by the PDF's bookmarks. */
import type { Block, Bookmark, TextBlock } from './types.ts'
import { RE_CAPTION } from '#compiler/prose'
import { arrangeCover, findCover } from './find-cover.ts'
import { getBlockText, isText } from './text-blocks.ts'
import { roundSize } from './typography.ts'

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
const RE_CAPITALS = /^\p{Lu}{4}/u
const RE_NUMBER = /^(\d{1,2}(?:\.\d{1,2})*\.?|[A-Z](?:\.\d{1,2})+\.?|[IVX]{1,5}\.) (?=\S)/
/** "Chapter 3", on a line of its own. */
const RE_LABEL = /^(?:\p{Lu}\p{L}+ )?(?:\d{1,2}|[IVX]{1,5}|[A-Z])$/u

function getBookmarkKey(title: string, page: number): string {
  return `${page} ${title.normalize('NFKC').replace(RE_NUMBER, '').replaceAll(/\P{L}/gu, '').toLowerCase()}`
}

export function canBeHeading(block: TextBlock): boolean {
  const text = getBlockText(block)
  const isBullet = block.marker?.label === ''

  return !isBullet && text.length <= MAX_HEADING_LENGTH && /\p{L}{2}|\p{Lo}/u.test(text) && !RE_CAPTION.test(text)
}

const getItemNumber = (block: Block | undefined): number =>
  isText(block) ? Number.parseInt(block.marker?.label ?? '') : Number.NaN

/** Whether a line in the size of the body is set like a heading. */
function isEmphasized(block: TextBlock, previous: Block | undefined, next: Block | undefined): boolean {
  const text = getBlockText(block)
  const isNumbered = RE_NUMBER.test(text)
  const isSentence = /[,;:]$/.test(text) || (/[.!]$/.test(text) && text.split(' ').length > 6)
  if (!next || isSentence || text.length > MAX_BOLD_HEADING_LENGTH || /^\p{Ll}/u.test(text)) return false
  // A bold item of a list has a sibling below it, and an answer is between two numbered questions.
  if (block.marker && isText(next) && next.marker?.style === block.marker.style) return false
  if (!block.marker && getItemNumber(next) === getItemNumber(previous) + 1) return false
  if (block.lines.every(line => line.isBold && !line.hasGap)) return true

  const isItalic = block.lines[0].runs.at(-1)!.font.isItalic
  return isNumbered && ((isItalic && !block.marker) || /^\S+ \p{Lu}{4}\P{Ll}*$/u.test(text))
}

/** Negative if `a` is the higher heading. */
function compareRank(a: Heading, b: Heading): number {
  if (a.bookmarkDepth && b.bookmarkDepth) return a.bookmarkDepth - b.bookmarkDepth
  if (a.numberParts && b.numberParts && a.numberParts !== b.numberParts) return a.numberParts - b.numberParts

  if (a.size !== b.size || (a.numberParts && b.numberParts)) return b.size - a.size

  // "Abstract" is beside "1 Introduction", but a bold line is below "1.2 Naming".
  const getWeight = ({ block, bookmarkDepth, numberParts }: Heading) =>
    Number(Boolean(bookmarkDepth) || numberParts > 1) +
    Number(RE_CAPITALS.test(getBlockText(block).replace(RE_NUMBER, '')))
  return getWeight(b) - getWeight(a)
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

function listHeadings(blocks: Block[], bodySize: number, bookmarks: Bookmark[]): Heading[] {
  const depths = new Map(bookmarks.map(({ title, depth, page }) => [getBookmarkKey(title, page), depth]))

  return blocks.flatMap((block, index) => {
    if (!isText(block) || !canBeHeading(block)) return []

    const text = getBlockText(block)
    const last = block.lines.at(-1)!
    const size = roundSize(last.size)
    const bookmarkDepth = [text, last.text].map(title => depths.get(getBookmarkKey(title, last.page))).find(Boolean)
    const isLarge = size >= bodySize * MIN_HEADING_SCALE && !last.hasGap && !/[,;]$/.test(text)
    const isSetOff = size >= bodySize * 0.95 && isEmphasized(block, blocks[index - 1], blocks[index + 1])
    if (!bookmarkDepth && !isLarge && !isSetOff) return []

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
  const cover = findCover(
    blocks,
    headings.map(({ block }) => block),
  )
  const inCover = new Set(cover.blocks)
  if (cover.title) markHeading(cover.title, 1)

  const open: Heading[] = []
  for (const heading of headings.filter(({ block }) => !inCover.has(block))) {
    // "5.1" belongs to "5", whatever is between them.
    const numbered = open.findLastIndex(parent => parent.numberParts > 0 && parent.numberParts < heading.numberParts)
    open.length = (numbered < 0 ? open.findLastIndex(parent => compareRank(parent, heading) < 0) : numbered) + 1
    open.push(heading)
    markHeading(heading.block, open.length + 1)
  }

  return arrangeCover(blocks, cover)
}
