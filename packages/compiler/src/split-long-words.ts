/** A path, a URL or an identifier that could crowd out a table's other columns. */
const RE_LONG_WORD = /[!-~]{25,}/g
/** After punctuation inside a word, except in a number. */
const RE_AFTER_PUNCTUATION = /(?<=[^./\\][./\\_:=,?|@(]|:\/\/)(?=[a-z])|(?<=\w[/_=])(?=\d)/i
const RE_CAMEL_CASE = /(?<=[a-z]{2})(?=[A-Z][a-z])/
const MAX_PIECE_LENGTH = 30

function splitWord(word: string): string[] {
  return word
    .split(RE_AFTER_PUNCTUATION)
    .flatMap(piece => (piece.length > MAX_PIECE_LENGTH ? piece.split(RE_CAMEL_CASE) : piece))
}

/** Splits the text of a table cell where its long words may break: at punctuation, or else inside `camelCase`. */
export function splitLongWords(text: string): string[] {
  // Markdown and HTML have no NUL.
  return text.replace(RE_LONG_WORD, word => splitWord(word).join('\0')).split('\0')
}
