import type { TextLine } from './parse-rows.ts'

/** A hyphen at the end of a line. */
const RE_HYPHEN = /(?<=\p{L})[-\u00AD‐]$/u
/** A suspended hyphen, as in "Ein- und Ausgang", is kept. */
const RE_AND = /^(?:and|or|to|und|oder|bis|et|ou|[yoe]|en|of)$/

const normalizeWord = (word: string) => word.toLowerCase().replace(/^[^\p{L}\p{N}]+|[^\p{L}\p{N}]+$/gu, '')

/** Collects the words that aren't split across lines. */
function collectWholeWords(rows: TextLine[]): Set<string> {
  return new Set(
    rows.flatMap(({ text }, i) => {
      const isCut = i > 0 && RE_HYPHEN.test(rows[i - 1]!.text)
      return text
        .split(' ')
        .slice(isCut ? 1 : 0, RE_HYPHEN.test(text) ? -1 : undefined)
        .map(normalizeWord)
    }),
  )
}

/**
 * Creates a function that decides whether a line-end hyphen stays: `enslave-` + `ment` drops it, `rice-` + `growing`
 * keeps it. The function returns the first half, or undefined if the line doesn't end inside a word.
 * `hasHyphenation`: the text is known to be set with hyphenation.
 */
export function createDehyphenator(
  rows: TextLine[],
  hasHyphenation = false,
): (row: TextLine, next: TextLine) => string | undefined {
  const cut = rows.filter(({ text }) => RE_HYPHEN.test(text))
  const known = cut.length > 0 ? collectWholeWords(rows) : new Set()
  // Text set without hyphenation has few lines that end in a hyphen.
  const isHyphenated = hasHyphenation || (cut.length >= 3 && cut.length >= rows.length * 0.03)
  return (row, next) => {
    const half = row.text.split(' ').at(-1)!
    const [rest = ''] = next.text.split(' ')
    if (!RE_HYPHEN.test(half)) return undefined
    const [first, last] = [half.replace(RE_HYPHEN, ''), normalizeWord(rest)]
    const start = normalizeWord(first)
    if (RE_AND.test(rest) && !known.has(start + last)) return undefined
    const isSingleWord =
      half.endsWith('\u00AD') ||
      known.has(start + last) ||
      (isHyphenated && !known.has(`${start}-${last}`) && !(known.has(start) && known.has(last)))
    return isSingleWord && /^\p{Ll}/u.test(rest) ? first : `${first}-`
  }
}
