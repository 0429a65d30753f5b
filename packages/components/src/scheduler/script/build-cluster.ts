/**
 * Builds the cluster of `scheduler-decision` from its input. The kubelets are paused once their nodes have registered,
 * because they would report every node as healthy and reject or replace what the input says is running.
 */
import type { KubernetesObject, Node, Pod, Toleration } from '#cluster/objects'
import type { Simulation } from '#cluster/simulation'
import type { Located } from '../input/running-pods-input.ts'
import type { SchedulingInput } from '../input/scheduling-input.ts'
import { checkpoint } from '#cluster/checkpoint'
import {
  clusterHandlers,
  getObjectPaths,
  kubectl,
  list,
  operate,
  pass,
  RefusedError,
  runUntil,
} from '#cluster/simulation'
import { WEB_POD_SUFFIXES } from '#scenes/frames'
import { SceneInputError } from '#scenes/input'
import { createExampleCluster } from '#scenes/script'
import { SYSTEM_PRIORITY_CLASSES } from '../input/priority-input.ts'
import { getOrdinal } from '../input/stateful-set-input.ts'
import { buildVolumes } from './bound-volumes.ts'
import { addDeprecatedLabels, replaceDeprecatedSelector, restoreDeprecatedSelector } from './deprecated-labels.ts'
import { isCordoned, listConditions } from './node-conditions.ts'

/** Whatever the input calls it, since only display names are shown. */
const DEPLOYMENT_NAME = 'web'
/** Suffixes by `generateName`, so that objects have the same names as in the other scenes. */
const GENERATED_NAMES = { 'web-': ['rwwm2'], 'web-5cc9cc9585-': WEB_POD_SUFFIXES }
const HASH_LABEL = 'pod-template-hash'
/** Long enough for the controllers to react. */
const SETTLE_MS = 1000

/** Starts the nodes with their running pods, and creates the workload with zero replicas. @throws SceneInputError */
export function startCluster(input: SchedulingInput): Simulation {
  const cluster = createExampleCluster({
    scheduler: { explain: 'all' },
    drawn: { names: GENERATED_NAMES },
    // A Service changes how its pods are spread, unless they have a controller anyway.
    serviceType: input.kind === 'short' ? 'ClusterIP' : 'none',
    nodes: input.nodes.map(({ object: { metadata, status } }) => ({
      node: metadata.name!,
      capacity: status!.allocatable!,
      labels: addDeprecatedLabels(metadata.labels!),
    })),
  })
  assertNodesRegistered(cluster, input.nodes)
  switchKubelets(cluster, 'pause')

  const templates = input.workloads.map(({ pod, path }) => ({ object: pod, path }))
  for (const { object, path } of [{ object: input.pod, path: input.podPath }, ...input.pods, ...templates])
    blameRefusal(path, () => createDependencies(cluster, object))
  pass(cluster, SETTLE_MS)

  for (const { object, path } of input.nodes) blameRefusal(path, () => setNodeState(cluster, object))
  for (const { object, path } of input.pods) blameRefusal(path, () => createRunningPod(cluster, object, input))

  const { volumes, claims } = buildVolumes(input)
  for (const object of [...volumes, ...claims])
    blameRefusal(input.podPath, () => create(cluster, { ...object, status: undefined }))

  if (input.selector && input.kind !== 'DaemonSet')
    blameRefusal(input.podPath, () => create(cluster, buildWorkload(input)))
  if (input.kind === 'StatefulSet') create(cluster, buildHeadlessService(input))
  pass(cluster, SETTLE_MS)

  return cluster
}

/** @throws SceneInputError */
export function addRunningPods(cluster: Simulation, input: SchedulingInput, pods: readonly Located<Pod>[]): void {
  for (const { object, path } of pods) blameRefusal(path, () => createRunningPod(cluster, object, input))
  if (pods.length > 0) pass(cluster, SETTLE_MS)
}

/** Default spreading counts the pods that the ReplicaSet selects, so a Deployment's replicas need its template's hash. */
export function labelReplicas(cluster: Simulation, replicas: readonly Located<Pod>[]): void {
  const replicaSet = list(cluster, 'replicasets').find(({ metadata }) => metadata.ownerReferences?.length)
  if (!replicaSet) return

  const labels = { [HASH_LABEL]: replicaSet.metadata.labels![HASH_LABEL] }
  for (const { object } of replicas) {
    const ownerReferences = buildOwnerReferences(findNode(cluster, object.spec.nodeName)!)
    patch(cluster, object, { metadata: { labels, ownerReferences } })
  }
}

