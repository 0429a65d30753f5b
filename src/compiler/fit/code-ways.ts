import type { Slide } from '../slide.ts'
import type { Range } from './code-parts.ts'
import type { Shown } from './remarks.ts'
import { codeSizes, code as codeType, columns } from '../measure/geometry.ts'
import { codeHeight, codeLineLength, codeRows } from '../measure/heights.ts'
import { codeParts, isRemark, PART } from './code-parts.ts'
import { SPARE } from './words.ts'

/** A line longer than so many rows is cut on the slide. */
const MAX_ROWS = 4
/**
 * What else it costs to show some code, where a slide costs `PART`: type that isn't read at the back, remarks that
 * say less, words above it that are only said.
 */
export const PRICES = { sizes: [[17.5, 0], [16, 3], [14.5, 13]], remarks: 5, lead: 3 } as const

/** What stands above some code, and what of it is only said. */
export interface Lead { shown: Slide['body'], moved: Slide['body'], height: number }

/** A way to show some code: which of its lines, below what, in which parts. */
export interface Way { text: Shown, isCut: boolean, lead: Lead, parts: Range[], cost: number }

/** All lines on one slide, or on several where the code pauses and the type of one would be too small. */
export function wayOf(text: Shown, lead: Lead, room: number): Way {
  const size = sizeOf(text.lines, room - lead.height, false)
  const cost = size === undefined ? Infinity : PART + priceOf(size)
  const whole: Way = { text, isCut: false, lead, parts: [[0, text.lines.length]], cost }
  if (cost === PART)
    return whole
  const lines = cutLines(text.lines)
  const most = mostRows(lines, true)
  const sizes = PRICES.sizes.map(([size, price]) => ({ size, price, rows: rowsOf(lines, size, true) }))
  const first = lines.findIndex(line => line.trim() !== '')
  const parted = codeParts(lines, (from, to) => {
    const left = room - (from <= first ? lead.height : 0)
    const here = <T>(lines: T[]) => lines.slice(from, to)
    return sizes.find(({ size, rows }) => stands(here(rows), here(most), size, left))?.price ?? Infinity
  })
  const isCut = lines.some((line, i) => line !== text.lines[i])
  return cost <= parted.cost ? whole : { text: { ...text, lines }, isCut, lead, ...parted }
}

export function priceOf(size: number): number {
  return PRICES.sizes.find(([least]) => size >= least)?.[1] ?? 0
}

/** The largest type in which some lines have room. */
export function sizeOf(lines: string[], room: number, numbered: boolean, largest = Infinity): number | undefined {
  const most = mostRows(lines, numbered)
  return codeSizes.find(size => size <= largest && stands(rowsOf(lines, size, numbered), most, size, room))
}

/** Larger type must not break a line that would stand whole at the usual size; a remark may take one row more. */
function mostRows(lines: string[], numbered: boolean): number[] {
  return rowsOf(lines, codeType.size, numbered).map((count, i) => count > 1 ? MAX_ROWS : isRemark(lines[i]!) ? 2 : 1)
}

/** Whether rows have room in a size, of which the larger ones allow each line so many at most. */
function stands(rows: number[], most: number[], size: number, room: number): boolean {
  const isWhole = rows.every((count, i) => count <= (size > codeType.size ? most[i]! : MAX_ROWS))
  return isWhole && heightOf(rows, size) + (size > codeType.size ? SPARE : 0) <= room
}

/** Rows that each line of some code takes on a slide's whole width. */
function rowsOf(lines: string[], size: number, numbered: boolean): number[] {
  const perLine = codeLineLength(columns.full, size, numbered)
  return lines.map(line => codeRows(line, perLine))
}

export function heightOf(rows: number[], size: number): number {
  return codeHeight(rows.reduce((sum, count) => sum + count, 0), size)
}

/** Lines that take too many rows in any type, each cut with a sign. */
function cutLines(lines: string[]): string[] {
  const perLine = codeLineLength(columns.full, codeType.small, true)
  const isLong = (line: string) => codeRows(line, perLine) > MAX_ROWS
  return lines.map(line => isLong(line) ? `${[...line].slice(0, perLine * (MAX_ROWS - 2)).join('')}…` : line)
}
