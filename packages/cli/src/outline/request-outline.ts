import type { Problem } from '../log/format-problems.ts'
import type { createAttachments } from './attachments/create-attachments.ts'
import type { AttachmentList } from './attachments/types.ts'
import type { CheckedDraft } from './check-answer.ts'
import type { Conversation, RoundsResult, Task } from './run-rounds.ts'
import { logProgress } from '../log/log.ts'
import { withProgress } from '../log/progress.ts'
import {
  checkRepairScope,
  describeProblem,
  listProblemSections,
  listRepairableProblems,
  listRepairs,
} from './list-repairs.ts'
import {
  addsProblems,
  createScope,
  findScriptShortfall,
  listReviewedSections,
  listUncoveredPassages,
  looksDifferent,
  selectRenderedSlides,
} from './look-round.ts'
import { CALLS_PER_PICTURE_ROUND, countFactRepairs, countPictureRounds, WRITING_CALLS } from './round-limits.ts'
import {
  createAttachmentPrompt,
  createLookPrompt,
  createRepairPrompt,
  createRevisionPrompt,
  createWishPrompt,
} from './round-prompts.ts'
import { runRounds } from './run-rounds.ts'
import { compareLosses, isFactProblem, isWorse, weighAnswer } from './weigh-problems.ts'

export interface OutlineRequest extends Conversation {
  /** Set by `--attach`. */
  attach?: typeof createAttachments
  /** Set by `--max-images`. */
  maxImages?: number
  /** Set by `--rounds`. */
  rounds?: number
  /** Called as soon as an answer is the best so far. */
  onBest?: (best: CheckedDraft) => void
}

export interface OutlineResult extends RoundsResult {
  /** The complete answers, in order. */
  answers: CheckedDraft[]
  best?: CheckedDraft
}

interface PictureRound {
  /** From 1. */
  number: number
  before: CheckedDraft
  /** What the previous round started from. */
  previous?: CheckedDraft
}

interface ImageSelection {
  base?: CheckedDraft
  /** The slides of `base` to show. Defaults to all. */
  sections?: number[]
  isFirstCall: boolean
}

interface TaskWithFilter extends Omit<Task, 'onAnswer'> {
  /** Other answers are discarded. */
  isAcceptable?: (checked: CheckedDraft) => boolean
}

const NO_RESULT: OutlineResult = { answers: [], output: '', calls: 0 }

function listFactProblems(checked: CheckedDraft, original?: CheckedDraft): Problem[] {
  return listRepairableProblems(checked, original).filter(isFactProblem)
}

async function attachImages(
  { attach, maxImages, target }: OutlineRequest,
  { base, sections, isFirstCall }: ImageSelection,
): Promise<AttachmentList> {
  if (!attach) return { attachments: [], omitted: [] }

  const images = await withProgress(base ? 'Rendering the slides' : 'Preparing the images', () =>
    attach(target.article, base && selectRenderedSlides(base, sections), { maxImages, withClasses: isFirstCall }),
  )
  if (images.omitted.length > 0) logProgress(`Not attached: ${images.omitted.join(', ')}`)
  return images
}

/** Runs a task, and keeps its best answer, as `isWorse` ranks them. */
async function findBestAnswer(
  task: TaskWithFilter,
  earlier: OutlineResult,
  options: OutlineRequest,
): Promise<OutlineResult> {
  const answers = [...earlier.answers]
  let { best } = earlier

  function onAnswer(checked: CheckedDraft): void {
    if (task.isAcceptable?.(checked) === false) return

    answers.push(checked)
    if (!best || !isWorse(weighAnswer(checked), weighAnswer(best))) best = checked
    options.onBest?.(best)
  }
  const result = await runRounds({ ...task, onAnswer }, options)
  return { ...result, failure: result.failure ?? earlier.failure, answers, best }
}

async function writeSlides(options: OutlineRequest): Promise<OutlineResult> {
  const { request, original } = options
  const { attachments, omitted } = await attachImages(options, { base: original, isFirstCall: true })
  const prompt = original ? createRevisionPrompt(original, request!) : createWishPrompt(request)

  // The picture round takes these along, which saves a call.
  const hasOnlyFactProblems = (checked: CheckedDraft) =>
    Boolean(checked.saved.compiled) &&
    listRepairs(checked, original).length === listFactProblems(checked, original).length
  const task = {
    prompt: createAttachmentPrompt(attachments, omitted) + prompt,
    attachments,
    base: original,
    maxCalls: WRITING_CALLS,
    getLabel: (call: number) => `Round ${call} of ${WRITING_CALLS}`,
    activity: original ? 'revising' : 'writing',
    isRequested: Boolean(original),
    isGoodEnough: countPictureRounds(options) > 0 ? hasOnlyFactProblems : undefined,
  }
  return findBestAnswer(task, NO_RESULT, options)
}

/**
 * Slides that got worse are already undone. Any other new warning is repaired or reported, because discarding the answer
 * would cost all of its corrections.
 */
