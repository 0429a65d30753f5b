/**
 * Manages pods with stable names and their own PersistentVolumeClaims, in order.
 * Models pkg/controller/statefulset/stateful_set_control.go
 */
import type { ControllerRevision, Pod, StatefulSet } from '../../objects.ts'
import type { Controller, Sync } from '../controller-interface.ts'
import { isDeepEqual } from '../../json.ts'
import {
  buildCreateRequest,
  buildDeleteRequest,
  buildUpdateRequest,
  emitEvent,
  getCached,
  send,
  sendAll,
} from '../controller-interface.ts'
import { claimObjects, getOwnerKeys } from '../controller-ref.ts'
import { buildPodFromTemplate } from '../create-pods.ts'
import { revisionLabel, syncCurrentRevision } from '../daemon/controller-revisions.ts'
import { isPodFinished, isPodReady } from '../pod-utils.ts'

const getOrdinal = ({ metadata }: Pod) => Number(/-(\d+)$/.exec(metadata.name!)?.[1] ?? -1)
const isBeingDeleted = ({ metadata }: Pod) => metadata.deletionTimestamp !== undefined

/** Creates a pod's claims before the pod. They outlive it. */
function* createClaims(set: StatefulSet, pod: Pod): Sync {
  for (const { metadata, spec } of set.spec.volumeClaimTemplates ?? []) {
    const name = `${metadata.name}-${pod.metadata.name}`
    const labels = { ...metadata.labels, ...set.spec.selector?.matchLabels }
    const [{ error } = {}] = yield* sendAll([
      buildCreateRequest('persistentvolumeclaims', {
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        metadata: { name, namespace: set.metadata.namespace, labels },
        spec,
      } as never),
    ])
    if (!error) {
      yield* emitEvent(
        set,
        'Normal',
        'SuccessfulCreate',
        `Create Claim ${name} Pod ${pod.metadata.name} in StatefulSet ${set.metadata.name} success`,
      )
    } else if (error.status !== 409) {
      throw error
    }
  }
}

function* createPod(set: StatefulSet, ordinal: number, hash: string): Sync {
  const {
    metadata: { name: owner },
    spec: { template, serviceName, volumeClaimTemplates = [] },
  } = set
  const name = `${owner}-${ordinal}`
  const labels = {
    ...template.metadata?.labels,
    'apps.kubernetes.io/pod-index': String(ordinal),
    [revisionLabel]: hash,
    'statefulset.kubernetes.io/pod-name': name,
  }
  const {
    metadata: { generateName: _, ...metadata },
    ...pod
  } = buildPodFromTemplate(set, { ...template, metadata: { ...template.metadata, labels } })
  const claims = volumeClaimTemplates.map(({ metadata }) => ({
    name: metadata.name!,
    persistentVolumeClaim: { claimName: `${metadata.name}-${name}` },
  }))
  const volumes = [
    ...claims,
    ...(template.spec.volumes ?? []).filter(volume => !claims.some(claim => claim.name === volume.name)),
  ]
  const desired: Pod = {
    ...pod,
    metadata: { ...metadata, name },
    spec: {
      ...template.spec,
      hostname: name,
      ...(serviceName && { subdomain: serviceName }),
      ...(volumes.length && { volumes }),
    },
  }
  yield* createClaims(set, desired)
  const [{ error } = {}] = yield* sendAll([buildCreateRequest('pods', desired)])
  if (error) {
    yield* emitEvent(
      set,
      'Warning',
      'FailedCreate',
      `Create Pod ${name} in StatefulSet ${owner} failed error: ${error.message}`,
    )
    throw error
  }
  yield* emitEvent(set, 'Normal', 'SuccessfulCreate', `Create Pod ${name} in StatefulSet ${owner} successful`)
}

function* deletePod(set: StatefulSet, pod: Pod): Sync {
  const [{ error } = {}] = yield* sendAll([buildDeleteRequest('pods', pod)])
  if (!error) {
    yield* emitEvent(
      set,
      'Normal',
      'SuccessfulDelete',
      `Delete Pod ${pod.metadata.name} in StatefulSet ${set.metadata.name} successful`,
    )
  }
}

/**
 * Returns the set as it was before the current update. Pods below the partition are created from it.
 * Models newVersionedStatefulSetPod
 */
