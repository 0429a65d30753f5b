/** Models printPod in pkg/printers/internalversion/printers.go */
import type { Doc } from '../status.ts'
import { since } from './duration.ts'

function isTrue(pod: Doc, type: string) {
  return (pod.status.conditions ?? []).some((each: Doc) => each.type === type && each.status === 'True')
}

/** How a container ended, where it has no reason of its own. */
function ending({ reason, signal, exitCode = 0 }: Doc) {
  return reason || (signal ? `Signal:${signal}` : `ExitCode:${exitCode}`)
}

/** What is counted over the containers: those ready, restarts, and when the last one ended. */
interface Count { ready: number, restarts: number, ended: string }

function countRestarts(count: Count, { restartCount = 0, lastState }: Doc): void {
  count.restarts += restartCount
  const at = lastState?.terminated?.finishedAt ?? ''
  if (at > count.ended)
    count.ended = at
}

/** The word for an init container that isn't done; undefined: it is. */
function initWord({ state = {}, started }: Doc, sidecar: boolean, place: string): string | undefined {
  const { terminated, waiting } = state
  if ((terminated && !terminated.exitCode) || (sidecar && started))
    return undefined
  if (terminated)
    return `Init:${ending(terminated)}`
  return `Init:${waiting?.reason && waiting.reason !== 'PodInitializing' ? waiting.reason : place}`
}

/** The word for the containers, from the last to the first: the first that has something to say wins. */
function containersWord(pod: Doc, word: string, count: Count): string {
  const statuses: Doc[] = pod.status.containerStatuses ?? []
  let running = false
  for (const status of statuses.toReversed()) {
    const { waiting, terminated, running: runs } = status.state ?? {}
    countRestarts(count, status)
    if (waiting?.reason) {
      word = waiting.reason
    }
    else if (terminated) {
      word = ending(terminated)
    }
    else if (status.ready && runs) {
      running = true
      count.ready++
    }
  }
  if (word !== 'Completed')
    return word
  if (running && isTrue(pod, 'Ready'))
    return 'Running'
  const failed = statuses.find(({ state }) => state?.terminated?.exitCode)
  return failed ? ending(failed.state.terminated) : running ? 'NotReady' : word
}

function statusOf(pod: Doc, sidecars: Set<string>, count: Count): string {
  const { status, spec, metadata } = pod
  const gated = (status.conditions ?? []).some(
    (each: Doc) => each.type === 'PodScheduled' && each.reason === 'SchedulingGated',
  )
  let word: string = gated ? 'SchedulingGated' : status.reason || status.phase || ''
  const ofSidecars: Count = { ready: 0, restarts: 0, ended: '' }
  let stopped = false
  for (const [index, container] of ((status.initContainerStatuses ?? []) as Doc[]).entries()) {
    const sidecar = sidecars.has(container.name)
    countRestarts(count, container)
    if (sidecar)
      countRestarts(ofSidecars, container)
    const told = initWord(container, sidecar, `${index}/${spec.initContainers.length}`)
    if (told !== undefined) {
      word = told
      stopped = true
      break
    }
    if (sidecar && container.ready)
      count.ready++
  }
  if (!stopped || isTrue(pod, 'Initialized')) {
    Object.assign(count, { restarts: ofSidecars.restarts, ended: ofSidecars.ended })
    word = containersWord(pod, word, count)
  }
  if (!metadata.deletionTimestamp)
    return word
  return status.reason === 'NodeLost'
    ? 'Unknown'
    : ['Succeeded', 'Failed'].includes(status.phase)
        ? word
        : 'Terminating'
}

/** The cells of a pod's row. */
export function podCells(pod: Doc, now: number): unknown[] {
  const { spec, status, metadata } = pod
  const sidecars = new Set<string>(
    (spec.initContainers ?? []).filter((each: Doc) => each.restartPolicy === 'Always').map((each: Doc) => each.name),
  )
  const count: Count = { ready: 0, restarts: 0, ended: '' }
  const word = statusOf(pod, sidecars, count)
  const gates: Doc[] = spec.readinessGates ?? []
  return [
    metadata.name,
    `${count.ready}/${(spec.containers ?? []).length + sidecars.size}`,
    word,
    count.restarts && count.ended ? `${count.restarts} (${since(count.ended, now)} ago)` : String(count.restarts),
    since(metadata.creationTimestamp, now),
    status.podIPs?.[0]?.ip ?? '<none>',
    spec.nodeName || '<none>',
    status.nominatedNodeName || '<none>',
    gates.length ? `${gates.filter(gate => isTrue(pod, gate.conditionType)).length}/${gates.length}` : '<none>',
  ]
}
