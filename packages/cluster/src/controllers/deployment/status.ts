/**
 * Calculates a Deployment's status. Models pkg/controller/deployment/{sync,progress}.go (calculateStatus,
 * syncRolloutStatus)
 */
import type { Condition, Deployment, ReplicaSet } from '../../objects.ts'
import type { Sync } from '../controller-interface.ts'
import { formatTimestamp } from '../../apiserver/request-context.ts'
import { getObjectKey } from '../../informer/store.ts'
import { isDeepEqual } from '../../json.ts'
import { findCondition, removeCondition, setCondition } from '../conditions.ts'
import { buildUpdateRequest, getNow, requeueAfter, send } from '../controller-interface.ts'
import { getSpecReplicas, sumReplicas } from './replicaset-utils.ts'
import { getDesiredReplicas, resolveFenceposts } from './surge-and-unavailable.ts'

export type DeploymentStatus = NonNullable<Deployment['status']>

/** Creates a condition that starts at `time` (Unix ms). */
export function createCondition(
  type: string,
  status: Condition['status'],
  reason: string,
  message: string,
  time: number,
): Condition {
  const at = formatTimestamp(time)
  return { type, status, reason, message, lastUpdateTime: at, lastTransitionTime: at }
}

/** Unsynced ReplicaSets are ignored. A synced one without the count makes the total unknown. */
function countTerminating(all: readonly ReplicaSet[]): { terminatingReplicas?: number } {
  const unknown = all.some(({ status }) => status?.observedGeneration && status.terminatingReplicas === undefined)
  return unknown ? {} : { terminatingReplicas: sumReplicas(all, ({ status }) => status?.terminatingReplicas) }
}

/** Calculates the replica counts and the Available condition. */
function calculateStatus(
  deployment: Deployment,
  all: readonly ReplicaSet[],
  current: ReplicaSet | undefined,
  time: number,
): DeploymentStatus {
  const available = sumReplicas(all, ({ status }) => status?.availableReplicas)
  const counts = {
    replicas: sumReplicas(all, ({ status }) => status?.replicas),
    updatedReplicas: current?.status?.replicas ?? 0,
    readyReplicas: sumReplicas(all, ({ status }) => status?.readyReplicas),
    availableReplicas: available,
    unavailableReplicas: Math.max(0, sumReplicas(all, getSpecReplicas) - available),
  }
  const hasMinimum = available >= getDesiredReplicas(deployment) - resolveFenceposts(deployment).unavailable
  const condition = hasMinimum
    ? createCondition('Available', 'True', 'MinimumReplicasAvailable', 'Deployment has minimum availability.', time)
    : createCondition(
        'Available',
        'False',
        'MinimumReplicasUnavailable',
        'Deployment does not have minimum availability.',
        time,
      )
  const { collisionCount, conditions } = deployment.status ?? {}
  return {
    observedGeneration: deployment.metadata.generation,
    // Go omits zero counts.
    ...Object.fromEntries(Object.entries(counts).filter(([, count]) => count)),
    ...countTerminating(all),
    ...(collisionCount !== undefined && { collisionCount }),
    conditions: setCondition(conditions, condition),
  }
}

/** Whether all pods are updated and available, and no old pod remains. */
export function isComplete(
  deployment: Deployment,
  { replicas = 0, updatedReplicas = 0, availableReplicas = 0, observedGeneration = 0 }: DeploymentStatus,
): boolean {
  return (
    [replicas, updatedReplicas, availableReplicas].every(count => count === getDesiredReplicas(deployment)) &&
    observedGeneration >= deployment.metadata.generation!
  )
}

function hasProgressed({ status: before = {} }: Deployment, after: DeploymentStatus): boolean {
  const countOld = ({ replicas = 0, updatedReplicas = 0 }: DeploymentStatus) => replicas - updatedReplicas
  const hasIncreased = (count: 'updatedReplicas' | 'readyReplicas' | 'availableReplicas') =>
    (after[count] ?? 0) > (before[count] ?? 0)
  return (
    hasIncreased('updatedReplicas') ||
    countOld(after) < countOld(before) ||
    hasIncreased('readyReplicas') ||
    hasIncreased('availableReplicas')
  )
}

