/** Starts a cluster from a snapshot, as if all its components had restarted. */
import type { ApiServerActor, RequestMessage, Unstructured } from '#cluster/apiserver'
import type { Cloud } from '#cluster/cloud'
import type { KeyValue } from '#cluster/etcd'
import type { ActorHandlers, ActorMessage, Simulation } from '#cluster/simulation'
import type { ClusterSnapshot } from './snapshot.ts'
import { addApiClient, addApiServer, ask, getApiServer, isApiServerReady } from '#cluster/apiserver'
import { addCloud, addCloudControllerManager } from '#cluster/cloud'
import { addKubeControllerManager } from '#cluster/controllers'
import { addEtcdCluster, getEtcdMember, waitForEtcdLeader } from '#cluster/etcd'
import { addVisitor, getKernel } from '#cluster/kube-proxy'
import { addNode, createFakeDigest, getContainerdState } from '#cluster/kubelet'
import { addKubeScheduler } from '#cluster/scheduler'
import { clusterHandlers, createSimulation, operate, runTo, runUntil, truncateTrace } from '#cluster/simulation'
import { EVENT_KEY_PREFIX } from './snapshot.ts'

/**
 * How long before the snapshot's time etcd and the API server start, and then the other components, so that all caches
 * are synced by then.
 */
const STARTUP_LEAD_MS = { server: 1_000, others: 200 }

/** Whether an event repeats a known one. Components report the current state again when they restart. */
function isDuplicateEvent({ server }: ApiServerActor, { involvedObject, regarding, reason }: Unstructured): boolean {
  const { kind, name } = involvedObject ?? regarding
  return (
    kind === 'Node' ||
    [...server.caches.events!.objects.values()].some(
      event => event.reason === reason && event.involvedObject.name === name,
    )
  )
}

/**
 * Handlers for the startup phase, in which components may only read. Writes and container runtime calls are queued in
 * `held`. Node registrations and duplicate events are acknowledged and dropped.
 */
function createReadOnlyHandlers(held: ActorMessage[]): ActorHandlers {
  const { apiserver, containerd } = clusterHandlers
  return {
    ...clusterHandlers,
    containerd(state, input, context) {
      if (input.type === 'message' && input.message.from.startsWith('kubelet/') && input.message.kind !== 'List')
        held.push(input.message)
      else containerd!(state, input, context)
    },
    apiserver(state: ApiServerActor, input, context) {
      if (
        input.type !== 'message' ||
        input.message.kind !== 'Request' ||
        input.message.payload.request.method === 'GET'
      ) {
        return apiserver!(state, input, context)
      }
      const {
        from,
        payload: {
          id,
          request: { method, path, body },
        },
      } = input.message as ActorMessage<RequestMessage>
      const status =
        method !== 'POST'
          ? undefined
          : path === '/api/v1/nodes'
            ? 409
            : path.endsWith('/events') && isDuplicateEvent(state, body as Unstructured)
              ? 201
              : undefined
      if (status) context.send(from, 'Response', { id, response: { status, body } })
      else held.push(input.message)
    },
  }
}

/** Recreates the event metadata that snapshots omit. */
function restoreEventMetadata(key: string, value: string | object): string | object {
  if (!key.startsWith(EVENT_KEY_PREFIX)) return value
  const event = value as Unstructured
  const { apiVersion, reportingComponent: manager, metadata } = event
  const uid = createFakeDigest(key).replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5')
  return {
    ...event,
    metadata: {
      ...metadata,
      uid,
      managedFields: [{ manager, operation: 'Update', apiVersion, time: metadata.creationTimestamp }],
    },
  }
}

function startApiServer(cluster: Simulation, { epoch, etcd, api }: ClusterSnapshot): void {
  const endpoints = addEtcdCluster(cluster, { members: etcd.members, leader: 'etcd-1' })
  waitForEtcdLeader(cluster, clusterHandlers)
  const keyValues = Object.entries(etcd.keys).map(([key, [createRevision, modRevision, version, value]]): KeyValue =>
    Object.freeze({ key, value: restoreEventMetadata(key, value), createRevision, modRevision, version, lease: '0' }),
  )
  for (const name of endpoints) {
    Object.assign(getEtcdMember(cluster, name).server.store, {
      revision: etcd.revision,
      compactRevision: etcd.revision,
      keys: keyValues.map(({ key }) => key).sort(),
      versions: new Map(keyValues.map(kv => [kv.key, [kv]])),
      log: [...keyValues].sort((a, b) => a.modRevision - b.modRevision),
    })
  }
  addApiServer(cluster, {
    endpoints,
    epoch,
    users: api.users as never,
    config: api.config,
    drawn: api.drawn,
    stageTime: api.stages ? 1 : 0,
  })
  runUntil(cluster, clusterHandlers, () => isApiServerReady(getApiServer(cluster)))
}

function startComponents(
  cluster: Simulation,
  { epoch, controllers, scheduler, nodes, cloud, visitor }: ClusterSnapshot,
): void {
  addApiClient(cluster, 'kubectl')
  if (visitor) addVisitor(cluster, 'visitor', visitor)
  addKubeControllerManager(cluster, { epoch, settings: controllers })
  addKubeScheduler(cluster, { epoch, config: scheduler })
  if (cloud) {
    addCloud(cluster)
    Object.assign(cluster.actors.cloud!.state as Cloud, cloud)
    addCloudControllerManager(cluster, { epoch })
  }
  Object.values(nodes).forEach(({ options }) => addNode(cluster, options))
  runTo(cluster, clusterHandlers, cluster.now)
  // The machines never rebooted, so they keep their boot time and running containers.
  for (const [node, { options: _, boot, sockets, ...disk }] of Object.entries(nodes)) {
    Object.assign(getKernel(cluster, node), { boot, sockets })
    Object.assign(getContainerdState(cluster, node), disk, { boot })
  }
}

/**
 * Recreates the cluster at the snapshot's time, with the same objects and containers. All components have just
 * restarted: work in progress starts over, and in-memory state such as node heartbeat times and image pull back-off is
 * lost.
 */
export function restoreSnapshot(source: ClusterSnapshot): Simulation {
  const snapshot = structuredClone(source)
  const { now, random, asked: pendingRequests, down, cuts, latencies } = snapshot
  const cluster = createSimulation({ seed: random })
  cluster.now = now - STARTUP_LEAD_MS.server
  Object.entries(latencies).forEach(([link, latency]) => (cluster.links[link] = { latency, jitter: 0 }))
  startApiServer(cluster, snapshot)
  runTo(cluster, clusterHandlers, now - STARTUP_LEAD_MS.others)
  startComponents(cluster, snapshot)
  const held: ActorMessage[] = []
  runTo(cluster, createReadOnlyHandlers(held), now)
  truncateTrace(cluster.trace)
  cluster.random = random
  cuts.forEach(link => (cluster.cuts[link] = 'quiet'))
  down.forEach(actor => operate(cluster, { op: 'stop', actor }))
  for (const { from, to, kind, payload } of held.filter(({ from }) => !down.includes(from)))
    operate(cluster, { op: 'send', from, to, kind, payload })
  pendingRequests.forEach(request => ask(cluster, 'kubectl', request))
  return cluster
}
