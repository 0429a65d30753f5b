/** When a Job is over. Models getFinishedCondition and the checks before it in pkg/controller/job/job_controller.go */
import type { Job, Pod } from '../../objects.ts'
import type { Status } from './tracking.ts'

export interface End { type: 'Complete' | 'Failed', reason: string, message: string }

/** Restarts of all containers, of init containers too. */
function restarts(pods: readonly Pod[]): number {
  const statuses = pods.flatMap(({ status }) => [
    ...(status?.initContainerStatuses ?? []),
    ...(status?.containerStatuses ?? []),
  ])
  return statuses.reduce((sum, { restartCount }) => sum + restartCount, 0)
}

/** Why the Job ends now, if it does. `time` in ms since 1970. */
export function endOf(
  { spec }: Job,
  { succeeded = 0, failed = 0, startTime }: Status,
  active: readonly Pod[],
  time: number,
): End | undefined {
  const { backoffLimit = 6, activeDeadlineSeconds, completions, template } = spec
  const isWornOut
    = template.spec.restartPolicy === 'OnFailure' && restarts(active) > 0 && restarts(active) >= backoffLimit
  if (failed > backoffLimit || isWornOut)
    return { type: 'Failed', reason: 'BackoffLimitExceeded', message: 'Job has reached the specified backoff limit' }
  if (activeDeadlineSeconds !== undefined && startTime && time >= Date.parse(startTime) + activeDeadlineSeconds * 1000)
    return { type: 'Failed', reason: 'DeadlineExceeded', message: 'Job was active longer than specified deadline' }
  const isDone = completions === undefined ? succeeded > 0 && !active.length : succeeded >= completions
  return isDone
    ? { type: 'Complete', reason: 'CompletionsReached', message: 'Reached expected number of succeeded pods' }
    : undefined
}

const backOff = { first: 10_000, most: 600_000 }

/** When a pod ended, ms since 1970. */
function endedAt({ status, metadata }: Pod): number {
  const ends = (status?.containerStatuses ?? []).map(
    ({ state }) => (state?.terminated as { finishedAt?: string } | undefined)?.finishedAt,
  )
  return Math.max(
    ...ends.map(end => Date.parse(end ?? metadata.creationTimestamp!)),
    Date.parse(metadata.creationTimestamp!),
  )
}

/** From when on the next pod may be made: after each failure in a row it waits twice as long. */
export function nextPodAt(pods: readonly Pod[]): number {
  const times = (phase: string) => pods.filter(({ status }) => status?.phase === phase).map(endedAt)
  const lastSuccess = Math.max(0, ...times('Succeeded'))
  const failures = times('Failed').filter(time => time >= lastSuccess)
  return failures.length
    ? Math.max(...failures) + Math.min(backOff.first * 2 ** (failures.length - 1), backOff.most)
    : 0
}
