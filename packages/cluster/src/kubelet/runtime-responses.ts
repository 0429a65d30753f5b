/** Handles the runtime's responses and events in the kubelet, and resumes the affected pod's sync. */
import type { ActorContext } from '../simulation.ts'
import type { RuntimeContainer } from './cri.ts'
import type { Kubelet, PendingCall, PodWorker } from './state.ts'
import { sendExecResponse, sendLogsResponse } from './logs-and-exec.ts'
import { getContainerRecord, shouldRestart } from './pod-helpers.ts'
import { sendPortForwardResponse } from './port-forward.ts'
import { handlePostStartResult } from './post-start-hook.ts'
import { handleProbeResult } from './prober.ts'
import { handleContainerCreated, handleContainerStarted, handleImagePulled } from './start-container.ts'
import { updatePodStatus } from './status-manager.ts'
import { continueSync, syncPod } from './sync-pod.ts'
import { syncTerminatedPod, syncTerminatingPod } from './terminate-pod.ts'

/** If the sandbox replaces an earlier one, the containers start again, including the init containers. */
function handleSandboxCreated(worker: PodWorker, sandbox: NonNullable<PodWorker['sandbox']>): void {
  if (worker.sandbox) {
    for (const [name, record] of Object.entries(worker.containers)) {
      const container = worker.pod.spec.containers.find(each => each.name === name)
      if (record.current && (!container || shouldRestart(worker.pod, container, record.current.exitCode ?? 0)))
        Object.assign(record, { last: record.current, current: undefined })
    }
  }
  worker.sandbox = sandbox
  if (worker.sync) worker.sync.noticed = true
}

function handleContainerStopped(
  kubelet: Kubelet,
  worker: PodWorker,
  name: string,
  container: RuntimeContainer,
  context: ActorContext,
): void {
  Object.assign(getContainerRecord(worker, name), { current: container, ready: false, started: false })
  if (worker.ending) return syncTerminatingPod(kubelet, worker, context)
  if (worker.sync) worker.sync.noticed = true
  continueSync(kubelet, worker, context)
}

/** Completes one step of a sync, and continues the sync if possible. */
function handleSyncStepResponse(
  kubelet: Kubelet,
  worker: PodWorker,
  { call: method, container = '' }: PendingCall,
  response: any,
  context: ActorContext,
): void {
  delete worker.call
  if (method === 'RunPodSandbox') {
    handleSandboxCreated(worker, response.result)
    updatePodStatus(kubelet, worker, context)
    return continueSync(kubelet, worker, context)
  }
  const step =
    method === 'CreateContainer'
      ? handleContainerCreated(kubelet, worker, response.result, context)
      : method === 'Exec'
        ? handlePostStartResult(kubelet, worker, container, response.result, context)
        : handleContainerStarted(kubelet, worker, container, response, context)
  if (step === 'goes on') continueSync(kubelet, worker, context)
}

/** Dispatches a CRI response, which has a `result` or an `error`. */
export function handleRuntimeResponse(
  kubelet: Kubelet,
  { id, ...response }: { id: number; result?: any; error?: string },
  context: ActorContext,
): void {
  const pending = kubelet.calls[id]
  if (!pending) return
  delete kubelet.calls[id]
  const { uid, container = '' } = pending
  const worker = kubelet.workers[uid]
  if (pending.call === 'List') {
    kubelet.found = response.result
    kubelet.runtimeKnown = true
    delete kubelet.runtimeLost
    delete kubelet.working
    for (const { name, size } of response.result.images) kubelet.images[name] = size
  } else if (pending.call === 'PullImage') {
    if (handleImagePulled(kubelet, uid, container, response, context) === 'goes on')
      continueSync(kubelet, worker!, context)
  } else if (pending.logs) {
    sendLogsResponse(kubelet, pending.logs, response.result, context)
  } else if (pending.exec) {
    sendExecResponse(kubelet, pending.exec, response, context)
  } else if (pending.forward) {
    sendPortForwardResponse(pending.forward, response.result ?? { outcome: 'refused' }, context)
  } else if (worker && pending.probe) {
    const action = handleProbeResult(kubelet, worker, container, pending.probe, response.result, context)
    if (action === 'sync') syncPod(kubelet, worker, context)
    else if (action === 'status') updatePodStatus(kubelet, worker, context)
  } else if (worker && pending.call === 'StopContainer') {
    handleContainerStopped(kubelet, worker, container, response.result, context)
  } else if (worker && pending.call === 'StopPodSandbox') {
    syncTerminatedPod(kubelet, worker, context)
  } else if (worker && worker.call === id) {
    handleSyncStepResponse(kubelet, worker, pending, response, context)
  }
}

/** The PLEG relist: processes the containers that exited by themselves since the last one. */
export function relistContainers(kubelet: Kubelet, context: ActorContext): void {
  for (const container of kubelet.ended.splice(0)) {
    const worker = Object.values(kubelet.workers).find(
      ({ containers }) => containers[container.config.name]?.current?.id === container.id,
    )
    if (!worker) continue
    Object.assign(getContainerRecord(worker, container.config.name), {
      current: container,
      ready: false,
      started: false,
    })
    syncPod(kubelet, worker, context)
  }
}

/** Fails all pending CRI calls, and polls the runtime once a second until it is back. */
export function handleRuntimeDisconnect(kubelet: Kubelet, context: ActorContext): void {
  const logs = Object.values(kubelet.calls).flatMap(each => each.logs ?? [])
  logs.forEach(each => sendLogsResponse(kubelet, each, { lines: [] }, context))
  Object.values(kubelet.calls).forEach(({ exec }) => exec && sendExecResponse(kubelet, exec, {}, context))
  Object.values(kubelet.calls).forEach(
    each => each.forward && sendPortForwardResponse(each.forward, { outcome: 'refused' }, context),
  )
  kubelet.runtimeLost ??= context.now
  kubelet.calls = {}
  kubelet.pulls = []
  for (const worker of Object.values(kubelet.workers)) {
    delete worker.sync
    delete worker.call
    delete worker.sidecar
    if (worker.ending === 'containers') delete worker.ending
  }
  context.setTimer('runtime', 1_000)
}
