const RE_YEAR_FIRST = /^(\d{4})([-/.])(\d{1,2})\2(\d{1,2})(?!\d)/
const RE_DAY_FIRST = /^(\d{1,2})(?:st|nd|rd|th|er|\.)?(?: de)? (\p{L}+)\.?,?(?: de)? (\d{4})$/u
const RE_MONTH_FIRST = /^(\p{L}+)\.? (\d{1,2})(?:st|nd|rd|th)?,? (\d{4})$/u

/** 25.12.2026, and 25/12/2026 where only one of the two can be a month. */
const RE_YEAR_LAST = /^(\d{1,2})([./-])(\d{1,2})\2(\d{4})(?!\d)/

/** Languages in which months are read by their names. */
const LANGUAGES = ['en', 'fr', 'de', 'es', 'it', 'pt', 'nl']
let months: Map<string, number> | undefined

/** The number of a month by its name, long or short; the names are made when the first is asked for. */
function monthOf(name: string): number | undefined {
  months ??= new Map(LANGUAGES.flatMap(language => (['long', 'short'] as const).flatMap((month) => {
    const format = new Intl.DateTimeFormat(language, { month, timeZone: 'UTC' })
    return Array.from(
      { length: 12 },
      (_, i) =>
        [
          format
            .format(Date.UTC(2024, i, 15))
            .replace(/\.$/, '')
            .toLowerCase(),
          i + 1,
        ] as const,
    )
  })))
  return months.get(name.toLowerCase())
}

/**
 * The date that a text names, where it can mean only one:
 * `2026-11-22`, `2026/11/22`, `22.11.2026`, `November 22, 2026`, `22 novembre 2026`.
 * @returns such as 2026-11-22; nothing for 01/02/2026, which is two days
 */
export function isoDate(written: string): string | undefined {
  const text = written.trim().replace(/\s+/g, ' ')
  const first = RE_YEAR_FIRST.exec(text)
  const [, day, name, year] = RE_DAY_FIRST.exec(text) ?? []
  const [, name2, day2, year2] = RE_MONTH_FIRST.exec(text) ?? []
  const last = RE_YEAR_LAST.exec(text)
  if (last && (last[2] === '.' || (Number(last[1]) > 12) !== (Number(last[3]) > 12))) {
    const [d, m] = last[2] === '.' || Number(last[1]) > 12 ? [last[1]!, last[3]!] : [last[3]!, last[1]!]
    return isoDate(`${last[4]}-${m}-${d}`)
  }
  const parts = first ? [first[1], first[3], first[4]] : [year ?? year2, monthOf(name ?? name2 ?? ''), day ?? day2]
  const [y = 0, m = 0, d = 0] = parts.map(Number)
  const date = new Date(Date.UTC(y, m - 1, d))
  return m >= 1 && date.getUTCMonth() === m - 1 && date.getUTCDate() === d ? date.toISOString().slice(0, 10) : undefined
}
