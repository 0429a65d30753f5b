/** Removes comments, and the elements and blocks that an attribute hides. */
import type { HiddenSpan, Span } from '../scanner/spans.ts'
import type { PrivacyContext, SourceWarning } from './context.ts'
import type { SourceLayers } from './near-misses.ts'
import { isLeak, isWrongResult } from '../../model/blocking-codes.ts'
import { SENTINEL_RANGE } from '../../model/sentinel-characters.ts'
import { createLineLookup } from '../../text/line-lookup.ts'
import { parseDirective } from '../directives/parse-directive.ts'
import { parseMarkdown } from '../markdown/parse.ts'
import { hasCommentOpening } from '../scanner/find-comments.ts'
import { findInlineComments, scanSource } from '../scanner/scan-source.ts'
import { MASK, maskSpans, mergeSpans, RE_LINE_CONTENT, readSpan } from '../scanner/spans.ts'
import { findSplitComments, RE_PIPE } from '../scanner/table-comments.ts'
import { checkComments, checkUnclosedSpans } from './check-comments.ts'
import { checkStrayMarkers } from './check-stray-markers.ts'
import { addWarnings } from './context.ts'
import { findHiddenFences, MARKDOWN_FINDERS } from './hidden-blocks.ts'
import { findHiddenElements } from './hidden-elements.ts'
import { createHiddenLineTest } from './hidden-ranges.ts'
import { findNearMisses } from './near-misses.ts'
import { removeSpans } from './remove-spans.ts'

const FINDERS = [findHiddenElements, ...MARKDOWN_FINDERS]

interface FoundSpans {
  spans: HiddenSpan[]
  /** The spans that aren't comments. */
  hiddenBlocks: Span[]
  htmlComments: Span[]
  layers: SourceLayers
  commentWarnings: SourceWarning[]
}

export function removeHiddenSpans(text: string, context: PrivacyContext): string {
  const { findings, hidden } = context
  const { spans, hiddenBlocks, htmlComments, layers, commentWarnings } = findHiddenSpans(text, context.dialects)
  const remaining = spans.length > 0 ? removeSpans(text, spans) : text
  const outermost = mergeSpans(spans)
  const lineAt = createLineLookup(text)

  hidden.blocks = mergeSpans(hiddenBlocks).map(span => readSpan(text, span))
  hidden.comments = [...outermost, ...htmlComments].map(span => readSpan(text, span))
  for (const { start, end } of htmlComments) {
    for (let line = lineAt(end); line > lineAt(start); line--) findings.commentLines.add(line)
  }

  addWarnings(checkUnclosedSpans(outermost), text, context)
  if (context.isNote) return remaining

  // These matter only in public text.
  const isHiddenLine = createHiddenLineTest(remaining)
  const publicWarnings = commentWarnings.filter(({ offset }) => !isHiddenLine(lineAt(offset)))
  const nearMisses = findNearMisses(text, findings.conversion.before, layers)
  addWarnings(publicWarnings, text, context)
  findings.nearMisses = nearMisses.filter(({ line }) => !isHiddenLine(line))

  return remaining
}

function findHiddenSpans(text: string, dialects?: PrivacyContext['dialects']): FoundSpans {
  const { code, comments, withoutCode } = scanSource(text)
  const markup = maskSpans(withoutCode, [...comments.hidden, ...comments.html])
  const splitComments = findSplitComments(text, comments.html)

  const hiddenBlocks = [...findHiddenFences(text, code.blocks), ...FINDERS.flatMap(find => find(markup))]
  const inHtmlComments = comments.html.flatMap(comment =>
    findHiddenInComment(text, comment, splitComments.has(comment)),
  )
  const spans = [...comments.hidden, ...inHtmlComments, ...hiddenBlocks]
  const outsideBlocks = maskSpans(text, hiddenBlocks)

  const strayMarkers = checkStrayMarkers(withoutCode, mergeSpans(spans), dialects)
  const warnings = [...checkComments(text, comments), ...checkHiddenRows(text, splitComments)]

  return {
    spans,
    hiddenBlocks,
    htmlComments: comments.html,
    layers: {
      markup: maskSpans(markup, spans),
      unhidden: maskSpans(text, spans),
      codeBlocks: code.blocks,
      comments: [...comments.html, ...comments.hidden].filter(({ start }) => outsideBlocks[start] !== MASK),
    },
    commentWarnings: keepMostSevere([...warnings, ...strayMarkers]),
  }
}

/** A marker gets one diagnostic: an error if there is one, or else the first. */
function keepMostSevere(warnings: SourceWarning[]): SourceWarning[] {
  const byOffset = Map.groupBy(warnings, ({ offset }) => offset)
  return [...byOffset.values()].map(group => group.find(isLeak) ?? group.find(isWrongResult) ?? group[0]!)
}

