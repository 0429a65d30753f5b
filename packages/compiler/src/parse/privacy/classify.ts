/**
 * The first step of reading an article or an included file: splits the source into public text and speaker notes, and
 * drops hidden content. Markers that need the section structure are applied to the parsed blocks, in `visibility.ts`.
 * The rules are in docs/guide/private-content.md.
 */
import type { Nodes } from 'mdast'
import type { DeckTool } from '../../model/article-meta.ts'
import type { DiagnosticCode } from '../../model/diagnostic-codes.ts'
import type { Leak } from '../../model/diagnostics.ts'
import type { LayoutRules } from '../../model/layout-rules.ts'
import type { PrivateIds } from '../dialects/dialect.ts'
import type { HiddenSpan, Span } from '../scanner/spans.ts'
import type { ExtractedNotes } from '../speaker-notes/extract-notes.ts'
import type { SourceWarning } from './check-comments.ts'
import type { SourceLayers } from './near-misses.ts'
import { CURRENT_RULES } from '../../model/layout-rules.ts'
import { createLineLookup } from '../../text/line-lookup.ts'
import { rewriteBlocks } from '../dialects/apply-dialect-rules.ts'
import { parseMarkdown } from '../markdown/parse.ts'
import { createCodeLookup, findCode } from '../scanner/find-code.ts'
import { findComments, findSubstitutions } from '../scanner/find-comments.ts'
import { findInlineComments } from '../scanner/scan-source.ts'
import { MASK, maskSpans, mergeSpans } from '../scanner/spans.ts'
import { findSplitComments } from '../scanner/table-comments.ts'
import { extractSpeakerNotes } from '../speaker-notes/extract-notes.ts'
import { checkComments } from './check-comments.ts'
import { markDeckComments } from './comments-as-speaker-notes.ts'
import {
  findHiddenDivs,
  findHiddenFences,
  findHiddenHeadings,
  findHiddenInlines,
  findKramdownBlocks,
} from './hidden-blocks.ts'
import { findHiddenElements } from './hidden-elements.ts'
import { removeHiddenLines } from './hidden-lines-in-other-formats.ts'
import { createHiddenLineTest, removeHiddenRanges } from './hidden-ranges.ts'
import { findNearMisses } from './near-misses.ts'
import { removeSpans } from './remove-spans.ts'
import { repairComments } from './repair-comments.ts'

export interface ClassifiedSource extends ExtractedNotes {
  /** Labels of the footnotes that hidden content, comments or notes refer to. */
  privateFootnotes: string[]
  /** The lines, from 0, that start inside an HTML comment. */
  commentLines: Set<number>
  /** The text before and after other tools' blocks became Markdown. Both have private content. */
  conversion: { before: string; after: string }
  /** Hidden text other than comments. Its macro definitions still apply. */
  hiddenText: string
  /** Lines count from 0. */
  nearMisses: Leak[]
  /** Lines count from 0. */
  warnings: { line: number; message: string; code: DiagnosticCode; isNotice?: boolean }[]
}

/**
 * Classifies Markdown. Line numbers are preserved.
 * @param source Markdown without its frontmatter
 * @param privateIds of the headings that are known to be private
 * @param isNote all of the text is a speaker note already
 * @param tool the presentation tool that the frontmatter suggests
 * @param rules those of a release, to read the text as it did
 */
