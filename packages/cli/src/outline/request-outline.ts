import type { createAttachments } from './attachments/create-attachments.ts'
import type { CheckedDraft } from './check-answer.ts'
import type { Conversation, RoundsResult, Task } from './run-rounds.ts'
import { logProgress } from '../log/log.ts'
import { withProgress } from '../log/progress.ts'
import { addsProblems, createScope, selectRenderedSlides } from './look-round.ts'
import { createAttachmentPrompt, createLookPrompt, createRevisionPrompt, createWishPrompt } from './round-prompts.ts'
import { countProblems, runRounds } from './run-rounds.ts'

export interface OutlineRequest extends Conversation {
  /** Set by `--attach`. */
  attach?: typeof createAttachments
  /** Called as soon as an answer is the best so far. */
  onBest?: (best: CheckedDraft) => void
}

export interface OutlineResult extends RoundsResult {
  /** The complete answers, in order. */
  answers: CheckedDraft[]
  best?: CheckedDraft
}

/** An error ends the check, so it is worse than any number of warnings. */
function compareAnswers(a: CheckedDraft, b: CheckedDraft, original?: CheckedDraft): number {
  const errors = Number(!a.saved.compiled) - Number(!b.saved.compiled)
  return errors || countProblems(a, original) - countProblems(b, original)
}

async function attachImages(
  prompt: string,
  base: CheckedDraft | undefined,
  { attach, target }: OutlineRequest,
): Promise<Pick<Task, 'prompt' | 'attachments' | 'base'>> {
  if (!attach) return { prompt, base, attachments: [] }

  const { attachments, omitted } = await withProgress(base ? 'Rendering the slides' : 'Preparing the images', () =>
    attach(target.article, base && selectRenderedSlides(base)),
  )
  if (omitted.length > 0) logProgress(`Not attached: ${omitted.join(', ')}`)
  return { prompt: createAttachmentPrompt(attachments, omitted) + prompt, base, attachments }
}

async function writeSlides(options: OutlineRequest): Promise<OutlineResult> {
  const { request, original, onBest } = options
  const answers: CheckedDraft[] = []
  let best: CheckedDraft | undefined

  const prompt = original ? createRevisionPrompt(original, request!) : createWishPrompt(request)
  const task: Task = {
    ...(await attachImages(prompt, original, options)),
    labels: ['Round 1 of 3', 'Round 2 of 3', 'Round 3 of 3'],
    activity: original ? 'revising' : 'writing',
    onAnswer(checked) {
      answers.push(checked)
      if (!best || compareAnswers(checked, best, original) < 0) best = checked
      onBest?.(best)
    },
  }
  return { ...(await runRounds(task, options)), answers, best }
}

async function lookAtSlides(
  before: CheckedDraft,
  earlier: OutlineResult,
  options: OutlineRequest,
): Promise<OutlineResult> {
  const { request, original } = options
  const scope = createScope(before, Boolean(original && request))
  if (scope.slides.length === 0 && earlier.best) return earlier

  const answers: CheckedDraft[] = []
  const isGoodEnough = (checked: CheckedDraft) => !addsProblems(checked, before)
  const task: Task = {
    ...(await attachImages(createLookPrompt(before, request, scope.limit), before, options)),
    labels: ['Picture round', 'Repair of the picture round'],
    activity: 'looking at the slides',
    checkScope: scope.check,
    isGoodEnough,
    onAnswer: checked => answers.push(checked),
  }
  const { output, failure = 'the answer to the pictures adds problems' } = await runRounds(task, options)

  const best = answers.find(isGoodEnough)
  return best ? { output, best, answers: [...earlier.answers, ...answers] } : { ...earlier, output, failure }
}

/** Asks a model for an outline or a revision, for repairs, and with `attach`, for a look at the result. */
export async function requestOutline(options: OutlineRequest): Promise<OutlineResult> {
  const { request, original, attach } = options
  if (original && !request) return lookAtSlides(original, { answers: [], output: '' }, options)

  const result = await writeSlides(options)
  if (!attach || !result.best?.saved.compiled) return result

  // The answer is worth keeping, whatever stops the browser.
  return lookAtSlides(result.best, result, options).catch((error: Error) => ({ ...result, failure: error.message }))
}
