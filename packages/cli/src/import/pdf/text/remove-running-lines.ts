/** Removes what only helps to find a page: headers, footers, page numbers and the table of contents. */
import type { ImportTarget } from '#formats/documents'
import type { Line, TextPage } from './types.ts'
import { getLines } from './build-lines.ts'

/** The share of the page's height, at its top and at its bottom. */
const MARGIN = 0.15
const ANY_NUMBER = '(any number)'
const RE_ROMAN = /^(?=.)x{0,3}(?:ix|iv|v?i{0,3})$/
const RE_PAGE_NUMBER = /^(?:(?:page|seite|p\.) |[-–] )?(\d{1,4})(?: ?(?:\/|\p{L}{2,3}) ?\d{1,4}| [-–])?$/iu
const RE_CONTENTS_ENTRY = /(?:\. ?){4}(\d{1,4}|[ivx]{1,6})$/
const MIN_CONTENTS_ENTRIES = 3

/** Lists the lines of up to three outermost rows, if space sets them apart from the page's text. */
function listMarginLines(lines: Line[], getDepth: (line: Line) => number, height: number): Line[] {
  const sorted = lines.toSorted((a, b) => getDepth(a) - getDepth(b))
  const isInMargin = (line: Line) => getDepth(line) < height * MARGIN && getDepth(line) - getDepth(sorted[0]!) < 40
  const last = sorted.findLastIndex((line, index) => {
    const inner = sorted[index + 1]
    return isInMargin(line) && (!inner || getDepth(inner) - getDepth(line) > line.size * 1.5)
  })

  return sorted.slice(0, last + 1)
}

/** Returns what a running line has in common with those of other pages. */
function listKeys(line: Line, bodySize: number): string[] {
  const row = Math.round(line.baseline / 4)
  const keys = [`${row} text ${line.text}`]
  // "Exercise 2" may be the heading of page 2.
  if (line.size > bodySize * 1.1 && !line.hasGap && /\p{L}/u.test(line.text) && !RE_PAGE_NUMBER.test(line.text))
    return keys

  // A page number is a fixed distance from the page's position in the file.
  const pattern = line.text.replaceAll(/\d+/g, '#')
  const numbers = line.isBold && !line.hasGap ? [] : (line.text.match(/\d+/g) ?? [])
  for (const number of new Set(numbers)) keys.push(`${row} ${Number(number) - line.page} ${pattern}`)

  // The text beside it may name the current section. Slides with overlays repeat their number.
  const [first, second] = line.runs
  const isFirstApart = !second || second.left - first!.right > line.size * 2
  const ends = [isFirstApart ? first : undefined, isFirstApart || line.hasGap ? line.runs.at(-1) : undefined]
  const texts = [line.text, ...ends.map(run => run?.text.trim() ?? '')]
  if (texts.some(text => RE_PAGE_NUMBER.test(text) || RE_ROMAN.test(text))) keys.push(`${row} ${ANY_NUMBER}`)

  return keys
}

/** Whether lines are on most of the pages that they span, or of every second page. */
function isRunning(group: Line[], pageCount: number): boolean {
  const pages = [...new Set(group.map(line => line.page))]
  const closeCount = pages.slice(1).filter((page, index) => page - pages[index]! <= 2).length

  return pages.length >= (pageCount > 4 ? 3 : 2) && (closeCount * 2 >= pages.length || group.every(isPageNumber))
}

function isPageNumber(line: Line): boolean {
  return RE_PAGE_NUMBER.test(line.text)
}

function findRunningLines(pages: TextPage[], bodySize: number, isSlides: boolean): Line[] {
  const candidates = new Set(
    pages.flatMap(page => [
      ...listMarginLines(getLines(page), line => line.baseline - line.size, page.height),
      ...listMarginLines(getLines(page), line => page.height - line.baseline, page.height),
    ]),
  )
  const keyed = pages.flatMap(getLines).flatMap(line => listKeys(line, bodySize).map(key => ({ key, line })))

  const repeated = [...Map.groupBy(keyed, ({ key }) => key)].flatMap(([key, members]) => {
    const lines = members.map(({ line }) => line)
    const setApart = lines.filter(line => candidates.has(line))
    if (!isRunning(setApart, pages.length)) return []

    // On some pages, the text comes close to a header.
    const group = key.endsWith(ANY_NUMBER) ? setApart : lines
    // Consecutive slides often repeat their title or text.
    if (isSlides) return group.filter(line => line.size < bodySize * 0.9 || isPageNumber(line))
    return isTitle(group[0]!, pages[0]!, bodySize) ? group.slice(1) : group
  })
  const ownNumbers = [...candidates].filter(line => Number(RE_PAGE_NUMBER.exec(line.text)?.[1]) === line.page)

  return [...repeated, ...ownNumbers]
}

/** A header may be the only place that has the title. */
function isTitle(header: Line, firstPage: TextPage, bodySize: number): boolean {
  const isLargest = getLines(firstPage).every(line => line.size <= header.size)
  return header.page === firstPage.number && isLargest && header.size > bodySize * 1.1 && !isPageNumber(header)
}

function findContents(page: TextPage): Line[] {
  const lines = getLines(page)
  const numbers = lines.flatMap(line => RE_CONTENTS_ENTRY.exec(line.text)?.[1] ?? []).map(Number)
  // A price list has dot leaders too.
  const isAscending = !numbers.some((number, index) => number < (numbers[index - 1] ?? 0))
  if (numbers.length < MIN_CONTENTS_ENTRIES || !isAscending) return []

  // Chapters often have no leader.
  const isEntry = (line: Line) => RE_CONTENTS_ENTRY.test(line.text) || (line.hasGap && / [\divx]+$/.test(line.text))
  const start = lines.findIndex(isEntry)
  const hasHeading = /^\p{L}*(?: \p{L}+){0,2}$/u.test(lines[start - 1]?.text ?? '-') && start === 1

  return lines.slice(hasHeading ? 0 : start, lines.findLastIndex(isEntry) + 1)
}

function removeLines(pages: TextPage[], lines: Line[], description: string, target: ImportTarget): TextPage[] {
  const removed = new Set<unknown>(lines)
  for (const line of lines) target.reportOmission(description, line.page)

  return pages.map(page => ({ ...page, items: page.items.filter(item => !removed.has(item)) }))
}

export function removeRunningLines(
  pages: TextPage[],
  { bodySize, isSlides }: { bodySize: number; isSlides: boolean },
  target: ImportTarget,
): TextPage[] {
  const running = findRunningLines(pages, bodySize, isSlides)
  const bodies = removeLines(pages, running, 'headers, footers and page numbers', target)

  return isSlides ? bodies : removeLines(bodies, bodies.flatMap(findContents), 'the table of contents', target)
}
