/** Models printPod in pkg/printers/internalversion/printers.go */
import type { ContainerStateDetails, ContainerStatus, Pod, Stored } from '../../objects.ts'
import { formatAge } from './duration.ts'

function hasCondition(pod: Stored<Pod>, type: string) {
  return (pod.status.conditions ?? []).some(condition => condition.type === type && condition.status === 'True')
}

/** Falls back to the signal or exit code if there is no reason. */
function getTerminationReason({ reason, signal, exitCode = 0 }: ContainerStateDetails) {
  return reason || (signal ? `Signal:${signal}` : `ExitCode:${exitCode}`)
}

/** Ready containers, restarts, and the time of the last termination. */
interface ContainerCounts {
  ready: number
  restarts: number
  ended: string
}

function countRestarts(count: ContainerCounts, { restartCount = 0, lastState }: ContainerStatus): void {
  count.restarts += restartCount
  const at = lastState?.terminated?.finishedAt ?? ''
  if (at > count.ended) count.ended = at
}

/** Returns an init container's status text, or undefined if it is done. */
function getInitStatus(
  { state = {}, started }: ContainerStatus,
  sidecar: boolean,
  progress: string,
): string | undefined {
  const { terminated, waiting } = state
  if ((terminated && !terminated.exitCode) || (sidecar && started)) return undefined
  if (terminated) return `Init:${getTerminationReason(terminated)}`
  return `Init:${waiting?.reason && waiting.reason !== 'PodInitializing' ? waiting.reason : progress}`
}

/** Returns the status text of the first waiting or terminated container, and updates the counts. */
function getContainersStatus(pod: Stored<Pod>, statusText: string, count: ContainerCounts): string {
  const statuses = pod.status.containerStatuses ?? []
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
  const failed = statuses.map(({ state }) => state?.terminated).find(terminated => terminated?.exitCode)
  return failed ? getTerminationReason(failed) : running ? 'NotReady' : statusText
}

function getPodStatusText(pod: Stored<Pod>, sidecars: Set<string>, count: ContainerCounts): string {
  const { status, spec, metadata } = pod
  const gated = (status.conditions ?? []).some(
    ({ type, reason }) => type === 'PodScheduled' && reason === 'SchedulingGated',
  )
  let statusText: string = gated ? 'SchedulingGated' : status.reason || status.phase || ''
  const sidecarCounts: ContainerCounts = { ready: 0, restarts: 0, ended: '' }
  let stopped = false
  for (const [index, container] of (status.initContainerStatuses ?? []).entries()) {
    const sidecar = sidecars.has(container.name)
    countRestarts(count, container)
    if (sidecar) countRestarts(sidecarCounts, container)
    const initStatus = getInitStatus(container, sidecar, `${index}/${spec.initContainers?.length ?? 0}`)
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
    : status.phase === 'Succeeded' || status.phase === 'Failed'
      ? statusText
      : 'Terminating'
}

function listSidecars({ spec }: Pod): Set<string> {
  const containers = spec.initContainers ?? []
  return new Set(containers.filter(({ restartPolicy }) => restartPolicy === 'Always').map(({ name }) => name))
}

export function getPodCells(pod: Stored<Pod>, now: number): unknown[] {
  const { spec, status, metadata } = pod
  const sidecars = listSidecars(pod)
  const count: ContainerCounts = { ready: 0, restarts: 0, ended: '' }
  const statusText = getPodStatusText(pod, sidecars, count)
  const gates = spec.readinessGates ?? []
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
