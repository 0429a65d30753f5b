/** Runs one pod on every eligible node. Models pkg/controller/daemon/daemon_controller.go and update.go */
import type { DaemonSet, Node, Pod } from '../../objects.ts'
import type { Controller, RequestError, Sync } from '../controller-interface.ts'
import { listFromStore } from '../../informer/store.ts'
import { isDeepEqual } from '../../json.ts'
import {
  buildDeleteRequest,
  buildUpdateRequest,
  emitEvent,
  getCached,
  getNow,
  listCached,
  send,
  sendAll,
} from '../controller-interface.ts'
import { claimObjects, getOwnerKeys } from '../controller-ref.ts'
import { buildPodFromTemplate, createInBatches } from '../create-pods.ts'
import { resolveIntOrPercent } from '../deployment/surge-and-unavailable.ts'
import { getAvailableTime, isPodFinished, isPodReady } from '../pod-utils.ts'
import { revisionLabel, syncCurrentRevision } from './controller-revisions.ts'
import { createPodTemplate, getTargetNodeName, shouldRunDaemonPod } from './node-placement.ts'

interface NodePlacement {
  node: Node
  start: boolean
  stay: boolean
  pods: Pod[]
}

const isBeingDeleted = ({ metadata }: Pod) => metadata.deletionTimestamp !== undefined

/** Returns a node's finished and duplicate pods. The oldest running pod is kept. */
function* findExcessPods(set: DaemonSet, { node, stay, pods }: NodePlacement): Sync<Pod[]> {
  const present = pods.filter(pod => !isBeingDeleted(pod))
  if (!stay) return present
  for (const pod of present.filter(isPodFinished)) {
    const { name, namespace } = pod.metadata
    const isFailed = pod.status?.phase === 'Failed'
    const message =
      `Found ${isFailed ? 'failed' : 'succeeded'} daemon pod ${namespace}/${name} on node ${node.metadata.name}, ` +
      `will try to ${isFailed ? 'kill' : 'delete'} it`
    yield* emitEvent(set, isFailed ? 'Warning' : 'Normal', isFailed ? 'FailedDaemonPod' : 'SucceededDaemonPod', message)
  }
  const running = present
    .filter(pod => !isPodFinished(pod))
    .sort((a, b) => (a.metadata.creationTimestamp! < b.metadata.creationTimestamp! ? -1 : 1))
  return [...present.filter(isPodFinished), ...running.slice(1)]
}

/** Returns the old pods that can be deleted now: all unavailable ones, plus as many as maxUnavailable allows. */
function findOldPodsToDelete(
  { spec }: DaemonSet,
  placements: readonly NodePlacement[],
  hash: string,
  isAvailable: (pod: Pod) => boolean,
): Pod[] {
  const { type = 'RollingUpdate', rollingUpdate } = spec.updateStrategy ?? {}
  if (type === 'OnDelete') return []
  const desired = placements.filter(({ start }) => start)
  const maxUnavailable = Math.max(1, resolveIntOrPercent(rollingUpdate?.maxUnavailable ?? 1, desired.length, Math.ceil))
  const missing = desired.filter(({ pods }) => !pods.some(pod => !isBeingDeleted(pod) && isAvailable(pod))).length
  const old = desired
    .flatMap(({ pods }) => pods)
    .filter(pod => !isBeingDeleted(pod) && pod.metadata.labels?.[revisionLabel] !== hash)
  return [
    ...old.filter(pod => !isAvailable(pod)),
    ...old.filter(isAvailable).slice(0, Math.max(0, maxUnavailable - missing)),
  ]
}

