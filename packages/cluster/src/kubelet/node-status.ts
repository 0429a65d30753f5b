/**
 * Registers the Node object when the kubelet starts, and keeps its status and Lease up to date.
 * Models pkg/kubelet/kubelet_node_status.go and pkg/kubelet/nodestatus/setters.go
 */
import type { Condition, Lease, Node } from '../objects.ts'
import type { ActorContext } from '../simulation.ts'
import type { Kubelet } from './state.ts'
import { formatTimestamp } from '../apiserver/request-context.ts'
import { recordCoreEvent } from '../informer/event-recorder.ts'
import { getResourcePath, sendRequest } from '../informer/send-api-request.ts'

const KUBELET_VERSION = 'v1.36.2'
/**
 * In ms. An unchanged status is rewritten after `report`. The node is NotReady once the runtime has been down for
 * `runtime`.
 */
const periods = {
  look: 10_000,
  whileStarting: 100,
  report: 300_000,
  runtime: 30_000,
  retry: { first: 100, most: 7_000 },
}

const uninitializedTaint = {
  key: 'node.cloudprovider.kubernetes.io/uninitialized',
  value: 'true',
  effect: 'NoSchedule' as const,
}

const healthyConditions = [
  ['MemoryPressure', 'KubeletHasSufficientMemory', 'kubelet has sufficient memory available'],
  ['DiskPressure', 'KubeletHasNoDiskPressure', 'kubelet has no disk pressure'],
  ['PIDPressure', 'KubeletHasSufficientPID', 'kubelet has sufficient PID available'],
] as const

/** Returns the current conditions. Unchanged ones keep their lastTransitionTime. */
function getNodeConditions(
  { runtimeKnown, runtimeLost = Infinity, options: { epoch } }: Kubelet,
  before: readonly Condition[],
  now: number,
): Condition[] {
  const time = formatTimestamp(epoch + now)
  const isReady = runtimeKnown && now - runtimeLost < periods.runtime
  const notReadyMessage = runtimeKnown
    ? 'container runtime is down'
    : '[container runtime status check may not have completed yet, PLEG is not healthy: ' +
      'pleg has yet to be successful]'
  const ready = isReady
    ? (['Ready', 'KubeletReady', 'kubelet is posting ready status'] as const)
    : (['Ready', 'KubeletNotReady', notReadyMessage] as const)
  return [...healthyConditions, ready].map(([type, reason, message]) => {
    const status = type === 'Ready' && isReady ? 'True' : 'False'
    const old = before.find(each => each.type === type)
    return {
      type,
      status,
      lastHeartbeatTime: time,
      lastTransitionTime: old?.status === status ? old.lastTransitionTime! : time,
      reason,
      message,
    }
  })
}

function createInitialNode(kubelet: Kubelet, now: number): Node {
  const {
    node,
    address,
    capacity = { cpu: '4', memory: '8Gi', pods: '110' },
    allocatable = capacity,
    labels = {},
    taints = [],
    cloudProvider,
    podCIDR,
  } = kubelet.options
  const allTaints = [...taints, ...(cloudProvider ? [uninitializedTaint] : [])]
  const platform = {
    'beta.kubernetes.io/arch': labels['kubernetes.io/arch'] ?? 'amd64',
    'beta.kubernetes.io/os': labels['kubernetes.io/os'] ?? 'linux',
    'kubernetes.io/arch': 'amd64',
    'kubernetes.io/hostname': node,
    'kubernetes.io/os': 'linux',
  }
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name: node, labels: { ...platform, ...labels } },
    spec: { ...(podCIDR && { podCIDR, podCIDRs: [podCIDR] }), ...(allTaints.length && { taints: allTaints }) },
    status: {
      capacity,
      allocatable,
      conditions: getNodeConditions(kubelet, [], now),
      addresses: [
        { type: 'InternalIP', address },
        { type: 'Hostname', address: node },
      ],
      nodeInfo: {
        machineID: '',
        systemUUID: '',
        bootID: '',
        kernelVersion: '6.12.0',
        osImage: 'Debian GNU/Linux 13 (trixie)',
        containerRuntimeVersion: 'containerd://2.2.0',
        kubeletVersion: KUBELET_VERSION,
        kubeProxyVersion: '',
        operatingSystem: labels['kubernetes.io/os'] ?? 'linux',
        architecture: 'amd64',
      },
    },
  }
}

function sendTrackedRequest(
  kubelet: Kubelet,
  about: string,
  method: string,
  path: string,
  body: object | undefined,
  context: ActorContext,
): void {
  const headers = method === 'PATCH' ? { headers: { 'content-type': 'application/strategic-merge-patch+json' } } : {}
  const id = sendRequest(kubelet.connection, { method, path, ...headers, ...(body && { body }) }, context)
  kubelet.requests[id] = { about, at: context.now }
}

/** Creates the Node object. Retried until it exists. */
export function registerNode(kubelet: Kubelet, context: ActorContext): void {
  sendTrackedRequest(
    kubelet,
    'register',
    'POST',
    getResourcePath('nodes'),
    createInitialNode(kubelet, context.now),
    context,
  )
}