export function classifySource(
  source: string,
  privateIds: PrivateIds,
  isNote = false,
  tool?: DeckTool,
  rules: LayoutRules = CURRENT_RULES,
): ClassifiedSource {
  const { text: visibleLines, removed } = removeHiddenLines(repairComments(source))
  const markdown = markDeckComments(rewriteBlocks(visibleLines, privateIds, rules), tool)
  const { spans, hiddenBlocks, htmlComments, layers, commentWarnings } = findHiddenSpans(markdown, rules)
  const withRanges = spans.length > 0 ? removeSpans(markdown, spans) : markdown
  const { text: visible, ...ranges } = removeHiddenRanges(withRanges)
  const outermost = mergeSpans(spans)
  const split: ExtractedNotes = isNote
    ? { text: visible, notes: [], doubtful: [], doubtfulCarets: [] }
    : extractSpeakerNotes(visible, createCodeLookup)
  const privateText = [
    removed,
    ranges.removed,
    ...[...outermost, ...htmlComments].map(({ start, end }) => markdown.slice(start, end)),
    ...split.notes.map(({ text }) => text),
  ].join('\n')
  const unclosed = outermost
    .filter(({ unclosed }) => unclosed)
    .map(({ start, unclosed }): SourceWarning => ({
      offset: start,
      message: `${unclosed} is never closed, so everything up to the next heading is hidden: add the closing marker`,
      code: 'unclosed-comment',
    }))
  const lineAt = createLineLookup(markdown)
  const isHiddenLine = createHiddenLineTest(withRanges)
  const publicWarnings = isNote ? [] : commentWarnings.filter(({ offset }) => !isHiddenLine(lineAt(offset)))

  const isNoteLine = createRemovedLineTest(visible, split.text)
  const nearMisses = isNote ? [] : findNearMisses(markdown, visibleLines, layers)
  const hiddenSources = mergeSpans(hiddenBlocks).map(({ start, end }) => markdown.slice(start, end))

  return {
    ...split,
    hiddenText: [removed, ranges.removed, ...hiddenSources].join('\n\n'),
    nearMisses: nearMisses.filter(({ line }) => !isHiddenLine(line) && !isNoteLine(line)),
    conversion: { before: visibleLines, after: markdown },
    commentLines: new Set(
      htmlComments.flatMap(({ start, end }) =>
        Array.from({ length: lineAt(end) - lineAt(start) }, (_, at) => lineAt(end) - at),
      ),
    ),
    privateFootnotes: [...privateText.matchAll(/\[\^([^[\]\s]+)\]/g)].map(([, label = '']) => label.toLowerCase()),
    warnings: [
      ...locateWarnings([...unclosed, ...publicWarnings], markdown),
      ...locateWarnings(ranges.warnings, withRanges),
    ],
  }
}

function createRemovedLineTest(before: string, after: string): (line: number) => boolean {
  const beforeLines = before.split('\n')
  const afterLines = after.split('\n')
  return line => /[^\s>]/.test(beforeLines[line] ?? '') && !/[^\s>]/.test(afterLines[line] ?? '')
}

function locateWarnings(warnings: SourceWarning[], text: string): ClassifiedSource['warnings'] {
  const lineAt = createLineLookup(text)
  return warnings.map(({ offset, ...rest }) => ({ line: lineAt(offset), ...rest }))
}

/** Dialects mark includes and tabs with comments. Inside another comment, one would end it and publish the rest. */
export function restoreCommentLines(rewritten: string, { text, commentLines }: ClassifiedSource): string {
  if (commentLines.size === 0) return rewritten
  const lines = text.split('\n')
  return rewritten
    .split('\n')
    .map((line, at) => (commentLines.has(at) && /<!--[\uFDD0-\uFDEF]/.test(line) ? (lines[at] ?? '') : line))
    .join('\n')
}

const FINDERS = [
  findSubstitutions,
  findHiddenElements,
  findHiddenDivs,
  findHiddenInlines,
  findHiddenHeadings,
  findKramdownBlocks,
]

interface FoundSpans {
  spans: HiddenSpan[]
  /** The spans that aren't comments. */
  hiddenBlocks: Span[]
  htmlComments: Span[]
  layers: SourceLayers
  commentWarnings: SourceWarning[]
}

function findHiddenSpans(text: string, rules = CURRENT_RULES): FoundSpans {
  const { blocks, inline } = findCode(text)
  const withInlineCode = maskSpans(text, blocks)
  const withoutCode = maskSpans(withInlineCode, inline)
  const comments = findComments(withoutCode, withInlineCode)
  const markup = maskSpans(withoutCode, [...comments.hidden, ...comments.html])
  const splitComments = findSplitComments(text, rules.hidesCommentsAcrossCells ? comments.html : [])

  const hiddenBlocks = [...findHiddenFences(text, blocks), ...FINDERS.flatMap(find => find(markup))]
  const spans = [...comments.hidden, ...findHiddenInHtmlComments(text, comments.html, splitComments), ...hiddenBlocks]
  const outsideBlocks = maskSpans(text, hiddenBlocks)

  return {
    spans,
    hiddenBlocks,
    htmlComments: comments.html,
    layers: {
      markup: maskSpans(markup, spans),
      unhidden: maskSpans(text, spans),
      codeBlocks: blocks,
      comments: [...comments.html, ...comments.hidden].filter(({ start }) => outsideBlocks[start] !== MASK),
    },
    commentWarnings: [...checkComments(text, comments), ...checkHiddenRows(text, splitComments)],
  }
}

