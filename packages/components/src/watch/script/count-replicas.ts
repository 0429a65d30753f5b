/** Counts the pods in a lane's cache as the ReplicaSet controller does. */
import type { Pod, ReplicaSet, Stored } from '#cluster/objects'
import type { Watcher, WatchInput } from '../input/watch-input.ts'
import type { RecordedWrite } from './record-writes.ts'
import { compileLabelSelector, matchesSelector } from '#cluster/objects'
import { ALL_NAMESPACES } from '../input/watch-input.ts'
import { findResult } from './classify-revision.ts'
import { identifyComponent } from './identify-clients.ts'

/** A narrower watch would give another count than the one on which the controller acts. */
function seesAllReplicas({ labelSelector, fieldSelector }: Watcher, { spec }: Stored<ReplicaSet>): boolean {
  const labels = Object.entries(spec.selector!.matchLabels ?? {}).map(label => label.join('='))
  return !fieldSelector && (!labelSelector || labelSelector.split(',').every(term => labels.includes(term.trim())))
}

/** Returns the UID of the ReplicaSet that a lane counts for: the only one that ever wants pods in its namespace. */
export function findCountedSet(
  input: WatchInput,
  recording: readonly RecordedWrite[],
  lane: string,
): string | undefined {
  const watcher = input.watchers.find(({ name, resource }) => name === lane && resource === 'pods')
  if (!watcher || identifyComponent(lane, input.watchers)?.by !== 'replicaset-controller') return undefined

  const versions = recording
    .flatMap(({ replicaSets = [] }) => replicaSets.map(({ object }) => object))
    .filter(
      ({ metadata, spec }) => spec.replicas! > 0 && [ALL_NAMESPACES, metadata.namespace].includes(watcher.namespace),
    )
  const [uid, ...others] = new Set(versions.map(({ metadata }) => metadata.uid))

  return uid && others.length === 0 && seesAllReplicas(watcher, versions[0]!) ? uid : undefined
}

/** Returns undefined if the ReplicaSet doesn't exist at that revision, or is being deleted. */
export function findReplicaSet(
  { replicaSets = [] }: RecordedWrite,
  uid: string | undefined,
  revision: number,
): Stored<ReplicaSet> | undefined {
  const latest = replicaSets.findLast(({ number, object }) => number <= revision && object.metadata.uid === uid)
  return latest?.type === 'DELETED' || latest?.object.metadata.deletionTimestamp ? undefined : latest?.object
}

/** An active pod that matches counts unless it has another controller, since the ReplicaSet adopts an orphan. */
export function isReplica(pod: Stored<Pod>, replicaSet: Stored<ReplicaSet>): boolean {
  const { namespace, labels = {}, deletionTimestamp, ownerReferences = [] } = pod.metadata
  const controller = ownerReferences.find(owner => owner.controller)
  if (deletionTimestamp || findResult(pod) || namespace !== replicaSet.metadata.namespace) return false

  return (
    (!controller || controller.uid === replicaSet.metadata.uid) &&
    matchesSelector(compileLabelSelector(replicaSet.spec.selector), labels)
  )
}
