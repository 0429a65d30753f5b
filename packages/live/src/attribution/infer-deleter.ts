/** Infers who deleted an object from the state of its owners, since the object doesn't record it. */
import type { Unstructured } from '#cluster/apiserver'
import type { WatchChange } from './watch-event-utils.ts'
import { UNKNOWN_CLIENT } from './infer-field-manager.ts'
import { findControllerRef, findStatusCondition } from './watch-event-utils.ts'

/** The controller that manages the dependents of each kind. */
export const CONTROLLER_BY_KIND: Readonly<Record<string, string>> = {
  ReplicaSet: 'replicaset-controller',
  Job: 'job-controller',
  DaemonSet: 'daemonset-controller',
  StatefulSet: 'statefulset-controller',
  Deployment: 'deployment-controller',
  CronJob: 'cronjob-controller',
}

const GARBAGE_COLLECTOR = 'garbage-collector-controller'

export function getSchedulerName({ spec }: Unstructured) {
  return !spec?.schedulerName || spec.schedulerName === 'default-scheduler'
    ? 'kube-scheduler'
    : String(spec.schedulerName)
}

/** Infers who disrupted a pod from the reason of its DisruptionTarget condition. */
export function inferDisrupter(pod: Unstructured): string | undefined {
  const reasons: Record<string, string> = {
    DeletionByTaintManager: 'taint-eviction-controller',
    PreemptionByScheduler: getSchedulerName(pod),
    DeletionByPodGC: 'pod-garbage-collector-controller',
    TerminationByKubelet: 'kubelet',
    EvictionByEvictionAPI: UNKNOWN_CLIENT,
  }
  return reasons[findStatusCondition(pod, 'DisruptionTarget')?.reason]
}

/** Whether all owners are gone or in foreground deletion; undefined if they aren't readable. */
function isGarbage({ known, object: { metadata } }: WatchChange): boolean | undefined {
  const owners = (metadata.ownerReferences ?? []).map((reference: Unstructured) =>
    known.getOwner(reference, metadata.namespace),
  )
  if (!owners.length) return false
  if (owners.includes(undefined)) return undefined
  return owners.every(
    (owner: Unstructured | 'gone') =>
      owner === 'gone' ||
      (owner.metadata.deletionTimestamp && owner.metadata.finalizers?.includes('foregroundDeletion')),
  )
}

/** For any kind: checks for namespace deletion, then garbage collection, then calls `fallback`. */
export function inferDeleter(
  change: WatchChange,
  fallback: (change: WatchChange) => string | undefined = () => UNKNOWN_CLIENT,
): string | undefined {
  const isCollectable = isGarbage(change)
  // Deleting a namespace also deletes the owners, so the garbage collector may get there first.
  if (change.known.isTerminating(change.object.metadata.namespace))
    return isCollectable === false ? 'namespace-controller' : undefined
  if (isCollectable === undefined) return undefined
  return isCollectable ? GARBAGE_COLLECTOR : fallback(change)
}

function isActive({ metadata, status }: Unstructured) {
  return !metadata.deletionTimestamp && !['Succeeded', 'Failed'].includes(status?.phase)
}

const isTerminal = ({ status }: Unstructured) => status?.phase === 'Failed' || status?.phase === 'Succeeded'

/** Whether each kind's controller has a reason to delete one of its pods; undefined if unknown. */
const SHOULD_DELETE_POD: Readonly<
  Record<string, (pod: Unstructured, owner: Unstructured, active: number) => boolean | undefined>
> = {
  /** A manual deletion during a scale-down is misattributed to the controller. */
  ReplicaSet: (_, { spec }, active) => active > spec.replicas,
  StatefulSet(pod, { spec, status }) {
    const ordinal = Number(/\d+$/.exec(pod.metadata.name)?.[0])
    const isOld =
      status?.updateRevision !== undefined &&
      pod.metadata.labels?.['controller-revision-hash'] !== status.updateRevision
    return (
      isTerminal(pod) ||
      ordinal >= (spec.replicas ?? 1) + (spec.ordinals?.start ?? 0) ||
      (isOld && spec.updateStrategy?.type !== 'OnDelete')
    )
  },
  DaemonSet(pod, { metadata, spec }) {
    const [podGeneration, current] = [
      pod.metadata.labels?.['pod-template-generation'],
      metadata.annotations?.['deprecated.daemonset.template.generation'],
    ]
    if (isTerminal(pod) || (podGeneration !== current && spec.updateStrategy?.type !== 'OnDelete')) return true
    // The pod is also deleted if its node no longer matches the selector.
    const { nodeSelector, affinity } = spec.template?.spec ?? {}
    return nodeSelector || affinity || podGeneration === undefined ? undefined : false
  },
  Job: (_, { spec, status }) =>
    Boolean(spec.suspend) ||
    Boolean(status?.conditions?.some(({ type }: Unstructured) => /^Fail|^Success|^Complete/.test(type))),
}

function inferPodDeleterFromOwner({ object, known }: WatchChange): string | undefined {
  const reference = findControllerRef(object)
  if (!reference) return UNKNOWN_CLIENT
  const owner = known.getOwner(reference, object.metadata.namespace)
  const test = SHOULD_DELETE_POD[reference.kind]
  if (!test || !owner || owner === 'gone') return undefined
  const unwanted = test(object, owner, known.getOwned(reference.uid, 'pods').filter(isActive).length)
  return unwanted === undefined ? undefined : unwanted ? CONTROLLER_BY_KIND[reference.kind] : UNKNOWN_CLIENT
}

export const inferPodDeleter = (change: WatchChange) =>
  inferDisrupter(change.object) ?? inferDeleter(change, inferPodDeleterFromOwner)

/** The Deployment controller deletes old ReplicaSets beyond `revisionHistoryLimit`. */
export function inferReplicaSetDeleter(change: WatchChange) {
  return inferDeleter(change, ({ object, known }) => {
    const reference = findControllerRef(object)
    const owner = reference && known.getOwner(reference, object.metadata.namespace)
    if (!reference || !owner || owner === 'gone') return reference ? undefined : UNKNOWN_CLIENT
    const old = known
      .getOwned(reference.uid, 'replicasets')
      .filter(({ spec, status }) => !spec.replicas && !status?.replicas)
    return !object.spec.replicas && old.length > (owner.spec.revisionHistoryLimit ?? 10)
      ? 'deployment-controller'
      : UNKNOWN_CLIENT
  })
}

const isRunning = ({ status }: Unstructured) =>
  (status?.containerStatuses ?? []).some(({ state }: Unstructured) => state?.running)

/** Infers who removed a terminating pod: its kubelet if no container is running, otherwise a forced deletion. */
export function inferFinalPodDeleter({ object, known }: WatchChange): string | undefined {
  if (!isRunning(object)) return 'kubelet'
  const node = known.getNode(object.spec.nodeName)
  if (node === undefined) return undefined
  const isNodeUnavailable =
    node === 'gone' || node.spec?.taints?.some(({ key }: Unstructured) => key === 'node.kubernetes.io/out-of-service')
  return isNodeUnavailable ? 'pod-garbage-collector-controller' : UNKNOWN_CLIENT
}