const RE_DIRECTIVE = /^<!--\s*(slide:|note:|answer:|@include:|[\uFDD0-\uFDEF])/
const RE_COMPLETE_ROW = /^.*\|\s*\n/

/** GFM shows these rows, and their table may only be mentioning the delimiters. */
function checkHiddenRows(text: string, splitComments: Set<Span>): SourceWarning[] {
  const message =
    'this comment hides the table up to the next -->. Use slide: hide start to hide rows, or put <!-- in backticks to show it'

  return [...splitComments].flatMap(({ start, end }): SourceWarning[] => {
    const source = text.slice(start, end)
    const isAmbiguous = RE_COMPLETE_ROW.test(source) && !RE_DIRECTIVE.test(source) && isInlineComment(source)
    return isAmbiguous ? [{ offset: start, message, code: 'ambiguous-comment' }] : []
  })
}

/**
 * HTML comments stay in the text as long as the parser treats them as comments. It doesn't in alt text or link titles,
 * or if a comment starts in the middle of a line and continues past its paragraph or table cell.
 */
function findHiddenInHtmlComments(text: string, comments: Span[], splitComments: Set<Span>): HiddenSpan[] {
  return comments.flatMap((comment): HiddenSpan[] => {
    const { start, end } = comment
    const source = text.slice(start, end)
    const [opening = '', directive] = RE_DIRECTIVE.exec(source) ?? []
    const preceding = text.slice(Math.max(0, start - 500), start)
    const before = preceding.slice(preceding.lastIndexOf('\n') + 1)
    const isInAttribute = /!\[[^\]]*$|\]\([^\s)]+ +"[^"]*$/.test(before)
    const leavesParagraph = /[^\s>]/.test(before) && source.includes('\n') && !isInlineComment(source)
    const isText = isInAttribute || leavesParagraph || splitComments.has(comment)
    if (splitComments.has(comment) && directive === 'note:') return fitNoteInCell(source, comment)
    if (isText && directive === 'note:') {
      // The same note in a form that is extracted before parsing.
      return [
        { start, end: start + opening.length, replacement: '<aside class="notes">' },
        { start: end - 3, end, replacement: '</aside>' },
        ...findNestedSpans(text, start + opening.length, end - 3),
      ]
    }
    if (directive === 'note:' || directive === 'answer:') return findNestedSpans(text, start + opening.length, end - 3)
    if (directive === 'slide:' && /\b(?:title|question|break|end|story|recording)\b/i.test(source))
      return findInlineComments(text, start + opening.length, end - 3)
    return isText && !directive ? [comment] : []
  })
}

/** Puts a note on one line, since extracting it from several would end its table. */
function fitNoteInCell(note: string, { start, end }: Span): HiddenSpan[] {
  const visible = removeSpans(note, findNestedSpans(note, '<!--'.length, note.length - '-->'.length))
  const replacement = visible.replace(/\n[ \t>]*/g, ' ').replace(/(?<!\\)\|/g, '\\|')

  // A replacement goes on the last line of its span.
  return [
    { start, end: start + 1, replacement },
    { start: start + 1, end },
  ]
}

function findNestedSpans(text: string, from: number, to: number): HiddenSpan[] {
  const content = text.slice(from, to)
  return /[%{<]|:::/.test(content)
    ? findHiddenSpans(content).spans.map(span => ({ ...span, start: from + span.start, end: from + span.end }))
    : []
}

function isInlineComment(comment: string): boolean {
  const blocks: Nodes[] = parseMarkdown(`text ${comment}`).children
  return blocks.length === 1 && blocks[0]?.type === 'paragraph'
}
