/** A path, a URL or an identifier that could crowd out a table's other columns. */
const RE_LONG_WORD = /[\x21-\x7E]{25,}/g
/** After punctuation inside a word, except in a number. */
const RE_AFTER_PUNCTUATION = /(?<=[^./\\][./\\_:=,?|@(])(?=[a-z])|(?<=\w[/_=])(?=\d)/i
const RE_AFTER_SCHEME = /(?<=:\/\/)(?=[a-z])/i
const RE_CAMEL_CASE = /(?<=[a-z]{2})(?=[A-Z][a-z])/
const MAX_PIECE_LENGTH = 30
/** A hash or a token, if it has a digit. */
const RE_UNPUNCTUATED = /[a-z\d]{32,}/gi
const RE_DIGIT = /\d/
const RE_HASH_PIECE = /.{8}(?=.{4})/g
/** Markdown and HTML have no NUL. */
const BREAK = '\0'

function markHashBreaks(run: string): string {
  return RE_DIGIT.test(run) ? run.replace(RE_HASH_PIECE, `$&${BREAK}`) : run
}

function markBreaks(word: string): string {
  return word
    .split(RE_AFTER_SCHEME)
    .flatMap(part => part.split(RE_AFTER_PUNCTUATION))
    .flatMap(piece => (piece.length > MAX_PIECE_LENGTH ? piece.split(RE_CAMEL_CASE) : piece))
    .join(BREAK)
    .replace(RE_UNPUNCTUATED, markHashBreaks)
}

/** Splits the text of a table cell where its long words may break: at punctuation, or else in `camelCase` or a hash. */
export function splitLongWords(text: string): string[] {
  return text.replace(RE_LONG_WORD, markBreaks).split(BREAK)
}
