/**
 * Deletes Jobs some time after their end, if they ask for it.
 * Models pkg/controller/ttlafterfinished/ttlafterfinished_controller.go
 */
import type { Job } from '../../objects.ts'
import type { Controller, Sync } from '../controller.ts'
import { again, deleting, get, now, send } from '../controller.ts'

function* sync(key: string): Sync {
  const job = yield* get<Job>('jobs', key)
  const end = job?.status?.conditions?.find(
    ({ type, status }) => (type === 'Complete' || type === 'Failed') && status === 'True',
  )
  const seconds = job?.spec.ttlSecondsAfterFinished
  if (!job || !end || seconds === undefined || job.metadata.deletionTimestamp)
    return
  const left = Date.parse(end.lastTransitionTime!) + seconds * 1000 - (yield* now())
  if (left > 0)
    yield* again(key, left)
  else
    yield* send(deleting('jobs', job, { propagationPolicy: 'Foreground' }))
}

export const ttlAfterFinishedController: Controller = {
  name: 'ttl-after-finished-controller',
  watches: ['jobs'],
  keysOf: ({ key, object }) => object ? [key] : [],
  sync,
}
