/** Captions go by position, so their author is told where 0.11.0 showed another result. */
import type { Warn } from '../../scenes/scene.ts'
import type { SchedulingInput } from '../input/scheduling-input.ts'
import type { SchedulingAttempt } from './record-scheduling.ts'
import { CORRECTION_NOTICE } from '../input/correction-notice.ts'

function scoresListedReplicas({ decision, runningPods }: SchedulingAttempt): boolean {
  return !decision.scoringSkipped && runningPods.some(({ origin, isReplica }) => origin === 'pods' && isReplica)
}

export function reportCorrections(input: SchedulingInput, attempts: readonly SchedulingAttempt[], warn: Warn): void {
  const report = (fault: string) => warn('captions', `up to 0.11.0, ${fault}. ${CORRECTION_NOTICE}`)

  if (input.evictedPods.length > 0) report('a NoExecute taint evicted no listed pod')

  const scheduled = [input, ...input.workloads.filter(({ replicas }) => replicas > 0)]
  if (scheduled.some(({ hasUnboundClaim }) => hasUnboundClaim)) report('an unbound claim kept no pod Pending')

  const hasDefaultSpreading = !input.pod.spec.topologySpreadConstraints?.length
  if (input.kind === 'short' && hasDefaultSpreading && attempts.some(scoresListedReplicas))
    report("listed pods with the pod's labels didn't count as its replicas")
}
