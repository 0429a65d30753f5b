const RE_CODE_OR_WORD = /`[^`]*`|\S+/g
/** Code in backticks, an assignment, or a URL. */
const RE_LITERAL = /[`=]|:\/\/|\.\p{L}{2,6}\//u
const RE_INSIDE_WORD = /(?<=[\p{L}\p{N}])'(?=\p{L})/gu
/** The same, and the end of a plural. */
const RE_INSIDE_OR_AFTER_WORD = /(?<=[\p{L}\p{N}])'(?=\p{L})|(?<=\p{L}s)'/gu
const RE_OPENING_QUOTE = /(?<![\p{L}\p{N}])'/u

/** Curls the apostrophes of text that Markdown's typographer never sees. Quotation marks and primes stay straight. */
export function curlApostrophes(text: string): string {
  const apostrophes = RE_OPENING_QUOTE.test(text) ? RE_INSIDE_WORD : RE_INSIDE_OR_AFTER_WORD
  return text.replace(RE_CODE_OR_WORD, word => (RE_LITERAL.test(word) ? word : word.replace(apostrophes, '’')))
}
