/** Starts a control plane with the initial objects of a recording, and logs every write. */
import type { ApiRequest } from '../../../src/apiserver/request-info.ts'
import type { WatchEvent } from '../../../src/apiserver/watchers.ts'
import type { ActorHandlers, Simulation } from '../../../src/simulation.ts'
import type { ClusterRecording, ObjectVersion } from './recording.ts'
import { addApiClient, apiServerHandlers, ask, getApiClient } from '../../../src/apiserver/client-actor.ts'
import { getStorageKey as storageKey } from '../../../src/apiserver/etcd-storage.ts'
import { getResourceType } from '../../../src/apiserver/registry/resources.ts'
import { getRequestInfo } from '../../../src/apiserver/request-info.ts'
import { normalizeObject } from '../../../src/apiserver/schema/decode.ts'
import { addApiServer, getApiServer, isApiServerReady } from '../../../src/apiserver/server.ts'
import {
  addKubeControllerManager,
  kubeControllerManagerHandlers,
} from '../../../src/controllers/kube-controller-manager.ts'
import { addEtcdClient, addEtcdCluster, etcdHandlers, waitForEtcdLeader } from '../../../src/etcd/cluster.ts'
import { getResourcePath } from '../../../src/informer/send-api-request.ts'
import { addKubeScheduler, schedulerHandlers } from '../../../src/scheduler/kube-scheduler.ts'
import { createSimulation, runTo, runUntil } from '../../../src/simulation.ts'
import { callAndWait } from '../../etcd/call-etcd.ts'
import { toObjectKey } from './recording.ts'

/** Time for the components to start and settle before the replay begins. */
const STARTUP_MS = 12_000
/** From the recordings' README. */
const settings = { 'node-monitor-grace-period': 8000, 'node-monitor-period': 1000, 'allocate-node-cidrs': false }

/** An accepted write, with the resulting revision if the response has one. */
interface Write {
  by: string
  request: ApiRequest
  revision: number
}

export interface ReplayCluster {
  sim: Simulation
  handlers: ActorHandlers
  writes: Write[]
  /** Simulation time in ms at the recording's second 0. `start` is when the replay begins. */
  zero: number
  start: number
}

/** Wraps the API server's handler to log each write and its client. */
function createRecordingHandler(writes: Write[]): ActorHandlers[string] {
  const open: Record<string, Omit<Write, 'revision'>> = {}
  return (state, input, context) => {
    if (
      input.type === 'message' &&
      input.message.kind === 'Request' &&
      input.message.payload.request.method !== 'GET'
    ) {
      open[`${input.message.from} ${input.message.payload.id}`] = {
        by: input.message.from.split('/')[0]!,
        request: input.message.payload.request,
      }
    }
    const send: typeof context.send = (to, kind, payload: any, summary) => {
      const write = kind === 'Response' && open[`${to} ${payload.id}`]
      if (write && payload.response.status < 300)
        writes.push({ ...write, revision: Number(payload.response.body.metadata?.resourceVersion) })
      context.send(to, kind, payload, summary)
    }
    apiServerHandlers.apiserver!(state, input, { ...context, send })
  }
}

/** Writes the objects directly to etcd. */
function restoreObjects({ sim, handlers }: ReplayCluster, initial: ClusterRecording['initial']): void {
  for (const { resource, object } of initial) {
    const { resourceVersion: _, ...metadata } = object.metadata
    const value = normalizeObject({ ...object, metadata })
    callAndWait(sim, handlers, 'restore', 'Put', {
      key: storageKey(getResourceType(resource), metadata.namespace ?? '', metadata.name),
      value,
    })
  }
}

const isUnscheduledPod = ({ resource, object }: ClusterRecording['initial'][number]) =>
  resource === 'pods' && !object.spec.nodeName

/**
 * Returns pending pods as they were before the scheduler tried them, in the order that it did. Its queue isn't
 * recorded.
 */
