/** Puts a script into a section's text, and takes it out. */
import type { Span } from '../../parse/scanner/spans.ts'
import type { DraftSection } from './draft.ts'
import { findInlineComments } from '../../parse/scanner/scan-source.ts'
import { mergeSpans } from '../../parse/scanner/spans.ts'
import { applyEdits } from '../../text/apply-edits.ts'
import { formatComment } from './draft.ts'

const RE_HEADING = /^(?: {0,3}#.*|(?!<!--).+(?:\r\n?|\n)(?:=+|-+)[ \t]*(?!.))?/
/** Nothing hides the place below these, and no directive waits for the next block there. */
const RE_LEADING_COMMENTS =
  /^(?:(?:[\r\n]\s*)?<!--\s*(?:from|adds|unverified|slide: *(?:end|credit|minutes))\b(?:(?!-->)[\s\S])*-->[ \t]*(?=[\r\n]|$))*/
const RE_LINE_ENDING = /\r\n?|\n/g

export function formatScript(script: string): string {
  return formatComment('script', script)
}

export function removeComments(content: string): string {
  const edits = mergeSpans(findInlineComments(content)).map(span => ({ ...span, replacement: '' }))
  return applyEdits(content, edits).trim()
}

/** A script that has its lines to itself takes one line ending with it. */
export function removeScript(text: string, { start, end }: Span): string {
  const before = text.slice(0, start)
  const after = text.slice(end)
  return /^(?:[\r\n]|$)/.test(after) ? before.replace(/(?:\r\n?|\n)$/, '') + after : before + after
}

/** Inserts a comment below a section's heading and citations, or else at its start. */
export function insertComment(text: string, comment: string, lineEnding = '\n'): string {
  if (comment === '') return text

  const [heading] = RE_HEADING.exec(text)!
  const head = heading + RE_LEADING_COMMENTS.exec(text.slice(heading.length))![0]
  const added = comment.replace(RE_LINE_ENDING, lineEnding)
  if (head) return head + lineEnding + added + text.slice(head.length)

  return /^[\r\n]/.test(text)
    ? lineEnding + added + lineEnding + text
    : [added, text].filter(Boolean).join(lineEnding + lineEnding)
}

export function insertScript(text: string, script?: string): string {
  return insertComment(text, script ? formatScript(script) : '')
}

/** Whether it differs from the file on disk. */
export function hasNewScript({ script, origin, isDropped }: DraftSection): boolean {
  return !isDropped && script !== origin?.script?.publicText
}

/** Applies the script of an answer. A copy of the author's is no change, however its lines are broken. */
export function withScript(section: DraftSection, script?: string): DraftSection {
  if (script === undefined) return section

  const original = section.origin?.script?.publicText
  const isCopy = script.replace(/\s/g, '') === original?.replace(/\s/g, '')
  return { ...section, script: isCopy ? original : script || undefined }
}

/** Returns a kept section's text on disk, with its new script in the place of the old one. */
export function replaceScript(section: DraftSection, lineEnding: string): string {
  const { text, script: old } = section.origin!
  if (!hasNewScript(section)) return text

  const comment = formatSavedScript(section).replace(RE_LINE_ENDING, lineEnding)
  const [first, ...others] = old?.spans ?? []
  if (!first) return insertComment(text, comment, lineEnding)

  const rest = others.reduceRight(removeScript, text)
  const startsLine = first.start === 0 || /[\r\n]/.test(text[first.start - 1]!)
  return comment && startsLine
    ? rest.slice(0, first.start) + comment + rest.slice(first.end)
    : insertComment(removeScript(rest, first), comment, lineEnding)
}

/** Formats a section's script for the file. What the model didn't see of an old script stays as a comment. */
export function formatSavedScript(section: DraftSection): string {
  const { origin, script, isDropped } = section
  const old = origin?.script
  if (isDropped) return old ? formatComment('Script of a removed slide', old.content) : ''
  if (!hasNewScript(section)) return old?.spans.map(({ start, end }) => origin!.text.slice(start, end)).join('\n') ?? ''

  const earlier = old && old.content !== old.publicText && formatComment('Earlier script', old.content)
  return [script && formatScript(script), earlier].filter(Boolean).join('\n')
}
