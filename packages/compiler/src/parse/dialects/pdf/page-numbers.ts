import type { PdfRow } from './parse-rows.ts'
import { endsSentence, startsLowercase } from './parse-rows.ts'

/** Anything that repeats sooner belongs to a table or list. */
export const MIN_PAGE_LINES = 8
/** Numbers closer together than this belong to a table. */
const MAX_TABLE_ROW_LINES = 4
const PAGE_WORDS = 'page|p\\.|pg\\.?|seite|s\\.|pagina|página|pág\\.|strona|sida|side|sivu|страница|стр\\.|第'
/** `2`, `– 4 –`, `Page 3 of 7`, `Seite 3`, `3/7`. */
const RE_NUMBER = new RegExp(
  `^[-–—|\\s]*(?:(?:${PAGE_WORDS})\\s*)?(\\d{1,4})(?:\\s*(?:/|\\p{L}{1,3})\\s*\\d{1,4})?[-–—|页頁\\s]*$`,
  'iu',
)
/** A page number and total at the end of a footer: `lesson.html 3/7`. */
export const RE_PAGE_FRACTION = /(?:^|\s)(\d{1,4})\s?\/\s?\d{1,4}$/u

/** A number on its own line, linked to the previous number in its sequence. */
interface NumberChain {
  row: number
  length: number
  before?: NumberChain
}

/** Finds possible page numbers. If the text has form feeds, only lines near one qualify. */
function findCandidates(rows: PdfRow[]): { row: number; number: number }[] {
  const hasFeeds = rows.some(({ above }) => above === 'page')
  const isAtEnd = (row: number) =>
    row < 2 || row > rows.length - 3 || [-1, 0, 1, 2].some(beside => rows[row + beside]!.above === 'page')
  const found = rows.flatMap(({ text }, row) => {
    const [, number] = RE_NUMBER.exec(text) ?? RE_PAGE_FRACTION.exec(text) ?? []
    return number === undefined || (hasFeeds && !isAtEnd(row)) ? [] : [{ row, number: Number(number) }]
  })
  // The last page may be very short.
  const isNear = (entry?: { row: number }, next?: { row: number }) =>
    entry && next && next.row - entry.row < MAX_TABLE_ROW_LINES && next.row < rows.length - 1
  return found.filter((entry, i) => !isNear(found[i - 1], entry) && !isNear(entry, found[i + 1]))
}

/** Finds the longest sequence of consecutive numbers that are at least a page apart. */
export function findPageNumbers(rows: PdfRow[]): number[] {
  const chains = new Map<number, NumberChain>()
  let longest: NumberChain | undefined
  for (const { row, number } of findCandidates(rows)) {
    const before = chains.get(number - 1)
    const isNext = before !== undefined && (row - before.row >= MIN_PAGE_LINES || row === rows.length - 1)
    const entry: NumberChain = isNext ? { row, length: before.length + 1, before } : { row, length: 1 }
    if (entry.length >= (chains.get(number)?.length ?? 0)) chains.set(number, entry)
    if (entry.length >= (longest?.length ?? 2)) longest = entry
  }
  const numbers: number[] = []
  for (let entry = longest; entry; entry = entry.before) numbers.push(entry.row)
  // Section numbers are each followed by a different title. Page numbers are followed by a header, running text or
  // nothing.
  const below = numbers.map(row => rows[row + 1])
  const isOfSections =
    below.every(row => row && !endsSentence(row) && !startsLowercase(row)) &&
    new Set(below.map(row => row!.text)).size === below.length
  return isOfSections ? [] : numbers
}
