/** Converts the short forms of nodes and pods to manifests. Each function throws a SceneInputError. */
import type { Node, Pod, Taint, TaintEffect } from '#cluster/objects'
import type { InputValue } from '#scenes/input'
import type { Resources } from './field-input.ts'
import type { InputWarn } from './input-warn.ts'
import type { Placement } from './placement-input.ts'
import { isValidLabelValue } from '#cluster/apiserver'
import { createInputError, isObject, readFields, readList, readString } from '#scenes/input'
import {
  getField,
  isModelledResource,
  readAmount,
  readLabelKey,
  readLabels,
  readLabelValue,
  readOptional,
  readOptionalList,
} from './field-input.ts'
import { createNode, createResources } from './manifest-input.ts'
import { PLACEMENT_FIELDS, readPlacement } from './placement-input.ts'
import { readPriority } from './priority-input.ts'
import { isOtherResource } from './scheduling-fields.ts'

/** A Kubernetes quantity: `2`, `'500m'` or `'1Gi'`. */
type Quantity = number | string

interface ResourcesInput {
  'cpu'?: Quantity
  'memory'?: Quantity
  'ephemeral-storage'?: Quantity
  /** An extended resource, such as `nvidia.com/gpu`. */
  [resource: `${string}/${string}`]: Quantity
}

/** A node's allocatable resources, and what else decides whether a pod fits. */
export interface NodeInput extends ResourcesInput {
  name: string
  cpu: Quantity
  memory: Quantity
  /** The sum of the requests of the pods that already run there, apart from those in `pods`. */
  requested?: ResourcesInput
  /** As for `kubectl taint`: `key=value:NoSchedule`. */
  taints?: string[]
  labels?: Record<string, string>
}

/** A pod's requests, by default 2 CPUs and 1Gi, and the fields of its spec that choose a node. */
export interface PodInput extends ResourcesInput, Placement {
  /** Shown instead of a letter. */
  name?: string
  /** Defaults to `app: NAME`, as with `kubectl create deployment`. */
  labels?: Record<string, string>
  priority?: number
}

/** A pod that already runs. It has no requests by default. */
export interface RunningPodInput extends ResourcesInput, Pick<PodInput, 'labels' | 'priority' | 'affinity'> {
  name: string
  node: string
}

/** The nodes and the pod to schedule, as Kubernetes objects. */
export interface ClusterInput {
  pod: Pod
  nodes: Node[]
  /** The pods that already run. */
  pods: Pod[]
}

export interface NodeWithLoad {
  node: Node
  /** Stands for the pods that make up the node's `requested`. */
  pod?: Pod
}

const DEFAULT_APP = 'web'
const DEFAULT_REQUESTS = { cpu: '2', memory: '1Gi' }
const RE_TAINT = /^([^=:]+)(?:=([^:]*))?:(NoSchedule|PreferNoSchedule|NoExecute)$/

/** Reads a list of `NodeInput`. */
export function readNodes(input: InputValue, maxNodes: number): Pick<ClusterInput, 'nodes' | 'pods'> {
  return splitNodes(input, readList(input, 1, maxNodes).map(readShortNode))
}

/** Separates nodes from their load, and checks that their names differ. */
export function splitNodes(input: InputValue, entries: NodeWithLoad[]): Pick<ClusterInput, 'nodes' | 'pods'> {
  const names = entries.map(({ node }) => node.metadata.name)
  const duplicate = names.find((name, index) => names.indexOf(name) !== index)
  if (duplicate !== undefined) throw createInputError(input, `two nodes are called ${duplicate}`)

  return { nodes: entries.map(({ node }) => node), pods: entries.flatMap(({ pod }) => pod ?? []) }
}

