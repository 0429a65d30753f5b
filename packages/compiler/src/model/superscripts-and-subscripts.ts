/** Unicode superscripts and subscripts for plain text: 10⁹, H₂O, x^(k+1). */
const SUPERSCRIPTS = new Map([...'0123456789+-=()n'].map((char, i) => [char, [...'⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁼⁽⁾ⁿ'][i]!]))
const SUBSCRIPTS = new Map([...'0123456789+-=()'].map((char, i) => [char, [...'₀₁₂₃₄₅₆₇₈₉₊₋₌₍₎'][i]!]))

/** `9` → ⁹. Falls back to a caret: x^k. */
export function toSuperscript(text: string): string {
  return convertScript(text, SUPERSCRIPTS, '^')
}

/** `2` → ₂. Falls back to an underscore: x_k. */
export function toSubscript(text: string): string {
  return convertScript(text, SUBSCRIPTS, '_')
}

/** Adds parentheses unless the text is a single name or number. */
export function parenthesize(text: string): string {
  return [...text].length > 1 && /[^\p{L}\p{N}]/u.test(text) ? `(${text})` : text
}

function convertScript(text: string, characters: Map<string, string>, fallbackPrefix: string): string {
  const small = [...text].map(char => characters.get(char === '−' ? '-' : char))
  return small.every(char => char !== undefined) ? small.join('') : `${fallbackPrefix}${parenthesize(text)}`
}