/** Returns the conditions with Progressing updated. */
function applyProgressCondition(
  deployment: Deployment,
  status: DeploymentStatus,
  current: ReplicaSet | undefined,
  time: number,
): Condition[] {
  const { conditions = [] } = status
  const { progressDeadlineSeconds } = deployment.spec
  const before = findCondition(deployment.status?.conditions, 'Progressing')
  if (progressDeadlineSeconds === undefined) return removeCondition(conditions, 'Progressing')
  if ((status.replicas ?? 0) === (status.updatedReplicas ?? 0) && before?.reason === 'NewReplicaSetAvailable')
    return conditions
  const subject = current ? `ReplicaSet "${current.metadata.name}"` : `Deployment "${deployment.metadata.name}"`
  if (isComplete(deployment, status)) {
    return setCondition(
      conditions,
      createCondition('Progressing', 'True', 'NewReplicaSetAvailable', `${subject} has successfully progressed.`, time),
    )
  }
  if (hasProgressed(deployment, status)) {
    const condition = createCondition('Progressing', 'True', 'ReplicaSetUpdated', `${subject} is progressing.`, time)
    return [
      ...removeCondition(conditions, 'Progressing'),
      { ...condition, ...(before?.status === 'True' && { lastTransitionTime: before.lastTransitionTime }) },
    ]
  }
  const isTimedOut =
    before &&
    before.reason !== 'NewReplicaSetAvailable' &&
    Date.parse(before.lastUpdateTime!) + progressDeadlineSeconds * 1000 < time
  return isTimedOut
    ? setCondition(
        conditions,
        createCondition(
          'Progressing',
          'False',
          'ProgressDeadlineExceeded',
          `${subject} has timed out progressing.`,
          time,
        ),
      )
    : conditions
}

/** Copies the ReplicaFailure condition from the ReplicaSets, preferring the new one. */
function applyReplicaFailure(
  conditions: readonly Condition[],
  all: readonly ReplicaSet[],
  current: ReplicaSet | undefined,
): Condition[] {
  const failure = [...(current ? [current] : []), ...all]
    .map(({ status }) => findCondition(status?.conditions, 'ReplicaFailure'))
    .find(Boolean)
  return failure
    ? setCondition(conditions, { ...failure, lastUpdateTime: failure.lastTransitionTime })
    : removeCondition(conditions, 'ReplicaFailure')
}

/** Requeues a stalled rollout for its progress deadline. */
function* requeueStuckDeployment(deployment: Deployment, status: DeploymentStatus, time: number): Sync {
  const condition = findCondition(status.conditions, 'Progressing')
  const { progressDeadlineSeconds } = deployment.spec
  if (
    !condition ||
    progressDeadlineSeconds === undefined ||
    condition.reason === 'ProgressDeadlineExceeded' ||
    isComplete(deployment, status)
  ) {
    return
  }
  const remaining = Date.parse(condition.lastUpdateTime!) + progressDeadlineSeconds * 1000 - time
  yield* requeueAfter(getObjectKey(deployment), Math.max(0, remaining) + 1000)
}

/**
 * Writes the status if it changed.
 * @throws RequestError on a conflict
 */
export function* syncRolloutStatus(
  deployment: Deployment,
  all: readonly ReplicaSet[],
  current: ReplicaSet | undefined,
): Sync {
  const time = yield* getNow()
  const counted = calculateStatus(deployment, all, current, time)
  const status = {
    ...counted,
    conditions: applyReplicaFailure(applyProgressCondition(deployment, counted, current, time), all, current),
  }
  if (isDeepEqual(status, deployment.status)) yield* requeueStuckDeployment(deployment, status, time)
  else yield* send(buildUpdateRequest('deployments', { ...deployment, status } as Deployment, 'status'))
}

/** Writes the status without touching Progressing, for a Deployment that is being scaled, paused or deleted. */
export function* syncStatusOnly(
  deployment: Deployment,
  all: readonly ReplicaSet[],
  current: ReplicaSet | undefined,
): Sync {
  const status = calculateStatus(deployment, all, current, yield* getNow())
  if (!isDeepEqual(status, deployment.status))
    yield* send(buildUpdateRequest('deployments', { ...deployment, status } as Deployment, 'status'))
}
