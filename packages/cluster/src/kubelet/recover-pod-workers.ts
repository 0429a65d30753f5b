/**
 * Rebuilds the kubelet's state from the runtime after either one restarts, because containers kept running.
 * Models pkg/kubelet/kubelet.go (HandlePodCleanups) and pkg/kubelet/prober/results
 */
import type { Pod } from '../objects.ts'
import type { ActorContext } from '../simulation.ts'
import type { RuntimeContainer, Sandbox } from './cri.ts'
import type { Kubelet, PodWorker } from './state.ts'
import { formatTimestamp } from '../apiserver/request-context.ts'
import { getAllContainers, getContainerRecord } from './pod-helpers.ts'
import { startProbes } from './prober.ts'

export function createPodWorker({ options }: Kubelet, pod: Pod, context: ActorContext): PodWorker {
  const { uid = '', namespace, name } = pod.metadata
  const { reason = '', message = '' } = pod.status ?? {}
  return {
    uid,
    key: `${namespace}/${name}`,
    pod,
    startTime: pod.status?.startTime ?? formatTimestamp(options.epoch + context.now),
    containers: {},
    ...(message.startsWith('Pod was rejected') && { rejection: { reason, message } }),
  }
}

/** Reconstructs a pod that exists only in the runtime. */
function createOrphanPod({ pod: { namespace, name, uid } }: Sandbox, containers: readonly RuntimeContainer[]): Pod {
  return { metadata: { namespace, name, uid }, spec: { containers: containers.map(({ config }) => ({ ...config })) } }
}

/** Updates a worker from the runtime's sandbox and containers. */
function restoreWorker(
  worker: PodWorker,
  sandbox: Sandbox,
  containers: readonly RuntimeContainer[],
  context: ActorContext,
): void {
  // A lost call or response may have left the sandbox running, or its stop unreported.
  if (worker.ending === 'over' && (sandbox.ready || worker.sandbox?.ready)) delete worker.ending
  worker.sandbox = sandbox
  for (const container of getAllContainers(worker.pod)) {
    const runs = containers.filter(({ config }) => config.name === container.name).sort((a, b) => a.attempt - b.attempt)
    const current = runs.at(-1)
    if (!current) continue
    const record = getContainerRecord(worker, container.name)
    const isTracked = record.current?.id === current.id && record.current.state === 'running'
    Object.assign(record, { current, restarts: current.attempt, ...(runs.length > 1 && { last: runs.at(-2) }) })
    if (current.state !== 'running') {
      Object.assign(record, { ready: false, started: false })
    } else if (!isTracked) {
      // A kubelet restart doesn't affect readiness: a ready container stays ready until a probe fails.
      const { containerStatuses = [], initContainerStatuses = [] } = worker.pod.status ?? {}
      const reportedStatus = [...containerStatuses, ...initContainerStatuses].find(
        ({ name }) => name === container.name,
      )
      startProbes(worker, container, context, reportedStatus?.ready)
      if (reportedStatus?.started && !record.started)
        Object.assign(record, { started: true, ready: reportedStatus.ready })
    }
  }
}

/** Creates workers for the node's pods, and for deleted pods that are still running. */
export function recoverPodWorkers(kubelet: Kubelet, context: ActorContext): void {
  const { informers, workers, found } = kubelet
  for (const pod of informers.pods!.store.objects.values())
    workers[pod.metadata.uid!] ??= createPodWorker(kubelet, pod as Pod, context)
  for (const sandbox of [...found!.sandboxes].sort((a, b) => a.createdAt - b.createdAt)) {
    const containers = found!.containers.filter(each => each.sandbox === sandbox.id)
    const { uid } = sandbox.pod
    workers[uid] ??= { ...createPodWorker(kubelet, createOrphanPod(sandbox, containers), context), gone: true }
    restoreWorker(workers[uid], sandbox, containers, context)
  }
  delete kubelet.found
}