/** Reads a `NodeInput`. */
export function readShortNode(input: InputValue): NodeWithLoad {
  const { fields, resources } = readShortForm(input, ['name', 'cpu', 'memory', 'requested', 'taints', 'labels'])
  const name = readString(fields.name)
  const allocatable = { ...resources, cpu: readAmount(fields.cpu), memory: readAmount(fields.memory) }
  const taints = readOptionalList(fields.taints, readTaint) ?? []
  const node = createNode({ name, labels: readLabels(fields.labels) }, { taints }, { allocatable })

  const pod = readOptional(fields.requested, load => {
    const requests = { cpu: '0', memory: '0', ...readShortForm(load, ['cpu', 'memory']).resources }
    return createPod({ name: `job-${name}` }, requests, { nodeName: name })
  })
  return { node, pod }
}

/** Reads a `PodInput`. */
export function readShortPod(input: InputValue, defaultName: string, warn: InputWarn): Pod {
  rejectReplicas(input)

  const { fields, resources } = readShortForm(input, [
    'name',
    'cpu',
    'memory',
    'labels',
    'priority',
    ...PLACEMENT_FIELDS,
  ])
  const name = readOptional(fields.name, readString)

  return createPod(
    { name: name ?? defaultName, labels: readPodLabels(fields.labels, name) },
    { ...DEFAULT_REQUESTS, ...resources },
    { ...readPlacement(input, warn), priority: readOptional(fields.priority, readPriority) },
  )
}

/** `replicas` is a likely guess, both as a prop and in the short form. */
export function rejectReplicas({ value, path }: InputValue): void {
  if (!isObject(value) || !('replicas' in value)) return

  const field = { value, path: path ? `${path}.replicas` : 'replicas' }
  throw createInputError(field, 'unknown field. To schedule several replicas, pass a Deployment manifest as "pod"')
}

/** Reads a `RunningPodInput`. */
export function readShortRunningPod(input: InputValue, warn: InputWarn): Pod {
  const { fields, resources } = readShortForm(input, [
    'name',
    'node',
    'cpu',
    'memory',
    'labels',
    'priority',
    'affinity',
  ])
  const name = readString(fields.name)

  return createPod({ name, labels: readPodLabels(fields.labels, name) }, resources, {
    nodeName: readString(fields.node),
    affinity: readPlacement(input, warn).affinity,
    priority: readOptional(fields.priority, readPriority),
  })
}

/** Reads an object that has the given fields, and any other resources. */
function readShortForm<Name extends string>(
  input: InputValue,
  names: readonly Name[],
): { fields: Record<Name, InputValue>; resources: Resources } {
  const others = isObject(input.value) ? Object.keys(input.value).filter(isOtherResource) : []
  const fields = readFields(input, [...names, ...(others as Name[])])

  const invalid = others.find(name => !isModelledResource(name))
  if (invalid) throw createInputError(getField(input, invalid), 'expected a resource such as nvidia.com/gpu')

  const setNames = ['cpu', 'memory', ...others].filter(name => getField(input, name).value !== undefined)
  return { fields, resources: Object.fromEntries(setNames.map(name => [name, readAmount(getField(input, name))])) }
}

/** A Deployment needs at least one label to select its pods. */
function readPodLabels(input: InputValue, podName?: string): Record<string, string> {
  const labels = readLabels(input)
  if (Object.keys(labels).length > 0) return labels
  return { app: podName && isValidLabelValue(podName) ? podName : DEFAULT_APP }
}

/** The container is that of the talk's Deployment, so that its pods have the same names as in the other scenes. */
function createPod(metadata: Pod['metadata'], requests: Resources, spec: Partial<Pod['spec']>): Pod {
  const container = {
    name: 'nginx',
    image: 'nginx',
    ports: [{ containerPort: 80 }],
    resources: createResources(requests),
  }
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...metadata, namespace: 'default' },
    spec: { containers: [container], ...spec },
  }
}

function readTaint(input: InputValue): Taint {
  const [, key, value, effect] = RE_TAINT.exec(readString(input)) ?? []
  if (key === undefined)
    throw createInputError(input, `a taint is written key=value:NoSchedule, not ${JSON.stringify(input.value)}`)

  return {
    key: readLabelKey({ ...input, value: key }),
    value: readOptional({ ...input, value }, readLabelValue),
    effect: effect as TaintEffect,
  }
}