function* getPreviousRevision(set: StatefulSet, hash: string): Sync<{ set: StatefulSet; hash: string } | undefined> {
  const {
    metadata: { name, namespace },
    spec,
    status,
  } = set
  const before = status?.currentRevision
  if (!spec.updateStrategy?.rollingUpdate?.partition || !before || before === `${name}-${hash}`) return undefined
  const revision = yield* getCached<ControllerRevision>('controllerrevisions', `${namespace}/${before}`)
  const { $patch: _, ...template } =
    (revision?.data as { spec?: { template: StatefulSet['spec']['template'] & { $patch?: string } } } | undefined)?.spec
      ?.template ?? {}
  return (
    revision && {
      set: { ...set, spec: { ...spec, template: template as StatefulSet['spec']['template'] } },
      hash: before.slice(name!.length + 1),
    }
  )
}

/** Creates, deletes and updates pods in ordinal order, one per sync unless the policy is Parallel. */
function* managePods(set: StatefulSet, pods: readonly Pod[], hash: string): Sync {
  const previous = yield* getPreviousRevision(set, hash)
  const { replicas = 1, podManagementPolicy, updateStrategy } = set.spec
  const isOrdered = podManagementPolicy !== 'Parallel'
  for (let ordinal = 0; ordinal < replicas; ordinal++) {
    const pod = pods.find(each => getOrdinal(each) === ordinal)
    if (!pod) {
      yield* ordinal < (updateStrategy?.rollingUpdate?.partition ?? 0) && previous
        ? createPod(previous.set, ordinal, previous.hash)
        : createPod(set, ordinal, hash)
    } else if (isPodFinished(pod) && !isBeingDeleted(pod)) {
      yield* deletePod(set, pod)
    } else if (isPodReady(pod) && !isBeingDeleted(pod)) {
      continue
    }
    if (isOrdered) return
  }
  const condemned = pods.filter(pod => getOrdinal(pod) >= replicas).sort((a, b) => getOrdinal(b) - getOrdinal(a))
  for (const pod of condemned) {
    if (!isBeingDeleted(pod)) yield* deletePod(set, pod)
    if (isOrdered) return
  }
  if (updateStrategy?.type === 'OnDelete') return
  const old = pods.filter(
    pod =>
      getOrdinal(pod) >= (updateStrategy?.rollingUpdate?.partition ?? 0) &&
      pod.metadata.labels?.[revisionLabel] !== hash,
  )
  const next = old.sort((a, b) => getOrdinal(b) - getOrdinal(a))[0]
  if (next && pods.every(pod => isPodReady(pod) && !isBeingDeleted(pod))) yield* deletePod(set, next)
}

function* sync(key: string): Sync {
  const set = yield* getCached<StatefulSet>('statefulsets', key)
  if (!set || set.metadata.deletionTimestamp) return
  const hash = yield* syncCurrentRevision(set)
  const pods = yield* claimObjects<Pod>('pods', 'statefulsets', set)
  const present = pods.filter(pod => !isBeingDeleted(pod))
  const ready = present.filter(isPodReady).length
  const updated = present.filter(({ metadata }) => metadata.labels?.[revisionLabel] === hash).length
  const revision = `${set.metadata.name}-${hash}`
  const isDone = updated === present.length
  const before = isDone ? revision : (set.status?.currentRevision ?? revision)
  const counts = {
    readyReplicas: ready,
    currentReplicas: isDone ? updated : present.length - updated,
    updatedReplicas: updated,
  }
  const status = {
    observedGeneration: set.metadata.generation,
    replicas: pods.length,
    ...Object.fromEntries(Object.entries(counts).filter(([, count]) => count)),
    currentRevision: before,
    updateRevision: revision,
    collisionCount: 0,
    availableReplicas: ready,
  }
  if (!isDeepEqual(status, set.status))
    yield* send(buildUpdateRequest('statefulsets', { ...set, status } as StatefulSet, 'status'))
  yield* managePods(set, pods, hash)
}

export const statefulSetController: Controller = {
  name: 'statefulset-controller',
  watches: ['statefulsets', 'pods', 'controllerrevisions'],
  getKeys: (change, stores) =>
    change.resource === 'statefulsets'
      ? [change.key]
      : change.resource === 'pods'
        ? getOwnerKeys(change, 'StatefulSet', 'statefulsets', stores)
        : [],
  sync,
}
