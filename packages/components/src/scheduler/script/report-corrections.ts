/** Prints a notice where 0.11.0 showed another result, because captions go by position. */
import type { Warn } from '#scenes/input'
import type { SchedulingInput } from '../input/scheduling-input.ts'
import type { RecordedPod } from './record-scheduling.ts'
import { CORRECTION_NOTICE } from '../input/scheduler-notices.ts'

const RE_NEW_REJECTION = /^(?:PodOS|OutOfephemeral-storage|UnexpectedAdmissionError)/

function scoresListedReplicas({ decision, runningPods }: RecordedPod): boolean {
  return !decision.scoringSkipped && runningPods.some(({ origin, isReplica }) => origin === 'pods' && isReplica)
}

export function reportCorrections(input: SchedulingInput, records: readonly RecordedPod[], warn: Warn): void {
  const report = (fault: string) => warn('captions', `up to 0.11.0, ${fault}. ${CORRECTION_NOTICE}`)

  if (input.evictedPods.length > 0) report('a NoExecute taint evicted no listed pod')

  if (records.some(({ failureReason = '', needsEviction }) => needsEviction || RE_NEW_REJECTION.test(failureReason)))
    report("the kubelet's admission check could have another result")

  const scheduled = [input, ...input.workloads.filter(({ replicas }) => replicas > 0)]
  if (scheduled.some(({ hasUnboundClaim }) => hasUnboundClaim)) report('an unbound claim kept no pod Pending')

  const hasDefaultSpreading = !input.pod.spec.topologySpreadConstraints?.length
  if (input.kind === 'short' && hasDefaultSpreading && records.some(scoresListedReplicas))
    report("listed pods with the pod's labels didn't count as its replicas")
}
