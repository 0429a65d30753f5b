import type { PdfRow } from './parse-rows.ts'
import { findPageNumbers, MIN_PAGE_LINES, RE_PAGE_FRACTION } from './page-numbers.ts'
import { endsSentence, estimateLineWidth, isFullLine } from './parse-rows.ts'

/** Minimum page length assumed when there is no other evidence of pages. */
const MIN_TYPICAL_PAGE_LINES = 20
/** Maximum combined lines of a footer and the next page's header. */
const MAX_MARGIN_LINES = 6
/** A table of contents entry: `Introduction . . . . 3`. */
const RE_CONTENTS = /(?:\.\s?){5}\s?(?:\d+|[ivx]+)$/

/** Groups lines that repeat on later pages, ignoring numbers. */
function findRepeatedLines(rows: PdfRow[]): number[][] {
  const groups = new Map<string, number[]>()
  rows.forEach(({ text }, row) => {
    if (!/^\P{Ll}.*\p{L}{2}/u.test(text)) return
    const key = text.replace(/\d+/g, '#')
    const group = groups.get(key) ?? []
    groups.set(key, group)
    // A title may appear directly below an identical page header.
    if (row - (group.at(-1) ?? -Infinity) >= MIN_PAGE_LINES) group.push(row)
  })
  return [...groups.values()].filter(({ length }) => length > 1)
}

/** A run of lines between the text of two pages. */
interface PageGap {
  /** Its ordinal among all gaps. */
  nth: number
  /** Whether a page number or form feed shows that a page ends here. */
  isEnd: boolean
  /** Whether it interrupts a sentence. */
  isMidSentence: boolean
}

/** Maps each possible header or footer line to its gap. */
function findPageGaps(rows: PdfRow[], numbers: number[], repeated: number[][]): Map<number, PageGap> {
  const pageGaps = new Map<number, PageGap>()
  const numberRows = new Set(numbers)
  const width = estimateLineWidth(rows) ?? Infinity
  const describeGap = (first: number, last: number): Omit<PageGap, 'nth'> => {
    const [before, after] = [rows[first - 1], rows[last + 1]]
    if (last - first >= MAX_MARGIN_LINES) return { isEnd: false, isMidSentence: false }
    if (!before || !after) return { isEnd: true, isMidSentence: false }
    const isEnd = rows.slice(first, last + 2).some(({ above }, i) => above === 'page' || numberRows.has(first + i))
    // A line that is part of the sentence is either full or ends it.
    const isOther = !isFullLine(rows[last]!, after, width) && !endsSentence(rows[last]!)
    return { isEnd, isMidSentence: isOther && !endsSentence(before) && isFullLine(before, after, width) }
  }
  const lines = [...new Set([...numbers, ...repeated.flat()])].sort((one, other) => one - other)
  let nth = 0
  for (let from = 0; from < lines.length;) {
    let to = from
    while (lines[to + 1] === lines[to]! + 1) to++
    const pageGap = describeGap(lines[from]!, lines[to]!)
    nth += pageGap.isEnd || pageGap.isMidSentence ? 1 : 0
    lines.slice(from, to + 1).forEach(row => pageGaps.set(row, { ...pageGap, nth }))
    from = to + 1
  }
  return pageGaps
}

const getDifferences = (places: number[]) => places.slice(1).map((place, i) => place - places[i]!)

/** Whether a line repeats about a page apart, either regularly or starting from the first line. */
function repeatsAtPageIntervals(group: number[]): boolean {
  const lengths = getDifferences(group)
  const shortest = Math.min(...lengths)
  return (
    shortest >= MIN_TYPICAL_PAGE_LINES && (group[0] === 0 || (group.length > 2 && Math.max(...lengths) <= shortest * 2))
  )
}

/** Whether the first or last number of otherwise identical lines increases. */
function hasIncreasingNumbers(lines: string[]): boolean {
  const numbers = lines.map(text => (text.match(/\d+/g) ?? []).map(Number))
  return [0, -1].some(at => getDifferences(numbers.map(all => all.at(at) ?? 0)).every(gap => gap > 0))
}

/** Returns the occurrences of a repeated line that are headers or footers. */
function findRunningLines(group: number[], rows: PdfRow[], pageGaps: Map<number, PageGap>): number[] {
  const getGap = (row: number) => pageGaps.get(row)!
  const isMidSentence = group.some(row => getGap(row).isMidSentence)
  const lines = group.map(row => rows[row]!.text)
  // "Lesson 1" and "Lesson 2" may each start a page, so require a number that interrupts a sentence or has the form
  // "3/7".
  if (new Set(lines).size > 1)
    return (isMidSentence && hasIncreasingNumbers(lines)) || lines.every(text => RE_PAGE_FRACTION.test(text))
      ? group
      : []
  const atEnds = group.filter(row => getGap(row).isEnd)
  const pages = getDifferences(atEnds.map(row => getGap(row).nth))
  if (atEnds.length * 2 >= group.length && pages.filter(gap => gap <= 2).length * 2 > pages.length) return atEnds
  return isMidSentence && repeatsAtPageIntervals(group) ? group : []
}

/**
 * Finds a title that later pages repeat as their header. It must be directly above text or a single heading, so that
 * nothing else could be the title.
 */
function findDocumentTitle(rows: PdfRow[], found: ReadonlySet<number>): number | undefined {
  const start = rows.findIndex((_, row) => !found.has(row))
  const width = estimateLineWidth(rows) ?? 0
  const isLine = (row: number) =>
    rows[row + 1] &&
    (!endsSentence(rows[row]!) || rows[row]!.text.endsWith('?')) &&
    !isFullLine(rows[row]!, rows[row + 1]!, width)
  const title = rows[start - 1]
  const isTitle =
    title && !/\d/.test(title.text) && title.text !== rows[start]!.text && !(isLine(start) && isLine(start + 1))
  return isTitle ? start - 1 : undefined
}

/** Finds the rows that are page numbers, headers, footers or table of contents entries. */
export function findHeadersAndFooters(rows: PdfRow[]): Set<number> {
  const numbers = findPageNumbers(rows)
  const repeated = findRepeatedLines(rows)
  const pageGaps = findPageGaps(rows, numbers, repeated)
  const contents = rows.flatMap(({ text }, row) => (RE_CONTENTS.test(text) ? [row] : []))
  const found = new Set([
    ...numbers,
    ...contents,
    ...repeated.flatMap(group => findRunningLines(group, rows, pageGaps)),
  ])
  found.delete(findDocumentTitle(rows, found) ?? -1)
  return found
}
