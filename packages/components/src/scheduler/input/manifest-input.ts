/** Reads the manifests of nodes and pods, after `stripSchedulerProp`. Each function throws a SceneInputError. */
import type { Node, Pod, Taint } from '#cluster/objects'
import type { InputValue } from '#scenes/input'
import type { Resources } from './field-input.ts'
import type { InputWarn } from './input-warn.ts'
import type { PriorityClass } from './priority-input.ts'
import { parseQuantity } from '#cluster/quantity'
import { createInputError, isObject, readBoolean, readChoice, readInteger, readList, readString } from '#scenes/input'
import {
  getField,
  isExtendedResource,
  MAX_ITEMS,
  readLabelKey,
  readLabels,
  readLabelValue,
  readOptional,
  readOptionalList,
  readResources,
  TAINT_EFFECTS,
} from './field-input.ts'
import { readPlacement } from './placement-input.ts'
import { readPodPriority } from './priority-input.ts'
import { LIMIT_NOTICE } from './scheduler-notices.ts'

type Container = Pod['spec']['containers'][number]
type NodeStatus = NonNullable<Node['status']>

/** The kubelet's default. */
const MAX_PODS = '110'
/** Long lists in a node's status or a container. */
const MAX_ENTRIES = 500
const MAX_PORT = 65_535
/** For a pod whose image scheduling doesn't read. */
const PLACEHOLDER_IMAGE = 'nginx'

export function createNode(metadata: Node['metadata'], spec: Node['spec'], status: NodeStatus): Node {
  const allocatable = { ...status.allocatable, pods: status.allocatable?.pods ?? MAX_PODS }
  return { apiVersion: 'v1', kind: 'Node', metadata, spec, status: { ...status, allocatable } }
}

/** A request defaults to its limit, and the API server wants an equal limit for each extended resource. */
export function createResources(requests: Resources, limits: Resources = {}): Container['resources'] {
  const extended = Object.entries(requests).filter(([name]) => isExtendedResource(name))
  return { requests: { ...limits, ...requests }, limits: { ...limits, ...Object.fromEntries(extended) } }
}

export function readNodeManifest(input: InputValue): Node {
  const spec = getField(input, 'spec')
  const status = getField(input, 'status')
  const resources = ['allocatable', 'capacity'].map(name => getField(status, name)).find(({ value }) => value)
  if (!resources) throw createInputError(status, 'add allocatable, as in { "cpu": "4", "memory": "8Gi" }')

  return createNode(
    {
      name: readString(getField(input, 'metadata', 'name')),
      labels: readLabels(getField(input, 'metadata', 'labels')),
    },
    {
      unschedulable: readBoolean(getField(spec, 'unschedulable'), false),
      taints: readOptionalList(getField(spec, 'taints'), readTaint) ?? [],
    },
    {
      allocatable: readResources(resources),
      conditions: readOptionalList(getField(status, 'conditions'), readCondition, MAX_ENTRIES),
      images: readOptionalList(getField(status, 'images'), readImage, MAX_ENTRIES),
    },
  )
}

function readTaint(input: InputValue): Taint {
  return {
    key: readLabelKey(getField(input, 'key')),
    value: readOptional(getField(input, 'value'), readLabelValue),
    effect: readChoice(getField(input, 'effect'), TAINT_EFFECTS),
  }
}

function readCondition(input: InputValue): NonNullable<NodeStatus['conditions']>[number] {
  const status = getField(input, 'status')
  if (typeof status.value === 'boolean') throw createInputError(status, 'write "True" or "False" in quotes')
  return { type: readString(getField(input, 'type')), status: readChoice(status, ['True', 'False', 'Unknown']) }
}

function readImage(input: InputValue): NonNullable<NodeStatus['images']>[number] {
  return {
    names: readOptionalList(getField(input, 'names'), readString, MAX_ENTRIES),
    sizeBytes: readOptional(getField(input, 'sizeBytes'), size => readInteger(size, 0, Number.MAX_SAFE_INTEGER)),
  }
}

