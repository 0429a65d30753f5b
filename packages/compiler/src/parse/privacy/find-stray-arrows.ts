/** A comment ends at its first `-->`, so the one that its author meant as the end is left over in the public text. */
import type { CodeSpans } from '../scanner/find-code.ts'
import { createSearch, MASK, maskSpans, matchesAt, RE_NEXT_HEADING } from '../scanner/spans.ts'

export interface StrayArrow {
  offset: number
  /** The offset of the comment that it was meant to end. */
  opening: number
  /** No other arrow ends that comment, so this one is public only if Markdown doesn't read the comment as one. */
  isPaired: boolean
  /** Text follows it on its line. */
  isInline?: boolean
  message: string
}

interface Comment {
  start: number
  end: number
  isMultiline: boolean
  hasOpenFence: boolean
  /** Its shape suggests that it ends too early, so an arrow at any distance may belong to it. */
  isCut: boolean
}

/** The source, and searches in its text outside code. */
interface Source {
  text: string
  withoutBlocks: string
  withoutCode: string
  findHeading: Search
  findCellEnd: Search
  findParagraphEnd: Search
}

type Search = ReturnType<typeof createSearch>

const ARROW = '-->'
const RANGE = '<!-- slide: hide start --> and <!-- slide: hide end -->'
const CUT_COMMENT = 'the comment above ends at an earlier arrow, so the text up to this --> is public'
const MESSAGES = {
  diagram: `${CUT_COMMENT}. To hide a diagram or code, put it between ${RANGE}`,
  text: `${CUT_COMMENT}. Write that arrow as --&gt;, or put the text between ${RANGE}`,
  split:
    'Markdown doesn’t read the comment that ends here as one, so its text is public. ' +
    'Keep it on one line and in one table cell, without backticks, or move it out of the table',
}

