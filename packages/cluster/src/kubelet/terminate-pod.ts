/**
 * Graceful pod termination: stops all regular containers at once, then the sidecars in reverse order, then the sandbox.
 * Finally deletes the pod from the API server.
 * Models pkg/kubelet/kubelet.go (SyncTerminatingPod, SyncTerminatedPod) and killContainer in
 * pkg/kubelet/kuberuntime/kuberuntime_container.go
 */
import type { Container } from '../objects.ts'
import type { ActorContext } from '../simulation.ts'
import type { Kubelet, PodWorker } from './state.ts'
import { buildDeleteRequest } from '../controllers/controller-interface.ts'
import { sendRequest } from '../informer/send-api-request.ts'
import { getAllContainers, getGracePeriodMs, isSidecar } from './pod-helpers.ts'
import { recordPodEvent, sendRuntimeCall } from './runtime-client.ts'
import { executeCommand } from './shell/execute.ts'
import { updatePodStatus } from './status-manager.ts'

/** Delay between a pod's termination and its deletion. */
const DELETE_DELAY_MS = 1_000
/** Grace period that a container still gets when its preStop hook used up the whole time. */
const MIN_GRACE_PERIOD_MS = 2_000

/** Returns the duration of a container's preStop hook in ms. */
function getPreStopDuration({ lifecycle }: Container): number {
  const { sleep, exec } = lifecycle?.preStop ?? {}
  return sleep ? sleep.seconds * 1000 : exec ? executeCommand(exec.command, {}).time : 0
}

function killContainer(kubelet: Kubelet, worker: PodWorker, container: Container, context: ActorContext): void {
  const { id } = worker.containers[container.name]!.current!
  const grace = getGracePeriodMs(worker)
  const hook = Math.min(getPreStopDuration(container), grace)
  recordPodEvent(
    kubelet,
    worker.pod,
    'Normal',
    'Killing',
    `Stopping container ${container.name}`,
    context,
    container.name,
  )
  if (hook > 0) {
    context.setTimer(`term ${id}`, hook, {
      uid: worker.uid,
      container: container.name,
      id,
      timeout: Math.max(grace - hook, MIN_GRACE_PERIOD_MS),
    })
  } else {
    requestContainerStop(kubelet, { uid: worker.uid, container: container.name, id, timeout: grace }, context)
  }
}

export interface StopContainerRequest {
  uid: string
  container: string
  id: string
  timeout: number
}

/** Asks the runtime to send SIGTERM, and SIGKILL after the timeout. */
export function requestContainerStop(
  kubelet: Kubelet,
  { uid, container, id, timeout }: StopContainerRequest,
  context: ActorContext,
): void {
  // If the container exited during its preStop hook, the pod may already be removed.
  if (!kubelet.workers[uid]) return
  sendRuntimeCall(kubelet, 'StopContainer', { container: id, timeout }, { uid, container }, context)
}

/** Advances a pod's termination. Called again each time one of its containers exits. */
export function syncTerminatingPod(kubelet: Kubelet, worker: PodWorker, context: ActorContext): void {
  const { pod, containers } = worker
  // The pod had already finished and was only deleted now. It has a grace period if its status hadn't arrived.
  const needsCleanup = worker.gone || (pod.metadata.deletionGracePeriodSeconds && !worker.isDeleteScheduled)
  if (worker.ending === 'over' && needsCleanup && !worker.sandbox?.ready)
    return syncTerminatedPod(kubelet, worker, context)
  const running = getAllContainers(pod).filter(({ name }) => containers[name]?.current?.state === 'running')
  const sidecars = running.filter(each => isSidecar(each) && pod.spec.initContainers?.includes(each))
  const others = running.filter(each => !sidecars.includes(each))
  if (!worker.ending) {
    worker.ending = 'containers'
    others.forEach(each => killContainer(kubelet, worker, each, context))
  }
  if (others.length || worker.ending === 'over') return
  const last = sidecars.at(-1)
  if (last) {
    if (worker.sidecar !== last.name) killContainer(kubelet, worker, last, context)
    worker.sidecar = last.name
    return
  }
  worker.ending = 'over'
  if (worker.sandbox?.ready)
    sendRuntimeCall(kubelet, 'StopPodSandbox', { sandbox: worker.sandbox.id }, { uid: worker.uid }, context)
  else syncTerminatedPod(kubelet, worker, context)
}

/** Reports the final status of a stopped pod, and schedules its deletion if it has a deletionTimestamp. */
export function syncTerminatedPod(kubelet: Kubelet, worker: PodWorker, context: ActorContext): void {
  if (worker.sandbox) worker.sandbox = { ...worker.sandbox, ready: false }
  if (worker.gone) return removePodFromRuntime(kubelet, worker, context)
  updatePodStatus(kubelet, worker, context)
  if (!worker.pod.metadata.deletionTimestamp) return
  worker.isDeleteScheduled = true
  context.setTimer(`delete ${worker.uid}`, DELETE_DELAY_MS, worker.uid)
}

/** Deletes a terminated pod with a grace period of 0. Retries until it is gone. */
export function deleteTerminatedPod(kubelet: Kubelet, uid: string, context: ActorContext): void {
  const worker = kubelet.workers[uid]
  if (!worker || worker.gone) return
  sendRequest(kubelet.connection, buildDeleteRequest('pods', worker.pod, { gracePeriodSeconds: 0 }), context)
  context.setTimer(`delete ${uid}`, 10_000, uid)
}

/** Removes the pod's sandbox, containers and worker. */
function removePodFromRuntime(kubelet: Kubelet, { uid }: PodWorker, context: ActorContext): void {
  sendRuntimeCall(kubelet, 'RemovePod', { uid }, { uid }, context)
  context.clearTimer(`delete ${uid}`)
  delete kubelet.workers[uid]
}
