/** A comment ends at its first `-->`, so the one that its author meant as the end is left over in the public text. */
import type { CodeSpans } from '../scanner/find-code.ts'
import { createSearch, MASK, maskSpans, RE_NEXT_HEADING } from '../scanner/spans.ts'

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
/** A table about syntax can have the delimiter alone in a cell. */
const RE_LONE_OPENING = /<!--[ \t]*\|/y
/** A comment that a stray backtick turns into code: it has words and a backtick, and ends in the same line. */
const RE_SWALLOWED_OPENING = /<!--(?![ \t]*(?:\w+:[ \t]*)?`)[^`\n>]{1,500}`[^\n<]{0,500}-->/y

function matchesAt(pattern: RegExp, text: string, offset: number): boolean {
  pattern.lastIndex = offset
  return pattern.test(text)
}

function readComment(source: string, start: number, end: number): Comment {
  const text = source.slice(start, end)
  const hasOpenFence = (text.match(RE_FENCE)?.length ?? 0) % 2 === 1
  const isMultiline = text.includes('\n')
  const isBlock = isMultiline || (matchesAt(RE_LINE_START, source, start) && !matchesAt(RE_DIRECTIVE, source, start))
  const isCut = hasOpenFence || (isBlock && !matchesAt(RE_LINE_END, source, end))

  return { start, end, isMultiline, hasOpenFence, isCut }
}

/**
 * Finds the arrows that follow a comment, and end a line of text or are in its paragraph. Any of them may still be hidden
 * in another way.
 */
export function findStrayArrows(source: string, code: CodeSpans): StrayArrow[] {
  const withoutBlocks = maskSpans(source, code.blocks)
  const withoutCode = maskSpans(withoutBlocks, code.inline)
  const findHeading = createSearch(withoutCode, RE_NEXT_HEADING)
  const findCellEnd = createSearch(withoutCode, RE_CELL_END)
  const findParagraphEnd = createSearch(withoutCode, RE_PARAGRAPH_END)
  const arrows: StrayArrow[] = []
  const open: number[] = []
  let previous: Comment | undefined
  let cut: Comment | undefined

  function isOpening(offset: number): boolean {
    if (source[offset - 1] === '\\' || withoutBlocks[offset] === MASK) return false
    return withoutCode[offset] !== MASK || matchesAt(RE_SWALLOWED_OPENING, source, offset)
  }

  function closeComment(start: number, offset: number): void {
    // Only an innermost comment is read, which keeps the time linear.
    if (previous && previous.start > start) return

    previous = readComment(source, start, offset + '-->'.length)
    if (previous.isCut) cut = previous
    if (/[\n|`]/.test(source.slice(start, offset)) && !matchesAt(RE_LONE_OPENING, source, start))
      arrows.push({ offset, opening: start, isPaired: true, message: MESSAGES.split })
  }

  /** Arrows also end lines of Prolog, fill table cells and point at things, so those need more evidence. */
  function findOwner(offset: number): Comment | undefined {
    const end = offset + '-->'.length
    if (withoutBlocks[offset] === MASK)
      return cut?.isMultiline || matchesAt(RE_LINE_START, source, offset) ? cut : undefined
    if (withoutCode[offset] === MASK) return undefined
    if (cut || !previous) return cut

    // Before the end of a cell or an element, it needs a comment in the same cell or line.
    if (!matchesAt(RE_LINE_END, source, end))
      return offset < (findCellEnd(previous.end)?.start ?? Infinity) ? previous : undefined

    const isInSameSection = offset < (findHeading(previous.end)?.start ?? Infinity)
    const mayBeCut = previous.isMultiline && !matchesAt(RE_LINE_START, source, previous.end - '-->'.length)
    return isInSameSection || mayBeCut || matchesAt(RE_LINE_START, source, offset) ? previous : undefined
  }

  /** A directive has no arrow of its own, and a comment on lines of its own is in no paragraph. */
  function isInParagraphOf({ start, end }: Comment, offset: number): boolean {
    const isBlock = matchesAt(RE_LINE_START, source, start) && matchesAt(RE_LINE_END, source, end)
    if (isBlock || matchesAt(RE_DIRECTIVE, source, start) || withoutCode[offset] === MASK) return false

    return matchesAt(RE_WHOLE_ARROW, source, offset) && offset < (findParagraphEnd(end)?.start ?? Infinity)
  }

  for (const { 0: delimiter, index: offset } of source.matchAll(RE_DELIMITER)) {
    if (delimiter !== '-->') {
      if (isOpening(offset)) open.push(offset)
    } else if (open.length > 0) {
      closeComment(open.pop()!, offset)
    } else if (matchesAt(RE_TEXT_END, source, offset + delimiter.length)) {
      const owner = findOwner(offset)
      if (!owner) continue

      const message = owner.hasOpenFence ? MESSAGES.diagram : MESSAGES.text
      arrows.push({ offset, opening: owner.start, isPaired: false, message })
      previous = cut = undefined
    } else if (previous && isInParagraphOf(previous, offset)) {
      arrows.push({ offset, opening: previous.start, isPaired: false, isInline: true, message: MESSAGES.text })
    }
  }

  // One arrow stands for its comment: the one that ends a line, or else the last.
  const lastArrows = new Map(arrows.map(arrow => [arrow.opening, arrow]))
  return arrows.filter(arrow => !arrow.isInline || lastArrows.get(arrow.opening) === arrow)
}

/** Finds a `-->` of published text that has no opener in it: the first that ends a line, or else the first. */
export function findUnopenedArrow(text: string): { offset: number; isInline: boolean } | undefined {
  if (!text.includes('-->')) return undefined
  const arrows: { offset: number; isInline: boolean }[] = []
  let isOpen = false

  for (const { 0: delimiter, index: offset } of text.matchAll(/<!--|-->/g)) {
    if (delimiter === '-->' && !isOpen)
      arrows.push({ offset, isInline: !matchesAt(RE_LINE_END, text, offset + delimiter.length) })
    isOpen = delimiter === '<!--'
  }
  return arrows.find(({ isInline }) => !isInline) ?? arrows[0]
}
