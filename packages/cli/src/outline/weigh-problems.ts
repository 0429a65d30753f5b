/** Ranks problems by how much the audience loses. */
import type { DiagnosticCode } from '#compiler'
import type { Problem } from '../log/format-problems.ts'
import type { CheckedDraft } from './check-answer.ts'
import { findSectionIndex, getStatus, listEmptyDrawingLines, MISSING_CREDIT } from '#compiler/outline'
import { listNewProblems, listProblemSections } from './list-repairs.ts'

type Codes = readonly (DiagnosticCode | undefined)[]

const WEIGHTS = {
  /** A slide's content is missing. */
  broken: 1000,
  /** The audience reads something wrong, or only a part. */
  wrong: 20,
  /** Something that the model wrote isn't used. */
  unused: 5,
  minor: 1,
}

const BROKEN_CODES: Codes = [
  'content-omitted',
  'diagram',
  'illustration',
  'image-not-loaded',
  'invalid-formula',
  'slide-empty',
  'unclosed-code-block',
  'unclosed-comment',
]
/** A picture doesn't help to repair these, but it does no harm either. */
const FACT_CODES: Codes = [
  'citation-ambiguous',
  'citation-missing',
  'citation-not-found',
  'code-not-in-source',
  'figure-not-in-source',
  'formula-not-in-source',
  'name-not-in-source',
  'number-in-drawing',
  'number-not-in-source',
  'number-only-in-date',
  'quote-not-in-source',
  'script-clicks',
]
/** What `findScaffolding` finds has no code. */
const WRONG_CODES: Codes = [...FACT_CODES, 'private-text', 'slide-overflow', undefined]

export function isFactProblem({ code, message }: Problem): boolean {
  return FACT_CODES.includes(code) || message === MISSING_CREDIT
}

function weighProblem({ severity, code }: Problem): number {
  if (severity === 'notice' || code === 'script-clicks') return WEIGHTS.minor
  if (BROKEN_CODES.includes(code)) return WEIGHTS.broken
  return WRONG_CODES.includes(code) ? WEIGHTS.wrong : WEIGHTS.minor
}

function sumWeights(problems: Problem[]): number {
  return problems.reduce((sum, problem) => sum + weighProblem(problem), 0)
}

function listEmptyDrawingSections({ shown }: CheckedDraft): number[] {
  const lines = shown.compiled ? listEmptyDrawingLines(shown.compiled.deck) : []
  return lines.map(line => Math.max(0, findSectionIndex(shown, line)))
}

export interface SectionWeight {
  weight: number
  /** Why the audience would miss its content. */
  defect?: string
}

/** Returns one weight for each section. */
export function weighSections(checked: CheckedDraft): SectionWeight[] {
  const weights = checked.draft.sections.map((): SectionWeight => ({ weight: 0 }))
  function addWeight(index: number, weight: number, defect: string): void {
    weights[index]!.weight += weight
    if (weight === WEIGHTS.broken) weights[index]!.defect ??= defect
  }

  for (const index of listEmptyDrawingSections(checked)) addWeight(index, WEIGHTS.broken, 'has a broken drawing')
  for (const problem of checked.shown.problems) {
    for (const index of listProblemSections(problem, checked))
      addWeight(index, weighProblem(problem), `is broken (${problem.message})`)
  }
  return weights
}

/** An error ends the check, so it is worse than any number of warnings. */
export function weighAnswer(checked: CheckedDraft, original?: CheckedDraft): number {
  if (!checked.saved.compiled) return Infinity

  const { draft, removals, regressions } = checked
  const unapplied = regressions.filter(({ index }) => getStatus(draft.sections[index]!, draft) === 'kept')
  return (
    sumWeights(listNewProblems(checked, original)) +
    listEmptyDrawingSections(checked).length * WEIGHTS.broken +
    (removals.length + unapplied.length) * WEIGHTS.unused
  )
}
