/** What the passes of `classifySource` receive. Lines count from 0. */
import type { DiagnosticCode } from '../../model/diagnostic-codes.ts'
import type { Leak } from '../../model/diagnostics.ts'
import type { BodyContext } from '../context.ts'
import type { ExtractedNotes } from '../speaker-notes/extract-notes.ts'
import { createLineLookup } from '../../text/line-lookup.ts'

export type ClassifyOptions = Pick<BodyContext, 'dialects' | 'privateIds' | 'isNote' | 'tool'>

export interface Findings extends Omit<ExtractedNotes, 'text'> {
  /** The lines that start inside an HTML comment. */
  commentLines: Set<number>
  /** The text before and after other tools' blocks became Markdown. Both have private content. */
  conversion: { before: string; after: string }
  nearMisses: Leak[]
  warnings: { line: number; message: string; code: DiagnosticCode; isNotice?: boolean }[]
}

export interface PrivacyContext extends ClassifyOptions {
  findings: Findings
  /** The private text other than speaker notes, by what hid it. */
  hidden: Record<'lines' | 'ranges' | 'blocks' | 'comments', string[]>
}

export interface SourceWarning {
  offset: number
  message: string
  code: DiagnosticCode
  isNotice?: boolean
}

/** `text` is what the offsets refer to. */
export function addWarnings(warnings: SourceWarning[], text: string, { findings }: PrivacyContext): void {
  const lineAt = createLineLookup(text)
  for (const { offset, ...warning } of warnings) findings.warnings.push({ line: lineAt(offset), ...warning })
}
