/** Creates Jobs on a CronJob's schedule. Models pkg/controller/cronjob/cronjob_controllerv2.go */
import type { CronJob, Job } from '../../objects.ts'
import type { Controller, Sync } from '../controller-interface.ts'
import { formatTimestamp } from '../../apiserver/request-context.ts'
import { getNextScheduleTime, parseCronSchedule } from '../../cron-schedule.ts'
import { isDeepEqual } from '../../json.ts'
import { findCondition } from '../conditions.ts'
import {
  buildCreateRequest,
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
import { createControllerRef, getOwnerKeys } from '../controller-ref.ts'

function getFinishedType({ status }: Job) {
  return ['Complete', 'Failed'].find(type => findCondition(status?.conditions, type)?.status === 'True')
}

/** Deletes the oldest finished Jobs beyond the history limits. */
function* cleanupFinishedJobs({ spec }: CronJob, jobs: readonly Job[]): Sync {
  for (const [end, limit] of [
    ['Complete', spec.successfulJobsHistoryLimit ?? 3],
    ['Failed', spec.failedJobsHistoryLimit ?? 1],
  ] as const) {
    const finished = jobs
      .filter(job => getFinishedType(job) === end)
      .sort((a, b) => ((a.status!.startTime ?? '') < (b.status!.startTime ?? '') ? -1 : 1))
    yield* sendAll(
      finished
        .slice(0, Math.max(0, finished.length - limit))
        .map(job => buildDeleteRequest('jobs', job, { propagationPolicy: 'Background' })),
    )
  }
}

/** Returns the latest scheduled time that has no Job yet, or undefined if none is due. */
function getMostRecentScheduleTime({ metadata, spec, status }: CronJob, time: number): number | undefined {
  const schedule = parseCronSchedule(spec.schedule)
  let due: number | undefined
  let next =
    schedule && getNextScheduleTime(schedule, Date.parse(status?.lastScheduleTime ?? metadata.creationTimestamp!))
  while (next !== undefined && next <= time) {
    due = next
    next = getNextScheduleTime(schedule!, next)
  }
  const { startingDeadlineSeconds = Infinity } = spec
  return due !== undefined && time - due <= startingDeadlineSeconds * 1000 ? due : undefined
}

/** Set on scheduled Jobs, but not on Jobs created manually from the CronJob. */
const SCHEDULED_ANNOTATION = 'batch.kubernetes.io/cronjob-scheduled-timestamp'

function* createJob(cronJob: CronJob, due: number): Sync {
  const {
    metadata: { name, namespace },
    spec: { jobTemplate },
  } = cronJob
  const { labels, annotations } = jobTemplate.metadata ?? {}
  const job = yield* send<Job>(
    buildCreateRequest('jobs', {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: {
        name: `${name}-${due / 60_000}`,
        namespace,
        ...(labels && { labels }),
        annotations: { ...annotations, [SCHEDULED_ANNOTATION]: formatTimestamp(due) },
        ownerReferences: [createControllerRef(cronJob)],
      },
      spec: jobTemplate.spec,
    } as Job),
  )
  yield* emitEvent(cronJob, 'Normal', 'SuccessfulCreate', `Created job ${job.metadata.name}`)
}

function* sync(key: string): Sync {
  const cronJob = yield* getCached<CronJob>('cronjobs', key)
  if (!cronJob || cronJob.metadata.deletionTimestamp) return
  const { spec, status = {}, metadata } = cronJob
  const jobs = yield* listCached<Job>('jobs', 'controller', metadata.uid)
  for (const { name } of status.active ?? []) {
    const finished = jobs.find(job => job.metadata.name === name)
    if (finished && getFinishedType(finished))
      yield* emitEvent(
        cronJob,
        'Normal',
        'SawCompletedJob',
        `Saw completed job: ${name}, condition: ${getFinishedType(finished)}`,
      )
  }
  yield* cleanupFinishedJobs(cronJob, jobs)
  const unfinished = jobs.filter(job => !getFinishedType(job))
  const active = unfinished.filter(job => job.metadata.annotations?.[SCHEDULED_ANNOTATION] !== undefined)
  for (const {
    metadata: { name },
  } of unfinished.filter(job => !active.includes(job)))
    yield* emitEvent(
      cronJob,
      'Warning',
      'UnexpectedJob',
      `Saw a job that the controller did not create or forgot: ${name}`,
    )
  const completed =
    jobs
      .flatMap(({ status }) => status?.completionTime ?? [])
      .sort()
      .at(-1) ?? status.lastSuccessfulTime
  const time = yield* getNow()
  const due = spec.suspend ? undefined : getMostRecentScheduleTime(cronJob, time)
  const isBlocked = due !== undefined && active.length > 0 && spec.concurrencyPolicy === 'Forbid'
  if (isBlocked) {
    yield* emitEvent(
      cronJob,
      'Normal',
      'JobAlreadyActive',
      'Not starting job because prior execution is running and concurrency policy is Forbid',
    )
  }
  if (due !== undefined && !isBlocked) {
    if (spec.concurrencyPolicy === 'Replace')
      yield* sendAll(active.map(job => buildDeleteRequest('jobs', job, { propagationPolicy: 'Background' })))
    yield* createJob(cronJob, due)
  }
  const references = active.map(({ metadata: { name, namespace, uid } }) => ({
    kind: 'Job',
    namespace,
    name,
    uid,
    apiVersion: 'batch/v1',
  }))
  const next = {
    ...(references.length && { active: references }),
    ...(due !== undefined && !isBlocked
      ? { lastScheduleTime: formatTimestamp(due) }
      : status.lastScheduleTime && { lastScheduleTime: status.lastScheduleTime }),
    ...(completed && { lastSuccessfulTime: completed }),
  }
  if (!isDeepEqual(next, status))
    yield* send(buildUpdateRequest('cronjobs', { ...cronJob, status: next } as CronJob, 'status'))
  const schedule = parseCronSchedule(spec.schedule)
  const nextRun = schedule && getNextScheduleTime(schedule, time)
  if (nextRun !== undefined && !spec.suspend) yield* requeueAfter(key, nextRun - time + 100)
}

export const cronJobController: Controller = {
  name: 'cronjob-controller',
  watches: ['cronjobs', 'jobs'],
  getKeys: (change, stores) =>
    change.resource === 'cronjobs' ? [change.key] : getOwnerKeys(change, 'CronJob', 'cronjobs', stores),
  sync,
}
