/** Groups lines into paragraphs, list items and code, also across columns, pages and figures. */
import type { Block, Figure, Line, ListMarker, TextBlock, Typography } from './types.ts'
import { endsSentence, startsLowercase } from '#compiler/prose'
import { RE_UNSPACED } from './build-lines.ts'
import { findTables } from './find-tables.ts'
import { findListMarker } from './list-markers.ts'
import { isSameSize, roundSize } from './typography.ts'

/** The lines on each side that show where a column ends. */
const NEIGHBOURS = 8
/** In em. */
const MIN_INDENT = 0.7
const MIN_COLUMN_WIDTH = 12
/** Short lines of similar length are more often a list than a paragraph. */
const MIN_RAGGED_WIDTH = 20

interface Context extends Typography {
  /** The right edge of each line's column. */
  margins: Map<Line, number>
  /** The lines that end exactly where a neighbour does. */
  justified: Set<Line>
}

/** Whether a line is further down in the same column. */
export function isBelow(line: Line, above: Line): boolean {
  return line.page === above.page && line.baseline > above.baseline && line.left < above.right + line.size * 4
}

function measureColumns(lines: Line[]): Pick<Context, 'margins' | 'justified'> {
  const isJustified = (line: Line, index: number) =>
    line.right - line.left > line.size * MIN_COLUMN_WIDTH &&
    [lines[index - 1], lines[index + 1]].some(other => other && Math.abs(other.right - line.right) < 0.3)
  const justified = new Set(lines.filter(isJustified))

  function findMargin(line: Line, index: number): number {
    const column = lines
      .slice(Math.max(0, index - NEIGHBOURS), index + NEIGHBOURS)
      .filter(other => other.page === line.page && other.left < line.right)
      .filter(other => !other.hasGap && other.size < line.size * 1.1)
    return justified.has(line) ? line.right : Math.max(line.right, ...column.map(other => other.right))
  }

  return { justified, margins: new Map(lines.map((line, index) => [line, findMargin(line, index)])) }
}

/** Whether the next line's first word would not have fitted. */
function isFull(line: Line, next: Line, { margins, justified }: Context): boolean {
  const margin = margins.get(line)!
  const characterWidth = (next.right - next.left) / next.text.length
  const wordLength = RE_UNSPACED.test(next.text) ? 1 : next.text.split(' ')[0]!.length
  const wordWidth = (wordLength + 2) * characterWidth * 1.1

  const isWide = margin - line.left > line.size * (RE_UNSPACED.test(next.text) ? MIN_COLUMN_WIDTH : MIN_RAGGED_WIDTH)

  return justified.has(line) || (line.right + wordWidth > margin && isWide)
}

/** Whether a line is long and leaves its sentence open. */
function isUnfinished(line: Line, { margins }: Context): boolean {
  return !endsSentence(line) && line.right - line.left > (margins.get(line)! - line.left) * 0.6
}

const isMidSentence = (last: Line, line: Line, context: Context) => isUnfinished(last, context) && startsLowercase(line)

function isTight(last: Line, line: Line, { getLeading }: Context): boolean {
  return isBelow(line, last) && line.baseline - last.baseline < getLeading(line.size) + line.size * 0.2
}

/** Whether a hyphenated word, or a URL in a monospace font, goes on in the line below. */
function isSplitWord(last: Line, line: Line, context: Context): boolean {
  if (/\p{L}-$/u.test(last.text)) return startsLowercase(line) && !line.isCode

  const isMonospace = last.runs.at(-1)!.font.isMonospace && line.runs[0]!.font.isMonospace
  return isMonospace && /(?:^| )https?:\S*$|^\S+\/$/.test(last.text) && isTight(last, line, context)
}

/** Whether a line is the next of a block, directly below it. */
function continuesBelow(block: TextBlock, line: Line, context: Context): boolean {
  const last = block.lines.at(-1)!
  if (last.hasGap && line.hasGap && !context.justified.has(last)) return false

  const distance = line.baseline - last.baseline
  const hasChangedWeight = line.isBold !== last.isBold && (line.isBold || block.lines.every(above => above.isBold))

  // An inline formula pushes lines apart.
  if (isMidSentence(last, line, context) && !(hasChangedWeight && !isFull(last, line, context)))
    return distance < context.getLeading(line.size) + line.size * (isFull(last, line, context) ? 0.8 : 0.2)
  if (!isTight(last, line, context) || last.hasGap || line.hasGap) return false
  if (hasChangedWeight && (endsSentence(last) || !isFull(last, line, context))) return false

  const isHeading = (line.size > context.bodySize * 1.1 || (line.isBold && last.isBold)) && !/[.!?]$/.test(last.text)
  const isHanging =
    block.marker && Math.abs(line.left - block.marker.textLeft) < line.size && isUnfinished(last, context)
  const isInNarrowBox = startsLowercase(line) && !startsLowercase(block.lines[0]) && !endsSentence(last)
  if (isHeading || isHanging || isInNarrowBox) return true

  // A first line may be indented or hang, so it says nothing about the second.
  const shift = (line.left - last.left) / line.size
  const isShifted = block.lines.length > 1 ? Math.abs(shift) > MIN_INDENT : block.marker && shift < MIN_INDENT
  return isFull(last, line, context) && !(isShifted && endsSentence(last))
}

