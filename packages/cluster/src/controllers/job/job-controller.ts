/** Runs pods until enough succeed or too many fail. Models pkg/controller/job/job_controller.go */
import type { Job, Pod } from '../../objects.ts'
import type { Controller, Sync } from '../controller-interface.ts'
import type { FinishedCondition } from './finished-condition.ts'
import type { JobStatus } from './track-finished-pods.ts'
import { formatTimestamp } from '../../apiserver/request-context.ts'
import { isDeepEqual } from '../../json.ts'
import { findCondition, setCondition } from '../conditions.ts'
import {
  buildDeleteRequest,
  buildUpdateRequest,
  emitEvent,
  getCached,
  getNow,
  listCached,
  requeueAfter,
  send,
  sendAll,
} from '../controller-interface.ts'
import { claimObjects, getControllerOwner, getOwnerKeys } from '../controller-ref.ts'
import { createInBatches, createPods } from '../create-pods.ts'
import { isPodActive, isPodReady, isPodTerminating } from '../pod-utils.ts'
import { getBackoffEndTime, getFinishedCondition } from './finished-condition.ts'
import { buildIndexedPods, isIndexed } from './indexed-job.ts'
import { removeTrackingFinalizers, trackFinishedPods, trackingFinalizer } from './track-finished-pods.ts'

/** A Job gets the interim condition first, and the terminal one once all its pods have stopped. */
const INTERIM_CONDITIONS = { Complete: 'SuccessCriteriaMet', Failed: 'FailureTarget' } as const

function isJobFinished({ status }: Job): boolean {
  return !!status?.conditions?.some(
    ({ type, status }) => (type === 'Complete' || type === 'Failed') && status === 'True',
  )
}

function* deleteJobPods(job: Job, pods: readonly Pod[]): Sync {
  const results = yield* sendAll(pods.map(pod => buildDeleteRequest('pods', pod)))
  for (const [index, { error }] of results.entries()) {
    if (!error) yield* emitEvent(job, 'Normal', 'SuccessfulDelete', `Deleted pod: ${pods[index]!.metadata.name}`)
  }
}

/** Creates missing pods and deletes excess ones. */
function* manageJob(key: string, job: Job, status: JobStatus, active: readonly Pod[], pods: readonly Pod[]): Sync {
  const { parallelism = 1, completions, podReplacementPolicy, template } = job.spec
  const { succeeded = 0 } = status
  const wantActive =
    completions === undefined
      ? succeeded
        ? active.length
        : parallelism
      : Math.min(completions - succeeded, parallelism)
  if (active.length > wantActive) {
    return yield* deleteJobPods(
      job,
      [...active].sort((a, b) => Number(isPodReady(a)) - Number(isPodReady(b))).slice(0, active.length - wantActive),
    )
  }
  const terminating = podReplacementPolicy === 'Failed' ? pods.filter(isPodTerminating).length : 0
  const missing = wantActive - active.length - terminating
  if (missing <= 0) return
  const wait = getBackoffEndTime(pods) - (yield* getNow())
  if (wait > 0) return yield* requeueAfter(key, wait)
  const tracked = { ...template, metadata: { ...template.metadata, finalizers: [trackingFinalizer] } }
  const error = yield* isIndexed(job)
    ? createInBatches(job, buildIndexedPods(job, status, pods, tracked, missing))
    : createPods(job, tracked, missing)
  if (error) throw error
}

function* writeStatus(job: Job, before: Job, status: JobStatus): Sync {
  const counted = Object.fromEntries(
    Object.entries(status).filter(([name, value]) => value !== 0 || name === 'ready' || name === 'terminating'),
  )
  if (!isDeepEqual(counted, before.status))
    yield* send(buildUpdateRequest('jobs', { ...job, status: counted } as Job, 'status'))
}

