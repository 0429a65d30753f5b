/**
 * A container's postStart hook. The pod's sync waits for it, and a container whose hook fails is killed.
 * Models step 4 of startContainer in pkg/kubelet/kuberuntime/kuberuntime_container.go
 */
import type { Container } from '../objects.ts'
import type { ActorContext } from '../simulation.ts'
import type { ExecResult } from './cri.ts'
import type { SyncStepResult } from './start-container.ts'
import type { Kubelet, PodWorker } from './state.ts'
import { getAllContainers, getContainerRecord, getGracePeriodMs } from './pod-helpers.ts'
import { startProbes } from './prober.ts'
import { callRuntimeFromSync, recordPodEvent } from './runtime-client.ts'

/** Runs the hook of a container that has just started. Without one, its probes start at once. */
export function runPostStartHook(
  kubelet: Kubelet,
  worker: PodWorker,
  container: Container,
  context: ActorContext,
): SyncStepResult {
  const { exec, sleep } = container.lifecycle?.postStart ?? {}
  const command = sleep ? ['sleep', String(sleep.seconds)] : exec?.command
  if (!command?.length) {
    startProbes(worker, container, context)
    return 'goes on'
  }
  const { id } = getContainerRecord(worker, container.name).current!
  return callRuntimeFromSync(kubelet, worker, 'Exec', { container: id, command }, context, container.name)
}

/** `result` is missing if the container exited before the hook could run. */
export function handlePostStartResult(
  kubelet: Kubelet,
  worker: PodWorker,
  name: string,
  result: ExecResult | undefined,
  context: ActorContext,
): SyncStepResult {
  const container = getAllContainers(worker.pod).find(each => each.name === name)!
  const record = getContainerRecord(worker, name)
  const recordEvent = (type: 'Normal' | 'Warning', reason: string, message: string) =>
    recordPodEvent(kubelet, worker.pod, type, reason, message, context, name)
  if (!result || record.current?.state !== 'running') return 'goes on'
  const { code, error, says } = result
  // The image's own programs aren't modelled, so a missing command may exist in the real image.
  const isUnknown = error !== undefined || code === 127 || says.some(({ text }) => text.startsWith('not modelled'))
  if (isUnknown && container.lifecycle?.postStart?.exec)
    recordEvent('Warning', 'NotModelled', "not modelled: the postStart hook's command. It counts as successful")
  if (isUnknown || code === 0) {
    startProbes(worker, container, context)
    return 'goes on'
  }
  // A hook that never ends leaves the container waiting.
  if (code === undefined) return 'waits'
  recordEvent('Warning', 'FailedPostStartHook', 'PostStartHook failed')
  recordEvent('Normal', 'Killing', 'FailedPostStartHook')
  record.waiting = { reason: 'PostStartHookError' }
  const request = { container: record.current.id, timeout: getGracePeriodMs(worker) }
  return callRuntimeFromSync(kubelet, worker, 'StopContainer', request, context, name)
}
