/** Models printPod in pkg/printers/internalversion/printers.go */
import type { Unstructured } from '../status-errors.ts'
import { formatAge } from './duration.ts'

function hasCondition(pod: Unstructured, type: string) {
  return (pod.status.conditions ?? []).some((each: Unstructured) => each.type === type && each.status === 'True')
}

/** Falls back to the signal or exit code if there is no reason. */
function getTerminationReason({ reason, signal, exitCode = 0 }: Unstructured) {
  return reason || (signal ? `Signal:${signal}` : `ExitCode:${exitCode}`)
}

/** Ready containers, restarts, and the time of the last termination. */
interface ContainerCounts {
  ready: number
  restarts: number
  ended: string
}

function countRestarts(count: ContainerCounts, { restartCount = 0, lastState }: Unstructured): void {
  count.restarts += restartCount
  const at = lastState?.terminated?.finishedAt ?? ''
  if (at > count.ended) count.ended = at
}

/** Returns an init container's status text, or undefined if it is done. */
function getInitStatus({ state = {}, started }: Unstructured, sidecar: boolean, progress: string): string | undefined {
  const { terminated, waiting } = state
  if ((terminated && !terminated.exitCode) || (sidecar && started)) return undefined
  if (terminated) return `Init:${getTerminationReason(terminated)}`
  return `Init:${waiting?.reason && waiting.reason !== 'PodInitializing' ? waiting.reason : progress}`
}

/** Returns the status text of the first waiting or terminated container, and updates the counts. */
function getContainersStatus(pod: Unstructured, statusText: string, count: ContainerCounts): string {
  const statuses: Unstructured[] = pod.status.containerStatuses ?? []
  let running = false
  for (const status of statuses.toReversed()) {
    const { waiting, terminated, running: runs } = status.state ?? {}
    countRestarts(count, status)
    if (waiting?.reason) {
      statusText = waiting.reason
    } else if (terminated) {
      statusText = getTerminationReason(terminated)
    } else if (status.ready && runs) {
      running = true
      count.ready++
    }
  }
  if (statusText !== 'Completed') return statusText
  if (running && hasCondition(pod, 'Ready')) return 'Running'
  const failed = statuses.find(({ state }) => state?.terminated?.exitCode)
  return failed ? getTerminationReason(failed.state.terminated) : running ? 'NotReady' : statusText
}

function getPodStatusText(pod: Unstructured, sidecars: Set<string>, count: ContainerCounts): string {
  const { status, spec, metadata } = pod
  const gated = (status.conditions ?? []).some(
    (each: Unstructured) => each.type === 'PodScheduled' && each.reason === 'SchedulingGated',
  )
  let statusText: string = gated ? 'SchedulingGated' : status.reason || status.phase || ''
  const sidecarCounts: ContainerCounts = { ready: 0, restarts: 0, ended: '' }
  let stopped = false
  for (const [index, container] of ((status.initContainerStatuses ?? []) as Unstructured[]).entries()) {
    const sidecar = sidecars.has(container.name)
    countRestarts(count, container)
    if (sidecar) countRestarts(sidecarCounts, container)
    const initStatus = getInitStatus(container, sidecar, `${index}/${spec.initContainers.length}`)
    if (initStatus !== undefined) {
      statusText = initStatus
      stopped = true
      break
    }
    if (sidecar && container.ready) count.ready++
  }
  if (!stopped || hasCondition(pod, 'Initialized')) {
    Object.assign(count, { restarts: sidecarCounts.restarts, ended: sidecarCounts.ended })
    statusText = getContainersStatus(pod, statusText, count)
  }
  if (!metadata.deletionTimestamp) return statusText
  return status.reason === 'NodeLost'
    ? 'Unknown'
    : ['Succeeded', 'Failed'].includes(status.phase)
      ? statusText
      : 'Terminating'
}

function listSidecars({ spec }: Unstructured): Set<string> {
  const containers: Unstructured[] = spec.initContainers ?? []
  return new Set(containers.filter(({ restartPolicy }) => restartPolicy === 'Always').map(({ name }) => name))
}

/** The STATUS column of `kubectl get pods`. */
export function formatPodStatus(pod: Unstructured): string {
  return getPodStatusText(pod, listSidecars(pod), { ready: 0, restarts: 0, ended: '' })
}

export function getPodCells(pod: Unstructured, now: number): unknown[] {
  const { spec, status, metadata } = pod
  const sidecars = listSidecars(pod)
  const count: ContainerCounts = { ready: 0, restarts: 0, ended: '' }
  const statusText = getPodStatusText(pod, sidecars, count)
  const gates: Unstructured[] = spec.readinessGates ?? []
  return [
    metadata.name,
    `${count.ready}/${(spec.containers ?? []).length + sidecars.size}`,
    statusText,
    count.restarts && count.ended ? `${count.restarts} (${formatAge(count.ended, now)} ago)` : String(count.restarts),
    formatAge(metadata.creationTimestamp, now),
    status.podIPs?.[0]?.ip ?? '<none>',
    spec.nodeName || '<none>',
    status.nominatedNodeName || '<none>',
    gates.length ? `${gates.filter(gate => hasCondition(pod, gate.conditionType)).length}/${gates.length}` : '<none>',
  ]
}