function isWorthKeeping(checked: CheckedDraft, before: CheckedDraft): boolean {
  const isUndone = checked.regressions.length > 0 && checked.saved.text === before.saved.text
  return !isUndone && compareLosses(weighAnswer(checked), weighAnswer(before)) <= 0
}

/** The model may change the slides that it sees, and those whose problems it gets. Returns undefined if it would see none. */
async function createLookTask(
  { number, before, previous }: PictureRound,
  options: OutlineRequest,
): Promise<TaskWithFilter | undefined> {
  const { request, original } = options
  const followsRevision = Boolean(original && request)
  const reviewed = listReviewedSections(before, followsRevision)
  const selected = reviewed.filter(index => !previous || looksDifferent(index, before.draft, previous.draft))
  if (selected.length === 0 && before !== original) return undefined

  const selection = { base: before, sections: selected, isFirstCall: before === original }
  const { attachments, omitted, omittedSlides = [] } = await attachImages(options, selection)
  const shown = selected.filter(index => !before.numbers.bySection[index]!.some(slide => omittedSlides.includes(slide)))
  const problems = listFactProblems(before, original)
  const faulty = problems.flatMap(problem => listProblemSections(problem, before))
  const shortfall = previous ? undefined : findScriptShortfall(before)
  const uncovered = previous ? [] : listUncoveredPassages(before)

  const open = reviewed.filter(index => shown.includes(index) || faulty.includes(index))
  const openScripts = shortfall ? [...before.draft.sections.keys()] : faulty
  const scope = createScope(before, { open, openScripts }, followsRevision)

  const facts = problems.map(problem => describeProblem(problem, before))
  const prompt = createLookPrompt(before, {
    isFirst: !previous,
    facts,
    shortfall,
    uncovered,
    request,
    limit: scope.limit,
  })
  const label = `Picture round ${number} of ${countPictureRounds(options)}`
  return {
    prompt: createAttachmentPrompt(attachments, omitted) + prompt,
    attachments,
    base: before,
    maxCalls: CALLS_PER_PICTURE_ROUND,
    getLabel: call => (call === 1 ? label : `Repair of picture round ${number}`),
    activity: 'looking at the slides',
    isRepair: facts.length > 0,
    checkScope: scope.check,
    isGoodEnough: checked => checked.regressions.length === 0 && !addsProblems(checked, before),
    isAcceptable: checked => isWorthKeeping(checked, before),
  }
}

async function lookAtSlides(
  round: PictureRound,
  earlier: OutlineResult,
  options: OutlineRequest,
): Promise<OutlineResult> {
  const task = await createLookTask(round, options)
  if (!task) return earlier

  const result = await findBestAnswer(task, { ...NO_RESULT, answers: earlier.answers }, options)
  if (result.best) return { ...result, failure: result.failure ?? earlier.failure }

  return { ...result, best: earlier.best, failure: result.failure ?? 'the answer to the pictures adds problems' }
}

/** Shows the model its slides, and then its corrections, until a round changes nothing. */
async function runPictureRounds(
  first: CheckedDraft,
  earlier: OutlineResult,
  options: OutlineRequest,
): Promise<OutlineResult> {
  let round: PictureRound = { number: 1, before: first }
  let result = earlier

  while (round.number <= countPictureRounds(options)) {
    try {
      result = await lookAtSlides(round, result, options)
    } catch (error) {
      // An answer is worth keeping, whatever stops the browser.
      if (!result.best) throw error
      return { ...result, failure: (error as Error).message }
    }

    if (!result.best || result.best === round.before) break
    round = { number: round.number + 1, before: result.best, previous: round.before }
  }
  return result
}

/** Asks for a repair without images, if the picture rounds have left fact problems. */
async function repairFacts(earlier: OutlineResult, maxCalls: number, options: OutlineRequest): Promise<OutlineResult> {
  const { request, original } = options
  const base = earlier.best!
  const facts = listFactProblems(base, original).map(problem => describeProblem(problem, base))
  if (facts.length === 0) return earlier

  // What earlier rounds removed or undid is no part of this repair.
  const before = { ...base, removals: [], regressions: [] }
  const task = {
    prompt: createRepairPrompt(before, facts, request),
    attachments: [],
    base: before,
    maxCalls,
    getLabel: (call: number) => `Fact repair ${call} of ${maxCalls}`,
    activity: 'repairing',
    isRepair: true,
    checkScope: (checked: CheckedDraft) => checkRepairScope(checked, before, original),
  }
  return findBestAnswer(task, earlier, options)
}

/** Asks a model for an outline or a revision, for repairs, and with `attach`, for a look at the result. */
export async function requestOutline(options: OutlineRequest): Promise<OutlineResult> {
  const { request, original } = options
  if (original && !request) return runPictureRounds(original, NO_RESULT, options)

  const written = await writeSlides(options)
  if (countPictureRounds(options) === 0 || !written.best?.saved.compiled) return written

  const reviewed = await runPictureRounds(written.best, written, options)
  return repairFacts(reviewed, countFactRepairs(written.calls), options)
}
