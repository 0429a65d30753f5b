/** The steps of a watch on the API server, with their captions. */
import type { Phrase, WatchPanelsChart } from '#scenes/frames'
import type { Revision } from './list-revisions.ts'
import type { StepContext } from './print-objects.ts'
import type { SelectedStep } from './select-columns.ts'
import { chooseSteps } from './choose-steps.ts'
import { explainOutcome } from './explain-outcome.ts'
import { explainExpiry, explainRelist } from './explain-relist.ts'
import {
  explainAction,
  explainDelivery,
  explainError,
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
  /** The numbers of all that the last caption mentions. */
  mentioned?: readonly number[]
  phase?: WatchPanelsChart['phase']
  params: NonNullable<Phrase['params']>
}

/** One step, or two if the command makes no other revision: etcd stores it, then the watchers get it. */
function listRevisionSteps(context: StepContext, { columns: groups, main }: SelectedStep): WatchStep[] {
  const step = { context, topic: 'revision', groups, main } as const
  if (context.write.revisions.length > 1) return [{ ...step, params: { reasons: explainStep(context, main) } }]

  return [
    { ...step, phase: 'stored', params: explainStorage(context, main) },
    { ...step, phase: 'delivered', groups: [], params: { reasons: explainDelivery(context, main) } },
  ]
}

function listCommandSteps(context: StepContext): WatchStep[] {
  const { action, noRevision, watchers } = context.write
  const steps = chooseSteps(context).flatMap(step => listRevisionSteps(context, step))
  const createStep = (topic: WatchStep['topic'], reasons: Phrase): WatchStep => {
    return { context, topic, groups: [], main: [], params: { reasons } }
  }

  if (action) steps.unshift(createStep('action', explainAction(action)))
  if (noRevision) steps.push(createStep('no-revision', explainError(noRevision)))

  if (watchers.some(({ isExpired }) => isExpired))
    steps.push(createStep('resume', explainExpiry(context)), createStep('relist', explainRelist(context)))
  else if (watchers.some(({ resumes }) => resumes)) steps.push(createStep('resume', explainResume(context)))

  return steps
}

/** The last caption compares the first state with the last, unless its own step says more. */
export function listSteps(contexts: readonly StepContext[]): WatchStep[] {
  const steps = contexts.flatMap(listCommandSteps)
  const last = steps.at(-1)!
  const hasOutcome = ['action', 'revision'].includes(last.topic)
  const outcome = hasOutcome ? explainOutcome(last.context) : undefined
  if (!outcome) return steps

  const mentioned = outcome.revisions.map(({ number }) => number)
  return steps.with(-1, {
    ...last,
    main: outcome.revisions.slice(0, 1),
    mentioned,
    params: { reasons: outcome.phrase },
  })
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
