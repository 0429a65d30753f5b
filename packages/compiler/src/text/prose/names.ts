/** Recognizes bylines and people's names. */
import { familyNames, nameParticles, nonNameWords } from '../word-lists/names.ts'
import { hidingWords } from '../word-lists/privacy.ts'
import { buildWordPattern } from '../word-lists/word-pattern.ts'

const RE_BYLINE = /^(?:(?:authors?|auteure?s?|autor(?:en|es|in)?|作者)\s*[:：]|(?:(?:written|posted) )?by\b:?)(.+)$/iu
const RE_SEPARATOR = /[,;&、，]|\s(?:and|et|und|y)\s/

/** Two to four words that start and end with a capital letter, or a name in a script without case. */
export const NAME = String.raw`\p{Lu}[\p{L}.'’-]*(?: [\p{L}.'’-]+){0,2} \p{Lu}[\p{L}'’-]+|\p{Lo}{2,}`
const RE_NAME = new RegExp(`^(?:${NAME})$`, 'u')

/** Such as Lee, McKay, O'Brien, al-Farsi or Min-jun. */
const WORD = String.raw`(?:[OD]['’]|d['’]|[ae]l-)?(?:\p{Lu}\p{Ll}+){1,2}(?:[-'’]\p{L}\p{Ll}+(?:\p{Lu}\p{Ll}+)?){0,2}`
const ABBREVIATION = String.raw`(?:\p{Lu}\.-?){1,3}|\p{Lu}|(?:Dr|Prof|Mrs?|Ms|St|Jr|Sr)\.`
const PART = `(?:${WORD}|${ABBREVIATION})`
const RE_CASED_NAME = new RegExp(`^${PART}(?: (?:${buildWordPattern(nameParticles)} ){0,2}${PART}){1,3}$`, 'u')
const RE_CJK_NAME = new RegExp(
  String.raw`^${buildWordPattern(familyNames)}\s?(?:\p{sc=Han}{1,2}|\p{sc=Hangul}{2})$`,
  'u',
)
const RE_NON_NAME = new RegExp(`(?<!\\p{L})${buildWordPattern(nonNameWords, hidingWords)}(?!\\p{L})`, 'iu')
const CALENDAR_LANGUAGES = ['en', 'fr', 'de', 'es', 'ru']

function splitNames(text: string): string[] {
  return text
    .split(RE_SEPARATOR)
    .map(name => name.trim())
    .filter(Boolean)
}

/** Returns the names in "Authors: Ann Lee (Example Corp), Bo Chen", or none if the text is anything else. */
export function parseByline(text: string): string[] {
  const [, content = ''] = RE_BYLINE.exec(text) ?? []
  const names = splitNames(content.replace(/\([^()]*\)|（[^（）]*）/g, ''))
  return names.every(name => RE_NAME.test(name)) ? names : []
}

/** Also true for a byline that `parseByline` can't read, such as "By Ann, 3 March". */
export function startsLikeByline(text: string): boolean {
  const [, content = ''] = RE_BYLINE.exec(text.replace(/\n.*/s, '')) ?? []
  return /^\s*[\p{Lu}\p{Lo}@]/u.test(content) || parseByline(text).length > 0
}

function listCalendarWords(): string[] {
  // The 8th of each month of this year falls on every day of the week.
  const dates = Array.from({ length: 12 }, (_, month) => new Date(2001, month, 8))

  return CALENDAR_LANGUAGES.flatMap(language =>
    (['month', 'weekday'] as const).flatMap(unit => {
      const formatter = new Intl.DateTimeFormat(language, { [unit]: 'long' })
      return dates.map(date => formatter.format(date).toLowerCase())
    }),
  )
}

/** Whether a text has full names and nothing else. In doubt it doesn't, as with "Ann" or "April Lee". */
export function hasOnlyNames(text: string): boolean {
  const names = splitNames(text.normalize().replace(/\s+/g, ' '))
  const isName = (name: string) => (RE_CASED_NAME.test(name) || RE_CJK_NAME.test(name)) && !RE_NON_NAME.test(name)
  if (names.length === 0 || !names.every(isName)) return false

  const calendarWords = new Set(listCalendarWords())
  return !names.flatMap(name => name.toLowerCase().split(/[ -]/)).some(word => calendarWords.has(word))
}
