/** Word counts and term weights, which need no dictionary and so work in any language. */

/** Two characters of a script without spaces count as a word, or five in scripts with an alphabet. */
const RE_UNSPACED_WORD = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}ー]{1,2}|[\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}]{1,5}/gu
/** From a word's first letter or digit to its end. */
const RE_WORD = /[\p{L}\p{N}]\S*/gu
const RE_TERM = /[\p{L}\p{M}\p{N}]+/gu
/** Dropping short words replaces a stop list. */
const RE_SIGNIFICANT = /.{4}|\p{Lu}{2}|[\d\p{sc=Han}\p{sc=Hangul}]/u
/** A prefix of this length replaces a stemmer. */
const STEM_LENGTH = 6

export type TermWeights = Map<string, number>

function separateWords(text: string): string {
  return text.replace(RE_UNSPACED_WORD, ' $& ')
}

export function countWords(text: string): number {
  return separateWords(text).match(RE_WORD)?.length ?? 0
}

export function getTerms(text: string): string[] {
  const words: string[] = separateWords(text).match(RE_TERM) ?? []
  return words.filter(word => RE_SIGNIFICANT.test(word)).map(word => word.toLowerCase().slice(0, STEM_LENGTH))
}

/** A term matters if the text repeats it, and more if the heading or the article's topic has it. */
export function weighTerms(text: string, heading: string, topic: string): TermWeights {
  const counts: TermWeights = new Map()
  for (const term of getTerms(text)) counts.set(term, (counts.get(term) ?? 0) + 1)
  const [inHeading, inTopic] = [new Set(getTerms(heading)), new Set(getTerms(topic))]
  const getBoost = (term: string) => (inHeading.has(term) ? 2 : inTopic.has(term) ? 1.5 : 1)
  return new Map([...counts].map(([term, count]) => [term, Math.log(1 + count) * getBoost(term)]))
}

/** The weight of a text's distinct terms, discounted for its length. */
export function scoreTerms(terms: Iterable<string>, words: number, weights: TermWeights): number {
  let sum = 0
  for (const term of new Set(terms)) sum += weights.get(term) ?? 0
  return sum / Math.max(words, 1) ** 0.4
}