/** Reads the name and namespace of a Pod or a workload. */
export function readIdentity(input: InputValue): { name: string; namespace: string } {
  const metadata = getField(input, 'metadata')
  const prefix = readOptional(getField(metadata, 'generateName'), readString)?.replace(/-$/, '')
  const name = getField(metadata, 'name')

  return {
    name: readString({ ...name, value: name.value ?? prefix }),
    namespace: readOptional(getField(metadata, 'namespace'), readString) ?? 'default',
  }
}

/** Reads a Pod or a pod template, without its `nodeName`. */
export function readPodTemplate(
  input: InputValue,
  identity: Pod['metadata'],
  classes: readonly PriorityClass[],
  warn: InputWarn,
): Pod {
  const spec = getField(input, 'spec')

  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...identity, labels: readLabels(getField(input, 'metadata', 'labels')) },
    spec: {
      containers: readList(getField(spec, 'containers'), 1, MAX_ITEMS).map((item, index) =>
        readContainer(item, `container-${index}`, warn),
      ),
      initContainers: readOptionalList(getField(spec, 'initContainers'), (item, index) =>
        readContainer(item, `init-${index}`, warn),
      ),
      resources: readOptional(getField(spec, 'resources'), resources => ({
        requests: readResources(getField(resources, 'requests')),
        limits: readResources(getField(resources, 'limits')),
      })),
      overhead: readOptional(getField(spec, 'overhead'), readResources),
      os: readOptional(getField(spec, 'os', 'name'), name => ({ name: readString(name) })),
      hostNetwork: readBoolean(getField(spec, 'hostNetwork'), false),
      ...readPlacement(spec, warn),
      ...readPodPriority(spec, classes, warn),
    },
  }
}

function readContainer(input: InputValue, name: string, warn: InputWarn): Container {
  const requests = readResources(getField(input, 'resources', 'requests'))
  const limits = readResources(getField(input, 'resources', 'limits'))

  for (const [resource, request] of Object.entries(requests)) {
    const limit = limits[resource]
    if (!isExtendedResource(resource) || (limit && parseQuantity(limit).nano === parseQuantity(request).nano)) continue

    warn(
      getField(input, 'resources', 'requests', resource).path,
      `${LIMIT_NOTICE}. Set "${resource}: ${request}" in limits`,
    )
  }

  return {
    name,
    image: readOptional(getField(input, 'image'), readString) ?? PLACEHOLDER_IMAGE,
    resources: createResources(requests, limits),
    ports: readOptionalList(getField(input, 'ports'), readPort, MAX_ENTRIES),
    // An init container that always restarts is a sidecar, whose requests add up with the containers'.
    restartPolicy: getField(input, 'restartPolicy').value === 'Always' ? 'Always' : undefined,
  }
}

function readPort(input: InputValue): NonNullable<Container['ports']>[number] {
  const hostIP = getField(input, 'hostIP')

  return {
    containerPort: readInteger(getField(input, 'containerPort'), 1, MAX_PORT),
    hostPort: readOptional(getField(input, 'hostPort'), port => readInteger(port, 0, MAX_PORT)),
    hostIP: hostIP.value ? readString(hostIP) : undefined,
    protocol: readOptional(getField(input, 'protocol'), protocol => readChoice(protocol, ['TCP', 'UDP', 'SCTP'])),
  }
}

/** `stripSchedulerProp` leaves the name of a misspelled or misplaced field, with the value null. */
export function rejectMisplacedFields({ value, path }: InputValue): void {
  if (Array.isArray(value))
    return value.forEach((item, index) => rejectMisplacedFields({ value: item, path: `${path}[${index}]` }))
  if (!isObject(value)) return

  for (const [name, item] of Object.entries(value)) {
    const field = { value: item, path: `${path}.${name}` }
    if (item === null) throw createInputError(field, 'unknown field. Check its spelling and indentation')
    rejectMisplacedFields(field)
  }
}
