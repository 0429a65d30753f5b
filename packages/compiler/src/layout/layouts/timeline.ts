import type { Arrangement, SlideContent, SlideSpace } from './definition.ts'
import type { Item } from './items.ts'
import { toPlainText } from '../../model/nodes.ts'
import { columns } from '../../text/measure/geometry.ts'
import { findFlatList, readBoldItems, readNamedItems, writeItems } from './items.ts'
import { findSizes, getFigureHeight, measureDisplay, measureText } from './measure.ts'
import { isVersionList } from './versions.ts'

const RE_YEAR_OR_TIME = /(?<![\d.,])(?:1\d|20)\d\d(?!\d)|^\d\d?[:h]\d\d(?!\d)|\.(?:19|20)\d\d$/
const RE_DATE_WORD = /^(?:[qhtг]|st|nd|rd|th|er|de|early|mid|late|am|pm|utc|[年月日代년월일]+)$/u

function listMonths(language: string): string[] {
  const locales = Intl.DateTimeFormat.supportedLocalesOf(/^[a-z]{2,3}\b/i.exec(language)?.[0] ?? [])
  return ['en', ...locales].flatMap(locale => {
    const format = new Intl.DateTimeFormat(locale, { month: 'long', timeZone: 'UTC' })
    return Array.from({ length: 12 }, (_, month) => format.format(Date.UTC(2000, month)).toLowerCase())
  })
}

/** Whether a name is a year, a date or a time of day, as opposed to "2048 MB" or "RFC 1918". */
export function isDate(name: string, language: string): boolean {
  if (!RE_YEAR_OR_TIME.test(name) || /[%×\p{Sc}]/u.test(name)) return false
  const words =
    name
      .toLowerCase()
      .replace(/(?<=\d0)s\b/, '')
      .match(/\p{L}+/gu) ?? []
  return words.every(
    word => RE_DATE_WORD.test(word) || (word.length >= 3 && listMonths(language).some(month => month.startsWith(word))),
  )
}

/** Space beside an event's text, between its date and its text, and towards the line. */
const PADDING = { x: 34, name: 8, line: 30 }

/** Events alternate above and below the line, so each is two columns wide. */
export function arrangeTimeline(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const flat = findFlatList(content, space.isRequested ? 2 : 3, 6)
  const items = flat && (readNamedItems(flat) ?? readBoldItems(flat))
  if (!flat || !items) return undefined
  // The last event may be "Today".
  const hasDates = items
    .map(({ name }) => toPlainText(name))
    .every((name, index) => isDate(name, space.language) || (index === items.length - 1 && !/\d/.test(name)))
  if (!hasDates && !isVersionList(flat) && !space.isRequested) return undefined
  const width = (2 * columns.full) / (items.length + 1) - PADDING.x
  const height = getFigureHeight(content, space) / 2 - PADDING.name - PADDING.line
  const sizes = findSizes([44, 38, 32, 28, 25], [25, 22, 20], (name, text) => {
    const measureEvent = (item: Item) =>
      measureDisplay(item.name, name, width, { maxLines: 1 }) + measureText(item.text, text, width, 1.28)
    return height - Math.max(...items.map(measureEvent))
  })
  return sizes && { sizes, body: writeItems(content, flat, items) }
}