function resetUnscheduledPods(pods: ClusterRecording['initial']): ClusterRecording['initial'] {
  const inOrder = [...pods].sort(
    (a, b) => Number(a.object.metadata.resourceVersion) - Number(b.object.metadata.resourceVersion),
  )
  return inOrder.map(
    ({
      resource,
      object: {
        status: { conditions: _, ...status },
        ...object
      },
    }) => ({ resource, object: { ...object, status } }),
  )
}

/** Starts all components. Call `advanceTo` before sending any request. */
export function startCluster({
  initial,
  writes: recorded,
  marks,
  epoch: secondZero,
  drawn,
}: ClusterRecording): ReplayCluster {
  const sim = createSimulation({ seed: 1 })
  const writes: Write[] = []
  const cluster: ReplayCluster = {
    sim,
    writes,
    zero: 0,
    start: 0,
    handlers: {
      ...etcdHandlers,
      ...schedulerHandlers,
      ...kubeControllerManagerHandlers,
      ...apiServerHandlers,
      apiserver: createRecordingHandler(writes),
    },
  }
  addEtcdCluster(sim, { members: 1 })
  waitForEtcdLeader(sim, cluster.handlers)
  addEtcdClient(sim, 'restore', ['etcd-1'])
  restoreObjects(
    cluster,
    initial.filter(each => !isUnscheduledPod(each)),
  )
  cluster.start = sim.now + STARTUP_MS
  cluster.zero = cluster.start - Math.min(0, ...marks.map(({ t }) => t * 1000))
  const epoch = secondZero - cluster.zero
  addApiServer(sim, { endpoints: ['etcd-1'], epoch, drawn: structuredClone(drawn) })
  runUntil(sim, cluster.handlers, each => isApiServerReady(getApiServer(each)))
  addApiClient(sim, 'witness')
  for (const resource of new Set([...initial, ...recorded].map(each => each.resource)))
    ask(sim, 'witness', { method: 'GET', path: `${getResourcePath(resource)}?watch=1&timeoutSeconds=3600` })
  addKubeScheduler(sim, { epoch })
  runTo(sim, cluster.handlers, sim.now + 500)
  restoreObjects(cluster, resetUnscheduledPods(initial.filter(isUnscheduledPod)))
  const certificate = [...initial, ...recorded].find(
    ({ resource, object }) => resource === 'configmaps' && object?.metadata.name === 'kube-root-ca.crt',
  )?.object?.data['ca.crt']
  addKubeControllerManager(sim, { epoch, settings: { ...settings, ...(certificate && { 'root-ca': certificate }) } })
  return cluster
}

/** Finds the client behind a change, by its revision or else by the last request for the object. */
function findWriter(writes: readonly Write[], resource: string, key: string, { type, object }: WatchEvent): string {
  const exact = writes.find(
    ({ request, revision }) =>
      revision === Number(object.metadata.resourceVersion) && getRequestInfo(request).resource === resource,
  )
  if (exact) return exact.by
  // Bindings and some deletions respond without a revision. Removing the last finalizer also deletes an object.
  const isEnd = type === 'DELETED' || object.metadata.deletionGracePeriodSeconds === 0
  const last = writes.findLast(({ request }) => {
    const info = getRequestInfo(request)
    return (
      info.resource === resource &&
      info.name !== '' &&
      toObjectKey(info.namespace, info.name) === key &&
      info.subresource === (isEnd ? '' : 'binding')
    )
  })
  return last?.by ?? 'nobody'
}

/** Returns every version of every object since the replay began, in revision order. */
export function collectVersions({ sim, writes, start }: ReplayCluster): ObjectVersion[] {
  const seen = getApiClient(sim, 'witness').exchanges.flatMap(({ request, events }) => {
    const { resource } = getRequestInfo(request)
    return events.filter(({ at }) => at > start).map(({ event }) => ({ resource, event }))
  })
  return seen
    .sort((a, b) => Number(a.event.object.metadata.resourceVersion) - Number(b.event.object.metadata.resourceVersion))
    .map(({ resource, event }) => {
      const { type, object } = event
      const key = toObjectKey(object.metadata.namespace, object.metadata.name!)
      return {
        type: type as ObjectVersion['type'],
        resource,
        key,
        by: findWriter(writes, resource, key, event),
        object,
      }
    })
}
