/**
 * Changing the number of pods that ReplicaSets are asked for.
 * Models pkg/controller/deployment/sync.go (scale, scaleReplicaSet)
 */
import type { Deployment, ReplicaSet } from '../../objects.ts'
import type { Sync } from '../controller.ts'
import type { Rollout } from './replicasets.ts'
import { event, send, updating } from '../controller.ts'
import { isEqual } from '../equal.ts'
import { noted, sizeAnnotations } from './annotations.ts'
import { byAge, isInUse, sizeOf, total } from './replicasets.ts'
import { isRolling, limits, replicasOf } from './strategy.ts'

/** How many pods the new ReplicaSet may have now. */
export function newSize(deployment: Deployment, old: readonly ReplicaSet[], size: number): number {
  const replicas = replicasOf(deployment)
  if (!isRolling(deployment))
    return replicas
  const room = replicas + limits(deployment).surge - total(old, sizeOf) - size
  return room <= 0 ? size : size + Math.min(room, replicas - size)
}

/** Asks a ReplicaSet for so many pods; gives it as it is then. @throws RequestError when it has changed meanwhile */
export function* resize(deployment: Deployment, replicaSet: ReplicaSet, size: number): Sync<ReplicaSet> {
  const { metadata, spec } = replicaSet
  const before = sizeOf(replicaSet)
  const annotations = { ...metadata.annotations, ...sizeAnnotations(deployment) }
  if (size === before && isEqual(annotations, metadata.annotations))
    return replicaSet
  const changed = yield* send<ReplicaSet>(
    updating('replicasets', {
      ...replicaSet,
      metadata: { ...metadata, annotations },
      spec: { ...spec, replicas: size },
    } as ReplicaSet),
  )
  if (size !== before) {
    yield* event(
      deployment,
      'Normal',
      'ScalingReplicaSet',
      `Scaled ${size > before ? 'up' : 'down'} replica set ${metadata.name} from ${before} to ${size}`,
    )
  }
  return changed
}

/** Whether the Deployment was given another size since it last sized its ReplicaSets. */
export function isScaled(deployment: Deployment, replicaSets: readonly ReplicaSet[]): boolean {
  return replicaSets.filter(isInUse).some((each) => {
    const { desired } = noted(each)
    return desired !== undefined && desired !== replicasOf(deployment)
  })
}

/** This ReplicaSet's part of the pods to add (or, negative, to take). */
function share(deployment: Deployment, replicaSet: ReplicaSet, toAdd: number, added: number): number {
  const size = sizeOf(replicaSet)
  const max = noted(replicaSet).max || deployment.status?.replicas || size
  const part = replicasOf(deployment) === 0
    ? -size
    : Math.round((size * (replicasOf(deployment) + limits(deployment).surge)) / max) - size
  return toAdd > 0 ? Math.min(part, toAdd - added) : Math.max(part, toAdd - added)
}

/** Amid a rollout each ReplicaSet gets its part; the largest takes what is left over. */
function* scaleProportionally(deployment: Deployment, inUse: readonly ReplicaSet[]): Sync {
  const replicas = replicasOf(deployment)
  const toAdd = (replicas && replicas + limits(deployment).surge) - total(inUse, sizeOf)
  const sorted = [...inUse].sort((a, b) => sizeOf(b) - sizeOf(a) || (toAdd > 0 ? byAge(b, a) : byAge(a, b)))
  let added = 0
  const sizes = sorted.map((each) => {
    const part = toAdd === added ? 0 : share(deployment, each, toAdd, added)
    added += part
    return sizeOf(each) + part
  })
  sizes[0] = Math.max(0, sizes[0]! + toAdd - added)
  for (const [index, each] of sorted.entries())
    yield* resize(deployment, each, sizes[index]!)
}

/** Gives the Deployment's size to its ReplicaSets without rolling anything out. */
export function* scale({ deployment, current, old, all }: Rollout): Sync {
  const inUse = all.filter(isInUse)
  const replicas = replicasOf(deployment)
  if (inUse.length <= 1) {
    const only = inUse[0] ?? current ?? old.at(-1)
    if (only && sizeOf(only) !== replicas)
      yield* resize(deployment, only, replicas)
    return
  }
  const isSaturated = current
    && sizeOf(current) === replicas
    && noted(current).desired === replicas
    && current.status?.availableReplicas === replicas
  if (isSaturated) {
    for (const each of old.filter(isInUse))
      yield* resize(deployment, each, 0)
  }
  else if (isRolling(deployment)) {
    yield* scaleProportionally(deployment, inUse)
  }
}
