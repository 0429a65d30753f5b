/** English words that its neighbours don't have, and hardly a paragraph does without. */
const ENGLISH = new Set([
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

/** Whether a text is plainly English: three of those words, and one word in twenty. */
function isEnglish(source: string): boolean {
  const words = source.replace(/^(`{3}|~{3})[\s\S]+?^\1|<!--[\s\S]*?-->/gm, '').toLowerCase().match(/\p{L}+/gu) ?? []
  const known = words.filter(word => ENGLISH.has(word))
  return new Set(known).size >= 3 && known.length * 20 >= words.length
}

/**
 * What to say of an article whose language nobody gave:
 * its deck has English words of Podium's own, and says that it is English.
 * @param article as the command line names it
 * @param source its text
 * @returns one line, with what mends it where the article's front matter stands; nothing of a text that is English
 */
export function missingLanguage(article: string, source: string): string[] {
  if (isEnglish(source))
    return []
  const opening = source.replace(/^\uFEFF/, '').trimStart()
  const mend = opening.startsWith('+++')
    ? 'write lang = "de" into the front matter'
    : /^---[\t\v\f\r \xA0\u1680\u2000-\u200A\u2028\u2029\u202F\u205F\u3000\uFEFF]*\n\s*[\w"#]/.test(opening)
      ? 'write lang: de into the front matter'
      : 'begin it with three lines, ---, lang: de and ---'
  return [
    `${article}:1: the article doesn't say its language by a code, so it counts as English: `
    + `${mend}, or give --lang de`,
  ]
}
