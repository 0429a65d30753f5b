/** Counts the pods in a watcher's cache as the ReplicaSet controller does. */
import type { Pod, ReplicaSet, Stored } from '#cluster/objects'
import type { Watcher, WatchInput } from '../input/watch-input.ts'
import type { RecordedWrite } from './recorded-write.ts'
import { compileLabelSelector, matchesSelector } from '#cluster/objects'
import { ALL_NAMESPACES } from '../input/watch-input.ts'
import { findResult } from './classify-revision.ts'
import { identifyComponent } from './identify-clients.ts'
import { isKind } from './is-kind.ts'
import { replayResponses } from './replay-responses.ts'

/** Returns undefined for a revision at which there is no ReplicaSet. */
type ReplicaCounter = (revision: number) => { current: number; desired: number } | undefined

/** A narrower watch would give another count than the one on which the controller acts. */
function seesAllReplicas({ labelSelector, fieldSelector }: Watcher, { spec }: Stored<ReplicaSet>): boolean {
  const labels = Object.entries(spec.selector!.matchLabels ?? {}).map(label => label.join('='))
  return !fieldSelector && (!labelSelector || labelSelector.split(',').every(term => labels.includes(term.trim())))
}

/** Returns the UID of the ReplicaSet that a client counts for: the only one that ever wants pods in its namespace. */
function findCountedSet(input: WatchInput, recording: readonly RecordedWrite[], client: string): string | undefined {
  const watcher = input.watchers.find(({ name, resource }) => name === client && resource === 'pods')
  if (!watcher || identifyComponent(client, input.watchers)?.by !== 'replicaset-controller') return undefined

  const versions = recording
    .flatMap(({ replicaSets }) => replicaSets.map(({ object }) => object))
    .filter(
      ({ metadata, spec }) => spec.replicas! > 0 && [ALL_NAMESPACES, metadata.namespace].includes(watcher.namespace),
    )
  const [uid, ...others] = new Set(versions.map(({ metadata }) => metadata.uid))

  return uid && others.length === 0 && seesAllReplicas(watcher, versions[0]!) ? uid : undefined
}

/** Returns undefined if the ReplicaSet doesn't exist at that revision, or is being deleted. */
function findReplicaSet(
  recording: readonly RecordedWrite[],
  uid: string,
  revision: number,
): Stored<ReplicaSet> | undefined {
  const versions = recording.flatMap(({ replicaSets }, index) =>
    replicaSets.filter(({ number }) => number > 0 || index === 0),
  )
  const latest = versions.findLast(({ number, object }) => number <= revision && object.metadata.uid === uid)

  return latest?.type === 'DELETED' || latest?.object.metadata.deletionTimestamp ? undefined : latest?.object
}

/** An active pod that matches counts unless it has another controller, since the ReplicaSet adopts an orphan. */
function isReplica(pod: Stored<Pod>, replicaSet: Stored<ReplicaSet>): boolean {
  const { namespace, labels = {}, deletionTimestamp, ownerReferences = [] } = pod.metadata
  const controller = ownerReferences.find(owner => owner.controller)
  if (deletionTimestamp || findResult(pod) || namespace !== replicaSet.metadata.namespace) return false

  return (
    (!controller || controller.uid === replicaSet.metadata.uid) &&
    matchesSelector(compileLabelSelector(replicaSet.spec.selector), labels)
  )
}

/** Returns undefined unless the client is the ReplicaSet controller, and sees all pods of one ReplicaSet. */
export function createReplicaCounter(
  input: WatchInput,
  recording: readonly RecordedWrite[],
  client: string,
): ReplicaCounter | undefined {
  const uid = findCountedSet(input, recording, client)
  if (!uid) return undefined

  const watcher = input.watchers.findIndex(({ name, resource }) => name === client && resource === 'pods')
  const { responses } = recording[0]!.watchers[watcher]!

  return revision => {
    const replicaSet = findReplicaSet(recording, uid, revision)
    if (!replicaSet) return undefined

    const cache = replayResponses(
      'Pod',
      responses.filter((response, index) => index === 0 || response.revision <= revision),
    )
    const replicas = [...cache.values()].filter(pod => isKind(pod, 'Pod') && isReplica(pod, replicaSet))
    return { current: replicas.length, desired: replicaSet.spec.replicas! }
  }
}

/** The count that the ReplicaSet controller's panel shows after a revision, if there is one. */
export function countReplicas(
  input: WatchInput,
  recording: readonly RecordedWrite[],
  revision: number,
): ReturnType<ReplicaCounter> {
  const counters = input.watchers.map(({ name }) => createReplicaCounter(input, recording, name))
  return counters.find(Boolean)?.(revision)
}
