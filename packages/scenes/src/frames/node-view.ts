/** Builds a frame's nodes from the container runtime's state, which can differ from what the API reports. */
import type { PodWorker } from '#cluster/kubelet'
import type { Simulation } from '#cluster/simulation'
import type { Node, Pod } from './frame-parts.ts'
import { getContainerdState, getKubeletState } from '#cluster/kubelet'
import { list } from '#cluster/simulation'
import { getShortName } from './object-cards.ts'
import { getPodLetter } from './pod-letters.ts'

/** A pod without containers counts as starting. */
function getPodState(cluster: Simulation, node: string, { uid, pod, gone }: PodWorker): Pod['state'] {
  const { actors } = cluster
  const { sandboxes, containers } = getContainerdState(cluster, node)
  const podContainers = Object.values(containers).filter(({ sandbox }) => sandboxes[sandbox]?.pod.uid === uid)
  if (actors[`containerd/${node}`]!.condition === 'down') return 'dead'
  if (gone || pod.metadata.deletionTimestamp) return 'leaving'
  if (podContainers.some(({ state }) => state === 'running')) return 'running'
  return podContainers.some(({ state, exitCode }) => state === 'exited' && exitCode !== 0) ? 'dead' : 'starting'
}

/** Returns a node with the pods that actually run on it. */
export function getNodeView(cluster: Simulation, name: string): Node {
  const isOff = cluster.actors[`containerd/${name}`]!.condition === 'down'
  const kubelet = cluster.actors[`kubelet/${name}`]!.condition === 'down'
  const proxy = cluster.actors[`kube-proxy/${name}`]?.condition === 'down'
  const podsByUid = new Map(list(cluster, 'pods').map(pod => [pod.metadata.uid, pod]))
  const pods = Object.values(getKubeletState(cluster, name).workers).flatMap((worker): Pod[] => {
    const { sandboxes, containers } = getContainerdState(cluster, name)
    const runs = Object.values(containers).some(
      ({ sandbox, state }) => state === 'running' && sandboxes[sandbox]?.pod.uid === worker.uid,
    )
    const pod = podsByUid.get(worker.uid)
    const short = getShortName(pod ?? worker.pod)
    return pod || runs ? [{ id: short, name: getPodLetter(short), state: getPodState(cluster, name, worker) }] : []
  })
  const stopped = [...(kubelet ? ['kubelet' as const] : []), ...(proxy ? ['kube-proxy' as const] : [])]
  return { id: name, pods, ...(isOff ? { state: 'stopped' } : stopped.length && { stopped }) }
}
