/** Finds a document's title and authors. */
import type { Block, Line, TextBlock } from './types.ts'
import { looksLikeNames } from '#compiler/prose'
import { getBlockText, isText } from './text-blocks.ts'
import { roundSize } from './typography.ts'

export interface Cover {
  title?: TextBlock
  /** The title and the lines around it. Authors and addresses are often large or bold, but aren't headings. */
  blocks: TextBlock[]
}

const MIN_PROSE_LENGTH = 160
const MAX_TITLE_PAGE_BLOCKS = 12
const RE_FIRST_SECTION = /^(?:1\.? \S|(?:abstract|résumé|zusammenfassung|resumen)\b)/iu
const RE_INSTITUTION = /univ|institut|college|school|[ée]cole|lyc[ée]e|department|\b(?:inc|labs?)\b/iu

const getStyle = ({ lines: [line] }: TextBlock) => `${roundSize(line.size)} ${line.isBold}`

export function findLargest(blocks: TextBlock[]): TextBlock | undefined {
  return blocks.toSorted((a, b) => roundSize(b.lines[0].size) - roundSize(a.lines[0].size))[0]
}

function takeUntil(blocks: TextBlock[], isEnd: (block: TextBlock, index: number) => boolean): TextBlock[] {
  const end = blocks.findIndex(isEnd)
  return end < 0 ? blocks : blocks.slice(0, end)
}

/** `headings`: the blocks that are set like headings. */
export function findCover(blocks: Block[], headings: TextBlock[]): Cover {
  const texts = blocks.filter(isText)
  // A browser may print the title after the text.
  const firstPage = texts
    .filter(block => block.lines[0].page === texts[0]!.lines[0].page)
    .toSorted((a, b) => a.lines[0].baseline - b.lines[0].baseline)
  const opening = takeUntil(firstPage, (block, index) => {
    const text = getBlockText(block)
    return text.length > MIN_PROSE_LENGTH || (index > 0 && RE_FIRST_SECTION.test(text))
  })

  const inOpening = new Set(opening)
  const title = findLargest(
    headings.filter(block => inOpening.has(block) && !RE_FIRST_SECTION.test(getBlockText(block))),
  )
  if (!title) return { blocks: [] }

  // A section's heading may follow a short introduction.
  const laterStyles = new Set(headings.filter(block => !inOpening.has(block)).map(getStyle))
  if (laterStyles.has(getStyle(title)) && title !== opening[0]) return { blocks: [] }

  const next = firstPage[opening.length] ?? texts[opening.length]
  const isTitlePage = opening.length === firstPage.length && opening.length <= MAX_TITLE_PAGE_BLOCKS
  if (next && (isTitlePage || RE_FIRST_SECTION.test(getBlockText(next)))) return { title, blocks: opening }

  // Without a clear end, whatever is set like a later heading is a section.
  if (laterStyles.has(getStyle(title))) return { blocks: [] }

  const start = opening.indexOf(title)
  const isSection = (block: TextBlock, index: number) =>
    index > start && headings.includes(block) && (laterStyles.has(getStyle(block)) || isAboveContent(block, blocks))
  return { title, blocks: takeUntil(opening, isSection) }
}

function isAboveContent(block: TextBlock, blocks: Block[]): boolean {
  const next = blocks[blocks.indexOf(block) + 1]
  if (!next || hasNames(block.lines[0])) return false

  return !isText(next) || next.marker !== undefined || /[.:?]$/.test(getBlockText(next))
}

/** Marks of affiliations are left out. */
function getNames({ runs }: Line): string {
  const parts = runs.map(run => (run.script ? ', ' : run.text))
  return parts
    .join('')
    .replaceAll(/(?: ?, ?)+(?:and )?/g, ', ')
    .replace(/, $/, '')
}

function hasNames(line: Line): boolean {
  const names = getNames(line)
  return !line.isUncertain && /\p{Ll}/u.test(names) && looksLikeNames(names) && !RE_INSTITUTION.test(names)
}

/** Puts the title first, and takes out the first lines of names below it. */
export function arrangeCover(blocks: Block[], cover: Cover): { blocks: Block[]; author?: string } {
  const { title } = cover
  if (!title) return { blocks }

  const below = cover.blocks.slice(cover.blocks.indexOf(title) + 1)
  const byline = below.find(block => !block.marker && hasNames(block.lines[0]))
  const nameLines = byline?.lines.filter((_, index, lines) => lines.slice(0, index + 1).every(hasNames)) ?? []
  // Front matter can't hold a reference to a footnote or an affiliation, so such lines stay in the text too.
  const isPlain = nameLines.every(line => line.runs.every(run => !run.script))
  if (isPlain) byline?.lines.splice(0, nameLines.length)

  return {
    blocks: [title, ...blocks.filter(block => block !== title && (block !== byline || byline.lines.length > 0))],
    author: nameLines.map(getNames).join(', '),
  }
}
