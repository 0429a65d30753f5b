/** Divides a command's revisions into steps. Each step has consecutive revisions, and none is left out. */
import type { Revision } from './list-revisions.ts'
import type { RecordedWrite } from './record-writes.ts'
import { listChangedFields } from './list-changed-fields.ts'

const STATUS_UPDATE = 'status'

/** Whether a watcher got another type than the cache has, because the object started or stopped matching. */
function isConverted({ number, type }: Revision, { watchers }: RecordedWrite): boolean {
  return watchers.some(({ events }) => (events.get(number) ?? type) !== type)
}

/** Revisions have the same action if one kind of client does the same thing, to any object. */
export function getAction(revision: Revision): string {
  const { type, previous, object, request } = revision
  const [program] = request.client.split('/')
  // The objects of one manifest count as one action.
  const target = program === 'kubectl' ? request.resource.split('/')[1] : request.resource
  const action = `${request.by ?? program} ${request.verb} ${target}`
  if (request.verb !== 'update' && request.verb !== 'patch') return action

  const [field] = type === 'MODIFIED' ? listChangedFields(previous!, object) : []
  // In a rollout, scaling the old ReplicaSet down doesn't repeat scaling the new one up.
  const isScaleDown = object.spec?.replicas < previous?.spec?.replicas
  return `${action} ${type} ${field?.path} ${isScaleDown}`
}

export function isStatusUpdate({ type, request }: Revision): boolean {
  return type === 'MODIFIED' && request.resource.endsWith('/status') && request.client !== 'kubectl'
}

/**
 * A new action starts a step, which takes the revisions that directly repeat it. Status updates and later repeats share
 * a step. The last of `maxSteps` takes all the rest.
 */
export function foldRevisions(write: RecordedWrite, maxSteps: number): Revision[][] {
  const steps: Revision[][] = []
  const seenActions = new Set([STATUS_UPDATE])
  /** The action of the current step, unless it is one of repeats. */
  let stepAction: string | undefined

  for (const revision of write.revisions) {
    const action = isStatusUpdate(revision) && !isConverted(revision, write) ? STATUS_UPDATE : getAction(revision)
    const isRepeat = seenActions.has(action)
    const continuesStep = stepAction === undefined ? isRepeat && steps.length > 0 : action === stepAction
    seenActions.add(action)

    if (continuesStep || steps.length === maxSteps) {
      steps.at(-1)!.push(revision)
    } else {
      steps.push([revision])
      stepAction = isRepeat ? undefined : action
    }
  }

  return steps
}
