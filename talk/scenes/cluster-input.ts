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

/** Reads a list of `NodeInput`. @throws SceneInputError */
export function readNodes(input: InputValue, max: number): Pick<ClusterInput, 'nodes' | 'pods'> {
  const read = readList(input, 1, max).map(readNode)
  const names = read.map(({ node }) => node.metadata.name)
  const duplicate = names.find((name, at) => names.indexOf(name) !== at)
  if (duplicate !== undefined) throw createInputError(input, `two nodes are called ${duplicate}`)
  return { nodes: read.map(({ node }) => node), pods: read.flatMap(({ pod }) => pod ?? []) }
}

function readNode(input: InputValue): { node: Node; pod?: Pod } {
  const { name, cpu, memory, used, taints, labels } = readFields(input, [
    'name',
    'cpu',
    'memory',
    'used',
    'taints',
    'labels',
  ])
  const nodeName = readString(name)
  const node: Node = {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name: nodeName, labels: readLabels(labels) },
    spec: { taints: taints.value === undefined ? [] : readList(taints, 0, 4).map(readTaint) },
    status: { allocatable: { cpu: readQuantity(cpu), memory: readQuantity(memory), pods: '110' } },
  }
  if (used.value === undefined) return { node }
  const amounts = readFields(used, ['cpu', 'memory'])
  return {
    node,
    pod: createPod(`job-${nodeName}`, readQuantityOr(amounts.cpu, '0'), readQuantityOr(amounts.memory, '0'), {
      nodeName,
    }),
  }
}

/** Reads a `PodInput`. @throws SceneInputError */
export function readPod(input: InputValue, defaultName = 'web'): Pod {
  rejectUnsupported(input, ['topologySpreadConstraints'])
  const { name, cpu, memory, tolerations, nodeSelector, affinity } = readFields(input, [
    'name',
    'cpu',
    'memory',
    'tolerations',
    'nodeSelector',
    'affinity',
  ])
  const podName = name.value === undefined ? defaultName : readString(name)

  return createPod(podName, readQuantityOr(cpu, '2'), readQuantityOr(memory, '1Gi'), {
    tolerations:
      tolerations.value === undefined ? [] : readList(tolerations, 0, 4).map(({ value }) => value as Toleration),
    nodeSelector: readNodeSelector(nodeSelector),
    affinity: readAffinity(affinity),
  })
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

const taintPattern = /^([^=:]+)(?:=([^:]*))?:(NoSchedule|PreferNoSchedule|NoExecute)$/

function readTaint(input: InputValue): Taint {
  const [, key, value, effect] = taintPattern.exec(readString(input)) ?? []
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
