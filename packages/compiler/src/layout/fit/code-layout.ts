import type { Code } from 'mdast'
import type { CodeLines } from '../selection/shorten-code-comments.ts'
import type { Lead } from './fit-text.ts'
import type { LineRange } from './split-code.ts'
import { sum } from '../../model/sum.ts'
import { countGutterColumns } from '../../text/code/line-marks.ts'
import { codeSizes, code as codeType, columns, padding } from '../../text/measure/geometry.ts'
import { countCodeRows, getCodeHeight, getCodeLineLength } from '../../text/measure/heights.ts'
import { isCommentLine, PART_COST, splitCode } from './split-code.ts'

/** The panel reaches the slide's edges, so the code's padding takes none of the width. */
export const CODE_WIDTH = columns.full + 2 * padding.code.x
/** Lines that wrap to more rows are truncated. */
const MAX_ROWS = 4
/** Tighter spacing that fits 20 lines of small code on a slide. Matches `.dense-code` in the styles. */
const DENSE_LINE_HEIGHT = 1.25
/** Penalties, relative to `PART_COST` per slide: small fonts, shortened comments, and moving the lead to the notes. */
export const CODE_COSTS = {
  sizes: [
    [18, 0],
    [16, 3],
    [14.5, 13],
  ],
  comments: 5,
  lead: 3,
} as const

/** One candidate layout for a code block: its lines, lead and split into slides. */
export interface CodeLayout {
  text: CodeLines
  isTruncated: boolean
  lead: Lead
  parts: LineRange[]
  cost: number
}

/** Keeps the code on one slide, or splits it if the font would otherwise be too small. */
export function planCodeLayout(code: Code, text: CodeLines, lead: Lead, availableHeight: number): CodeLayout {
  const size = findCodeFontSize(text.lines, availableHeight - lead.height, countGutterColumns(code))
  const cost = size === undefined ? Infinity : PART_COST + getFontSizeCost(size)
  const whole: CodeLayout = { text, isTruncated: false, lead, parts: [[0, text.lines.length]], cost }
  if (cost === PART_COST) return whole
  const gutter = countGutterColumns(code, true)
  const lines = truncateLongLines(text.lines, gutter)
  const maxRows = getMaxRows(lines, gutter)
  const sizes = CODE_COSTS.sizes.map(([size, price]) => ({ size, price, rows: countWrappedRows(lines, size, gutter) }))
  const first = lines.findIndex(line => line.trim() !== '')
  const getPartCost = (from: number, to: number): number => {
    const left = availableHeight - (from <= first ? lead.height : 0)
    const sliceRange = <T>(lines: T[]) => lines.slice(from, to)
    return (
      sizes.find(({ size, rows }) => fitsAtSize(sliceRange(rows), sliceRange(maxRows), size, left))?.price ?? Infinity
    )
  }
  const split = splitCode(lines, getPartCost)
  const isTruncated = lines.some((line, i) => line !== text.lines[i])
  return cost <= split.cost ? whole : { text: { ...text, lines }, isTruncated, lead, ...split }
}

/** Whether a part starts inside a function or another indented block. */
export function splitsInsideBlock({ text: { lines }, parts }: CodeLayout): boolean {
  return parts.slice(1).some(([from]) => /^[\s)}\]]/.test(lines[from]!))
}

/** Whether the lines fit at the smallest font size with tight spacing. */
export function fitsDensely(lines: string[], availableHeight: number, gutter: number): boolean {
  const rows = countWrappedRows(lines, codeType.small, gutter)
  const height = sum(rows) * codeType.small * DENSE_LINE_HEIGHT
  return rows.every(count => count <= MAX_ROWS) && height + 2 * padding.code.y <= availableHeight
}

export function getFontSizeCost(size: number): number {
  return CODE_COSTS.sizes.find(([least]) => size >= least)?.[1] ?? 0
}

/** Finds the largest font size at which the lines fit. */
export function findCodeFontSize(
  lines: string[],
  availableHeight: number,
  gutter: number,
  largest = Infinity,
): number | undefined {
  const maxRows = getMaxRows(lines, gutter)
  return codeSizes.find(
    size => size <= largest && fitsAtSize(countWrappedRows(lines, size, gutter), maxRows, size, availableHeight),
  )
}

/** A larger font must not wrap a line that fits at the default size. A one-line comment may take one extra row. */
function getMaxRows(lines: string[], gutter: number): number[] {
  const isComment = (at: number) => isCommentLine(lines[at] ?? '')
  return countWrappedRows(lines, codeType.size, gutter).map((count, i) =>
    count > 1 ? MAX_ROWS : isComment(i) && !isComment(i - 1) && !isComment(i + 1) ? 2 : 1,
  )
}

/** Whether the rows fit at a font size. Above the default size, `maxRows` limits the wrapping of each line. */
function fitsAtSize(rows: number[], maxRows: number[], size: number, availableHeight: number): boolean {
  const isWhole = rows.every((count, i) => count <= (size > codeType.size ? maxRows[i]! : MAX_ROWS))
  return isWhole && getWrappedCodeHeight(rows, size) <= availableHeight
}

/** Counts the rows that each line wraps to at full slide width. */
function countWrappedRows(lines: string[], size: number, gutter: number): number[] {
  const perLine = getCodeLineLength(CODE_WIDTH, size, gutter)
  return lines.map(line => countCodeRows(line, perLine))
}

export function getWrappedCodeHeight(rows: number[], size: number): number {
  return getCodeHeight(sum(rows), size)
}

/** Truncates lines that take too many rows at any size, adding an ellipsis. */
function truncateLongLines(lines: string[], gutter: number): string[] {
  const perLine = getCodeLineLength(CODE_WIDTH, codeType.small, gutter)
  const isLong = (line: string) => countCodeRows(line, perLine) > MAX_ROWS
  return lines.map(line => (isLong(line) ? `${[...line].slice(0, perLine * (MAX_ROWS - 2)).join('')}…` : line))
}