const RE_DIRECTIVE = new RegExp(`^<!--\\s*(slide:|note:|answer:|@include:|[${SENTINEL_RANGE}])`)
/** The directives whose value is published as text. */
const RE_TEXT_OPTION = /\b(?:title|question|credit|break|end|story|recording)\b/i
/** A link definition that leads nowhere is a comment. */
const RE_COMMENT_URL = /^(?:#|$)/
const RE_COMPLETE_ROW = /^.*\|\s*\n/
/** These match the start of a line, up to a comment. */
const RE_OPEN_ALT_TEXT = /!\[[^\]]*$/
const RE_OPEN_LINK_TITLE = /\]\([^\s)]+ +"[^"]*$/
const MAX_LOOKBEHIND = 500
const RE_LINE_BREAK = /\n[ \t>]*/g
/** Every hidden element, attribute list and fenced div has one of these. */
const RE_MARKUP = /[{<]|:::/

/** GFM shows these rows, and their table may only be mentioning the delimiters. */
function checkHiddenRows(text: string, splitComments: Set<Span>): SourceWarning[] {
  const message =
    'this comment hides the table up to the next -->. Use slide: hide start to hide rows, or put <!-- in backticks to show it'

  return [...splitComments].flatMap((comment): SourceWarning[] => {
    const source = readSpan(text, comment)
    const isAmbiguous = RE_COMPLETE_ROW.test(source) && !RE_DIRECTIVE.test(source) && isInlineComment(source)
    return isAmbiguous ? [{ offset: comment.start, message, code: 'ambiguous-comment' }] : []
  })
}

/** An HTML comment stays in the text as long as the parser reads it as one, but a directive can hide text itself. */
function findHiddenInComment(text: string, comment: Span, isSplit: boolean): HiddenSpan[] {
  const source = readSpan(text, comment)
  const [opening = '', directive] = RE_DIRECTIVE.exec(source) ?? []
  const content = { start: comment.start + opening.length, end: comment.end - '-->'.length }

  switch (directive) {
    case undefined:
      return isSplit || isReadAsText(text, comment) ? [{ ...comment, marker: '<!--' }] : []
    case 'note:':
      return isSplit ? fitNoteInCell(source, comment) : findHiddenInNote(text, comment, content)
    case 'answer:':
      return findNestedSpans(text, content)
    case 'slide:':
      return findHiddenInOptions(text, content)
    default:
      return []
  }
}

function findHiddenInNote(text: string, comment: Span, content: Span): HiddenSpan[] {
  const nested = findNestedSpans(text, content)
  if (!isReadAsText(text, comment)) return nested

  // The same note in a form that is extracted before parsing.
  return [
    { start: comment.start, end: content.start, replacement: '<aside class="notes">' },
    { start: content.end, end: comment.end, replacement: '</aside>' },
    ...nested,
  ]
}

function findHiddenInOptions(text: string, content: Span): HiddenSpan[] {
  const options = readSpan(text, content)
  // A credit hides all that a caption would.
  if (parseDirective(options).directive.config.credit)
    return [...findNestedSpans(text, content), ...findCommentDefinitions(text, content)]

  return RE_TEXT_OPTION.test(options) ? findInlineComments(text, content.start, content.end) : []
}

/** Markdown never shows a definition such as `[todo]: # (…)`, but a credit is plain text. */
function findCommentDefinitions(text: string, outer: Span): Span[] {
  return parseMarkdown(readSpan(text, outer)).children.flatMap(node => {
    if (node.type !== 'definition' || !RE_COMMENT_URL.test(node.url)) return []

    const { start, end } = node.position!
    return { start: outer.start + start.offset!, end: outer.start + end.offset! }
  })
}

/** Whether the parser would publish a comment, instead of reading it as HTML. */
function isReadAsText(text: string, comment: Span): boolean {
  const preceding = text.slice(Math.max(0, comment.start - MAX_LOOKBEHIND), comment.start)
  const before = preceding.slice(preceding.lastIndexOf('\n') + 1)
  if (RE_OPEN_ALT_TEXT.test(before) || RE_OPEN_LINK_TITLE.test(before)) return true

  // A comment that starts in a paragraph must end in it.
  const source = readSpan(text, comment)
  const startsInParagraph = RE_LINE_CONTENT.test(before)
  return startsInParagraph && source.includes('\n') && !isInlineComment(source)
}

/** Puts a note on one line, since extracting it from several would end its table. */
function fitNoteInCell(note: string, { start, end }: Span): HiddenSpan[] {
  const content = { start: '<!--'.length, end: note.length - '-->'.length }
  const visible = removeSpans(note, findNestedSpans(note, content))
  const replacement = visible.replace(RE_LINE_BREAK, ' ').replace(RE_PIPE, '\\|')

  // A replacement goes on the last line of its span.
  return [
    { start, end: start + 1, replacement },
    { start: start + 1, end },
  ]
}

function findNestedSpans(text: string, outer: Span): HiddenSpan[] {
  const content = readSpan(text, outer)
  // The search parses the text, and most notes hide nothing.
  if (!RE_MARKUP.test(content) && !hasCommentOpening(content)) return []

  const { spans } = findHiddenSpans(content)
  return spans.map(span => ({ ...span, start: outer.start + span.start, end: outer.start + span.end }))
}

function isInlineComment(comment: string): boolean {
  const blocks = parseMarkdown(`text ${comment}`).children
  return blocks.length === 1 && blocks[0]?.type === 'paragraph'
}
