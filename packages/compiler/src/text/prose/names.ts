/** Recognizes bylines and people's names. */
import { collapseWhitespace } from '../collapse-whitespace.ts'
import {
  cjkFamilyNames,
  cjkGivenNameCharacters,
  familyNameEndings,
  familyNames,
  givenNames,
  nameParticles,
} from '../word-lists/names.ts'
import { buildWordPattern } from '../word-lists/word-pattern.ts'

const RE_BYLINE = /^(?:(?:authors?|auteure?s?|autor(?:en|es|in)?|作者)\s*[:：]|(?:(?:written|posted) )?by\b:?)(.+)$/iu
const RE_SEPARATOR = /[,;&、，]|\s(?:and|et|und|y)\s/

/** Two to four words that start and end with a capital letter, or a name in a script without case. */
export const NAME = String.raw`\p{Lu}[\p{L}.'’-]*(?: [\p{L}.'’-]+){0,2} \p{Lu}[\p{L}'’-]+|\p{Lo}{2,}`
const RE_NAME = new RegExp(`^(?:${NAME})$`, 'u')

const MAX_NAME_WORDS = 4
const RE_CAPITALIZED_WORD = /^(?:[ae]l-)?\p{Lu}.*[\p{Ll}.]$/u
const RE_TITLE = /^(?:Dr|Prof|Mrs?|Ms)\.? /
const RE_INITIALS = /^(?:\p{Lu}\.-?){1,3}$/u
const RE_PARTICLE = new RegExp(`^${buildWordPattern(nameParticles)}$`)
const RE_GIVEN_NAME = createWordRegExp(buildWordPattern(givenNames))
const RE_LISTED_FAMILY_NAME = createWordRegExp(buildWordPattern(familyNames))
const RE_FAMILY_NAME = createWordRegExp(
  String.raw`(?:[ae]l-)?${buildWordPattern(familyNames)}|(?:o['’]|mc)\p{L}+|\p{L}{2,}${buildWordPattern(familyNameEndings)}`,
)
const RE_CJK_NAME = new RegExp(
  String.raw`^${buildWordPattern(cjkFamilyNames)} ?${buildWordPattern(cjkGivenNameCharacters)}{1,2}$`,
)

function removeAccents(text: string): string {
  return text.normalize('NFD').replace(/\p{M}/gu, '')
}

/** Matches a word without accents, or two with a hyphen, as in "Jean-Luc". */
function createWordRegExp(pattern: string): RegExp {
  const word = `(?:${removeAccents(pattern)})`
  return new RegExp(`^${word}(?:-${word})?$`, 'iu')
}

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

function isGivenName(word: string): boolean {
  return RE_INITIALS.test(word) || RE_GIVEN_NAME.test(word)
}

function isKnownName(name: string): boolean {
  if (RE_CJK_NAME.test(name)) return true

  const words = removeAccents(name.replace(RE_TITLE, ''))
    .split(' ')
    .filter(word => !RE_PARTICLE.test(word))
  if (words.length > MAX_NAME_WORDS || !words.every(word => RE_CAPITALIZED_WORD.test(word))) return false

  const [first = '', ...others] = words
  if (others.length === 0) return false

  // The family name can come first, but there an ending is too weak a sign, as in "Reason Ann".
  if (RE_LISTED_FAMILY_NAME.test(first) && others.every(isGivenName)) return true
  return (
    isGivenName(first) &&
    others.some(word => RE_FAMILY_NAME.test(word)) &&
    others.every(word => isGivenName(word) || RE_FAMILY_NAME.test(word))
  )
}

/** Whether a text has the form of full names. So has a remark in title case. */
export function looksLikeNames(text: string): boolean {
  const names = splitNames(collapseWhitespace(text))
  return names.length > 0 && names.every(name => RE_NAME.test(name))
}

/** Whether a text has full names and nothing else. Each word must be known as a name, so rare names fail too. */
export function hasOnlyNames(text: string): boolean {
  const names = splitNames(collapseWhitespace(text.normalize()))
  return names.length > 0 && names.every(isKnownName)
}
