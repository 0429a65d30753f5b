import type { Code } from 'mdast'
import { listMarkedLines } from '../../text/code/line-marks.ts'
import { splitSentences } from '../../text/prose/split-sentences.ts'

/** Code lines, with each line's index in the original block. */
export interface CodeLines {
  lines: string[]
  sourceIndexes: number[]
}

/** A comment is shortened only if it is this long and that saves enough lines. */
const LONG_COMMENT = { minLines: 3, minSavedLines: 2 }
/** A shorter first sentence is kept together with the next one. */
const MIN_SENTENCE_LENGTH = 20

const RE_LINE_COMMENT = /^(\s*(?:\/{2,}!?|#|--|;+))(?=\s|$)\s?(.*)$/
const RE_OPENING = /^(\s*(?:[ru]?"""|[ru]?'''|\/\*\*?|<!--))\s?(.*)$/
const CLOSINGS = [
  ['"""', '"""'],
  ["'''", "'''"],
  ['*', '*/'],
  ['<!--', '-->'],
] as const
/** Where a comment's prose ends: a blank line, list, doc tag or tool annotation. */
const RE_NOT_PROSE = /^(?:$|[-*•+@:<]|\d+[.)]\s|(?:Args|Parameters|Returns|Raises|Examples?):)/
/** Languages in which `#` is a root prompt or a heading. */
const RE_HASH_NOT_COMMENT = /^(?:sh|shell|bash|zsh|console|terminal|shell-?session|te?xt|plain|md|markdown)?$/i

/**
 * Shortens long comments to their first sentence plus "…". Keeps comments that are not prose or that introduce the
 * following lines with a colon, and those whose lines the author has marked or numbered.
 */
export function shortenComments(code: Code): CodeLines {
  const lines = code.value.split('\n')
  const marked = new Set(code.data?.startLine === undefined ? listMarkedLines(code) : lines.keys())

  const shown: CodeLines = { lines: [], sourceIndexes: [] }
  for (let at = 0; at < lines.length;) {
    const end = findCommentEnd(lines, at, code.lang ?? '')
    const comment = lines.slice(at, end)
    const canShorten = comment.length >= LONG_COMMENT.minLines && !comment.some((_, i) => marked.has(at + i))
    const short = canShorten ? shortenComment(comment) : undefined
    const outputLines = short && comment.length - short.length >= LONG_COMMENT.minSavedLines ? short : comment
    shown.lines.push(...outputLines)
    shown.sourceIndexes.push(...outputLines.map((_, i) => at + i))
    at = end
  }
  return shown
}

/** Returns the index after the comment that starts at a line, or the next index if none starts there. */
function findCommentEnd(lines: string[], at: number, language: string): number {
  const opening = RE_OPENING.exec(lines[at]!)
  if (opening) {
    const closing = getClosingDelimiter(opening[1]!)
    const end = opening[2]!.includes(closing) ? at : lines.findIndex((line, i) => i > at && line.includes(closing))
    // Don't shorten a comment that has code after its closing delimiter.
    return end > at && lines[end]!.trimEnd().endsWith(closing) ? end + 1 : at + 1
  }
  const prefix = RE_LINE_COMMENT.exec(lines[at]!)?.[1]
  if (prefix === undefined || (prefix.trim() === '#' && RE_HASH_NOT_COMMENT.test(language))) return at + 1
  const next = lines.findIndex((line, i) => i > at && RE_LINE_COMMENT.exec(line)?.[1] !== prefix)
  return next < 0 ? lines.length : next
}

function getClosingDelimiter(opening: string): string {
  return CLOSINGS.find(([delimiter]) => opening.endsWith(delimiter))![1]
}

/** Returns a comment's first sentence on its original lines, or undefined if it doesn't start with a sentence. */
function shortenComment(comment: string[]): string[] | undefined {
  const opening = RE_OPENING.exec(comment[0]!)
  const closing = opening && getClosingDelimiter(opening[1]!)
  const isOpenedAlone = opening?.[2] === ''
  const from = isOpenedAlone ? 1 : 0
  const textLines = comment.slice(from).map((line, i) => stripCommentSyntax(line, i + from === 0, closing))
  const end = textLines.findIndex(line => RE_NOT_PROSE.test(line))
  const firstSentence = findFirstSentence(end < 0 ? textLines : textLines.slice(0, end))
  if (firstSentence === undefined) return undefined
  const outputLines = comment.slice(from, from + firstSentence.lines)
  const last = outputLines.at(-1)!
  outputLines[outputLines.length - 1] =
    `${last.slice(0, last.indexOf(textLines[firstSentence.lines - 1]!) + firstSentence.length).trimEnd()}\u00A0…`
  if (!closing) return outputLines
  const gap = closing === '*/' || closing === '-->' ? ' ' : ''
  if (isOpenedAlone && outputLines.length > 1) return [comment[0]!, ...outputLines, comment.at(-1)!]
  const first = isOpenedAlone
    ? `${comment[0]!.trimEnd()}${gap}${outputLines[0]!.replace(/^\s*(?:\*\s)?/, '')}`
    : outputLines[0]!
  return [first, ...outputLines.slice(1)].map((line, i, all) =>
    i === all.length - 1 ? `${line}${gap}${closing}` : line,
  )
}

function stripCommentSyntax(line: string, isFirst: boolean, closing: string | null): string {
  if (!closing) return RE_LINE_COMMENT.exec(line)![2]!.trim()
  const inner = isFirst ? RE_OPENING.exec(line)![2]! : closing === '*/' ? line.replace(/^\s*\*(?!\/)\s?/, '') : line
  return inner.replace(closing, '').trim()
}

/** Returns the number of lines that the first sentence spans, and its length on the last one. */
function findFirstSentence(textLines: string[]): { lines: number; length: number } | undefined {
  const flat = textLines.join(' ')
  // Comments often continue in lowercase after a full stop.
  const cased = flat.slice(0, 1000).replace(/(?<=\p{L}{2}[.!?] )\p{Ll}/gu, letter => letter.toUpperCase().charAt(0))
  const sentence = splitSentences(cased, 'en').find(({ end }) => end >= MIN_SENTENCE_LENGTH)
  const isProse = /^["'`(]?\p{L}/u.test(flat) && /\p{L}{2,}\s+\p{L}{2,}/u.test(flat)
  if (!sentence || !isProse || /[:：]$/.test(flat.slice(0, sentence.end))) return undefined
  let before = 0
  for (const [i, line] of textLines.entries()) {
    if (sentence.end <= before + line.length) return { lines: i + 1, length: sentence.end - before }
    before += line.length + 1
  }
  return undefined
}
