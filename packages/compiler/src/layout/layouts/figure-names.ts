/** Tells a number that can be set large from a name that has digits. */
import { isDate } from './timeline.ts'

/** A number, with a sign or currency before it and a short unit after it: `−3.5 %`, `$1.2M`, `18 min`, `3 of 4`. */
const RE_SHORT_FIGURE =
  /^[~≈<>≤≥+−±×x-]?\s?\p{Sc}?\s?\p{Nd}(?:[\p{Nd}.,'’/–-]|\s(?=\p{Nd}))*(?:\s?[^\s\p{Nd}]{1,8}(?:\s\p{Nd}+)?)?$/u
const MAX_SHORT_LENGTH = 12
/** "1. Setup" and "2FA" are names. */
const RE_NUMBERED_NAME = /^\d+[.)]\s|^\d(?:FA|D|G)$/

const RE_AMOUNT_START =
  /^(?:(?:from|between|de|entre|von|zwischen|da|tra)\s)?(?:[~≈<>≤≥+−±×-]\s?)?(?:(?:[a-z]{0,2}\p{Sc}|USD|EUR|GBP|CHF)\s?)?\p{Nd}/iu
/** "3D printing", "1st place", "64-bit mode", "404 Not Found" and "1990 to 2000". */
const RE_NO_AMOUNT =
  /^\d+(?:[.):]\s|(?:FA|D|G|st|nd|rd|th)\b|-\p{L})|^[1-5]\d\d (?![MB]illi|Trilli)\p{Lu}\p{Ll}{2}|^\D*(?:1\d|20)\d\d\s\D+(?:1\d|20)\d\d$/u
/** They join the ends of a range, or the parts of a unit. */
const RE_CONNECTOR = /^(?:to|and|per|[aàey]|d[aei]|et|p[ao]r|bis|und|pro)$/
const MAX_UNIT_WORDS = 2

export function isShortFigure(name: string, language: string): boolean {
  return (
    name.length <= MAX_SHORT_LENGTH &&
    RE_SHORT_FIGURE.test(name) &&
    !RE_NUMBERED_NAME.test(name) &&
    !isDate(name, language)
  )
}

export function startsWithAmount(name: string, language: string): boolean {
  return RE_AMOUNT_START.test(name) && !RE_NO_AMOUNT.test(name) && !isDate(name, language)
}

/** An outline's items were written for a slide, so `2% to 4%` and `50 milliards de dollars` count too. */
export function isOutlineFigure(name: string, language: string): boolean {
  const words = name.split(/\s/).filter(word => /^\p{L}\D*$/u.test(word) && !RE_CONNECTOR.test(word))
  return isShortFigure(name, language) || (startsWithAmount(name, language) && new Set(words).size <= MAX_UNIT_WORDS)
}
