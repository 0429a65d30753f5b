/** Raised and lowered signs, for where there are only plain characters: 10⁹, H₂O, x^(k+1). */
const RAISED = new Map([...'0123456789+-=()n'].map((char, i) => [char, [...'⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁼⁽⁾ⁿ'][i]!]))
const LOWERED = new Map([...'0123456789+-=()'].map((char, i) => [char, [...'₀₁₂₃₄₅₆₇₈₉₊₋₌₍₎'][i]!]))

/** `9` → ⁹; what has no such sign stands after a mark, x^k. */
export function raised(words: string): string {
  return scripted(words, RAISED, '^')
}

/** `2` → ₂; what has no such sign stands after a mark, x_k. */
export function lowered(words: string): string {
  return scripted(words, LOWERED, '_')
}

/** Words that are more than one name or number, in brackets. */
export function grouped(words: string): string {
  return [...words].length > 1 && /[^\p{L}\p{N}]/u.test(words) ? `(${words})` : words
}

function scripted(words: string, signs: Map<string, string>, mark: string): string {
  const small = [...words].map(char => signs.get(char === '−' ? '-' : char))
  return small.every(char => char !== undefined) ? small.join('') : `${mark}${grouped(words)}`
}