/** Creates the Pod, or scales the workload up. Returns the new pod as soon as it exists. @throws SceneInputError */
export function createReplica(cluster: Simulation, input: SchedulingInput, replicas: number): Pod {
  const oldIds = new Set(list(cluster, 'pods').map(pod => pod.metadata.uid))
  const findNewPod = () => list<Pod>(cluster, 'pods').find(pod => !oldIds.has(pod.metadata.uid))

  if (input.kind === 'StatefulSet') scaleStatefulSet(cluster, input, input.replicaNames[replicas - 1]!)
  else if (input.selector && input.kind !== 'DaemonSet') patch(cluster, buildWorkload(input), { spec: { replicas } })
  else blameRefusal(input.podPath, () => create(cluster, { ...input.pod, spec: buildPodSpec(input) }))
  runUntil(cluster, clusterHandlers, () => findNewPod() !== undefined)

  return restoreDeprecatedSelector(findNewPod()!, input.pod.spec)
}

/** The running pods with lower numbers are released only now, or the controller would delete them as surplus. */
function scaleStatefulSet(cluster: Simulation, input: SchedulingInput, podName: string): void {
  const set = input.pod.metadata
  const ordinal = getOrdinal({ ...set, name: podName }, set)!
  patch(cluster, buildWorkload(input), { spec: { replicas: ordinal + 1 } })

  for (const pod of list<Pod>(cluster, 'pods')) {
    const isHeld = pod.metadata.ownerReferences?.[0]?.kind === 'Node'
    if (isHeld && (getOrdinal(pod.metadata, set) ?? Infinity) < ordinal)
      patch(cluster, pod, { metadata: { ownerReferences: null } })
  }
}

/** Returns a copy that runs like any other cluster, for interactive mode. */
export function forkCluster(cluster: Simulation): Simulation {
  const copy = checkpoint(cluster)
  switchKubelets(copy, 'resume')
  return copy
}

function switchKubelets(cluster: Simulation, op: 'pause' | 'resume'): void {
  for (const { metadata } of list(cluster, 'nodes')) operate(cluster, { op, actor: `kubelet/${metadata.name}` })
}

function findNode(cluster: Simulation, name?: string): Node | undefined {
  return list<Node>(cluster, 'nodes').find(node => node.metadata.name === name)
}

/** A kubelet registers its own node, so the only sign of an invalid one is that it is missing. */
export function assertNodesRegistered(cluster: Simulation, nodes: readonly Located<Node>[]): void {
  const missing = nodes.find(({ object }) => !findNode(cluster, object.metadata.name))
  if (!missing) return

  throw new SceneInputError(
    `${missing.path}: the API server refuses this node. Use a lowercase name of up to 63 characters, such as node-1`,
  )
}

/** Reports a refusal by the API server as an error in the input at `path`. */
export function blameRefusal(path: string, sendRequests: () => void): void {
  try {
    sendRequests()
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error

    // The author's Deployment has another name.
    const message = error.message.replace(`Deployment.apps "${DEPLOYMENT_NAME}"`, 'the Deployment')
    throw new SceneInputError(`${path}: ${message}`)
  }
}

function create<T extends KubernetesObject>(cluster: Simulation, object: T): void {
  // A request's body is JSON, which has no undefined fields.
  kubectl(cluster, { method: 'POST', path: getObjectPaths(object).all, body: JSON.parse(JSON.stringify(object)) })
}

export function patch(cluster: Simulation, object: KubernetesObject, body: object, subresource = ''): void {
  kubectl(cluster, {
    method: 'PATCH',
    path: `${getObjectPaths(object).one}${subresource}`,
    headers: { 'content-type': 'application/strategic-merge-patch+json' },
    body: JSON.parse(JSON.stringify(body)),
  })
}

/** The API server takes a priority only from a class, so each priority gets one. */
function getPriorityClassName({ priority = 0, preemptionPolicy }: Pod['spec']): string | undefined {
  const systemClass = SYSTEM_PRIORITY_CLASSES.find(({ value }) => value === priority)
  if (systemClass) return systemClass.name

  if (preemptionPolicy === 'Never') return `priority-${priority}-never`
  return priority === 0 ? undefined : `priority-${priority}`
}

