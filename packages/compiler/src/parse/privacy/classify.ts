/**
 * The first step of reading an article or an included file: splits the source into public text and speaker notes, and
 * drops hidden content. Markers that need the section structure are applied to the parsed blocks, in `visibility.ts`.
 * The rules are in docs/guide/private-content.md.
 */
import type { BodyContext } from '../context.ts'
import type { ClassifyOptions, Findings, PrivacyContext } from './context.ts'
import { SENTINEL_RANGE } from '../../model/sentinel-characters.ts'
import { rewriteBlocks } from '../dialects/apply-dialect-rules.ts'
import { RE_LINE_CONTENT } from '../scanner/spans.ts'
import { checkNotes } from '../speaker-notes/check-notes.ts'
import { extractSpeakerNotes } from '../speaker-notes/extract-notes.ts'
import { markDeckComments } from './comments-as-speaker-notes.ts'
import { addWarnings } from './context.ts'
import { removeHiddenLines } from './hidden-lines-in-other-formats.ts'
import { removeHiddenRanges } from './hidden-ranges.ts'
import { removeHiddenSpans } from './hidden-spans.ts'
import { repairComments } from './repair-comments.ts'
import { unlinkHiddenDefinitions } from './unlink-hidden-definitions.ts'

export interface ClassifiedSource extends Findings {
  /** The public text. */
  text: string
  /** Hidden text other than comments. Its macro definitions still apply. */
  hiddenText: string
  /** Labels of the footnotes that hidden content, comments or notes refer to. */
  privateFootnotes: string[]
}

type PrivacyPass = (text: string, context: PrivacyContext) => string

/** Each keeps the line numbers. */
const PRIVACY_PASSES: PrivacyPass[] = [
  repairComments,
  // The markers of these lines don't survive the conversion.
  removeHiddenLines,
  convertToMarkdown,
  // A range marker inside a comment or a hidden element has no effect.
  removeHiddenSpans,
  removeHiddenRanges,
  unlinkHiddenDefinitions,
  // Last, so that no hidden text ends up in a note.
  separateSpeakerNotes,
]

const RE_FOOTNOTE_LABEL = /\[\^([^[\]\s]+)\]/g
const RE_PLACEHOLDER_COMMENT = new RegExp(`<!--[${SENTINEL_RANGE}]`)

/** `source` is Markdown without its frontmatter. */
export function classifySource(source: string, options: ClassifyOptions): ClassifiedSource {
  const findings: Findings = {
    notes: [],
    doubtful: [],
    doubtfulCarets: [],
    commentLines: new Set(),
    conversion: { before: source, after: source },
    nearMisses: [],
    warnings: [],
  }
  const context: PrivacyContext = { ...options, findings, hidden: { lines: [], ranges: [], blocks: [], comments: [] } }
  const text = PRIVACY_PASSES.reduce((text, pass) => pass(text, context), source)

  const { lines, ranges, blocks, comments } = context.hidden
  const hiddenText = [lines.join('\n'), ranges.join('\n'), ...blocks].join('\n\n')
  const privateText = [hiddenText, ...comments, ...findings.notes.map(note => note.text)].join('\n')
  const privateFootnotes = Array.from(privateText.matchAll(RE_FOOTNOTE_LABEL), ([, label = '']) => label.toLowerCase())

  return { ...findings, text, hiddenText, privateFootnotes }
}

function convertToMarkdown(text: string, context: PrivacyContext): string {
  const { tool, findings } = context
  const converted = rewriteBlocks(text, context)
  findings.conversion = { before: text, after: markDeckComments(converted, tool) }
  return findings.conversion.after
}

function separateSpeakerNotes(text: string, context: PrivacyContext): string {
  const { isNote, findings } = context
  if (isNote) return text

  const { text: publicText, spans, ...extracted } = extractSpeakerNotes(text)
  const isNoteLine = createRemovedLineTest(text, publicText)
  Object.assign(findings, extracted)
  addWarnings(checkNotes(text, spans, context), text, context)
  findings.nearMisses = findings.nearMisses.filter(({ line }) => !isNoteLine(line))

  return publicText
}

function createRemovedLineTest(before: string, after: string): (line: number) => boolean {
  const beforeLines = before.split('\n')
  const afterLines = after.split('\n')
  return line => RE_LINE_CONTENT.test(beforeLines[line] ?? '') && !RE_LINE_CONTENT.test(afterLines[line] ?? '')
}

/** Dialects mark includes and tabs with comments. Inside another comment, one would end it and publish the rest. */
export function restoreCommentLines(rewritten: string, { classified }: BodyContext): string {
  const { text, commentLines } = classified
  if (commentLines.size === 0) return rewritten

  const writtenLines = text.split('\n')
  const lines = rewritten.split('\n').map((line, index) => {
    const nestsComment = commentLines.has(index) && RE_PLACEHOLDER_COMMENT.test(line)
    return nestsComment ? (writtenLines[index] ?? '') : line
  })
  return lines.join('\n')
}
