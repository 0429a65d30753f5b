/** Finds the `<!-- script: … -->` comments in the source of an outline or an article. */
import type { ArticleMeta } from '../../model/article-meta.ts'
import type { Span } from '../scanner/spans.ts'
import { SCRIPT_LABEL } from '../../model/scripts.ts'
import { applyEdits } from '../../text/apply-edits.ts'
import { createLineLookup } from '../../text/line-lookup.ts'
import { maskCode } from '../scanner/find-code.ts'
import { scanSource } from '../scanner/scan-source.ts'
import { maskSpans } from '../scanner/spans.ts'

/** `start` and `end` are offsets, and include the delimiters. */
export interface ScriptComment extends Span {
  /** 1-based. */
  line: number
  lastLine: number
  /** What follows `script:`, with any private text in it. */
  content: string
  /** The picture that `script for ID:` names. */
  pictureId?: string
}

const RE_OPENING = /<!--\s*script:/y
/** In an outline, `script for ID:` is a private comment. */
export const RE_ARTICLE_OPENING = /<!--\s*script(?: for ([\w./-]+))?:/y
/** Such as `Script:`, or `script :` with French spacing. */
const RE_MISSPELLED_SCRIPT = /<!--\s*(?!script(?: for [\w./-]+)?:)(?:[Ss]cript|SCRIPT)(?: for [^:>\n]+|\s*):/
/** It captures an arrow that has text after it on its line. */
const RE_DELIMITER = /<!--|(-->)(?=[ \t]*(?!<!--)\S)|-->/g
const RE_BLANK_LINE = /\n[ \t]*\n/
const NOTE_OPENING = `<!-- note: ${SCRIPT_LABEL}`
const RE_NOTE_OPENING = new RegExp(NOTE_OPENING, 'y')

/** Maps each comment's start to its end. As in a note, comments nest, and an arrow within a line doesn't end one. */
function mapCommentEnds(text: string, opening: RegExp): Map<number, number> {
  const ends = new Map<number, number>()
  const open: number[] = []
  /** The comment whose arrow is followed by text in this paragraph, so that a spare arrow may be its real end. */
  let interrupted: number | undefined
  let previous = 0

  for (const { 0: delimiter, 1: arrowInLine, index } of text.matchAll(RE_DELIMITER)) {
    if (RE_BLANK_LINE.test(text.slice(previous, index))) interrupted = undefined
    previous = index
    if (delimiter === '<!--') {
      opening.lastIndex = index
      if (opening.test(text)) interrupted = undefined
      open.push(index)
      continue
    }

    const start = open.pop() ?? interrupted
    if (start === undefined) continue

    ends.set(start, index + '-->'.length)
    if (interrupted === undefined || start <= interrupted) interrupted = arrowInLine ? start : undefined
  }
  return ends
}

/** Lists the closed `script:` comments outside code and other comments, with or without the flag, even on hidden slides. */
export function findScripts(text: string, opening = RE_OPENING): ScriptComment[] {
  return /<!--\s*script/.test(text) ? findComments(text, opening) : []
}

function findComments(text: string, opening: RegExp): ScriptComment[] {
  const { code, comments } = scanSource(text)
  const ends = mapCommentEnds(maskSpans(text, code.blocks), opening)
  const getLine = createLineLookup(text)
  // The scanner takes a comment that contains another for an unclosed one.
  const starts = [...comments.html, ...comments.unclosed].map(({ start }) => start).sort((a, b) => a - b)

  let outerEnd = 0
  return starts.flatMap(start => {
    const end = ends.get(start)
    if (end === undefined || start < outerEnd) return []

    outerEnd = end
    opening.lastIndex = start
    const match = opening.exec(text)
    if (!match) return []

    const content = text.slice(opening.lastIndex, end - '-->'.length)
    return { start, end, line: getLine(start) + 1, lastLine: getLine(end - 1) + 1, content, pictureId: match[1] }
  })
}

/** Rewrites each script as a labelled `note:`, so that every rule for private notes applies to it. Keeps line numbers. */
export function convertScriptsToNotes(text: string, opening = RE_OPENING): string {
  const matches = [...text.matchAll(new RegExp(opening.source, 'g'))]
  if (matches.length === 0) return text

  // Usually every match is a script. Checking that in the result saves a parse, because later passes read it too.
  // The count would be wrong if the author wrote the label, or if labelling moved a line break.
  const canCheckResult = !text.includes(NOTE_OPENING) && matches.every(([match]) => !match.includes('\n'))
  if (canCheckResult) {
    const candidates = matches.map(match => ({ start: match.index, pictureId: match[1] }))
    const converted = labelScripts(text, candidates)
    if (findComments(converted, RE_NOTE_OPENING).length === candidates.length) return converted
  }

  return labelScripts(text, findScripts(text, opening))
}

function labelScripts(text: string, scripts: Pick<ScriptComment, 'start' | 'pictureId'>[]): string {
  const edits = scripts.map(({ start, pictureId }) => ({
    start,
    end: text.indexOf(':', start) + 1,
    replacement: `${NOTE_OPENING}${pictureId ? `=${pictureId}` : ''} `,
  }))
  return applyEdits(text, edits)
}

/** Converts an article's scripts if it has `script: true`. Otherwise they are as private as any other comment. */
export function convertArticleScripts(text: string, { hasScripts }: ArticleMeta): string {
  return hasScripts ? convertScriptsToNotes(text, RE_ARTICLE_OPENING) : text
}

/** Finds the first comment that looks like a script, but isn't a speaker note. */
export function findIgnoredScript(text: string, hasScripts = false, opening = RE_OPENING) {
  if (!hasScripts) {
    const [script] = findScripts(text, opening)
    const message =
      'this script: comment is private, so no output has it. To make all of them speaker notes, add "script: true" to the front matter'
    return script && { line: script.line, message }
  }

  // Finding code parses the text.
  if (!RE_MISSPELLED_SCRIPT.test(text)) return undefined

  const offset = maskCode(text).search(RE_MISSPELLED_SCRIPT)
  const message =
    'this comment is private, so no output has it. To make it a speaker note, start it with exactly "script:"'
  return offset < 0 ? undefined : { line: createLineLookup(text)(offset) + 1, message }
}