/** Autocorrection turns `--` into a dash. */
const RE_DELIMITER = /<!(?:--|[–—])|(?<!\\)-->/g
const RE_PLAIN_DELIMITER = /<!--|-->/g
const RE_DIRECTIVE = /<!--\s*slide:/y
const RE_FENCE = /^[ \t>]*(?:<!--[ \t]*)?(?:`{3}|~{3})/gm
const RE_LINE_END = /[ \t]*$/my
/** The end of a table cell, an element or emphasis. */
const RE_TEXT_END = /[ \t]*(?:$|[|<\\]|[*_]+[ \t]*$)/my
/** A blank line, a table cell, or a line that starts another block. */
const RE_PARAGRAPH_END = /\||\n[ \t>]*(?:[\n<#]|[-*+] |\d+[.)] |`{3}|~{3})/
/** Not a part of `<-->` or `-->>`. */
const RE_WHOLE_ARROW = /(?<![<-])-->(?!>)/y
const RE_CELL_END = /[|\n]/
const RE_LINE_START = /(?<=^[ \t>]{0,80})/my
const RE_CELL_OR_CODE_BOUNDARY = /[\n|`]/
/** A table about syntax can have the delimiter alone in a cell. */
const RE_LONE_OPENING = /<!--[ \t]*\|/y
/** A comment that a stray backtick turns into code: it has words and a backtick, and ends in the same line. */
const RE_SWALLOWED_OPENING = /<!--(?![ \t]*(?:\w+:[ \t]*)?`)[^`\n>]{1,500}`[^\n<]{0,500}-->/y

/**
 * Finds the arrows that follow a comment, and end a line of text or are in its paragraph. Any of them may still be hidden
 * in another way.
 */
export function findStrayArrows(text: string, code: CodeSpans): StrayArrow[] {
  const source = createSource(text, code)
  const arrows: StrayArrow[] = []
  const open: number[] = []
  let previous: Comment | undefined
  let cut: Comment | undefined

  function closeComment(start: number, offset: number): void {
    // Only an innermost comment is read, which keeps the time linear.
    if (previous && previous.start > start) return

    previous = readComment(text, start, offset + ARROW.length)
    if (previous.isCut) cut = previous
    if (mayBeSplit(text, start, offset))
      arrows.push({ offset, opening: start, isPaired: true, message: MESSAGES.split })
  }

  function addFinalArrow(offset: number): void {
    const owner = findOwner(source, offset, previous, cut)
    if (!owner) return

    const message = owner.hasOpenFence ? MESSAGES.diagram : MESSAGES.text
    arrows.push({ offset, opening: owner.start, isPaired: false, message })
    // This arrow is the comment's intended end, so later ones don't belong to it.
    previous = undefined
    cut = undefined
  }

  for (const { 0: delimiter, index: offset } of text.matchAll(RE_DELIMITER)) {
    if (delimiter !== ARROW) {
      if (isOpening(source, offset)) open.push(offset)
      continue
    }

    const start = open.pop()
    if (start !== undefined) closeComment(start, offset)
    else if (matchesAt(RE_TEXT_END, text, offset + ARROW.length)) addFinalArrow(offset)
    else if (previous && isInParagraphOf(source, previous, offset))
      arrows.push({ offset, opening: previous.start, isPaired: false, isInline: true, message: MESSAGES.text })
  }

  // One arrow stands for its comment: the one that ends a line, or else the last.
  const lastArrows = new Map(arrows.map(arrow => [arrow.opening, arrow]))
  return arrows.filter(arrow => !arrow.isInline || lastArrows.get(arrow.opening) === arrow)
}

/** Finds a `-->` of published text that has no opener in it: the first that ends a line, or else the first. */
export function findUnopenedArrow(text: string): { offset: number; isInline: boolean } | undefined {
  if (!text.includes(ARROW)) return undefined
  const arrows: { offset: number; isInline: boolean }[] = []
  let isOpen = false

  for (const { 0: delimiter, index: offset } of text.matchAll(RE_PLAIN_DELIMITER)) {
    if (delimiter === ARROW && !isOpen)
      arrows.push({ offset, isInline: !matchesAt(RE_LINE_END, text, offset + ARROW.length) })
    isOpen = delimiter !== ARROW
  }
  return arrows.find(({ isInline }) => !isInline) ?? arrows[0]
}

function createSource(text: string, code: CodeSpans): Source {
  const withoutBlocks = maskSpans(text, code.blocks)
  const withoutCode = maskSpans(withoutBlocks, code.inline)

  return {
    text,
    withoutBlocks,
    withoutCode,
    findHeading: createSearch(withoutCode, RE_NEXT_HEADING),
    findCellEnd: createSearch(withoutCode, RE_CELL_END),
    findParagraphEnd: createSearch(withoutCode, RE_PARAGRAPH_END),
  }
}

function isOpening({ text, withoutBlocks, withoutCode }: Source, offset: number): boolean {
  if (text[offset - 1] === '\\') return false
  if (withoutBlocks[offset] === MASK) return false

  const isInCodeSpan = withoutCode[offset] === MASK
  return !isInCodeSpan || matchesAt(RE_SWALLOWED_OPENING, text, offset)
}

function readComment(text: string, start: number, end: number): Comment {
  const comment = text.slice(start, end)
  const fenceCount = comment.match(RE_FENCE)?.length ?? 0
  const hasOpenFence = fenceCount % 2 === 1
  const isMultiline = comment.includes('\n')

  // A comment that starts a line or spans several usually ends a line too. Text often follows a one-line directive.
  const startsBlock = matchesAt(RE_LINE_START, text, start) && !matchesAt(RE_DIRECTIVE, text, start)
  const endsMidLine = (isMultiline || startsBlock) && !matchesAt(RE_LINE_END, text, end)

  return { start, end, isMultiline, hasOpenFence, isCut: hasOpenFence || endsMidLine }
}

/** Whether a table or a code span may separate a comment's delimiters. */
function mayBeSplit(text: string, start: number, arrow: number): boolean {
  return RE_CELL_OR_CODE_BOUNDARY.test(text.slice(start, arrow)) && !matchesAt(RE_LONE_OPENING, text, start)
}

/** Finds the comment of an arrow that ends a text: the last one, or the last one that looks cut. */
function findOwner(source: Source, offset: number, previous?: Comment, cut?: Comment): Comment | undefined {
  // Arrows also end lines of Prolog, so one in a code block needs more evidence.
  if (source.withoutBlocks[offset] === MASK) {
    const isLikely = cut?.isMultiline || matchesAt(RE_LINE_START, source.text, offset)
    return isLikely ? cut : undefined
  }
  if (source.withoutCode[offset] === MASK) return undefined
  if (cut) return cut

  return previous && isInReachOf(source, previous, offset) ? previous : undefined
}

/** Whether an arrow may belong to a comment that looks whole. Arrows also fill table cells, and point at things. */
function isInReachOf({ text, findCellEnd, findHeading }: Source, comment: Comment, offset: number): boolean {
  // Before the end of a cell or an element, it needs a comment in the same cell or line.
  const endsLine = matchesAt(RE_LINE_END, text, offset + ARROW.length)
  if (!endsLine) return isBeforeNext(findCellEnd, comment, offset)

  if (isBeforeNext(findHeading, comment, offset)) return true

  // In a later section, it needs its own line, or a long comment whose arrow doesn't have one.
  if (matchesAt(RE_LINE_START, text, offset)) return true
  return comment.isMultiline && !matchesAt(RE_LINE_START, text, comment.end - ARROW.length)
}

function isInParagraphOf({ text, withoutCode, findParagraphEnd }: Source, comment: Comment, offset: number): boolean {
  // A comment on lines of its own is in no paragraph, and a directive has no arrow of its own.
  const hasOwnLines = matchesAt(RE_LINE_START, text, comment.start) && matchesAt(RE_LINE_END, text, comment.end)
  if (hasOwnLines || matchesAt(RE_DIRECTIVE, text, comment.start)) return false
  if (withoutCode[offset] === MASK || !matchesAt(RE_WHOLE_ARROW, text, offset)) return false

  return isBeforeNext(findParagraphEnd, comment, offset)
}

/** Whether an offset comes before the first match that follows a comment. */
function isBeforeNext(search: Search, comment: Comment, offset: number): boolean {
  return offset < (search(comment.end)?.start ?? Infinity)
}