/** Whether a line continues a block in another column, on another page or after a figure. */
function continuesElsewhere(block: TextBlock, line: Line, next: Line | undefined, context: Context): boolean {
  const last = block.lines.at(-1)!
  if (isMidSentence(last, line, context)) return true
  if (line.isBold || last.isBold || line.isCode || last.hasGap || !isFull(last, line, context)) return false
  if (!endsSentence(last)) return true

  const isIndented = next && isTight(line, next, context) && Math.abs(line.left - next.left) > line.size * MIN_INDENT
  return !isIndented && block.lines.length > 1 && context.justified.has(last)
}

/** A dash or a number at the start of a line may be part of a wrapped sentence. */
function startsItem(marker: ListMarker, line: Line, block: TextBlock | undefined, context: Context): boolean {
  if (!block || (!marker.label && !/^[-–—*∗·]/.test(line.text))) return true

  const last = block.lines.at(-1)!
  const isSibling = block.marker && line.left < block.marker.textLeft - line.size * 0.3
  const isWrapped = isTight(last, line, context) && isFull(last, line, context) && !endsSentence(last)
  return isSibling || !isWrapped || last.isBold !== line.isBold
}

function continuesCode(block: TextBlock, line: Line): boolean {
  const last = block.lines.at(-1)!
  return block.type === 'code' && (!isBelow(line, last) || line.baseline - last.baseline < line.size * 4)
}

export function groupBlocks(items: (Line | Figure)[], typography: Typography): Block[] {
  const lines = items.filter(item => item.type === 'line')
  const context: Context = { ...typography, ...measureColumns(lines) }
  const nextLines = new Map(lines.map((line, index) => [line, lines[index + 1]]))
  const blocks: Block[] = []
  // A figure, small print or uncertain text may interrupt this block.
  let open: TextBlock | undefined

  function findContinued(line: Line, marker: ListMarker | undefined): TextBlock | undefined {
    const previous = blocks.at(-1)

    return [previous, open].find((block): block is TextBlock => {
      if (!block || block.type === 'figure') return false

      const last = block.lines.at(-1)!
      if (last.isUncertain !== line.isUncertain) return false
      if (block.type === 'code') return block === previous && line.isCode && continuesCode(block, line)
      if (marker && startsItem(marker, line, block, context)) return false
      if (block === previous && isSplitWord(last, line, context)) return true
      if (line.isCode && (endsSentence(last) || !isFull(last, line, context))) return false
      // Text recognition only guesses at sizes.
      if (line.isUncertain && isMidSentence(last, line, context)) return true
      if (!sharesSize(last, line)) return false

      return block === previous && isBelow(line, last)
        ? continuesBelow(block, line, context)
        : continuesElsewhere(block, line, nextLines.get(line), context)
    })
  }

  for (const item of items) {
    if (item.type === 'figure') {
      blocks.push(item)
      if (item.kind === 'equation') open = undefined
      continue
    }

    const marker = item.isCode && item.runs[0]!.text !== 'o ' ? undefined : findListMarker(item)
    const continued = findContinued(item, marker)
    const block: TextBlock = continued ?? { type: item.isCode ? 'code' : 'text', lines: [item], marker }
    if (continued) continued.lines.push(item)
    else blocks.push(block)

    const isAside = item.isUncertain || (item.size < typography.bodySize * 0.93 && !item.isCode)
    if (!isAside) open = block
  }

  return findTables(blocks)
}

/** Inline code and small capitals can outweigh the rest of a line. */
function sharesSize(last: Line, line: Line): boolean {
  const listSizes = ({ runs }: Line) => runs.filter(run => !run.script && /\p{L}/u.test(run.text)).map(run => run.size)
  const sizes = new Set(listSizes(last).map(roundSize))
  return isSameSize(last.size, line.size) || listSizes(line).some(size => sizes.has(roundSize(size)))
}