/** Adds the default labels and the machine's details to a Node that someone else has created. */
function completeNode(kubelet: Kubelet, context: ActorContext): void {
  const { metadata, status } = createInitialNode(kubelet, context.now)
  const path = getResourcePath('nodes', undefined, metadata.name)
  const { conditions: _, ...details } = status!
  const request = { method: 'PATCH', headers: { 'content-type': 'application/merge-patch+json' } }

  sendRequest(kubelet.connection, { ...request, path, body: { metadata: { labels: metadata.labels } } }, context)
  sendRequest(kubelet.connection, { ...request, path: `${path}/status`, body: { status: details } }, context)
}

/** Treats Created and AlreadyExists as success, and retries anything else with backoff. */
export function handleRegistrationResponse(kubelet: Kubelet, status: number, context: ActorContext): void {
  const { node } = kubelet
  if (status === 201 || status === 409) {
    node.registered = true
    if (status === 409 && kubelet.options.adoptsNode) completeNode(kubelet, context)
    recordNodeEvent(kubelet, 'Starting', 'Starting kubelet.', context)
    return syncNodeStatus(kubelet, context)
  }
  const { first, most } = periods.retry
  context.setTimer('register', Math.min(first * 2 ** node.failures++, most))
}

function recordNodeEvent(kubelet: Kubelet, reason: string, message: string, context: ActorContext): void {
  const { node } = kubelet.options
  const request = recordCoreEvent(
    kubelet.recorder,
    { object: { kind: 'Node', metadata: { name: node, uid: node } }, type: 'Normal', reason, message },
    context.now,
  )
  if (request) sendRequest(kubelet.connection, request, context)
}

const eventReasons: Readonly<Record<string, string>> = {
  MemoryPressure: 'NodeHasSufficientMemory',
  DiskPressure: 'NodeHasNoDiskPressure',
  PIDPressure: 'NodeHasSufficientPID',
  Ready: 'NodeReady',
}

/** Patches the node status if it changed or the report period has passed. */
export function syncNodeStatus(kubelet: Kubelet, context: ActorContext): void {
  const {
    node: state,
    options: { node },
    informers,
  } = kubelet
  const cachedNode = informers.nodes!.store.objects.get(node) as Node | undefined
  const before = cachedNode?.status?.conditions ?? []
  const now = getNodeConditions(kubelet, before, context.now)
  const changed = now.filter(
    ({ type, status, reason }) =>
      !before.some(each => each.type === type && each.status === status && each.reason === reason),
  )
  context.setTimer('node', cachedNode && kubelet.runtimeKnown ? periods.look : periods.whileStarting)
  if (!cachedNode || !kubelet.runtimeKnown || (!changed.length && context.now - state.writtenAt < periods.report))
    return
  sendTrackedRequest(
    kubelet,
    'node',
    'PATCH',
    getResourcePath('nodes', '', node, 'status'),
    { status: { conditions: now } },
    context,
  )
  for (const { type, status } of now.filter(
    each => !state.recordedConditions.includes(each.type) || changed.includes(each),
  )) {
    const reason = type === 'Ready' && status === 'False' ? 'NodeNotReady' : eventReasons[type]!
    recordNodeEvent(kubelet, reason, `Node ${node} status is now: ${reason}`, context)
  }
  state.recordedConditions = now.map(({ type }) => type)
}

/** Renews the node's Lease (its heartbeat), creating it if needed. */
export function renewNodeLease(kubelet: Kubelet, context: ActorContext): void {
  const { epoch, node } = kubelet.options
  const owner = kubelet.informers.nodes!.store.objects.get(node)
  context.setTimer('lease', owner ? periods.look * (1 + context.random() * 0.04) : periods.whileStarting)
  if (!owner) return
  const renewTime = new Date(epoch + context.now).toISOString().replace('Z', '000Z')
  const namespace = 'kube-node-lease'
  const { lease } = kubelet
  if (lease) {
    return sendTrackedRequest(
      kubelet,
      'lease',
      'PUT',
      getResourcePath('leases', namespace, node),
      { ...lease, spec: { ...lease.spec, renewTime } },
      context,
    )
  }
  const ownerReferences = [{ apiVersion: 'v1', kind: 'Node', name: node, uid: owner.metadata.uid! }]
  const spec = { holderIdentity: node, leaseDurationSeconds: 40, renewTime }
  sendTrackedRequest(
    kubelet,
    'lease',
    'POST',
    getResourcePath('leases', namespace),
    { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata: { name: node, namespace, ownerReferences }, spec },
    context,
  )
}

/** Stores the renewed Lease. On a conflict, fetches the current one first. */
export function handleLeaseResponse(kubelet: Kubelet, status: number, body: Lease, context: ActorContext): void {
  const { node } = kubelet.options
  if (status === 200 || status === 201) {
    const fetched = !kubelet.lease
    kubelet.lease = Object.freeze(body)
    if (fetched && status === 200) renewNodeLease(kubelet, context)
  } else if (status === 409) {
    delete kubelet.lease
    sendTrackedRequest(kubelet, 'lease', 'GET', getResourcePath('leases', 'kube-node-lease', node), undefined, context)
  } else {
    delete kubelet.lease
  }
}
