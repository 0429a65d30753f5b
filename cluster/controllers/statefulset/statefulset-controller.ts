/**
 * Keeps pods with names and claims of their own, one after another.
 * Models pkg/controller/statefulset/stateful_set_control.go
 */
import type { ControllerRevision, Pod, StatefulSet } from '../../objects.ts'
import type { Controller, Sync } from '../controller.ts'
import { creating, deleting, event, get, send, sendAll, updating } from '../controller.ts'
import { currentRevision, revisionLabel } from '../daemon/revisions.ts'
import { isEqual } from '../equal.ts'
import { claim, keysOfOwners } from '../owners.ts'
import { podFrom } from '../pod-creation.ts'
import { isFinished, isReady } from '../pods.ts'

const ordinalOf = ({ metadata }: Pod) => Number(/-(\d+)$/.exec(metadata.name!)?.[1] ?? -1)
const isLeaving = ({ metadata }: Pod) => metadata.deletionTimestamp !== undefined

/** The claims of a pod come before it, and stay when it goes. */
function* createClaims(set: StatefulSet, pod: Pod): Sync {
  for (const { metadata, spec } of set.spec.volumeClaimTemplates ?? []) {
    const name = `${metadata.name}-${pod.metadata.name}`
    const labels = { ...metadata.labels, ...set.spec.selector?.matchLabels }
    const [{ error } = {}] = yield* sendAll([
      creating('persistentvolumeclaims', {
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        metadata: { name, namespace: set.metadata.namespace, labels },
        spec,
      } as never),
    ])
    if (!error) {
      yield* event(
        set,
        'Normal',
        'SuccessfulCreate',
        `Create Claim ${name} Pod ${pod.metadata.name} in StatefulSet ${set.metadata.name} success`,
      )
    }
    else if (error.status !== 409) {
      throw error
    }
  }
}

function* createPod(set: StatefulSet, ordinal: number, hash: string): Sync {
  const { metadata: { name: owner }, spec: { template, serviceName, volumeClaimTemplates = [] } } = set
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
  } = podFrom(set, { ...template, metadata: { ...template.metadata, labels } })
  const claims = volumeClaimTemplates.map(({ metadata }) => ({
    name: metadata.name!,
    persistentVolumeClaim: { claimName: `${metadata.name}-${name}` },
  }))
  const volumes = [
    ...claims,
    ...(template.spec.volumes ?? []).filter(volume => !claims.some(claim => claim.name === volume.name)),
  ]
  const wanted: Pod = {
    ...pod,
    metadata: { ...metadata, name },
    spec: {
      ...template.spec,
      hostname: name,
      ...(serviceName && { subdomain: serviceName }),
      ...(volumes.length && { volumes }),
    },
  }
  yield* createClaims(set, wanted)
  const [{ error } = {}] = yield* sendAll([creating('pods', wanted)])
  if (error) {
    yield* event(
      set,
      'Warning',
      'FailedCreate',
      `Create Pod ${name} in StatefulSet ${owner} failed error: ${error.message}`,
    )
    throw error
  }
  yield* event(set, 'Normal', 'SuccessfulCreate', `Create Pod ${name} in StatefulSet ${owner} successful`)
}

function* deletePod(set: StatefulSet, pod: Pod): Sync {
  const [{ error } = {}] = yield* sendAll([deleting('pods', pod)])
  if (!error) {
    yield* event(
      set,
      'Normal',
      'SuccessfulDelete',
      `Delete Pod ${pod.metadata.name} in StatefulSet ${set.metadata.name} successful`,
    )
  }
}

/**
 * The set as it was before the update that is under way: pods below the partition are made from it.
 * Models newVersionedStatefulSetPod
 */
function* formerOf(set: StatefulSet, hash: string): Sync<{ set: StatefulSet, hash: string } | undefined> {
  const { metadata: { name, namespace }, spec, status } = set
  const before = status?.currentRevision
  if (!spec.updateStrategy?.rollingUpdate?.partition || !before || before === `${name}-${hash}`)
    return undefined
  const revision = yield* get<ControllerRevision>('controllerrevisions', `${namespace}/${before}`)
  const { $patch: _, ...template }
    = (
      revision?.data as
        { spec?: { template: StatefulSet['spec']['template'] & { $patch?: string } } } | undefined
    )?.spec?.template ?? {}
  return (
    revision && {
      set: { ...set, spec: { ...spec, template: template as StatefulSet['spec']['template'] } },
      hash: before.slice(name!.length + 1),
    }
  )
}

/**
 * Goes through the pods in their order and does what comes next:
 * unless they may come together, only one thing at a time.
 */
function* manage(set: StatefulSet, pods: readonly Pod[], hash: string): Sync {
  const former = yield* formerOf(set, hash)
  const { replicas = 1, podManagementPolicy, updateStrategy } = set.spec
  const inOrder = podManagementPolicy !== 'Parallel'
  for (let ordinal = 0; ordinal < replicas; ordinal++) {
    const pod = pods.find(each => ordinalOf(each) === ordinal)
    if (!pod) {
      yield* ordinal < (updateStrategy?.rollingUpdate?.partition ?? 0) && former
        ? createPod(former.set, ordinal, former.hash)
        : createPod(set, ordinal, hash)
    }
    else if (isFinished(pod) && !isLeaving(pod)) {
      yield* deletePod(set, pod)
    }
    else if (isReady(pod) && !isLeaving(pod)) {
      continue
    }
    if (inOrder)
      return
  }
  const surplus = pods.filter(pod => ordinalOf(pod) >= replicas).sort((a, b) => ordinalOf(b) - ordinalOf(a))
  for (const pod of surplus) {
    if (!isLeaving(pod))
      yield* deletePod(set, pod)
    if (inOrder)
      return
  }
  if (updateStrategy?.type === 'OnDelete')
    return
  const old = pods.filter(
    pod =>
      ordinalOf(pod) >= (updateStrategy?.rollingUpdate?.partition ?? 0)
      && pod.metadata.labels?.[revisionLabel] !== hash,
  )
  const next = old.sort((a, b) => ordinalOf(b) - ordinalOf(a))[0]
  if (next && pods.every(pod => isReady(pod) && !isLeaving(pod)))
    yield* deletePod(set, next)
}

function* sync(key: string): Sync {
  const set = yield* get<StatefulSet>('statefulsets', key)
  if (!set || set.metadata.deletionTimestamp)
    return
  const hash = yield* currentRevision(set)
  const pods = yield* claim<Pod>('pods', 'statefulsets', set)
  const present = pods.filter(pod => !isLeaving(pod))
  const ready = present.filter(isReady).length
  const updated = present.filter(({ metadata }) => metadata.labels?.[revisionLabel] === hash).length
  const revision = `${set.metadata.name}-${hash}`
  const isDone = updated === present.length
  const before = isDone ? revision : set.status?.currentRevision ?? revision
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
  if (!isEqual(status, set.status))
    yield* send(updating('statefulsets', { ...set, status } as StatefulSet, 'status'))
  yield* manage(set, pods, hash)
}

export const statefulSetController: Controller = {
  name: 'statefulset-controller',
  watches: ['statefulsets', 'pods', 'controllerrevisions'],
  keysOf: (change, stores) =>
    change.resource === 'statefulsets'
      ? [change.key]
      : change.resource === 'pods'
        ? keysOfOwners(change, 'StatefulSet', 'statefulsets', stores)
        : [],
  sync,
}
