import type {
  KubernetesObject,
  Labels,
  Namespace,
  Node,
  NodeSelector,
  Pod,
  PodDisruptionBudget,
  ReplicaSet,
  ReplicationController,
  Service,
  StatefulSet,
} from '../objects.ts'
/**
 * The point-in-time view of the cluster that plugins read.
 *
 * Models pkg/scheduler/backend/cache/snapshot.go
 */
import type { NodeInfo, PodInfo } from './node-info.ts'
import { addPod, createNodeInfo, createPodInfo } from './node-info.ts'
import { interleaveByZone } from './node-tree.ts'

/** The objects other than nodes and pods that can affect a decision. */
export interface RelatedObjects {
  services: Service[]
  replicaSets: ReplicaSet[]
  statefulSets: StatefulSet[]
  replicationControllers: ReplicationController[]
  podDisruptionBudgets: PodDisruptionBudget[]
  namespaces: Namespace[]
  /** PersistentVolumeClaims. Absent until a pod uses one. */
  claims?: SchedulerClaim[]
  /** PersistentVolumes. Absent until a pod uses a claim. */
  volumes?: SchedulerVolume[]
}

/** The PersistentVolumeClaim fields that the scheduler reads. */
export interface SchedulerClaim extends KubernetesObject {
  spec?: { volumeName?: string }
  status?: { phase?: string }
}

/** The PersistentVolume fields that the scheduler reads. */
export interface SchedulerVolume extends KubernetesObject {
  spec?: { nodeAffinity?: { required?: NodeSelector } }
}

export interface SchedulerSnapshot extends RelatedObjects {
  /** In search order: see node-tree.ts. */
  nodes: NodeInfo[]
  /** In input order. */
  byName: Map<string, NodeInfo>
  /** Namespace name → labels. */
  namespaceLabels: Map<string, Labels>
  /** Node name → nominated pods waiting for their victims to terminate. */
  nominated: Map<string, PodInfo[]>
}

export interface ClusterObjects extends Partial<RelatedObjects> {
  nodes: Node[]
  /** Unbound, Succeeded and Failed pods are ignored. */
  pods?: Pod[]
}

/** Whether the pod uses resources on a node. */
export function occupiesNode(pod: Pod): boolean {
  return !!pod.spec.nodeName && pod.status?.phase !== 'Succeeded' && pod.status?.phase !== 'Failed'
}

/** Replaces missing lists with empty ones. Go serializes an empty list as null. */
export function normalizeRelatedObjects(objects: Partial<RelatedObjects>): RelatedObjects {
  const { services, replicaSets, statefulSets, replicationControllers, podDisruptionBudgets, namespaces, claims } =
    objects
  return {
    services: services ?? [],
    replicaSets: replicaSets ?? [],
    statefulSets: statefulSets ?? [],
    replicationControllers: replicationControllers ?? [],
    podDisruptionBudgets: podDisruptionBudgets ?? [],
    namespaces: namespaces ?? [],
    ...(claims && { claims }),
    ...(objects.volumes && { volumes: objects.volumes }),
  }
}

function indexNamespaceLabels(namespaces: Namespace[]) {
  return new Map(namespaces.map(({ metadata }) => [metadata.name ?? '', metadata.labels ?? {}]))
}

/** Creates a snapshot from parsed nodes. */
export function createSnapshot(
  nodes: Iterable<NodeInfo>,
  others: RelatedObjects,
  nominated = new Map<string, PodInfo[]>(),
): SchedulerSnapshot {
  const byName = new Map([...nodes].map(node => [node.name, node]))
  return {
    ...others,
    nodes: interleaveByZone(byName.values()),
    byName,
    namespaceLabels: indexNamespaceLabels(others.namespaces),
    nominated,
  }
}

export function setRelatedObjects(snapshot: SchedulerSnapshot, others: RelatedObjects): void {
  Object.assign(snapshot, normalizeRelatedObjects(others), { namespaceLabels: indexNamespaceLabels(others.namespaces) })
}

/**
 * Builds a snapshot from API objects.
 * @throws {QuantityError | SelectorError} naming the object and the field
 */
export function buildClusterSnapshot(objects: ClusterObjects): SchedulerSnapshot {
  const nodes = new Map((objects.nodes ?? []).map(node => [node.metadata.name, createNodeInfo(node)]))
  for (const pod of objects.pods ?? []) {
    const node = nodes.get(pod.spec.nodeName)
    if (node && occupiesNode(pod)) addPod(node, createPodInfo(pod))
  }
  return createSnapshot(nodes.values(), normalizeRelatedObjects(objects))
}