function* manageDaemonPods(
  set: DaemonSet,
  placements: readonly NodePlacement[],
  hash: string,
  isAvailable: (pod: Pod) => boolean,
): Sync<RequestError | undefined> {
  const toDelete = new Set<Pod>(findOldPodsToDelete(set, placements, hash, isAvailable))
  for (const placement of placements) (yield* findExcessPods(set, placement)).forEach(pod => toDelete.add(pod))
  const chosen = [...toDelete]
  const results = yield* sendAll(chosen.map(pod => buildDeleteRequest('pods', pod)))
  for (const [index, { error }] of results.entries()) {
    if (!error) yield* emitEvent(set, 'Normal', 'SuccessfulDelete', `Deleted pod: ${chosen[index]!.metadata.name}`)
  }
  const labels = {
    [revisionLabel]: hash,
    'pod-template-generation': set.metadata.annotations?.['deprecated.daemonset.template.generation'] ?? '1',
  }
  const missing = placements.filter(({ start, pods }) => start && !pods.length)
  return yield* createInBatches(
    set,
    missing.map(({ node }) => buildPodFromTemplate(set, createPodTemplate(set, node.metadata.name!, labels))),
  )
}

function calculateStatus(
  { metadata, status }: DaemonSet,
  placements: readonly NodePlacement[],
  hash: string,
  isAvailable: (pod: Pod) => boolean,
): Record<string, unknown> {
  const desired = placements.filter(({ start }) => start)
  const count = (predicate: (pod: Pod) => boolean) =>
    desired.filter(({ pods }) => pods.some(pod => !isBeingDeleted(pod) && predicate(pod))).length
  const available = count(isAvailable)
  const others = {
    updatedNumberScheduled: count(pod => pod.metadata.labels?.[revisionLabel] === hash),
    numberAvailable: available,
    numberUnavailable: desired.length - available,
  }
  return {
    ...(status?.conditions ? { conditions: status.conditions } : {}),
    currentNumberScheduled: desired.filter(({ pods }) => pods.length).length,
    numberMisscheduled: placements.filter(({ start, pods }) => !start && pods.length).length,
    desiredNumberScheduled: desired.length,
    numberReady: count(isPodReady),
    observedGeneration: metadata.generation,
    ...Object.fromEntries(Object.entries(others).filter(([, value]) => value)),
  }
}

function* sync(key: string): Sync {
  const set = yield* getCached<DaemonSet>('daemonsets', key)
  if (!set || set.metadata.deletionTimestamp) return
  const hash = yield* syncCurrentRevision(set)
  const pods = Map.groupBy(yield* claimObjects<Pod>('pods', 'daemonsets', set), getTargetNodeName)
  const nodes = yield* listCached<Node>('nodes')
  const placements = nodes.map((node): NodePlacement => ({
    node,
    ...shouldRunDaemonPod(set, node),
    pods: pods.get(node.metadata.name!) ?? [],
  }))
  const time = yield* getNow()
  const isAvailable = (pod: Pod) => (getAvailableTime(pod, set.spec.minReadySeconds) ?? Infinity) <= time
  const error = yield* manageDaemonPods(set, placements, hash, isAvailable)
  const status = calculateStatus(set, placements, hash, isAvailable)
  if (!isDeepEqual(status, set.status))
    yield* send(buildUpdateRequest('daemonsets', { ...set, status } as DaemonSet, 'status'))
  if (error) throw error
}

const serializeLabelsAndTaints = ({ metadata, spec }: Node) => JSON.stringify([metadata.labels, spec?.taints])

export const daemonSetController: Controller = {
  name: 'daemonset-controller',
  watches: ['daemonsets', 'pods', 'nodes', 'controllerrevisions'],
  getKeys(change, stores) {
    const { resource, before, object } = change
    if (resource === 'daemonsets') return [change.key]
    if (resource === 'pods') return getOwnerKeys(change, 'DaemonSet', 'daemonsets', stores)
    const hasNodeChanged =
      resource === 'nodes' &&
      !(before && object && serializeLabelsAndTaints(before) === serializeLabelsAndTaints(object))
    return hasNodeChanged
      ? listFromStore(stores('daemonsets')).map(({ metadata }) => `${metadata.namespace}/${metadata.name}`)
      : []
  },
  sync,
}
