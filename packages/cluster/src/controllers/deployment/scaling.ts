/**
 * Scales a Deployment's ReplicaSets.
 * Models pkg/controller/deployment/sync.go (scale, scaleReplicaSet)
 */
import type { Deployment, ReplicaSet } from '../../objects.ts'
import type { Sync } from '../controller-interface.ts'
import type { Rollout } from './replicaset-utils.ts'
import { isDeepEqual } from '../../json.ts'
import { buildUpdateRequest, emitEvent, send } from '../controller-interface.ts'
import { buildReplicasAnnotations, readReplicasAnnotations } from './annotations.ts'
import { compareByCreationTime, getSpecReplicas, hasReplicas, sumReplicas } from './replicaset-utils.ts'
import { getDesiredReplicas, isRolling, resolveFenceposts } from './surge-and-unavailable.ts'

/** Returns how many replicas the new ReplicaSet may have now. */
export function calculateNewReplicas(deployment: Deployment, old: readonly ReplicaSet[], size: number): number {
  const replicas = getDesiredReplicas(deployment)
  if (!isRolling(deployment)) return replicas
  const headroom = replicas + resolveFenceposts(deployment).surge - sumReplicas(old, getSpecReplicas) - size
  return headroom <= 0 ? size : size + Math.min(headroom, replicas - size)
}

/**
 * Sets a ReplicaSet's replicas and returns the updated object.
 * @throws RequestError on a conflict
 */
export function* scaleReplicaSet(deployment: Deployment, replicaSet: ReplicaSet, size: number): Sync<ReplicaSet> {
  const { metadata, spec } = replicaSet
  const before = getSpecReplicas(replicaSet)
  const annotations = { ...metadata.annotations, ...buildReplicasAnnotations(deployment) }
  if (size === before && isDeepEqual(annotations, metadata.annotations)) return replicaSet
  const changed = yield* send<ReplicaSet>(
    buildUpdateRequest('replicasets', {
      ...replicaSet,
      metadata: { ...metadata, annotations },
      spec: { ...spec, replicas: size },
    } as ReplicaSet),
  )
  if (size !== before) {
    yield* emitEvent(
      deployment,
      'Normal',
      'ScalingReplicaSet',
      `Scaled ${size > before ? 'up' : 'down'} replica set ${metadata.name} from ${before} to ${size}`,
    )
  }
  return changed
}

/** Whether the Deployment's replicas changed since it last scaled its ReplicaSets. */
export function isScalingEvent(deployment: Deployment, replicaSets: readonly ReplicaSet[]): boolean {
  return replicaSets.filter(hasReplicas).some(replicaSet => {
    const { desired } = readReplicasAnnotations(replicaSet)
    return desired !== undefined && desired !== getDesiredReplicas(deployment)
  })
}

/** Returns this ReplicaSet's share of the replicas to add, or to remove if negative. */
function getProportion(deployment: Deployment, replicaSet: ReplicaSet, toAdd: number, added: number): number {
  const size = getSpecReplicas(replicaSet)
  const max = readReplicasAnnotations(replicaSet).max || deployment.status?.replicas || size
  const proportion =
    getDesiredReplicas(deployment) === 0
      ? -size
      : Math.round((size * (getDesiredReplicas(deployment) + resolveFenceposts(deployment).surge)) / max) - size
  return toAdd > 0 ? Math.min(proportion, toAdd - added) : Math.max(proportion, toAdd - added)
}

/** Scales each ReplicaSet in proportion during a rollout. The largest gets the remainder. */
function* scaleProportionally(deployment: Deployment, active: readonly ReplicaSet[]): Sync {
  const replicas = getDesiredReplicas(deployment)
  const toAdd = (replicas && replicas + resolveFenceposts(deployment).surge) - sumReplicas(active, getSpecReplicas)
  const sorted = [...active].sort(
    (a, b) =>
      getSpecReplicas(b) - getSpecReplicas(a) ||
      (toAdd > 0 ? compareByCreationTime(b, a) : compareByCreationTime(a, b)),
  )
  let added = 0
  const sizes = sorted.map(replicaSet => {
    const proportion = toAdd === added ? 0 : getProportion(deployment, replicaSet, toAdd, added)
    added += proportion
    return getSpecReplicas(replicaSet) + proportion
  })
  sizes[0] = Math.max(0, sizes[0]! + toAdd - added)
  for (const [index, replicaSet] of sorted.entries()) yield* scaleReplicaSet(deployment, replicaSet, sizes[index]!)
}

/** Applies the Deployment's replica count without advancing the rollout. */
export function* scaleDeployment({ deployment, current, old, all }: Rollout): Sync {
  const active = all.filter(hasReplicas)
  const replicas = getDesiredReplicas(deployment)
  if (active.length <= 1) {
    const only = active[0] ?? current ?? old.at(-1)
    if (only && getSpecReplicas(only) !== replicas) yield* scaleReplicaSet(deployment, only, replicas)
    return
  }
  const isSaturated =
    current &&
    getSpecReplicas(current) === replicas &&
    readReplicasAnnotations(current).desired === replicas &&
    current.status?.availableReplicas === replicas
  if (isSaturated) {
    for (const replicaSet of old.filter(hasReplicas)) yield* scaleReplicaSet(deployment, replicaSet, 0)
  } else if (isRolling(deployment)) {
    yield* scaleProportionally(deployment, active)
  }
}
