import type { HiddenLine } from '#compiler'

export interface CommentedLine extends HiddenLine {
  /** The whole text of its HTML comments, if nothing else on the line is hidden. */
  comment?: string
}

const RE_COMMENT_OR_NEWLINE = /<!--((?:(?!<!--)[\s\S])*?)-->|\n/g
const RE_WORD = /[\p{L}\p{N}]+/gu

/** Tells the hidden lines that an HTML comment hides from those of other markers. */
export function attachComments(hiddenLines: HiddenLine[], source: string): CommentedLine[] {
  const hiddenWords = new Map(hiddenLines.map(({ line, words }) => [line, words]))
  const rows: { line: number; words: string[]; comment: string }[] = []

  let line = 1
  for (const [text, comment = ''] of source.normalize().matchAll(RE_COMMENT_OR_NEWLINE)) {
    const found = comment.split('\n').map((row, index) => ({ line: line + index, words: listWords(row), comment }))
    // Otherwise it is a directive, a note or code.
    const isHidden = found.every(row => row.words.every(word => hiddenWords.get(row.line)?.includes(word)))
    if (comment && isHidden) rows.push(...found)
    line += text.split('\n').length - 1
  }

  return hiddenLines.map(hidden => {
    const onLine = rows.filter(row => row.line === hidden.line)
    const isOnlyComment = onLine.flatMap(({ words }) => words).length === hidden.words.length
    return isOnlyComment ? { ...hidden, comment: onLine.map(({ comment }) => comment).join('\n\n') } : hidden
  })
}

function listWords(text: string): string[] {
  return text.match(RE_WORD) ?? []
}