/** Deletes the Job's active pods, and sets the terminal condition once they are gone. */
function* finishJob(
  job: Job,
  before: Job,
  status: JobStatus,
  { type, reason, message }: FinishedCondition,
  pods: readonly Pod[],
  time: string,
): Sync {
  const active = pods.filter(isPodActive)
  yield* deleteJobPods(job, active)
  const condition = { status: 'True' as const, reason, message, lastProbeTime: time, lastTransitionTime: time }
  const conditions = setCondition(status.conditions, { type: INTERIM_CONDITIONS[type], ...condition })
  if (active.length || pods.some(isPodTerminating))
    return yield* writeStatus(job, before, { ...status, active: 0, ready: 0, conditions })
  yield* writeStatus(job, before, {
    ...status,
    active: 0,
    ready: 0,
    terminating: 0,
    conditions: setCondition(conditions, { type, ...condition }),
    ...(type === 'Complete' && { completionTime: time }),
  })
  yield* type === 'Complete'
    ? emitEvent(job, 'Normal', 'Completed', 'Job completed')
    : emitEvent(job, 'Warning', reason, message)
}

/** Updates the Suspended condition. Resuming resets startTime. */
function* syncSuspendedCondition(job: Job, status: JobStatus, time: string): Sync<JobStatus> {
  const { suspend: shouldSuspend = false } = job.spec
  if (shouldSuspend === (findCondition(status.conditions, 'Suspended')?.status === 'True')) return status
  const [reason, message] = shouldSuspend ? ['JobSuspended', 'Job suspended'] : ['JobResumed', 'Job resumed']
  yield* emitEvent(job, 'Normal', shouldSuspend ? 'Suspended' : 'Resumed', message)
  const { startTime: _, ...rest } = status
  const conditions = setCondition(status.conditions, {
    type: 'Suspended',
    status: shouldSuspend ? 'True' : 'False',
    reason,
    message,
    lastProbeTime: time,
    lastTransitionTime: time,
  })
  return { ...rest, ...(!shouldSuspend && { startTime: time }), conditions }
}

/** Removes the tracking finalizer from the pods of a Job that is deleted or being deleted. */
function* releaseOrphans(key: string): Sync {
  const [namespace, name] = key.split('/')
  const pods = yield* listCached<Pod>('pods', 'namespace', namespace)
  yield* removeTrackingFinalizers(
    pods.filter(pod => {
      const owner = getControllerOwner(pod)
      return owner?.kind === 'Job' && owner.name === name
    }),
  )
}

function* sync(key: string): Sync {
  const cached = yield* getCached<Job>('jobs', key)
  if (!cached || cached.metadata.deletionTimestamp) return yield* releaseOrphans(key)
  if (isJobFinished(cached)) return
  const pods = yield* claimObjects<Pod>('pods', 'jobs', cached)
  const job = yield* trackFinishedPods(cached, pods)
  const active = pods.filter(isPodActive)
  const time = yield* getNow()
  const start = cached.spec.suspend ? {} : { startTime: job.status?.startTime ?? formatTimestamp(time) }
  const status = yield* syncSuspendedCondition(
    job,
    {
      ...job.status,
      ...start,
      active: active.length,
      ready: active.filter(isPodReady).length,
      terminating: pods.filter(isPodTerminating).length,
    },
    formatTimestamp(time),
  )
  const interim = Object.entries(INTERIM_CONDITIONS)
    .map(([type, target]) => ({
      type: type as FinishedCondition['type'],
      condition: findCondition(status.conditions, target),
    }))
    .find(({ condition }) => condition?.status === 'True')
  const end = interim
    ? { type: interim.type, reason: interim.condition!.reason!, message: interim.condition!.message! }
    : getFinishedCondition(job, status, active, time)
  if (end) return yield* finishJob(job, cached, status, end, pods, formatTimestamp(time))
  yield* cached.spec.suspend ? deleteJobPods(job, active) : manageJob(key, job, status, active, pods)
  yield* writeStatus(job, cached, status)
  const { activeDeadlineSeconds } = cached.spec
  if (activeDeadlineSeconds !== undefined && status.startTime)
    yield* requeueAfter(key, Math.max(0, Date.parse(status.startTime) + activeDeadlineSeconds * 1000 - time))
}

export const jobController: Controller = {
  name: 'job-controller',
  watches: ['jobs', 'pods'],
  getKeys: (change, stores) =>
    change.resource === 'jobs' ? [change.key] : getOwnerKeys(change, 'Job', 'jobs', stores),
  sync,
  retries: { first: 1000, most: 60_000 },
}
