import { isImported } from '../../converters/accepted-files.ts'

/** Common English words that related languages don't share. */
const ENGLISH_STOP_WORDS = new Set([
  'the',
  'and',
  'that',
  'this',
  'with',
  'from',
  'are',
  'you',
  'your',
  'what',
  'when',
  'which',
  'they',
  'their',
  'have',
  'each',
  'how',
  'why',
])

/** Requires three distinct stop words, and at least one stop word in twenty words. */
function isEnglish(source: string): boolean {
  const words =
    source
      .replace(/^(`{3}|~{3})[\s\S]+?^\1|<!--[\s\S]*?-->/gm, '')
      .toLowerCase()
      .match(/\p{L}+/gu) ?? []
  const stopWords = words.filter(word => ENGLISH_STOP_WORDS.has(word))
  return new Set(stopWords).size >= 3 && stopWords.length * 20 >= words.length
}

/**
 * Warns that an article declares no language, so its deck gets English labels and is tagged as English.
 * @param article its name on the command line
 * @param source its text
 * @returns one warning with a fix that suits its front matter, or none if the text is English
 */
export function getMissingLanguageWarnings(article: string, source: string): string[] {
  if (isEnglish(source)) return []
  if (isImported(article)) return [`${article}: the language is unknown and counts as English: set it with --lang`]
  const opening = source.replace(/^\uFEFF/, '').trimStart()
  const fix = opening.startsWith('+++')
    ? 'Add lang = "de" (for example) to the front matter'
    : /^---[\t\v\f\r \xA0\u1680\u2000-\u200A\u2028\u2029\u202F\u205F\u3000\uFEFF]*\n\s*[\w"#]/.test(opening)
      ? 'Add lang: de (for example) to the front matter'
      : 'Add front matter with lang: de (for example)'
  return [
    `${article}:1: the language is not set and can't be detected, so English is assumed. ` + `${fix}, or pass --lang`,
  ]
}
