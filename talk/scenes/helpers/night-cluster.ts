/** The story's cluster as the evening has left it. */
import type { Simulation } from '#kubernetes/scenes'
import {
  checkpoint,
  createFromManifest,
  createMachine,
  getCloud,
  joinNode,
  kubectl,
  pass,
  REPLACEMENT_POD_SUFFIX,
  running,
  skipTime,
  WEB_POD_SUFFIXES,
} from '#kubernetes/scenes'

const MINUTE = 60_000
const HOUR = 60 * MINUTE
const ZONE = 'europe-1a'
/** The other teams have their own namespace, so `kubectl get pods` lists only ours. */
const NAMESPACE = 'other-teams'

function createObject(cluster: Simulation, kind: string, metadata: object, spec?: object): void {
  createFromManifest(cluster, JSON.stringify({ apiVersion: 'v1', kind, metadata, spec }))
}

/** Its image isn't ours, which a node that it runs on still has to pull. */
function createOtherPod(cluster: Simulation, name: string, nodeName: string, cpu: number): void {
  const containers = [{ name, image: 'httpd', resources: { requests: { cpu, memory: '1Gi' } } }]
  createObject(cluster, 'Pod', { name, namespace: NAMESPACE }, { nodeName, containers })
}

/** 18:00. The old shop on node-2 is left out, because it is gone by the night. */
function addOtherTeams(cluster: Simulation): void {
  createObject(cluster, 'Namespace', { name: NAMESPACE })
  pass(cluster, 1_000)

  for (const number of [1, 3, 4]) createOtherPod(cluster, `app${number}`, `node-${number}`, 2)
  pass(cluster, 10_000)
}

/** 22:00. */
function addShopNode(cluster: Simulation): void {
  getCloud(cluster).machines['node-5'] = createMachine(5, { zone: ZONE })
  joinNode(cluster, { cloudProvider: 'external', capacity: { cpu: '8', memory: '16Gi', pods: '110' } })
  pass(cluster, 5_000)

  createOtherPod(cluster, 'shop', 'node-5', 6)
}

/** 22:05. */
function addLoadBalancer(cluster: Simulation): void {
  kubectl(cluster, {
    method: 'PATCH',
    path: '/api/v1/namespaces/default/services/web',
    headers: { 'content-type': 'application/merge-patch+json' },
    body: { spec: { type: 'LoadBalancer' } },
  })
  pass(cluster, 25_000)
}

/** A real API server keeps events for an hour. */
function expireEvents(cluster: Simulation): void {
  for (const namespace of ['default', NAMESPACE])
    kubectl(cluster, { method: 'DELETE', path: `/api/v1/namespaces/${namespace}/events` })
}

/** Replays the evening, and skips to just before 3:07. */
function replayEvening(): Simulation {
  // The replacement pod appears in no other scene.
  const podSuffixes = [...WEB_POD_SUFFIXES.slice(0, 3), REPLACEMENT_POD_SUFFIX]
  const cluster = running({
    serviceType: 'NodePort',
    cloud: { zone: ZONE },
    drawn: { names: { 'web-': ['rwwm2'], 'web-5cc9cc9585-': podSuffixes } },
  })
  addOtherTeams(cluster)
  skipTime(cluster, 4 * HOUR)

  addShopNode(cluster)
  addLoadBalancer(cluster)
  expireEvents(cluster)
  skipTime(cluster, 5 * HOUR + 4 * MINUTE)

  // The picture needs a few heartbeats at their usual interval.
  pass(cluster, 30_000)
  return cluster
}

let nightCluster: Simulation | undefined

/** Several scenes start from this cluster, and copying it is much faster than simulating it. */
export function startNightCluster(): Simulation {
  nightCluster ??= replayEvening()
  return checkpoint(nightCluster)
}
