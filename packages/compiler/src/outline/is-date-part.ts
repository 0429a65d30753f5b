import type { FoundNumber } from '../text/prose/numbers.ts'
import { escapePattern } from './find-names.ts'

const RE_YEAR = /^\d{4}$/

function listMonthNames(language: string): string[] {
  return (['long', 'short'] as const).flatMap(month => {
    const format = new Intl.DateTimeFormat(language, { month })
    return Array.from({ length: 12 }, (_, index) => format.format(new Date(2000, index, 15)))
  })
}

/** Whether a text uses a number as a year, or as a day or a month: "19 July", "2020-07-19" or "19日". */
export function isDatePart({ text: written, value, unit }: FoundNumber, text: string, language: string): boolean {
  if (RE_YEAR.test(value)) return unit === undefined

  const number = `(?<!\\d)${escapePattern(written)}(?!\\d)`
  const month = `(?<!\\p{L})(?:${listMonthNames(language).map(escapePattern).join('|')})(?!\\p{L})`
  const forms = [
    String.raw`${number}\S{0,2} (?:\p{L}{2} )?${month}`,
    String.raw`${month}\.? (?:the )?${number}`,
    String.raw`\d[-/.]${number}|${number}[-/.]\d|${number} ?[月日월일]`,
  ]
  return new RegExp(forms.join('|'), 'iu').test(text)
}
