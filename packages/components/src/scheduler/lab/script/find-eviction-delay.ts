import type { Node, Pod } from '#cluster/objects'
import { toleratesTaint } from '#cluster/scheduler'

/** How many seconds a pod may stay under its node's NoExecute taints. Infinity if none evicts it. */
export function findEvictionDelay({ spec }: Pod, nodes: readonly Node[]): number {
  const taints = nodes.find(({ metadata }) => metadata.name === spec.nodeName)?.spec?.taints ?? []
  const delays = taints
    .filter(({ effect }) => effect === 'NoExecute')
    .map(taint => spec.tolerations?.find(toleration => toleratesTaint(toleration, taint)))
    .map(toleration => (toleration ? (toleration.tolerationSeconds ?? Infinity) : 0))

  return Math.min(...delays)
}
