import type { Answer, Rejection } from '#compiler/outline'
import type { Attachment } from './attachments/create-attachments.ts'
import type { CheckedDraft } from './check-answer.ts'
import type { OutlineTarget } from './outline-target.ts'
import type { CommandResult } from './run-model-command.ts'
import { END_MARKER, findPlainMessage, readAnswer } from '#compiler/outline'
import { formatCount, logProgress } from '../log/log.ts'
import { withProgress } from '../log/progress.ts'
import { checkAnswer, countSlides } from './check-answer.ts'
import { checkRepairScope, listNewProblems, listRepairs } from './list-repairs.ts'
import { createRejectionPrompt, createRepairPrompt, TRUNCATION_PROMPT } from './round-prompts.ts'
import { quoteOutput } from './run-model-command.ts'

export interface Conversation {
  /** The rules and the article, with which each round starts. */
  prompt: string
  /** The value of `--ask`. */
  request?: string
  target: OutlineTarget
  /** The author's outline. */
  original?: CheckedDraft
  ask: (prompt: string, attachments: readonly Attachment[]) => Promise<CommandResult>
}

/** One request, followed by its repairs. */
export interface Task {
  prompt: string
  attachments: readonly Attachment[]
  /** What it changes. */
  base?: CheckedDraft
  /** One for each round that it may take. */
  labels: string[]
  activity: string
  /** Returns why an answer changes too much. */
  checkScope?: (checked: CheckedDraft) => string | undefined
  /** Whether an answer needs no repair, despite its problems. */
  isGoodEnough?: (checked: CheckedDraft) => boolean
  onAnswer: (checked: CheckedDraft) => void
}

export interface RoundsResult {
  /** The last output that wasn't empty. */
  output: string
  /** Why the last round gave no usable answer. */
  failure?: string
}

const MIN_SHARE_OF_SLIDES = 2 / 3
const TRUNCATED = `the answer is truncated: it lacks slides, or the line ${END_MARKER}. If it stops halfway, raise the model's output limit or lower --minutes`

export function countProblems(checked: CheckedDraft, original?: CheckedDraft): number {
  return listNewProblems(checked, original).length + checked.removals.length
}

/** A model may print only the slides that it has repaired, which would have the fewest problems. */
function isExcerpt(repair: CheckedDraft, previous: CheckedDraft): boolean {
  // A removal can cost its slide.
  const expected = Math.min(
    countSlides(previous) - previous.removals.length,
    Number(previous.draft.fields.get('minutes')),
  )
  return Boolean(repair.isWhole) && countSlides(repair) < Math.floor(expected * MIN_SHARE_OF_SLIDES)
}

/** Returns undefined if the answer lacks slides. */
async function checkInScope(
  answer: Answer,
  previous: CheckedDraft | undefined,
  { base, checkScope }: Task,
  { target, original }: Conversation,
): Promise<CheckedDraft | Rejection | undefined> {
  const checked = await checkAnswer(answer, previous, target)
  if ('reasons' in checked) return checked
  if (previous && isExcerpt(checked, previous)) return undefined

  const reason =
    checkScope?.(checked) ?? (previous && previous !== base && checkRepairScope(checked, previous, original))
  return reason ? { reasons: [reason] } : checked
}

/** Sends a task to the model, and asks for repairs until the answer has no problems. */
export async function runRounds(task: Task, conversation: Conversation): Promise<RoundsResult> {
  const { request, original } = conversation
  const result: RoundsResult = { output: '' }
  let { prompt, attachments, base, activity } = task
  let feedback = ''

  for (let round = 1; round <= task.labels.length; round++) {
    const start = performance.now()
    const label = task.labels[round - 1]!
    const log = (outcome: string) =>
      logProgress(`${label}: ${outcome} (${Math.round((performance.now() - start) / 1000)} s)`)

    const input = conversation.prompt + prompt + feedback
    const { output, failure } = await withProgress(`${label}: ${activity}`, () => conversation.ask(input, attachments))
    if (output.trim() !== '') result.output = output
    if (failure) return { ...result, failure }

    // Some commands echo their input.
    const text = output.replace(input.trim(), '')
    const message = findPlainMessage(text)
    if (message) return { ...result, failure: `the command answered without slides${quoteOutput(message)}` }

    // Only a first draft can do without the marker, and only after a reminder.
    const answer = readAnswer(text)
    const omitsMarker = answer?.lacksEndMarker && feedback === TRUNCATION_PROMPT
    const isComplete = answer && (!answer.lacksEndMarker || (omitsMarker && !base))
    const checked = isComplete ? await checkInScope(answer, base, task, conversation) : undefined

    if (!checked) {
      log(answer?.lacksEndMarker ? 'the answer has no end marker' : 'the answer is truncated')
      result.failure = TRUNCATED
      feedback = TRUNCATION_PROMPT
      if (omitsMarker) break
      continue
    }
    if ('reasons' in checked) {
      log(`the answer can't be used: ${checked.reasons[0]}`)
      result.failure = `the answer can't be used: ${checked.reasons[0]}`
      feedback = createRejectionPrompt(checked.reasons)
      continue
    }

    log(formatCount(countProblems(checked, original), 'problem'))
    result.failure = undefined
    task.onAnswer({ ...checked, isRepair: base !== task.base })
    const repairs = listRepairs(checked, original)
    if (repairs.length === 0 || task.isGoodEnough?.(checked)) break

    base = checked
    prompt = createRepairPrompt(checked, repairs, request)
    attachments = []
    activity = 'repairing'
    feedback = ''
  }
  return result
}
