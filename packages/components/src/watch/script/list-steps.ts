/** The steps of a watch on the API server, with their captions. */
import type { Statement } from '#live/narrate'
import type { Revision } from '#live/records'
import type { Phrase, WatchPanelsChart } from '#scenes/frames'
import type { StepContext } from './print-objects.ts'
import type { SelectedStep } from './select-columns.ts'
import { toCaption } from '#live/narrate'
import { chooseSteps } from './choose-steps.ts'
import { explainLoad, explainOutcome } from './explain-outcome.ts'
import { explainExpiry, explainRelist } from './explain-relist.ts'
import { toStatement } from './sentences.ts'
import {
  explainAction,
  explainDelivery,
  explainNoRevision,
  explainResume,
  explainStep,
  explainStorage,
} from './watch-captions.ts'

export interface WatchStep {
  context: StepContext
  topic: 'action' | 'revision' | 'no-revision' | 'resume' | 'relist'
  /** The revisions of each of its new cards. */
  groups: readonly (readonly Revision[])[]
  /** Those that its caption is about. */
  main: readonly Revision[]
  /** The numbers of the other revisions that its caption mentions. */
  mentioned?: readonly number[]
  phase?: WatchPanelsChart['phase']
  /** Of its caption, unless it only stores a revision. */
  statements: readonly Statement[]
}

/** One step, or two if the command makes no other revision: etcd stores it, then the watchers get it. */
function listRevisionSteps(context: StepContext, { columns: groups, main }: SelectedStep): WatchStep[] {
  const step = { context, topic: 'revision', groups, main } as const
  if (context.write.revisions.length > 1) return [{ ...step, statements: explainStep(context, main) }]

  return [
    { ...step, phase: 'stored', statements: [] },
    { ...step, phase: 'delivered', groups: [], statements: explainDelivery(context, main) },
  ]
}

/** A command's last step sums it up, because the PDF has only that one. */
function addOutcome(steps: WatchStep[]): WatchStep[] {
  const last = steps.at(-1)
  if (!last || last.context.input.hasCaptions || last.context.input.continues) return steps
  if (last.topic !== 'revision' && last.context.write.action?.verb !== 'sleep') return steps

  const { statements, revision } = explainOutcome(last.context, last)
  const mentioned = last.main.map(({ number }) => number)
  return steps.with(-1, { ...last, statements, ...(revision && { main: [revision], mentioned }) })
}

export function listCommandSteps(context: StepContext): WatchStep[] {
  const { action, noRevision, watchers } = context.write
  const steps = chooseSteps(context).flatMap(step => listRevisionSteps(context, step))
  const createStep = (topic: WatchStep['topic'], reasons: Phrase, causes: Statement[] = []): WatchStep => {
    return { context, topic, groups: [], main: [], statements: [...causes, toStatement(0, reasons)] }
  }

  if (action) steps.unshift(createStep('action', explainAction(action), explainLoad(context)))
  // A failure ends its command, whereas the cluster goes on after a read.
  if (noRevision?.isFailure) steps.push(createStep('no-revision', explainNoRevision(noRevision)))
  else if (noRevision) steps.unshift(createStep('no-revision', explainNoRevision(noRevision)))

  if (watchers.some(({ isExpired }) => isExpired))
    steps.push(createStep('resume', explainExpiry(context)), createStep('relist', explainRelist(context)))
  else if (watchers.some(({ resumes }) => resumes)) steps.push(createStep('resume', explainResume(context)))

  return ['resume', 'relist'].includes(steps.at(-1)?.topic ?? '') ? steps : addOutcome(steps)
}

export function getCaptionParams({ context, main, phase, statements }: WatchStep): NonNullable<Phrase['params']> {
  return phase === 'stored' ? explainStorage(context, main) : { reasons: toCaption(statements) }
}

/** The first step in which the watchers can have a revision. Those after a command's last card belong to its step. */
export function findRevisionStep(steps: readonly WatchStep[], revision: number): number {
  const index = steps.findIndex(({ context, topic, groups }, position) => {
    const next = steps[position + 1]
    const isLast = next?.context !== context || next.topic !== 'revision'
    const known = isLast && ['action', 'revision'].includes(topic) ? context.write.revisions : groups.flat()
    return steps[position]!.phase !== 'stored' && (known.at(-1)?.number ?? 0) >= revision
  })

  return index < 0 ? steps.length - 1 : index
}
