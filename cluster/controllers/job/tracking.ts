/**
 * Pods that have ended are counted once, whatever happens to them: they can't go before, as a finalizer holds them.
 *
 * Models trackJobStatusAndRemoveFinalizers of pkg/controller/job/job_controller.go
 */
import type { Job, Pod } from '../../objects.ts'
import type { Sync } from '../controller.ts'
import { patching, send, sendAll, updating } from '../controller.ts'
import { isFinished } from '../pods.ts'
import { completedWith, isIndexed } from './indexed.ts'

export const trackingFinalizer = 'batch.kubernetes.io/job-tracking'

const isHeld = ({ metadata }: Pod): boolean => !!metadata.finalizers?.includes(trackingFinalizer)

/** Whether a pod counts as failed: it has ended badly, or is on its way out without having succeeded. */
function hasFailed({ status, metadata }: Pod): boolean {
  return status?.phase === 'Failed' || (metadata.deletionTimestamp !== undefined && status?.phase !== 'Succeeded')
}

/** Lets pods go. @throws RequestError for what is refused; what is gone is no matter */
export function* release(pods: readonly Pod[]): Sync {
  const outcomes = yield* sendAll(
    pods
      .filter(isHeld)
      .map(pod =>
        patching(
          'pods',
          pod,
          {
            metadata: {
              uid: pod.metadata.uid,
              finalizers: pod.metadata.finalizers!.filter(each => each !== trackingFinalizer),
            },
          },
          '',
          'merge-patch',
        )),
  )
  const refused = outcomes.find(({ error }) => error && error.status !== 404)
  if (refused)
    throw refused.error
}

export type Status = NonNullable<Job['status']>

/**
 * Notes who has ended, lets them go, and gives the status with their numbers, as it is written.
 * @throws RequestError
 */
export function* countEnded(job: Job, pods: readonly Pod[]): Sync<Job> {
  const held = pods.filter(pod => isHeld(pod) && (isFinished(pod) || pod.metadata.deletionTimestamp))
  const { uncountedTerminatedPods: { succeeded = [], failed = [] } = {}, ...status } = job.status ?? {}
  const known = new Set([...succeeded, ...failed])
  const news = held.filter(({ metadata }) => !known.has(metadata.uid!))
  const uids = (ended: readonly Pod[]) => ended.map(({ metadata }) => metadata.uid!)
  const uncounted = {
    succeeded: [...succeeded, ...uids(news.filter(pod => !hasFailed(pod)))],
    failed: [...failed, ...uids(news.filter(hasFailed))],
  }
  if (!uncounted.succeeded.length && !uncounted.failed.length)
    return job
  const noted = news.length
    ? yield* send<Job>(
      updating('jobs', { ...job, status: { ...status, uncountedTerminatedPods: uncounted } } as Job, 'status'),
    )
    : job
  yield* release(held)
  // Of an index only one pod counts.
  const done = isIndexed(job)
    ? completedWith(
        status,
        pods.filter(({ metadata }) => uncounted.succeeded.includes(metadata.uid!)),
      )
    : { succeeded: (status.succeeded ?? 0) + uncounted.succeeded.length }
  return { ...noted, status: { ...status, ...done, failed: (status.failed ?? 0) + uncounted.failed.length } }
}
