import type { Problem } from '../log/format-problems.ts'
import type { CheckedDraft } from './check-answer.ts'
import { findSectionIndex, getStatus, isPlaceholder } from '#compiler/outline'
import { describeRemoval, quoteExcerpt } from './report-answer.ts'

const RE_DRAWING_FENCE = /^```svg \[(.*)\]$/

/** Names a slide or a drawing and quotes the line, because models count lines badly. */
function locateProblem({ line = 1 }: Problem, { shown, numbers }: CheckedDraft): { place: string; excerpt: string } {
  const lines = shown.text.split('\n', line)
  const index = findSectionIndex(shown, line)
  const number = numbers.bySection[index]?.[0]
  const drawing = lines.findLast(text => RE_DRAWING_FENCE.test(text))?.replace(RE_DRAWING_FENCE, '$1')

  const place = number ? `Slide ${number}` : (drawing ?? (index < 0 ? 'Front matter' : 'Heading'))
  return { place, excerpt: quoteExcerpt(lines.at(-1)!) }
}

/** Leaves out the problems that the author's outline already had, unless the model has rewritten their slide. */
export function listNewProblems(checked: CheckedDraft, original?: CheckedDraft): Problem[] {
  const { draft, shown } = checked
  const getKey = (problem: Problem, owner: CheckedDraft) => `${problem.code} ${locateProblem(problem, owner).excerpt}`
  const known = new Set(original?.shown.problems.map(problem => getKey(problem, original)))

  return shown.problems.filter(problem => {
    const section = draft.sections[findSectionIndex(shown, problem.line ?? 1)]
    if (section && isPlaceholder(section)) return false
    return (section && getStatus(section, draft) !== 'kept') || !known.has(getKey(problem, checked))
  })
}

/** Lists what the model can repair. */
export function listRepairs(checked: CheckedDraft, original?: CheckedDraft): string[] {
  // That warning would confirm a guess about private text.
  const messages = listNewProblems(checked, original)
    .filter(({ code }) => code !== 'private-text')
    .map(problem => {
      const { place, excerpt } = locateProblem(problem, checked)
      return `${place}, ${excerpt}: ${problem.message}`
    })
  return [...checked.removals.map(removal => `Podium ${describeRemoval(removal)}`), ...messages]
}

/** Returns why a repair changes too much: it must leave the author's slides that had no problem. */
export function checkRepairScope(
  repair: CheckedDraft,
  before: CheckedDraft,
  original?: CheckedDraft,
): string | undefined {
  const problems = listNewProblems(before, original)
  if (problems.some(({ code }) => code === 'over-time')) return undefined

  const faulty = problems.map(({ line = 1 }) => findSectionIndex(before.shown, line))
  const kept = repair.draft.sections.filter(section => getStatus(section, repair.draft) === 'kept')
  const changed = before.draft.sections.flatMap((section, index) => {
    const isLocked = index > 0 && getStatus(section, before.draft) === 'kept' && !faulty.includes(index)
    return isLocked && !kept.some(({ origin }) => origin === section.origin) ? before.numbers.bySection[index]! : []
  })
  return changed.length > 0 ? `it changes slides that have no problem: ${changed.join(', ')}. Keep them` : undefined
}
