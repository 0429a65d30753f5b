/** `scenes/control-plane.ts` as released in fae557f: scene helpers for a control plane without controllers. */
import type { ApiServerOptions } from '#cluster/apiserver'
import type { MvccStore } from '#cluster/etcd'
import type { Node, Pod } from '#cluster/objects'
import type { ActorHandlers, Simulation } from '#cluster/simulation'
import {
  addApiClient,
  addApiServer,
  apiServerHandlers,
  getApiServer,
  isApiServerReady,
  sendAndWait,
} from '#cluster/apiserver'
import {
  addEtcdCluster,
  beginWrite,
  endWrite,
  etcdHandlers,
  getEtcdMember,
  putKey,
  waitForEtcdLeader,
} from '#cluster/etcd'
import { schedulerHandlers } from '#cluster/scheduler'
import { createSimulation, runUntil } from '#cluster/simulation'

/** Message handlers for etcd, the API server and the scheduler. */
export const handlers: ActorHandlers = { ...etcdHandlers, ...apiServerHandlers, ...schedulerHandlers }

/**
 * Starts an API server on a single etcd member and waits until it is ready.
 * @param clients names of the API clients to add
 * @param options API server options
 * @param stored objects that etcd already contains
 */
export function startControlPlane(
  clients: readonly string[],
  options: Partial<ApiServerOptions> = {},
  stored: readonly KubeObject[] = [],
): Simulation {
  const simulation = createSimulation({ seed: 1 })
  const endpoints = addEtcdCluster(simulation, { members: 1, leader: 'etcd-1' })
  waitForEtcdLeader(simulation, handlers)
  stored.forEach((object, at) => restore(getEtcdMember(simulation, 'etcd-1').server.store, object, at))
  addApiServer(simulation, { endpoints, ...options })
  runUntil(simulation, handlers, () => isApiServerReady(getApiServer(simulation)))
  clients.forEach(client => addApiClient(simulation, client))
  // Wait for etcd to confirm the watches, so that scenes don't show those messages.
  const settled = simulation.now + 10
  runUntil(simulation, handlers, ({ now }) => now >= settled, 1000)
  return simulation
}

/** Any object of the API, as it is stored. */
export interface KubeObject {
  kind: string
  metadata: { name: string; namespace?: string }
}

const prefixes: Readonly<Record<string, string>> = {
  Node: '/registry/minions/',
  Pod: '/registry/pods/default/',
  PriorityClass: '/registry/priorityclasses/',
  ServiceAccount: '/registry/serviceaccounts/default/',
}

function restore(store: MvccStore, object: KubeObject, at: number): void {
  const uid = `00000000-0000-4000-8000-${String(at + 1).padStart(12, '0')}`
  const write = beginWrite(store)
  const metadata = { ...object.metadata, uid, generation: 1, creationTimestamp: '2026-01-01T00:00:00Z' }
  putKey(write, `${prefixes[object.kind]}${metadata.name}`, { ...object, metadata }, '0')
  endWrite(write)
}

/** Sends a request as kubectl and waits for the response. A PATCH is a merge patch. */
export function call(cluster: Simulation, method: 'POST' | 'PATCH' | 'DELETE', path: string, body: object): void {
  const headers = { 'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json' }
  sendAndWait(cluster, handlers, 'kubectl', { method, path, body, headers })
}

/** The default ServiceAccount, which pod admission requires. */
export const serviceAccount: KubeObject = {
  apiVersion: 'v1',
  kind: 'ServiceAccount',
  metadata: { name: 'default', namespace: 'default' },
  automountServiceAccountToken: false,
} as KubeObject

/** A node that has long been ready. */
export function storedNode(node: Node): KubeObject {
  return { ...node, kind: 'Node', status: { ...node.status, capacity: node.status?.allocatable } } as KubeObject
}

/** A pod that has long been running on its node. */
export function storedPod(pod: Pod): KubeObject {
  const defaults = {
    restartPolicy: 'Always',
    schedulerName: 'default-scheduler',
    terminationGracePeriodSeconds: 30,
    priority: 0,
    preemptionPolicy: 'PreemptLowerPriority',
  }
  return { ...pod, kind: 'Pod', spec: { ...defaults, ...pod.spec }, status: { phase: 'Running' } } as KubeObject
}

/** Registers a node and reports its capacity. It starts with the not-ready taint. */
export function joinNode(cluster: Simulation, { metadata, spec, status }: Node): void {
  call(cluster, 'POST', '/api/v1/nodes', { apiVersion: 'v1', kind: 'Node', metadata, spec })
  call(cluster, 'PATCH', `/api/v1/nodes/${metadata.name}/status`, {
    status: { ...status, capacity: status?.allocatable },
  })
}

/** Removes the not-ready taint, as the node controller would. */
export function readyNode(cluster: Simulation, { metadata, spec }: Node): void {
  call(cluster, 'PATCH', `/api/v1/nodes/${metadata.name}`, { spec: { taints: spec?.taints ?? [] } })
}

/** An nginx Deployment whose pods request 2 CPU and 1 GiB each. */
export function deployment(
  name: string,
  replicas: number,
  matchLabels: Record<string, string> = { app: name },
): object {
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, namespace: 'default' },
    spec: {
      replicas,
      selector: { matchLabels },
      template: {
        metadata: { labels: { app: name } },
        spec: {
          containers: [{ name: 'nginx', image: 'nginx', resources: { requests: { cpu: '2', memory: '1Gi' } } }],
        },
      },
    },
  }
}
