/** Finds the `<!-- script: … -->` comments in an outline's source, and the flag that makes them speaker notes. */
import type { Span } from '../parse/scanner/spans.ts'
import { SCRIPT_LABEL } from '../model/scripts.ts'
import { scanSource } from '../parse/scanner/scan-source.ts'
import { maskSpans } from '../parse/scanner/spans.ts'
import { applyEdits } from '../text/apply-edits.ts'
import { createLineLookup } from '../text/line-lookup.ts'
import { readKey } from './frontmatter-keys.ts'

/** `start` and `end` are offsets, and include the delimiters. */
export interface ScriptComment extends Span {
  /** 1-based. */
  line: number
  lastLine: number
  /** What follows `script:`, with any private text in it. */
  content: string
}

const KEYWORD = 'script:'
const RE_OPENING = /<!--\s*script:/y
/** It captures an arrow that has text after it on its line. */
const RE_DELIMITER = /<!--|(-->)(?=[ \t]*(?!<!--)\S)|-->/g
const RE_BLANK_LINE = /\n[ \t]*\n/

/** Whether the front matter has `script: true`. Without it, a `script:` comment is as private as any other. */
export function hasScriptFlag(text: string): boolean {
  return readKey(text.split('\n'), 'script')?.value.toLowerCase() === 'true'
}

/** Maps each comment's start to its end. As in a note, comments nest, and an arrow within a line doesn't end one. */
function mapCommentEnds(text: string): Map<number, number> {
  const ends = new Map<number, number>()
  const open: number[] = []
  /** The comment whose arrow is followed by text in this paragraph, so that a spare arrow may be its real end. */
  let interrupted: number | undefined
  let previous = 0

  for (const { 0: delimiter, 1: arrowInLine, index } of text.matchAll(RE_DELIMITER)) {
    if (RE_BLANK_LINE.test(text.slice(previous, index))) interrupted = undefined
    previous = index
    if (delimiter === '<!--') {
      RE_OPENING.lastIndex = index
      if (RE_OPENING.test(text)) interrupted = undefined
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
export function findScripts(text: string): ScriptComment[] {
  if (!text.includes(KEYWORD)) return []

  const { code, comments } = scanSource(text)
  const ends = mapCommentEnds(maskSpans(text, code.blocks))
  const getLine = createLineLookup(text)
  // The scanner takes a comment that contains another for an unclosed one.
  const starts = [...comments.html, ...comments.unclosed].map(({ start }) => start).sort((a, b) => a - b)

  let outerEnd = 0
  return starts.flatMap(start => {
    const end = ends.get(start)
    if (end === undefined || start < outerEnd) return []

    outerEnd = end
    RE_OPENING.lastIndex = start
    if (!RE_OPENING.test(text)) return []

    const content = text.slice(RE_OPENING.lastIndex, end - '-->'.length)
    return { start, end, line: getLine(start) + 1, lastLine: getLine(end - 1) + 1, content }
  })
}

/** Rewrites each script as a labelled `note:`, so that every rule for private notes applies to it. Keeps line numbers. */
export function convertScriptsToNotes(text: string): string {
  const edits = findScripts(text).map(({ start }) => ({
    start,
    end: text.indexOf(KEYWORD, start) + KEYWORD.length,
    replacement: `<!-- note: ${SCRIPT_LABEL} `,
  }))
  return applyEdits(text, edits)
}