export function withPriorityClass(spec: Pod['spec']): Pod['spec'] {
  return { ...spec, priority: undefined, preemptionPolicy: undefined, priorityClassName: getPriorityClassName(spec) }
}

/** Creates the Namespace and PriorityClass that a pod refers to. */
export function createDependencies(cluster: Simulation, { metadata, spec }: Pod): void {
  const isMissing = (resource: string, name?: string) =>
    name !== undefined && !list(cluster, resource).some(object => object.metadata.name === name)

  if (isMissing('namespaces', metadata.namespace))
    create(cluster, { apiVersion: 'v1', kind: 'Namespace', metadata: { name: metadata.namespace } })

  const name = getPriorityClassName(spec)
  if (isMissing('priorityclasses', name)) {
    const { priority: value = 0, preemptionPolicy } = spec
    create(cluster, {
      apiVersion: 'scheduling.k8s.io/v1',
      kind: 'PriorityClass',
      metadata: { name },
      value,
      preemptionPolicy,
    })
  }
}

/** The conditions come first, or the node controller would remove the taints that stand for them. */
export function setNodeState(cluster: Simulation, node: Node): void {
  patch(cluster, node, { status: { conditions: listConditions(node), images: node.status!.images } }, '/status')
  patch(cluster, node, { spec: { unschedulable: isCordoned(node), taints: node.spec!.taints } })
}

/** Without a controller, the workload would adopt a pod that has its labels, and then delete it. */
function buildOwnerReferences({ metadata }: Node): Pod['metadata']['ownerReferences'] {
  return [{ apiVersion: 'v1', kind: 'Node', name: metadata.name!, uid: metadata.uid!, controller: true }]
}

export function tolerateNoExecuteTaints({ spec }: Node): Toleration[] | undefined {
  return spec?.taints
    ?.filter(({ effect }) => effect === 'NoExecute')
    .map(({ key, effect }) => ({ key, effect, operator: 'Exists' }))
}

function createRunningPod(cluster: Simulation, pod: Pod, { kind }: SchedulingInput): void {
  const node = findNode(cluster, pod.spec.nodeName)!
  const isAdoptable = kind === 'StatefulSet' || kind === 'ReplicaSet' || pod.metadata.labels?.[HASH_LABEL]

  create(cluster, {
    ...pod,
    metadata: { ...pod.metadata, ownerReferences: isAdoptable ? buildOwnerReferences(node) : undefined },
    spec: {
      ...withPriorityClass(pod.spec),
      // A short form has no such field, and stays where the author put it.
      tolerations: pod.spec.tolerations ?? tolerateNoExecuteTaints(node),
      // A preempted pod can't wait for its paused kubelet.
      terminationGracePeriodSeconds: 0,
    },
  })

  // Preemption spares the pods that have run longest.
  if (pod.status?.startTime) patch(cluster, pod, { status: pod.status }, '/status')
}

function buildPodSpec(input: SchedulingInput): Pod['spec'] {
  return replaceDeprecatedSelector(withPriorityClass({ ...input.pod.spec, volumes: buildVolumes(input).sources }))
}

function buildWorkload(input: SchedulingInput): KubernetesObject & { spec: object } {
  const { name, namespace, labels } = input.pod.metadata
  const spec = { replicas: 0, selector: input.selector, template: { metadata: { labels }, spec: buildPodSpec(input) } }
  if (input.kind === 'ReplicaSet')
    return { apiVersion: 'apps/v1', kind: 'ReplicaSet', metadata: { name, namespace, labels }, spec }
  if (input.kind !== 'StatefulSet')
    return { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: DEPLOYMENT_NAME, namespace, labels }, spec }

  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name, namespace, labels },
    // No pod becomes Ready while the kubelets are paused, and the running pods must not be replaced.
    spec: { ...spec, podManagementPolicy: 'Parallel', updateStrategy: { type: 'OnDelete' } },
  }
}

/** The real scheduler spreads a StatefulSet's pods by its selector. The simulated one gets that from a Service only. */
function buildHeadlessService({ pod, selector }: SchedulingInput): KubernetesObject & { spec: object } {
  const { namespace, labels } = pod.metadata
  const spec = { clusterIP: 'None', selector: selector?.matchExpressions?.length ? labels : selector?.matchLabels }
  return { apiVersion: 'v1', kind: 'Service', metadata: { name: DEPLOYMENT_NAME, namespace }, spec }
}
