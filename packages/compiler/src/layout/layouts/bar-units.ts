/** Tells measurements from numbers that may be names, such as versions, ports and dates. */
import { readUnit } from '../../text/prose/numbers.ts'

/** Units besides those of `readUnit`. °C and dB are left out: twice the number isn't twice as much. */
const RE_METRIC_UNIT = /^(?:[nμmck]?m[²³]?|[μmk]?g|[mcd]?[lL]|[μmkMGT]?(?:Wh?|Hz|V|J|Pa)|mAh?|t|ha|k?cal|us|‰)$/
const RE_COMPUTING_UNIT = /^(?:[TPE]i?B|B|To|[kKMGT](?:b|bits?|bps)|[bfqr]ps|[FQR]PS|IOPS|px)$/
const RE_OTHER_UNIT =
  /^(?:(?:kilo|centi|milli)?(?:meter|m[eè]tre|gram|gramme|liter|litre)s?|tonnes?|miles?|ft|lbs?|oz|mph|rpm)$/
const RE_CURRENCY = /^(?:[A-Z]{0,2}\p{Sc}(?:[kKmMbB]|[bt]n)?|CHF|JPY|CNY|CAD|AUD|INR|kr|zł|円|元)$/u

const RE_PER = / ?\/ ?| (?:per|par|pro|por) /
const RE_WORD = /^\p{L}*$/u

/** As in `Time (ms)`, `Time in ms`, `Time, ms` and `% of users`, but not `Port(s)`. */
const RE_HEADER_UNIT = /(?:(?<= )|(?!\(s\)))[([](?:[ie]n )?([^()[\]]+)[)\]]|(?:,| [ie]n) (\S+)$|([%\p{Sc}])/gu
/** In a header, these say when or which, not how much. */
const RE_POSITION =
  /^(?:year|month|week|day|hour|minute|second|bit|byte|année|mois|semaine|jour|heure|octet|Woche|Stunde|año|semana|día|hora)$/i
/** As a whole header, these are ordinary words. */
const RE_HOMONYM = /^(?:\p{L}|go|to|mo|us|min|sec|ans|times|fold|時間)$/iu
/** Units in French, and words elsewhere, as in `Added in Go` and `From/To`. */
const RE_FRENCH_UNIT = /\b(?:Go|Mo|To)\b/
/** Two alternatives, or two parts of one time. */
const RE_NOT_A_RATE = /^[A-Z]\/[A-Z]$|\b(?:h\/min|min\/s)/
/** These columns hold names, whatever resembles a unit, as in `Version (min)` or the status 50x. */
const RE_NAME_HEADER = /^(?:\p{L}+ )?(?:version|release|port|rank|rang|status|model|modèle|id)s?(?:$|,| \(| by )/iu
/** Under these, 30s is no decade, and 2 h no time of day. */
const RE_DURATION_HEADER = /duration|latency|timeout|delay|durée|latence|délai|dauer|duración/i
/** A code or a time of day, such as 0900. */
const RE_ZERO_PADDED = /^0\d/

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

function hasHeaderUnit(header: string, language: string): boolean {
  if (RE_NOT_A_RATE.test(header) || (!language.startsWith('fr') && RE_FRENCH_UNIT.test(header))) return false

  const marked = [...header.matchAll(RE_HEADER_UNIT)].flatMap(match => match.slice(1).filter(Boolean))
  if (marked.length > 0) return marked.some(unit => !RE_POSITION.test(unit) && isKnownUnit(unit))

  const [first = '', ...divisors] = header.split(RE_PER)
  if (RE_POSITION.test(first) || (divisors.length === 0 && RE_HOMONYM.test(first))) return false
  return isKnownUnit(header) || (header.length > 3 && isKnownUnit(header.toLowerCase()))
}

/** Whether a column has a known unit. `unit` is the one that its cells share, if any. */
export function isMeasurement(cells: string[], unit: string, header: string, language: string): boolean {
  if (RE_NAME_HEADER.test(header) || cells.some(cell => RE_ZERO_PADDED.test(cell))) return false

  const areAll = (pattern: RegExp) => cells.every(cell => pattern.test(cell))
  if (!unit) return hasHeaderUnit(header, language) && !(RE_YEARS.test(header) && areAll(RE_YEAR))
  if (RE_DURATION_HEADER.test(header)) return isKnownUnit(unit)

  const mayBeClockTimes = !language.startsWith('en') && areAll(RE_HOUR)
  return isKnownUnit(unit) && !areAll(RE_NAME) && !mayBeClockTimes
}
