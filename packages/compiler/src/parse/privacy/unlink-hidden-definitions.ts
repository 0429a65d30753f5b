/** A link or a footnote that is defined in hidden text stays hidden, so its references would be left as brackets. */
import type { TextEdit } from '../../text/apply-edits.ts'
import type { PrivacyContext, SourceWarning } from './context.ts'
import { isInHtmlComment } from '../../model/html-comments.ts'
import { applyEdits } from '../../text/apply-edits.ts'
import { maskCode } from '../scanner/find-code.ts'
import { addWarnings } from './context.ts'

export const HIDDEN_DEFINITION =
  'this link or footnote is defined in hidden text, so it is left out. To publish it, move its definition'

/** The first one can follow the marker that hides it. */
const RE_DEFINITION = /(?:^|>)[ \t]*\[([^[\]\n]+)\]:/gm
/** `[text][label]`, `[label][]`, `[label]` or `[^label]`, but not a link with a URL. */
const RE_REFERENCE = /(?<!\\)(?<opening>!?\[)(?<text>[^[\]]+)\](?:\[(?!\^)(?<label>[^[\]\n]*)\])?(?!\()/g

/** Replaces each such link with its text, and removes each such footnote's reference. */
export function unlinkHiddenDefinitions(text: string, context: PrivacyContext): string {
  const { lines, ranges, blocks } = context.hidden
  const hidden = findDefinedLabels([...lines, ...ranges, ...blocks].join('\n'))
  if (hidden.size === 0) return text

  const masked = maskCode(text)
  const visible = findDefinedLabels(masked)
  const edits: TextEdit[] = []
  const warnings: SourceWarning[] = []

  for (const { 0: reference, index: start, groups = {} } of masked.matchAll(RE_REFERENCE)) {
    const { opening = '', text: shown = '' } = groups
    const label = normalizeLabel(groups.label || shown)
    if (!hidden.has(label) || visible.has(label)) continue

    const textStart = start + opening.length
    const replacement = label.startsWith('^') ? '' : text.slice(textStart, textStart + shown.length)
    edits.push({ start, end: start + reference.length, replacement })
    if (!isInHtmlComment(masked, start))
      warnings.push({ offset: start, message: HIDDEN_DEFINITION, code: 'private-reference' })
  }

  addWarnings(warnings, text, context)
  return applyEdits(text, edits)
}

function findDefinedLabels(text: string): Set<string> {
  return new Set(Array.from(text.matchAll(RE_DEFINITION), ([, label = '']) => normalizeLabel(label)))
}

function normalizeLabel(label: string): string {
  return label.trim().replace(/\s+/g, ' ').toLowerCase()
}
