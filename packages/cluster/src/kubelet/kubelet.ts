/**
 * The kubelet, as the actor `kubelet/NODE`. It reconciles its node's pods with their specs, and reports pod and node
 * status.
 * Models cmd/kubelet/app/server.go and syncLoop in pkg/kubelet/kubelet.go
 */
import type { ObjectChange } from '../informer/informer.ts'
import type { KubernetesObject, Lease, Pod } from '../objects.ts'
import type { ActorContext, ActorHandler, ActorInput, Simulation } from '../simulation.ts'
import type { Kubelet, KubeletOptions, PodWorker } from './state.ts'
import { createEventRecorder } from '../informer/event-recorder.ts'
import { createInformer, handleInformerInput, haveAllSynced, openInformer } from '../informer/informer.ts'
import { createApiConnection } from '../informer/send-api-request.ts'
import { addActor } from '../simulation.ts'
import { handleReferenceResponse } from './fetch-pod-references.ts'
import { handleExecRequest, handleLogsRequest } from './logs-and-exec.ts'
import {
  handleLeaseResponse,
  handleRegistrationResponse,
  registerNode,
  renewNodeLease,
  syncNodeStatus,
} from './node-status.ts'
import { handlePortForward } from './port-forward.ts'
import { handleProbeTimer } from './prober.ts'
import { createPodWorker, recoverPodWorkers } from './recover-pod-workers.ts'
import { sendRuntimeCall } from './runtime-client.ts'
import { handleRuntimeDisconnect, handleRuntimeResponse, relistContainers } from './runtime-responses.ts'
import {
  handleStatusResponse,
  needsReconcile,
  RECONCILE_PERIOD_MS,
  sendStatusPatch,
  updatePodStatus,
  updateWorkerPod,
} from './status-manager.ts'
import { continueSync, syncPod } from './sync-pod.ts'
import { deleteTerminatedPod, requestContainerStop } from './terminate-pod.ts'

export const getKubeletName = (node: string) => `kubelet/${node}`

function createKubeletState(options: KubeletOptions, now: number): Kubelet {
  const selectByNode = (selector: string) => ({
    selection: `fieldSelector=${encodeURIComponent(`${selector}=${options.node}`)}`,
  })
  return {
    options,
    connection: createApiConnection(options.server),
    informers: {
      nodes: createInformer('nodes', selectByNode('metadata.name')),
      pods: createInformer('pods', selectByNode('spec.nodeName')),
    },
    recorder: createEventRecorder('kubelet', options.epoch, options.node),
    workers: {},
    calls: {},
    requests: {},
    images: {},
    pulls: [],
    runtimeKnown: false,
    ended: [],
    startedAt: now,
    node: { registered: false, failures: 0, writtenAt: 0, recordedConditions: [] },
  }
}

export function addKubelet(simulation: Simulation, options: KubeletOptions): void {
  addActor(simulation, getKubeletName(options.node), 'kubelet', createKubeletState(options, simulation.now))
}

export function getKubeletState(simulation: Simulation, node: string): Kubelet {
  return simulation.actors[getKubeletName(node)]!.state as Kubelet
}

/** Handles a pod that was bound to the node, updated or deleted. */
function handlePodChange(kubelet: Kubelet, { before, object }: ObjectChange, context: ActorContext): void {
  const pod = (object ?? before) as Pod
  const uid = pod.metadata.uid!
  const worker = kubelet.workers[uid]
  if (before && object && before.metadata.uid !== uid)
    handlePodChange(kubelet, { resource: 'pods', key: '', before }, context)
  if (!object) {
    if (worker) {
      worker.gone = true
      syncPod(kubelet, worker, context)
    }
    return
  }
  if (!worker) {
    syncPod(kubelet, (kubelet.workers[uid] = createPodWorker(kubelet, pod, context)), context)
    return
  }
  // Compare with the previous watch event, not with the worker's pod: a status response may already have updated the
  // worker, and a sync is still needed.
  const getSpecVersion = (each?: KubernetesObject) => `${each?.metadata.generation} ${each?.metadata.deletionTimestamp}`
  const changed = getSpecVersion(before) !== getSpecVersion(pod)
  updateWorkerPod(worker, pod)
  if (changed) syncPod(kubelet, worker, context)
  else if (needsReconcile(worker)) context.setTimer(`status ${uid}`, RECONCILE_PERIOD_MS, uid)
}

/** Starts syncing all pods once the informers have synced and the runtime has listed its containers. */
function startSyncingWhenReady(kubelet: Kubelet, context: ActorContext): void {
  if (!kubelet.runtimeKnown || !haveAllSynced(kubelet.informers) || kubelet.working) return
  kubelet.working = true
  recoverPodWorkers(kubelet, context)
  Object.values(kubelet.workers).forEach(worker => syncPod(kubelet, worker, context))
}

