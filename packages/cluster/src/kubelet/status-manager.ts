/**
 * Reports pod status changes to the API server as patches. Each pod has at most one patch in flight, and changes in the
 * meantime are merged.
 * Models pkg/kubelet/status/status_manager.go
 */
import type { Condition, ContainerStatus, Pod, PodStatus } from '../objects.ts'
import type { ContainerState } from '../objects/container.ts'
import type { ActorContext } from '../simulation.ts'
import type { Kubelet, PodWorker } from './state.ts'
import { getResourcePath, sendRequest } from '../informer/send-api-request.ts'
import { isDeepEqual } from '../json.ts'
import { generatePodStatus } from './pod-status.ts'

/** Returns the patch for a changed condition, with fields in a fixed order and removed fields set to null. */
function diffCondition(now: Condition, before?: Condition): Condition | undefined {
  const { type, status, reason, message, observedGeneration, lastTransitionTime } = now
  const equal =
    before &&
    before.status === status &&
    (before.reason ?? '') === (reason ?? '') &&
    (before.message ?? '') === (message ?? '') &&
    before.observedGeneration === observedGeneration
  if (equal) return undefined
  const removed = {
    ...(before?.reason && !reason && { reason: null }),
    ...(before?.message && !message && { message: null }),
  }
  return {
    type,
    status,
    lastProbeTime: null,
    lastTransitionTime,
    ...(reason && { reason }),
    ...(message && { message }),
    ...(observedGeneration && { observedGeneration }),
    ...removed,
  } as Condition
}

/** Normalizes statuses for comparison, because the API server reorders fields and drops empty ones. */
function normalizeStatuses(statuses: readonly ContainerStatus[] = []): object[] {
  return statuses.map(status => {
    const { name, ready, restartCount, imageID, containerID = '', started = false, state = {}, lastState = {} } = status
    const normalizeState = (value: ContainerState) =>
      Object.entries(value)
        .filter(([, details]) => details)
        .map(([kind, details]) => [
          kind,
          details.reason ?? '',
          details.message ?? '',
          details.exitCode ?? 0,
          details.startedAt ?? '',
          details.finishedAt ?? '',
        ])
    return [name, ready, restartCount, imageID, containerID, started, normalizeState(state), normalizeState(lastState)]
  })
}

/** Returns the patch from the pod's stored status to the new one, or undefined if they are equal. */
function createStatusPatch({ metadata: { uid }, status: before = {} }: Pod, now: PodStatus): object | undefined {
  const { conditions = [], containerStatuses, initContainerStatuses, ...otherFields } = now
  const changes: Record<string, unknown> = {}
  for (const [field, value] of Object.entries(otherFields)) {
    const old = (before as Record<string, unknown>)[field]
    if (isDeepEqual(value, old)) continue
    // IP lists are merged, so a removed IP needs an explicit delete directive.
    const removed =
      Array.isArray(value) && Array.isArray(old) ? old.filter(({ ip }) => !value.some(each => each.ip === ip)) : []
    changes[field] = removed.length
      ? [...(value as object[]), ...removed.map(({ ip }) => ({ $patch: 'delete', ip }))]
      : value
  }
  const changedConditions = conditions.flatMap(
    condition =>
      diffCondition(
        condition,
        before.conditions?.find(({ type }) => type === condition.type),
      ) ?? [],
  )
  if (changedConditions.length) {
    changes['$setElementOrder/conditions'] = [
      ...conditions,
      ...(before.conditions ?? []).filter(({ type }) => !conditions.some(each => each.type === type)),
    ].map(({ type }) => ({ type }))
    changes.conditions = changedConditions
  }
  if (!isDeepEqual(normalizeStatuses(containerStatuses), normalizeStatuses(before.containerStatuses)))
    changes.containerStatuses = containerStatuses
  if (!isDeepEqual(normalizeStatuses(initContainerStatuses), normalizeStatuses(before.initContainerStatuses)))
    changes.initContainerStatuses = initContainerStatuses
  return Object.keys(changes).length ? { metadata: { uid }, status: changes } : undefined
}

/** Computes a pod's status, and sends it if it differs from the stored one. */
export function updatePodStatus(kubelet: Kubelet, worker: PodWorker, context: ActorContext): void {
  const { address, epoch } = kubelet.options
  const { rejection, startTime } = worker
  worker.status = Object.freeze(
    rejection ? { phase: 'Failed', ...rejection, startTime } : generatePodStatus(worker, address, epoch, context.now),
  )
  sendStatusPatch(kubelet, worker, context)
}

/** Whether the stored status differs from the computed one, because of another writer or a failed patch. */
export function needsReconcile({ pod, status, patching }: PodWorker) {
  return !patching && status !== undefined && createStatusPatch(pod, status) !== undefined
}

/** Sends the most recently computed status. */
export function sendStatusPatch(kubelet: Kubelet, worker: PodWorker, context: ActorContext): void {
  if (worker.patching) {
    worker.patching.again = true
    return
  }
  const patch = !worker.gone && worker.status && createStatusPatch(worker.pod, worker.status)
  if (!patch) return
  const { namespace, name } = worker.pod.metadata
  const request = sendRequest(
    kubelet.connection,
    {
      method: 'PATCH',
      path: getResourcePath('pods', namespace, name, 'status'),
      headers: { 'content-type': 'application/strategic-merge-patch+json' },
      body: patch,
    },
    context,
  )
  kubelet.requests[request] = { about: `status ${worker.uid}`, at: context.now }
  worker.patching = { request }
}

/** Delay before a status that differs from the stored one is sent again. */
export const RECONCILE_PERIOD_MS = 10_000

/** Handles the response or timeout of a patch, then sends any changes made in the meantime. */
export function handleStatusResponse(
  kubelet: Kubelet,
  uid: string,
  response: { status: number; body: unknown } | undefined,
  context: ActorContext,
): void {
  const worker = kubelet.workers[uid]
  if (!worker) return
  const again = worker.patching?.again
  delete worker.patching
  if (response?.status === 200) updateWorkerPod(worker, response.body as Pod)
  else context.setTimer(`status ${uid}`, RECONCILE_PERIOD_MS, uid)
  if (again) sendStatusPatch(kubelet, worker, context)
}

/** Keeps whichever version of the pod is newer. */
export function updateWorkerPod(worker: PodWorker, pod: Pod): void {
  if (Number(pod.metadata.resourceVersion) >= Number(worker.pod.metadata.resourceVersion))
    worker.pod = Object.freeze(pod)
}
