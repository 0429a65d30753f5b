/** Tells measurements from numbers that may be names, such as versions, ports and dates. */
import { readUnit } from '../outline/numbers.ts'

/** Units besides those of `readUnit`. °C and dB are left out: twice the number isn't twice as much. */
const RE_METRIC_UNIT = /^(?:[nμmck]?m[²³]?|[μmk]?g|[mcd]?[lL]|[μmkMGT]?(?:Wh?|Hz|V|J|Pa)|mAh?|t|ha|k?cal|us|‰)$/
const RE_COMPUTING_UNIT = /^(?:[TPE]i?B|B|To|[kKMGT](?:b|bits?|bps)|[bfqr]ps|[FQR]PS|IOPS|px)$/
const RE_OTHER_UNIT =
  /^(?:(?:kilo|centi|milli)?(?:meter|m[eè]tre|gram|gramme|liter|litre)s?|tonnes?|miles?|ft|lbs?|oz|mph|rpm)$/
const RE_CURRENCY = /^(?:[A-Z]{0,2}\p{Sc}(?:[mbB]|tn)?|CHF|JPY|CNY|CAD|AUD|INR|kr|zł|円|元)$/u

const RE_PER = / ?\/ ?| (?:per|par|pro|por) /
const RE_WORD = /^\p{L}*$/u

/** As in `Time (ms)`, `Time in ms`, `Time, ms` and `% of users`, but not `Port(s)`. */
const RE_HEADER_UNIT = /(?:(?<= )|(?!\(s\)))[([](?:[ie]n )?([^()[\]]+)[)\]]|(?:,| [ie]n) (\S+)$|([%\p{Sc}])/u
/** In a header, these say when or which, not how much. */
const RE_POSITION =
  /^(?:year|month|week|day|hour|minute|second|bit|byte|année|mois|semaine|jour|heure|octet|Woche|Stunde|año|semana|día|hora)$/i
/** As a whole header, these are ordinary words. */
const RE_HOMONYM = /^(?:\p{L}|go|to|mo|us|min|sec|ans|times|fold|時間)$/iu

/** Years, decades, and names such as 7B and 3g. */
const RE_YEAR = /^(?:1\d|20)\d\d$/
const RE_YEARS = /year|année|jahr|año/i
const RE_NAME = /^(?:(?:\d\d)?\d0s|\d+[BJLlt]|[2-6]g)$/
/** In many languages, 14 h is 2 pm. */
const RE_HOUR = /^[012]?\d ?(?:h|heures?|horas?)$/

function isSimpleUnit(text: string): boolean {
  const { unit, rest } = readUnit(text)
  if (unit && !rest) return true
  return [RE_METRIC_UNIT, RE_COMPUTING_UNIT, RE_OTHER_UNIT, RE_CURRENCY].some(pattern => pattern.test(text))
}

/** A rate needs one known part, as in `req/s` and `€ per seat`. */
function isKnownUnit(text: string): boolean {
  const parts = text.split(RE_PER)
  return parts.some(isSimpleUnit) && parts.every(part => isSimpleUnit(part) || RE_WORD.test(part))
}

function hasHeaderUnit(header: string): boolean {
  const marked = RE_HEADER_UNIT.exec(header)?.slice(1).find(Boolean)
  if (marked) return !RE_POSITION.test(marked) && isKnownUnit(marked)

  const [first = '', ...divisors] = header.split(RE_PER)
  if (RE_POSITION.test(first) || (divisors.length === 0 && RE_HOMONYM.test(first))) return false
  return isKnownUnit(header) || (header.length > 3 && isKnownUnit(header.toLowerCase()))
}

/** Whether a column has a known unit. `unit` is the one that its cells share, if any. */
export function isMeasurement(cells: string[], unit: string, header: string, language: string): boolean {
  const areAll = (pattern: RegExp) => cells.every(cell => pattern.test(cell))
  if (!unit) return hasHeaderUnit(header) && !(RE_YEARS.test(header) && areAll(RE_YEAR))

  const mayBeClockTimes = !language.startsWith('en') && areAll(RE_HOUR)
  return isKnownUnit(unit) && !areAll(RE_NAME) && !mayBeClockTimes
}
