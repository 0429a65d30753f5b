import type { Node, NodeAffinity, Pod, Taint, TaintEffect, Toleration } from '#cluster/objects'
import type { InputValue } from '../../src/kubernetes/scenes/input.ts'
import { createInputError, readFields, readList, readQuantity, readString } from '../../src/kubernetes/scenes/input.ts'
import { readAffinity, readNodeSelector, rejectUnsupported } from './placement-input.ts'

/** A Kubernetes quantity: `2`, `'500m'` or `'1Gi'`. */
type Quantity = number | string

export interface NodeInput {
  name: string
  /** Allocatable. */
  cpu: Quantity
  memory: Quantity
  /** The sum of the requests of the pods that already run there. */
  used?: { cpu: Quantity; memory: Quantity }
  /** As for `kubectl taint`: `key=value:NoSchedule`. */
  taints?: string[]
  labels?: Record<string, string>
}

/** A pod's requests, by default 2 CPUs and 1Gi, and the fields of its spec that choose a node. */
export interface PodInput {
  /** Shown instead of a letter. */
  name?: string
  cpu?: Quantity
  memory?: Quantity
  tolerations?: Toleration[]
  nodeSelector?: Record<string, string>
  affinity?: { nodeAffinity?: NodeAffinity }
}

/** The nodes and the pod to schedule, as Kubernetes objects. */
export interface ClusterInput {
  pod: Pod
  nodes: Node[]
  /** Existing load: one pod per node that requests the node's `used` resources. */
  pods: Pod[]
}

const MAX_TAINTS = 4
const MAX_TOLERATIONS = 4
/** The kubelet's default. */
const MAX_PODS = '110'
const DEFAULT_CPU = '2'
const DEFAULT_MEMORY = '1Gi'
const RE_TAINT = /^([^=:]+)(?:=([^:]*))?:(NoSchedule|PreferNoSchedule|NoExecute)$/

/** Reads a list of `NodeInput`. @throws SceneInputError */
export function readNodes(input: InputValue, maxNodes: number): Pick<ClusterInput, 'nodes' | 'pods'> {
  const entries = readList(input, 1, maxNodes).map(readNode)

  const names = entries.map(({ node }) => node.metadata.name)
  const duplicate = names.find((name, index) => names.indexOf(name) !== index)
  if (duplicate !== undefined) throw createInputError(input, `two nodes are called ${duplicate}`)

  return { nodes: entries.map(({ node }) => node), pods: entries.flatMap(({ pod }) => pod ?? []) }
}

function readNode(input: InputValue): { node: Node; pod?: Pod } {
  const fields = readFields(input, ['name', 'cpu', 'memory', 'used', 'taints', 'labels'])
  const name = readString(fields.name)

  const node: Node = {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels: readLabels(fields.labels) },
    spec: { taints: readListOrEmpty(fields.taints, MAX_TAINTS).map(readTaint) },
    status: { allocatable: { cpu: readQuantity(fields.cpu), memory: readQuantity(fields.memory), pods: MAX_PODS } },
  }
  return { node, pod: readExistingLoad(fields.used, name) }
}

/** Returns a pod that requests a node's `used` resources. */
function readExistingLoad(used: InputValue, nodeName: string): Pod | undefined {
  if (used.value === undefined) return undefined

  const { cpu, memory } = readFields(used, ['cpu', 'memory'])
  return createPod(`job-${nodeName}`, readQuantityOr(cpu, '0'), readQuantityOr(memory, '0'), { nodeName })
}

/** Reads a `PodInput`. @throws SceneInputError */
export function readPod(input: InputValue, defaultName = 'web'): Pod {
  rejectUnsupported(input, ['topologySpreadConstraints'])

  const fields = readFields(input, ['name', 'cpu', 'memory', 'tolerations', 'nodeSelector', 'affinity'])
  const name = fields.name.value === undefined ? defaultName : readString(fields.name)
  const cpu = readQuantityOr(fields.cpu, DEFAULT_CPU)
  const memory = readQuantityOr(fields.memory, DEFAULT_MEMORY)

  return createPod(name, cpu, memory, {
    tolerations: readListOrEmpty(fields.tolerations, MAX_TOLERATIONS).map(({ value }) => value as Toleration),
    nodeSelector: readNodeSelector(fields.nodeSelector),
    affinity: readAffinity(fields.affinity),
  })
}

function readListOrEmpty(input: InputValue, maxItems: number): InputValue[] {
  return input.value === undefined ? [] : readList(input, 0, maxItems)
}

function readQuantityOr(input: InputValue, fallback: string): string {
  return input.value === undefined ? fallback : readQuantity(input)
}

function createPod(name: string, cpu: string, memory: string, spec: Partial<Pod['spec']>): Pod {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: 'default' },
    spec: { containers: [{ name: 'app', image: 'nginx:1.29', resources: { requests: { cpu, memory } } }], ...spec },
  }
}

function readTaint(input: InputValue): Taint {
  const [, key, value, effect] = RE_TAINT.exec(readString(input)) ?? []
  if (key === undefined)
    throw createInputError(input, `a taint is written key=value:NoSchedule, not ${JSON.stringify(input.value)}`)
  return { key, ...(value !== undefined && { value }), effect: effect as TaintEffect }
}

function readLabels(input: InputValue): Record<string, string> {
  if (input.value === undefined) return {}
  if (
    typeof input.value !== 'object' ||
    input.value === null ||
    !Object.values(input.value).every(value => typeof value === 'string')
  ) {
    throw createInputError(input, 'expected labels, as in { "zone": "a" }')
  }
  return input.value as Record<string, string>
}
