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
import { addsProblems, createScope, listReviewedSections, selectRenderedSlides } from './look-round.ts'
import {
  createAttachmentPrompt,
  createLookPrompt,
  createRepairPrompt,
  createRevisionPrompt,
  createWishPrompt,
} from './round-prompts.ts'
import { runRounds } from './run-rounds.ts'
import { isFactProblem, weighAnswer } from './weigh-problems.ts'

export interface OutlineRequest extends Conversation {
  /** Set by `--attach`. */
  attach?: typeof createAttachments
  /** Set by `--max-images`. */
  maxImages?: number
  /** Called as soon as an answer is the best so far. */
  onBest?: (best: CheckedDraft) => void
}

export interface OutlineResult extends RoundsResult {
  /** The complete answers, in order. */
  answers: CheckedDraft[]
  best?: CheckedDraft
}

const ROUND_LABELS = ['Round 1 of 3', 'Round 2 of 3', 'Round 3 of 3']
const FACT_LABELS = ['Repair of the facts', 'Second repair of the facts']
const NO_RESULT: OutlineResult = { answers: [], output: '', calls: 0 }

function listFactProblems(checked: CheckedDraft, original?: CheckedDraft): Problem[] {
  return listRepairableProblems(checked, original).filter(isFactProblem)
}

/** `sections` selects the slides of `base` to show. */
async function attachImages(
  { attach, maxImages, target }: OutlineRequest,
  base?: CheckedDraft,
  sections?: number[],
): Promise<AttachmentList> {
  if (!attach) return { attachments: [], omitted: [] }

  const images = await withProgress(base ? 'Rendering the slides' : 'Preparing the images', () =>
    attach(target.article, base && selectRenderedSlides(base, sections), maxImages),
  )
  if (images.omitted.length > 0) logProgress(`Not attached: ${images.omitted.join(', ')}`)
  return images
}

/** Runs a task, and keeps the answer with which the audience loses the least. */
async function findBestAnswer(
  task: Omit<Task, 'onAnswer'>,
  earlier: OutlineResult,
  options: OutlineRequest,
): Promise<OutlineResult> {
  const { original, onBest } = options
  const answers = [...earlier.answers]
  let { best } = earlier

  function onAnswer(checked: CheckedDraft): void {
    answers.push(checked)
    if (!best || weighAnswer(checked, original) < weighAnswer(best, original)) best = checked
    onBest?.(best)
  }
  const result = await runRounds({ ...task, onAnswer }, options)
  return { ...result, failure: result.failure ?? earlier.failure, answers, best }
}

async function writeSlides(options: OutlineRequest): Promise<OutlineResult> {
  const { request, original, attach } = options
  const { attachments, omitted } = await attachImages(options, original)
  const prompt = original ? createRevisionPrompt(original, request!) : createWishPrompt(request)

  // The picture round takes these along, which saves a call.
  const hasOnlyFactProblems = (checked: CheckedDraft) =>
    Boolean(checked.saved.compiled) &&
    listRepairs(checked, original).length === listFactProblems(checked, original).length
  const task = {
    prompt: createAttachmentPrompt(attachments, omitted) + prompt,
    attachments,
    base: original,
    labels: ROUND_LABELS,
    activity: original ? 'revising' : 'writing',
    isRequested: Boolean(original),
    isGoodEnough: attach && hasOnlyFactProblems,
  }
  return findBestAnswer(task, NO_RESULT, options)
}

/** The model may change the slides that it sees, and those whose problems it gets. */
async function lookAtSlides(
  before: CheckedDraft,
  earlier: OutlineResult,
  options: OutlineRequest,
): Promise<OutlineResult> {
  const { request, original, onBest } = options
  const followsRevision = Boolean(original && request)
  const reviewed = listReviewedSections(before, followsRevision)
  if (reviewed.length === 0 && earlier.best) return earlier

  const { attachments, omitted, omittedSlides = [] } = await attachImages(options, before, reviewed)
  const shown = reviewed.filter(
    index => !before.numbers.bySection[index]!.some(number => omittedSlides.includes(number)),
  )
  const problems = listFactProblems(before, original)
  const faulty = problems.flatMap(problem => listProblemSections(problem, before))
  const open = reviewed.filter(index => shown.includes(index) || faulty.includes(index))
  const scope = createScope(before, { open, faulty }, followsRevision)
  const facts = problems.map(problem => describeProblem(problem, before))

  const answers: CheckedDraft[] = []
  const task: Task = {
    prompt: createAttachmentPrompt(attachments, omitted) + createLookPrompt(before, facts, request, scope.limit),
    attachments,
    base: before,
    labels: ['Picture round', 'Repair of the picture round'],
    activity: 'looking at the slides',
    isRepair: facts.length > 0,
    checkScope: scope.check,
    isGoodEnough: checked => checked.regressions.length === 0 && !addsProblems(checked, before),
    onAnswer: checked => answers.push(checked),
  }
  const { failure = 'the answer to the pictures adds problems', ...result } = await runRounds(task, options)

  const isUndone = ({ regressions, saved }: CheckedDraft) => regressions.length > 0 && saved.text === before.saved.text
  const best = answers.findLast(checked => !addsProblems(checked, before) && !isUndone(checked))
  if (!best) return { ...earlier, ...result, failure }

  onBest?.(best)
  return { ...result, best, answers: [...earlier.answers, ...answers] }
}

/** Asks for a repair without images, if the picture round has left fact problems. */
async function repairFacts(earlier: OutlineResult, rounds: number, options: OutlineRequest): Promise<OutlineResult> {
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
    labels: FACT_LABELS.slice(0, rounds),
    activity: 'repairing',
    isRepair: true,
    checkScope: (checked: CheckedDraft) => checkRepairScope(checked, before, original),
  }
  return findBestAnswer(task, earlier, options)
}

/** Asks a model for an outline or a revision, for repairs, and with `attach`, for a look at the result. */
export async function requestOutline(options: OutlineRequest): Promise<OutlineResult> {
  const { request, original, attach } = options
  if (original && !request) return lookAtSlides(original, NO_RESULT, options)

  const written = await writeSlides(options)
  if (!attach || !written.best?.saved.compiled) return written

  // The answer is worth keeping, whatever stops the browser.
  const reviewed = await lookAtSlides(written.best, written, options).catch((error: Error) => ({
    ...written,
    failure: error.message,
  }))
  return repairFacts(reviewed, Math.max(1, ROUND_LABELS.length - written.calls), options)
}
