import type { CheckedDraft } from './check-answer.ts'
import type { OutlineTarget } from './outline-target.ts'
import type { OutlineResult } from './request-outline.ts'
import type { ModelCommand } from './run-model-command.ts'
import type { Conversation } from './run-rounds.ts'
import { UserError } from '#base/errors'
import { formatCount, logProgress, logWarning } from '../log/log.ts'
import { exitOnSignal } from '../signals.ts'
import { checkVersion } from './check-answer.ts'
import { describePromptSize } from './describe-prompt-size.ts'
import { markAnswer } from './mark-answer.ts'
import { saveDotfile, saveOutline } from './outline-file.ts'
import { describeRemoval, reportAnswer } from './report-answer.ts'
import { requestOutline } from './request-outline.ts'
import { countMaxCalls } from './round-limits.ts'
import { runModelCommand } from './run-model-command.ts'

/** @throws UserError if no answer is usable */
function selectAnswer({ best, output, failure }: OutlineResult, target: OutlineTarget): CheckedDraft {
  if (!best) {
    const saved = output && `. Its unchecked output is in ${saveDotfile(target, 'answer', output)}`
    throw new UserError(
      `${target.original ? `${target.original.file} is unchanged: ` : ''}${saved ? failure!.replace(/[.!]$/, '') : failure}${saved}`,
    )
  }
  if (failure) logWarning(`a round failed, so an earlier answer is kept: ${failure}`)
  if (best.saved.compiled) return best

  best.removals.map(describeRemoval).forEach(logWarning)
  const { line = 1, message } = best.saved.problems[0]!
  const path = saveDotfile(target, 'answer', best.saved.text)
  throw new UserError(`${path}:${line}: ${message}. This answer isn't fully checked, so read it before you use it`)
}

/** Even with `--quiet`. */
function announceRecipient({ prompt, target, original }: Omit<Conversation, 'ask'>, command: ModelCommand): void {
  const files = [target.article.article, target.original?.file].filter(Boolean).join(' and ')
  const images = command.attach ? ', with its public images and images of the slides,' : ''
  console.error(`Sending the public text of ${files}${images} to: ${command.command}`)
  logProgress(describePromptSize(prompt, original?.shown.text, Boolean(command.attach)))
}

/**
 * Has the user's command write or revise an outline, and saves it.
 * @throws UserError if no answer is usable, or the file has changed meanwhile
 */
export async function writeWithModel(conversation: Omit<Conversation, 'ask'>, command: ModelCommand): Promise<void> {
  const { target, original } = conversation
  announceRecipient(conversation, command)
  logProgress(
    `This takes at most ${formatCount(countMaxCalls({ ...conversation, ...command }), 'call')} of the command`,
  )

  let unsaved: CheckedDraft | undefined
  function rescueAnswer(): void {
    if (!unsaved?.saved.compiled) return

    const path = saveDotfile(target, 'result', markAnswer(unsaved, target).text)
    console.error(`The best answer so far is in ${path}. To use it, rename it to ${target.output}`)
  }
  // After an unexpected error, it stays subscribed until the exit.
  const unsubscribe = exitOnSignal(rescueAnswer)

  const result = await requestOutline({
    ...conversation,
    ask: (prompt, attachments) => runModelCommand(command, prompt, attachments),
    attach: command.attach ? (await import('./attachments/create-attachments.ts')).createAttachments : undefined,
    maxImages: command.maxImages,
    rounds: command.rounds,
    onBest: best => (unsaved = best),
  })
  const best = selectAnswer(result, target)
  unsaved = best

  // The comments move the lines that the report refers to.
  const marked = markAnswer(best, target)
  const answer =
    marked.text === best.saved.text ? best : { ...best, saved: await checkVersion(marked, target, !original) }

  const outcome = await saveOutline(answer.saved.text, target)
  unsubscribe()
  if ('conflict' in outcome)
    throw new UserError(`${outcome.conflict}. The result is in ${saveDotfile(target, 'result', answer.saved.text)}`)

  reportAnswer(answer, { ...outcome, answers: result.answers, original, output: target.output, command })
}
