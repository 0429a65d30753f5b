/** The DaemonSet controller creates all its pods at once. The scene takes them one by one, with the controller's code. */
import type { Node, Pod } from '#cluster/objects'
import type { Workload } from '../input/workload-input.ts'
import { createPodTemplate, shouldRunDaemonPod } from '#cluster/controllers'
import { selectsPod } from '../input/listed-workloads-input.ts'

export function isEligible(template: Pod, node: Node): boolean {
  return shouldRunDaemonPod({ spec: { template } }, node).start
}

/** Returns the names of the eligible nodes that don't have the DaemonSet's pod yet. */
export function listDaemonNodes(
  workload: Pick<Workload, 'pod' | 'selector'>,
  nodes: readonly Node[],
  pods: readonly Pod[],
): string[] {
  const occupied = pods.filter(({ metadata }) => selectsPod(workload, metadata)).map(({ spec }) => spec.nodeName)
  return nodes
    .filter(node => isEligible(workload.pod, node))
    .map(({ metadata }) => metadata.name!)
    .filter(name => !occupied.includes(name))
}

/** Adds the node affinity for one node, and the tolerations of every daemon pod. */
export function pinPod(template: Pod, nodeName: string): Pod {
  return { ...template, spec: createPodTemplate({ spec: { template } }, nodeName, {}).spec }
}
