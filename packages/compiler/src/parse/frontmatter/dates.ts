const RE_YEAR_FIRST = /^(\d{4})([-/.])(\d{1,2})\2(\d{1,2})(?!\d)/
const RE_DAY_FIRST = /^(\d{1,2})(?:st|nd|rd|th|er|\.)?(?: de)? (\p{L}+)\.?,?(?: de)? (\d{4})$/u
const RE_MONTH_FIRST = /^(\p{L}+)\.? (\d{1,2})(?:st|nd|rd|th)?,? (\d{4})$/u

/** 25.12.2026, and 25/12/2026 where only one of the two can be a month. */
const RE_YEAR_LAST = /^(\d{1,2})([./-])(\d{1,2})\2(\d{4})(?!\d)/

/** Languages whose month names are recognized. */
const LANGUAGES = ['en', 'fr', 'de', 'es', 'it', 'pt', 'nl']
let months: Map<string, number> | undefined

/** Lists a language's long and short month names, with their numbers. */
function listMonths(language: string): [name: string, number: number][] {
  return (['long', 'short'] as const).flatMap(month => {
    const formatter = new Intl.DateTimeFormat(language, { month, timeZone: 'UTC' })
    const names = Array.from({ length: 12 }, (_, index) => formatter.format(Date.UTC(2024, index, 15)))
    return names.map((name, index): [string, number] => [name.replace(/\.$/, '').toLowerCase(), index + 1])
  })
}

function getMonthNumber(name: string): number | undefined {
  months ??= new Map(LANGUAGES.flatMap(listMonths))
  return months.get(name.toLowerCase())
}

/**
 * Parses an unambiguous date: `2026-11-22`, `2026/11/22`, `22.11.2026`, `November 22, 2026`, `22 novembre 2026`.
 * @returns an ISO date, or undefined for an ambiguous one such as 01/02/2026
 */
export function parseDate(input: string): string | undefined {
  const text = input.trim().replace(/\s+/g, ' ')
  const first = RE_YEAR_FIRST.exec(text)
  const [, day, name, year] = RE_DAY_FIRST.exec(text) ?? []
  const [, name2, day2, year2] = RE_MONTH_FIRST.exec(text) ?? []
  const last = RE_YEAR_LAST.exec(text)
  if (last && (last[2] === '.' || Number(last[1]) > 12 !== Number(last[3]) > 12)) {
    const [d, m] = last[2] === '.' || Number(last[1]) > 12 ? [last[1]!, last[3]!] : [last[3]!, last[1]!]
    return parseDate(`${last[4]}-${m}-${d}`)
  }
  const parts = first
    ? [first[1], first[3], first[4]]
    : [year ?? year2, getMonthNumber(name ?? name2 ?? ''), day ?? day2]
  const [y = 0, m = 0, d = 0] = parts.map(Number)
  const date = new Date(Date.UTC(y, m - 1, d))
  return m >= 1 && date.getUTCMonth() === m - 1 && date.getUTCDate() === d ? date.toISOString().slice(0, 10) : undefined
}
