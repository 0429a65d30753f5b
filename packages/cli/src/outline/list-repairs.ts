import type { Rejection } from '#compiler/outline'
import type { Problem } from '../log/format-problems.ts'
import type { CheckedDraft } from './check-answer.ts'
import {
  findScripts,
  findSectionIndex,
  findVersion,
  getStatus,
  hasNewScript,
  isPlaceholder,
  selectShownDrawings,
} from '#compiler/outline'
import { describeRemoval, quoteExcerpt } from './report-answer.ts'

const RE_DRAWING_FENCE = /^```svg \[(.*)\]$/

/** Returns the name of the drawing whose block has a line. */
function findDrawingAt(line: number, { shown }: CheckedDraft): string | undefined {
  return shown.text
    .split('\n', line)
    .findLast(text => RE_DRAWING_FENCE.test(text))
    ?.replace(RE_DRAWING_FENCE, '$1')
}

/** Lists the indexes of the sections that have a problem: the one with its line, or those that show its drawing. */
export function listProblemSections({ line = 1 }: Problem, checked: CheckedDraft): number[] {
  const { draft, shown } = checked
  const index = findSectionIndex(shown, line)
  if (index < draft.sections.length) return index < 0 ? [] : [index]

  const name = findDrawingAt(line, checked) ?? ''
  return draft.sections.flatMap((section, other) => (selectShownDrawings(section, draft).has(name) ? other : []))
}

function isInScript({ line = 1 }: Problem, { shown }: CheckedDraft): boolean {
  return findScripts(shown.text).some(script => script.line <= line && line <= script.lastLine)
}

/** Names a slide or a drawing and quotes the line, because models count lines badly. */
function locateProblem(problem: Problem, checked: CheckedDraft): { place: string; excerpt: string } {
  const { line = 1 } = problem
  const { shown, numbers } = checked
  const lines = shown.text.split('\n', line)
  const index = findSectionIndex(shown, line)
  const number = numbers.bySection[index]?.[0]
  const drawing = findDrawingAt(line, checked)

  const place = number ? `Slide ${number}` : (drawing ?? (index < 0 ? 'Front matter' : 'Heading'))
  return { place: isInScript(problem, checked) ? `${place}'s script` : place, excerpt: quoteExcerpt(lines.at(-1)!) }
}

/** Leaves out the problems that the author's outline already had, unless the model has rewritten their slide. */
export function listNewProblems(checked: CheckedDraft, original?: CheckedDraft): Problem[] {
  const { draft, shown } = checked
  const getKey = (problem: Problem, owner: CheckedDraft) => `${problem.code} ${locateProblem(problem, owner).excerpt}`
  const known = new Set(original?.shown.problems.map(problem => getKey(problem, original)))

  return shown.problems.filter(problem => {
    const section = draft.sections[findSectionIndex(shown, problem.line ?? 1)]
    if (section && isPlaceholder(section)) return false
    if (section && hasNewScript(section) && isInScript(problem, checked)) return true
    return (section && getStatus(section, draft) !== 'kept') || !known.has(getKey(problem, checked))
  })
}

export function describeProblem(problem: Problem, checked: CheckedDraft): string {
  const { place, excerpt } = locateProblem(problem, checked)
  return `${place}, ${excerpt}: ${problem.message}`
}

/** Leaves out the warning that would confirm a guess about private text. */
export function listRepairableProblems(checked: CheckedDraft, original?: CheckedDraft): Problem[] {
  return listNewProblems(checked, original).filter(({ code }) => code !== 'private-text')
}

/** Lists what the model can repair. */
export function listRepairs(checked: CheckedDraft, original?: CheckedDraft): string[] {
  const { removals, regressions, numbers } = checked
  const broken = regressions.filter(({ isBroken }) => isBroken)

  return [
    ...removals.map(removal => `Podium ${describeRemoval(removal)}`),
    ...broken.map(({ index, reason }) => `Slide ${numbers.bySection[index]![0]} ${reason}. Write it out in full`),
    ...listRepairableProblems(checked, original).map(problem => describeProblem(problem, checked)),
  ]
}

/** Lists the numbers of the author's slides that a repair changes, although they or their scripts have no problem. */
function listNeedlessChanges(repair: CheckedDraft, before: CheckedDraft, problems: Problem[]): number[] {
  const { draft, numbers } = before
  const isTooLong = problems.some(({ code }) => code === 'over-time')
  const hasOnlyNewScripts =
    draft.sections.slice(1).every(section => getStatus(section, draft) === 'kept') && draft.sections.some(hasNewScript)
  if (isTooLong && !hasOnlyNewScripts) return []

  const listSections = (list: Problem[]) => list.flatMap(problem => listProblemSections(problem, before))
  const faulty = listSections(problems)
  const faultyOnScreen = listSections(problems.filter(problem => !isInScript(problem, before)))

  return draft.sections.flatMap((section, index) => {
    if (index === 0 || getStatus(section, draft) !== 'kept' || faultyOnScreen.includes(index)) return []

    const version = findVersion(section, repair.draft)
    const mayChangeScript = isTooLong || faulty.includes(index) || hasNewScript(section)
    const isKept = version && getStatus(version, repair.draft) === 'kept' && (mayChangeScript || !hasNewScript(version))
    return isKept ? [] : numbers.bySection[index]!
  })
}

/** Returns why a repair changes too much: it must leave the author's slides that had no problem. */
export function checkRepairScope(
  repair: CheckedDraft,
  before: CheckedDraft,
  original?: CheckedDraft,
): Rejection | undefined {
  const { draft, regressions, removals, numbers } = before
  const dropped = regressions.find(
    ({ index }) => draft.sections[index]!.origin && !findVersion(draft.sections[index]!, repair.draft),
  )
  if (dropped) {
    const summary = `it drops slide ${numbers.bySection[dropped.index]![0]} instead of repairing it`
    return { reasons: [summary], summary }
  }

  if (removals.some(({ source }) => source)) return undefined

  const changed = listNeedlessChanges(repair, before, listNewProblems(before, original))
  if (changed.length === 0) return undefined

  const summary = `it changes slides that have no problem: ${changed.join(', ')}`
  return { reasons: [`${summary}. Keep them. A new script can go below a keep`], summary }
}
