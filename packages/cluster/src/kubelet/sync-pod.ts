/**
 * One pod sync: reports the status, creates the sandbox, then starts the containers one at a time.
 * Models pkg/kubelet/kubelet.go (SyncPod), pkg/kubelet/kuberuntime/kuberuntime_manager.go (computePodActions, SyncPod)
 */
import type { Container, Pod } from '../objects.ts'
import type { ActorContext } from '../simulation.ts'
import type { ContainerRecord, Kubelet, PodWorker } from './state.ts'
import { admitPod } from './admit-pod.ts'
import { fetchReferences, getMountError } from './fetch-pod-references.ts'
import {
  getContainerRecord,
  hasImageChanged,
  isInitDone,
  isInitialized,
  isSidecar,
  shouldRestart,
} from './pod-helpers.ts'
import { isPodFinished } from './pod-status.ts'
import { callRuntimeFromSync, recordPodEvent } from './runtime-client.ts'
import { startContainer } from './start-container.ts'
import { updatePodStatus } from './status-manager.ts'
import { syncTerminatingPod } from './terminate-pod.ts'

const MAX_RETRY_DELAY_MS = 60_000

function isTerminating({ gone, ending, pod }: PodWorker) {
  return gone || ending !== undefined || pod.metadata.deletionTimestamp !== undefined
}

/** Starts a sync. If one is in progress, requests another one after it. */
export function syncPod(kubelet: Kubelet, worker: PodWorker, context: ActorContext): void {
  const terminating = isTerminating(worker)
  // A terminating pod doesn't wait for an image pull.
  if (worker.sync && (!terminating || worker.call !== undefined)) {
    worker.sync.again = true
    return
  }
  delete worker.sync
  context.clearTimer(`sync ${worker.uid}`)
  if (terminating || isPodFinished(worker)) return syncTerminatingPod(kubelet, worker, context)
  if (!admitPod(kubelet, worker, context)) return
  if (worker.sandbox?.ready) worker.ip = worker.sandbox.ip
  updatePodStatus(kubelet, worker, context)
  worker.sync = { tried: [], did: false }
  continueSync(kubelet, worker, context)
}

/** Whether a container must be started, or restarted because it is unhealthy or its spec changed. */
function needsStart(pod: Pod, container: Container, { current, unhealthy, changed }: ContainerRecord): boolean {
  if (!current || current.state === 'created' || changed) return true
  return current.state === 'running'
    ? unhealthy !== undefined || hasImageChanged(container, current)
    : shouldRestart(pod, container, current.exitCode!)
}

/** Returns the containers to start, in order. The first unfinished init container blocks the rest. */
function getContainersToStart(worker: PodWorker): Container[] {
  const { pod } = worker
  const { initContainers = [], containers } = pod.spec
  const isPending = (each: Container) => needsStart(pod, each, getContainerRecord(worker, each.name))
  const sidecars = initContainers.filter(
    each => isSidecar(each) && worker.containers[each.name]?.current && isPending(each),
  )
  if (isInitialized(worker)) return [...sidecars, ...containers.filter(isPending)]
  const next = initContainers.find(each => !isInitDone(each, worker.containers[each.name]))!
  return sidecars.includes(next) || !isPending(next) ? sidecars : [...sidecars, next]
}

/** Mounts the volumes, then creates the sandbox. Models the backoff of pkg/volume/util/operationexecutor */
function mountVolumes(kubelet: Kubelet, worker: PodWorker, context: ActorContext): void {
  const problem = getMountError(worker)
  if (!problem) {
    delete worker.mountFailures
    return runSandbox(kubelet, worker, context)
  }
  recordPodEvent(kubelet, worker.pod, 'Warning', 'FailedMount', problem, context)
  const failures = worker.mountFailures ?? 0
  worker.mountFailures = failures + 1
  worker.sync!.retry = Math.min(500 * 2 ** failures, MAX_RETRY_DELAY_MS)
  finishSync(kubelet, worker, context)
}

function runSandbox(kubelet: Kubelet, worker: PodWorker, context: ActorContext): void {
  const {
    spec,
    metadata: { namespace = 'default', name = '', uid = '' },
  } = worker.pod
  if (worker.sandbox) {
    recordPodEvent(
      kubelet,
      worker.pod,
      'Normal',
      'SandboxChanged',
      'Pod sandbox changed, it will be killed and re-created.',
      context,
    )
  }
  callRuntimeFromSync(
    kubelet,
    worker,
    'RunPodSandbox',
    { pod: { namespace, name, uid }, ...(spec.hostNetwork && { hostNetwork: true }) },
    context,
  )
}

/** Runs the remaining steps of the sync until one has to wait for the runtime. */
export function continueSync(kubelet: Kubelet, worker: PodWorker, context: ActorContext): void {
  for (;;) {
    const { sync, sandbox } = worker
    if (!sync) return
    if (isTerminating(worker)) {
      delete worker.sync
      return syncTerminatingPod(kubelet, worker, context)
    }
    const next = getContainersToStart(worker).find(({ name }) => !sync.tried.includes(name))
    if (!next) return finishSync(kubelet, worker, context)
    if (!sync.found && fetchReferences(kubelet, worker, context)) return
    if (!sandbox?.ready) return mountVolumes(kubelet, worker, context)
    // A running container is killed first and revisited later in this sync.
    if (getContainerRecord(worker, next.name).current?.state !== 'running') sync.tried.push(next.name)
    if (startContainer(kubelet, worker, next, context) === 'waits') return
  }
}

function finishSync(kubelet: Kubelet, worker: PodWorker, context: ActorContext): void {
  const { did, retry, noticed, again } = worker.sync!
  delete worker.sync
  // After starting a container, sync again immediately to report it.
  if (again || (did && retry === undefined)) return syncPod(kubelet, worker, context)
  // Publish the CrashLoopBackOff reason without waiting for the next sync.
  if (Object.values(worker.containers).some(({ waiting }) => waiting?.reason === 'CrashLoopBackOff'))
    context.setTimer(`waits ${worker.uid}`, 1_000, worker.uid)
  // The relist detects a new sandbox or a container exit within a second, which triggers a sync.
  if (retry !== undefined) {
    context.setTimer(
      `sync ${worker.uid}`,
      noticed ? 1_000 : Math.min(retry, MAX_RETRY_DELAY_MS) * (1 + context.random() / 2),
      worker.uid,
    )
  }
}
