import type { DiagnosticCode } from '#compiler'
import type { Answer, Draft, FormattedDraft, Rejection, Removal, SlideNumbers } from '#compiler/outline'
import type { Problem } from '../log/format-problems.ts'
import type { CompiledDraft } from './compile-draft.ts'
import type { OutlineTarget } from './outline-target.ts'
import { ArticleError } from '#compiler'
import {
  BARS_HINT,
  findScaffolding,
  formatDraft,
  formatPublicDraft,
  mergeAnswer,
  numberSlides,
} from '#compiler/outline'
import { normalizeDrawings } from '#diagrams/drawings'
import { toProblems } from '../log/format-error.ts'
import { createRefusalFinder } from './answer-lookups.ts'
import { compileDraft } from './compile-draft.ts'
import { exposesPrivateParts } from './exposes-private-parts.ts'

export interface CheckedVersion extends FormattedDraft {
  /** Its errors, its warnings, and the notices that a model can repair. */
  problems: Problem[]
  /** Undefined if it has an error. */
  compiled?: CompiledDraft
}

/** A slide that an answer made worse. */
export interface Regression {
  /** Of its section. */
  index: number
  /** It follows "its new version". */
  reason: string
  /** It is broken or abridged. */
  isBroken: boolean
}

export interface CheckedDraft extends Pick<Answer, 'remark' | 'lacksEndMarker'> {
  draft: Draft
  /** The public version. A prompt may use nothing of the other, apart from the slides' numbers. */
  shown: CheckedVersion
  saved: CheckedVersion
  numbers: SlideNumbers
  removals: Removal[]
  /** In an answer that may be saved, these slides have their earlier version again. */
  regressions: Regression[]
  /** Its answer was a whole outline instead of edits. */
  isWhole?: boolean
  isRepair?: boolean
}

const REPAIRABLE_NOTICES: readonly (DiagnosticCode | undefined)[] = [
  'image-enlarged',
  'layout-missed',
  'number-in-drawing',
  'number-not-in-source',
  'number-only-in-date',
  'script-clicks',
]
const UNSAFE_MERGE: Rejection = {
  reasons: [
    'a slide changes how the rest of the outline is read. Close each code block, comment and tag, ' +
      'and write links inline, without definitions or footnotes',
  ],
  summary: 'its markup would change other slides or your private text',
}
const EXPOSED_PARTS: Rejection = {
  reasons: ['a slide shows a drawing of shared parts in a new way. Use its parts as the other drawings do'],
  summary: 'it would show unused or hidden parts of your drawings',
}

export function countSlides({ draft }: CheckedDraft): number {
  return draft.sections.filter(({ publicText }) => publicText.startsWith('## ')).length
}

function needsRepair({ severity, code, message }: Problem): boolean {
  return severity !== 'notice' || (REPAIRABLE_NOTICES.includes(code) && message !== BARS_HINT)
}

export function joinAuthorText({ article, draft }: OutlineTarget): string {
  const slides = draft.sections.map(({ publicText }) => publicText)
  return [...article.cited.blocks.map(({ fullText }) => fullText), ...slides].join('\n')
}

export async function checkVersion(
  formatted: FormattedDraft,
  target: OutlineTarget,
  isRestricted: boolean,
): Promise<CheckedVersion> {
  try {
    const compiled = await compileDraft(formatted.text, target, isRestricted ? target.allowlist : undefined)
    const findings = findScaffolding(formatted.text, joinAuthorText(target)).filter(
      found => !compiled.problems.some(({ code, line }) => code === 'unverified' && line === found.line),
    )
    const problems = [
      ...compiled.problems.filter(needsRepair),
      ...findings.map((found): Problem => ({ severity: 'warning', ...found })),
    ]
    return { ...formatted, compiled, problems }
  } catch (error) {
    if (!(error instanceof ArticleError)) throw error
    return { ...formatted, problems: toProblems(error) }
  }
}

/** A revision must have passed `verifyMerge`. */
export async function checkDraft(draft: Draft, target: OutlineTarget): Promise<CheckedDraft> {
  const shown = await checkVersion(formatPublicDraft(draft), target, true)
  const saved = draft.author && shown.compiled ? await checkVersion(formatDraft(draft), target, false) : shown

  return {
    draft,
    shown,
    saved,
    numbers: numberSlides(draft, saved, saved.compiled?.deck),
    removals: [],
    regressions: [],
  }
}

/** Restricts an answer first, because the messages of its check go back to the model. */
export async function checkAnswer(
  answer: Answer,
  previous: CheckedDraft | undefined,
  target: OutlineTarget,
): Promise<CheckedDraft | Rejection> {
  const { original, fixedFields } = target
  const drawings = normalizeDrawings(answer.drawings, target.draft.drawings)
  const merged = await mergeAnswer(
    previous?.draft ?? target.draft,
    { ...answer, drawings },
    {
      numbers: previous?.numbers,
      fixedFields,
      findRefusal: createRefusalFinder(target),
      unverified: original?.deck.failedFacts.flatMap(({ text, isUnverified }) => (isUnverified ? text : [])),
    },
  )
  if ('reasons' in merged) return merged
  if (original && !original.verifyMerge(merged.draft)) return UNSAFE_MERGE

  const checked = await checkDraft(merged.draft, target)
  const { shown, saved } = checked
  if (original && !saved.compiled) {
    if (shown.compiled) return UNSAFE_MERGE

    const { message } = shown.problems[0]!
    return { reasons: [message], summary: `it has an error (${message})` }
  }

  if (exposesPrivateParts(checked, target)) return EXPOSED_PARTS

  return { ...checked, ...merged, remark: answer.remark, lacksEndMarker: previous ? undefined : answer.lacksEndMarker }
}