function handleApiResponse(
  kubelet: Kubelet,
  id: number,
  response: { status: number; body: unknown } | undefined,
  context: ActorContext,
): void {
  const { about = '', at = 0 } = kubelet.requests[id] ?? {}
  delete kubelet.requests[id]
  const [purpose, uid = '', referenceKey = ''] = about.split(' ')
  const worker = kubelet.workers[uid]
  if (purpose === 'register') handleRegistrationResponse(kubelet, response?.status ?? 0, context)
  else if (purpose === 'node' && response?.status === 200) kubelet.node.writtenAt = at
  else if (purpose === 'lease') handleLeaseResponse(kubelet, response?.status ?? 0, response?.body as Lease, context)
  else if (purpose === 'status') handleStatusResponse(kubelet, uid, response, context)
  else if (
    purpose === 'reference' &&
    worker &&
    handleReferenceResponse(kubelet, worker, referenceKey, response, context)
  )
    continueSync(kubelet, worker, context)
}

/** Timeout for API server requests. */
const REQUEST_TIMEOUT_MS = 10_000

/** Fails the pending requests that are at least `minAgeMs` old. */
function expireRequests(kubelet: Kubelet, minAgeMs: number, context: ActorContext): void {
  for (const [id, { at }] of Object.entries(kubelet.requests)) {
    if (context.now - at >= minAgeMs) handleApiResponse(kubelet, Number(id), undefined, context)
  }
}

function handleConnectionReset(kubelet: Kubelet, peer: string, context: ActorContext): void {
  if (peer === kubelet.connection.server) expireRequests(kubelet, 0, context)
  else if (peer === `containerd/${kubelet.options.node}`) handleRuntimeDisconnect(kubelet, context)
}

function handleTimer(kubelet: Kubelet, name: string, payload: any, context: ActorContext): void {
  const [purpose] = name.split(' ')
  const worker: PodWorker | undefined = kubelet.workers[payload]
  switch (purpose) {
    case 'register':
      return registerNode(kubelet, context)
    case 'node':
      expireRequests(kubelet, REQUEST_TIMEOUT_MS, context)
      return syncNodeStatus(kubelet, context)
    case 'lease':
      return renewNodeLease(kubelet, context)
    case 'relist':
      return relistContainers(kubelet, context)
    case 'probe':
      return handleProbeTimer(kubelet, payload, context)
    case 'term':
      return requestContainerStop(kubelet, payload, context)
    case 'delete':
      return deleteTerminatedPod(kubelet, payload, context)
    case 'sync':
      return worker && syncPod(kubelet, worker, context)
    case 'status':
      return worker && sendStatusPatch(kubelet, worker, context)
    case 'waits':
      return worker?.ending ? undefined : worker && updatePodStatus(kubelet, worker, context)
    case 'runtime':
      return void sendRuntimeCall(kubelet, 'List', {}, { uid: '' }, context)
  }
}

function handleMessage(kubelet: Kubelet, { message }: ActorInput & { type: 'message' }, context: ActorContext): void {
  const { kind, payload, from } = message
  if (kind === 'Response') {
    handleApiResponse(kubelet, payload.id, payload.response, context)
  } else if (kind === 'Logs') {
    handleLogsRequest(kubelet, from, payload, context)
  } else if (kind === 'Exec') {
    handleExecRequest(kubelet, from, payload, context)
  } else if (kind === 'PortForward') {
    handlePortForward(kubelet, from, payload, context)
  } else if (kind === 'ContainerEvent') {
    // The PLEG relists once a second, so the kubelet only sees the exit at the next relist.
    kubelet.ended.push(payload.container)
    context.setTimer('relist', 1_000 - ((context.now - kubelet.startedAt) % 1_000))
  } else {
    handleRuntimeResponse(kubelet, payload, context)
  }
}

/** Actor handler of the kubelet. */
export const handleKubelet: ActorHandler<Kubelet> = (kubelet, input, context) => {
  if (input.type === 'start') {
    Object.assign(kubelet, createKubeletState(kubelet.options, context.now))
    delete kubelet.lease
    delete kubelet.rejections
    delete kubelet.working
    Object.values(kubelet.informers).forEach(informer => openInformer(informer, kubelet.connection, context))
    sendRuntimeCall(kubelet, 'List', {}, { uid: '' }, context)
    registerNode(kubelet, context)
    renewNodeLease(kubelet, context)
    return
  }
  const changes = handleInformerInput(kubelet.informers, kubelet.connection, input, context)
  for (const change of kubelet.working ? (changes ?? []) : []) {
    if (change.resource === 'pods') handlePodChange(kubelet, change, context)
  }
  if (input.type === 'timer' && !changes) handleTimer(kubelet, input.name, input.payload, context)
  else if (input.type === 'message' && !changes) handleMessage(kubelet, input, context)
  else if (input.type === 'reset') handleConnectionReset(kubelet, input.peer, context)
  startSyncingWhenReady(kubelet, context)
}
