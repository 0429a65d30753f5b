/** Runs the cluster of the talk's watch, and finds a pod's writes and events in its trace. */
import type { Deployment, Pod } from '#cluster/objects'
import type { Simulation, TracedMessage } from '#cluster/simulation'
import type { PodEvent, PodWatcher } from '#scenes/frames'
import { addApiClient, ask, getApiServer } from '#cluster/apiserver'
import { readManifests } from '#cluster/objects'
import { clusterHandlers, pass, runUntil } from '#cluster/simulation'
import { sendRequest } from '#scene'
import { DEPLOYMENT_MANIFEST } from '#scenes/script'

export interface PodWrite {
  pod: Pod
  /** The event in the watch cache. */
  event: PodEvent
  /** The client's request to the API server. */
  request: TracedMessage
  /** etcd's response to the API server's transaction. */
  etcdResponse: TracedMessage
  /** What etcd sent to the watch cache. */
  etcdEvent: TracedMessage
}

interface FanOut {
  kubelets: number
  etcdWatches: number
  /** The events that went to kubelets. */
  events: TracedMessage[]
}

/** One of the cluster's own components. */
export interface ExampleWatcher extends Pick<PodWatcher, 'id' | 'program'> {
  /** As captions name it. */
  name: string
  /** Its name in the trace. The controllers share their program's watch. */
  client: string
}

export const CONTROLLER = 'replicaset-controller'
export const SCHEDULER = 'kube-scheduler'
export const EXAMPLE_WATCHERS: readonly ExampleWatcher[] = [
  { id: CONTROLLER, program: CONTROLLER, name: CONTROLLER, client: 'kube-controller-manager' },
  { id: SCHEDULER, program: SCHEDULER, name: SCHEDULER, client: SCHEDULER },
  { id: 'node-1', program: 'kubelet', name: 'kubelet node-1', client: 'kubelet/node-1' },
  { id: 'node-2', program: 'kubelet', name: 'kubelet node-2', client: 'kubelet/node-2' },
]

const KUBELET_COUNT = 1000
const NODE_NAME_SELECTOR = 'spec.nodeName='
/** In simulation time. */
const TIMEOUT_MS = 10_000
const SCHEDULING_MS = 1_000

export function createOnePodDeployment(cluster: Simulation): void {
  const [manifest] = readManifests(DEPLOYMENT_MANIFEST) as unknown as [Deployment]
  manifest.spec.replicas = 1
  sendRequest(cluster, { method: 'POST', path: '/apis/apps/v1/namespaces/default/deployments', body: manifest })
}

/** The field selectors of the kubelets' open pod watches. */
function listKubeletSelectors(cluster: Simulation): string[] {
  return Object.values(getApiServer(cluster).server.watchers)
    .filter(({ resource, fields, closed }) => resource === 'pods' && !closed && fields.startsWith(NODE_NAME_SELECTOR))
    .map(({ fields }) => fields)
}

export function describeSelector(cluster: Simulation, { id, program }: ExampleWatcher): PodWatcher['selector'] {
  if (program === 'kubelet') return listKubeletSelectors(cluster).find(fields => fields === NODE_NAME_SELECTOR + id)!
  return { key: id === SCHEDULER ? 'unfinished-pods' : 'all-pods' }
}

function listWatchEvents({ trace }: Simulation, revision: number): TracedMessage[] {
  return trace.filter(({ kind, summary }) => kind === 'WatchEvent' && summary.resourceVersion === String(revision))
}

function isEtcdEvent({ kind, summary }: TracedMessage, revision: number): boolean {
  return kind === 'WatchResponse' && summary.revision === revision && String(summary.key).startsWith('/registry/pods/')
}

/** Whether a message creates a pod or its binding. */
function isPodRequest({ kind, summary }: TracedMessage): boolean {
  return kind === 'Request' && summary.verb === 'create' && String(summary.resource).startsWith('pods')
}

/** Runs the cluster until the watch cache has a pod event of this type, and returns the write that caused it. */
export function waitForWrite(cluster: Simulation, type: 'ADDED' | 'MODIFIED'): PodWrite {
  const findEvent = () => getApiServer(cluster).server.caches.pods!.events.find(event => event.type === type)
  runUntil(cluster, clusterHandlers, () => findEvent() !== undefined, TIMEOUT_MS)

  const { revision, object } = findEvent()!
  return {
    pod: object as unknown as Pod,
    event: { type, revision },
    request: cluster.trace.findLast(isPodRequest)!,
    etcdResponse: cluster.trace.find(({ kind, summary }) => kind === 'TxnResponse' && summary.revision === revision)!,
    etcdEvent: cluster.trace.find(message => isEtcdEvent(message, revision))!,
  }
}

/** Runs the cluster until a client has received a revision. Returns that revision's events to all clients. */
export function waitForDelivery(cluster: Simulation, revision: number, client: string): TracedMessage[] {
  const hasArrived = () =>
    listWatchEvents(cluster, revision).some(({ to, received }) => to === client && received !== undefined)
  if (!runUntil(cluster, clusterHandlers, hasArrived, TIMEOUT_MS))
    throw new Error(`${client} never received revision ${revision}`)

  return listWatchEvents(cluster, revision)
}

function openKubeletWatch(cluster: Simulation, node: string): void {
  const client = `kubelet/${node}`
  addApiClient(cluster, client)
  ask(cluster, client, { method: 'GET', path: `/api/v1/pods?watch=1&fieldSelector=${NODE_NAME_SELECTOR}${node}` })
}

/** Creates the same pod while many more kubelets are watching, and reports who receives a revision. */
export function simulateFanOut(cluster: Simulation, revision: number): FanOut {
  const existingCount = listKubeletSelectors(cluster).length
  for (let number = existingCount + 1; number <= KUBELET_COUNT; number++) openKubeletWatch(cluster, `node-${number}`)

  createOnePodDeployment(cluster)
  pass(cluster, SCHEDULING_MS)

  const events = listWatchEvents(cluster, revision).filter(({ to }) => to.startsWith('kubelet/'))
  if (events.length !== 1) throw new Error(`${events.length} kubelets received revision ${revision}, not one`)

  return {
    kubelets: listKubeletSelectors(cluster).length,
    etcdWatches: cluster.trace.filter(message => isEtcdEvent(message, revision)).length,
    events,
  }
}
