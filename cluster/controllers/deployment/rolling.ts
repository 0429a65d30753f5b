/** Replaces pods a few at a time. Models pkg/controller/deployment/rolling.go */
import type { Deployment, ReplicaSet } from '../../objects.ts'
import type { Sync } from '../controller.ts'
import type { Rollout } from './replicasets.ts'
import { sizeOf, total } from './replicasets.ts'
import { cleanUp, revise } from './revision.ts'
import { newSize, resize } from './scaling.ts'
import { isComplete, updateRolloutStatus } from './status.ts'
import { limits, replicasOf } from './strategy.ts'

/** Available pods, without those that are yet to go. */
const availableOf = (replicaSet: ReplicaSet) => Math.min(replicaSet.status?.availableReplicas ?? 0, sizeOf(replicaSet))

/** Whether the status tells of the size that is asked for now. */
const isUpToDate = ({ metadata, status }: ReplicaSet) => (status?.observedGeneration ?? 0) >= metadata.generation!

/** Takes away up to so many pods, from the first ReplicaSet on; `most` says how many of one may go. */
function* shrink(
  deployment: Deployment,
  replicaSets: readonly ReplicaSet[],
  count: number,
  most: (replicaSet: ReplicaSet) => number,
): Sync<{ gone: number, left: ReplicaSet[] }> {
  let gone = 0
  const left: ReplicaSet[] = []
  for (const each of replicaSets) {
    const fewer = Math.min(count - gone, most(each))
    left.push(fewer > 0 ? yield* resize(deployment, each, sizeOf(each) - fewer) : each)
    gone += Math.max(0, fewer)
  }
  return { gone, left }
}

/**
 * Lets old pods go as far as enough are available without them: first those that aren't available anyway.
 *
 * Upstream counts by whatever the statuses say. Who changes the template back within the few ms in which they tell of
 * pods that are on their way out loses pods that way; here a status must be up to date before pods go by it.
 */
function* reconcileOld({ deployment, current, old, all }: Rollout): Sync<boolean> {
  const least = replicasOf(deployment) - limits(deployment).unavailable
  const room = total(all, sizeOf) - least - (sizeOf(current!) - availableOf(current!))
  if (total(old, sizeOf) === 0 || room <= 0 || !all.every(isUpToDate))
    return false
  const sick = yield* shrink(deployment, old, room, each => sizeOf(each) - availableOf(each))
  const available = total(all, availableOf)
  const healthy = yield* shrink(deployment, sick.left, Math.max(0, available - least), sizeOf)
  return sick.gone + healthy.gone > 0
}

/** One step of a rolling update: the new ReplicaSet grows if it may, else old ones shrink. */
export function* rollOut(deployment: Deployment, replicaSets: readonly ReplicaSet[]): Sync {
  const rollout = yield* revise(deployment, replicaSets, true)
  const current = rollout.current!
  const size = sizeOf(current) > replicasOf(deployment)
    ? replicasOf(deployment)
    : newSize(deployment, rollout.old, sizeOf(current))
  if (size !== sizeOf(current)) {
    const resized = yield* resize(rollout.deployment, current, size)
    return yield* updateRolloutStatus(rollout.deployment, [...rollout.old, resized], resized)
  }
  const shrank = yield* reconcileOld(rollout)
  if (!shrank && isComplete(rollout.deployment, rollout.deployment.status ?? {}))
    yield* cleanUp(rollout.deployment, rollout.old)
  yield* updateRolloutStatus(rollout.deployment, rollout.all, current)
}
