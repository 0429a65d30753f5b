import type { Node, Pod } from '../objects.ts'
/**
 * What the scheduler knows of the cluster from its watches, with the pods that it has placed itself and not yet seen
 * bound.
 *
 * Models pkg/scheduler/backend/cache/cache.go
 */
import type { PodInfo } from './nodeInfo.ts'
import type { Snapshot, Surroundings } from './snapshot.ts'
import { addPod, nodeInfo, podInfo, removePod } from './nodeInfo.ts'
import { snapshotOf, surround, surroundings, takesRoom } from './snapshot.ts'

/** Plain data: everything else is made of it. Keys are `namespace/name`, or the name where there is no namespace. */
export interface ClusterState {
  pods: Record<string, Pod>
  nodes: Record<string, Node>
  others: { [Resource in keyof Surroundings]: Record<string, NonNullable<Surroundings[Resource]>[number]> }
  /** Pod → node, for pods placed and not yet seen bound. */
  assumed: Record<string, string>
  /** Pod → node, for pods that wait for their victims to leave. */
  nominated: Record<string, string>
}

export function newClusterState(): ClusterState {
  const others = {
    services: {},
    replicaSets: {},
    statefulSets: {},
    replicationControllers: {},
    podDisruptionBudgets: {},
    namespaces: {},
  }
  return { pods: {}, nodes: {}, others, assumed: {}, nominated: {} }
}

/** What is made of a cluster state once and then kept in step with it. */
interface Derived {
  snapshot: Snapshot
  /** Pod → what counts, and where. */
  counted: Map<string, { pod: PodInfo, node: string }>
}

const kept = new WeakMap<ClusterState, Derived>()

function nodeOf(state: ClusterState, key: string): string | undefined {
  const pod = state.pods[key]
  if (!pod)
    return undefined
  const node = pod.spec.nodeName || state.assumed[key]
  return node && takesRoom({ ...pod, spec: { ...pod.spec, nodeName: node } }) ? node : undefined
}

function derive(state: ClusterState): Derived {
  const values = Object.fromEntries(
    Object.entries(state.others).map(([resource, objects]) => [resource, Object.values(objects)]),
  )
  const snapshot = snapshotOf(Object.values(state.nodes).map(nodeInfo), surroundings(values as Partial<Surroundings>))
  const derived: Derived = { snapshot, counted: new Map() }
  for (const key in state.pods)
    recount(state, derived, key)
  renominate(state, derived)
  return derived
}

function derivedOf(state: ClusterState): Derived {
  let derived = kept.get(state)
  if (!derived)
    kept.set(state, derived = derive(state))
  return derived
}

/** Moves a pod to where the state has it. */
function recount(state: ClusterState, { snapshot, counted }: Derived, key: string): void {
  const before = counted.get(key)
  const name = nodeOf(state, key)
  const object = state.pods[key]
  if (before && before.node === name && before.pod.pod === object)
    return
  const shift = (pod: PodInfo, nodeName: string, by: 1 | -1) => {
    const node = snapshot.byName.get(nodeName)
    if (!node)
      return
    if (by > 0)
      addPod(node, pod)
    else
      removePod(node, key)
  }
  if (before)
    shift(before.pod, before.node, -1)
  counted.delete(key)
  if (name !== undefined && object) {
    const pod = podInfo(object)
    counted.set(key, { pod, node: name })
    shift(pod, name, 1)
  }
}

function renominate(state: ClusterState, { snapshot }: Derived): void {
  snapshot.nominated.clear()
  for (const [key, node] of Object.entries(state.nominated)) {
    const pod = state.pods[key]
    if (pod && !pod.spec.nodeName)
      snapshot.nominated.set(node, [...snapshot.nominated.get(node) ?? [], podInfo(pod)])
  }
}

/** Tells what is made of the state that a pod has come, changed or gone. */
export function podChanged(state: ClusterState, key: string): void {
  const derived = kept.get(state)
  if (!derived)
    return
  recount(state, derived, key)
  renominate(state, derived)
}

/** Tells it that nodes have changed: everything is made anew. */
export function nodesChanged(state: ClusterState): void {
  kept.delete(state)
}

/** Tells it that objects of another resource have. */
export function othersChanged(state: ClusterState, resource: keyof Surroundings): void {
  const snapshot = kept.get(state)?.snapshot
  if (snapshot)
    surround(snapshot, { ...snapshot, [resource]: Object.values(state.others[resource] ?? {}) })
}

/** The cluster as the state has it. It changes with the state. */
export function snapshotFrom(state: ClusterState): Snapshot {
  return derivedOf(state).snapshot
}
