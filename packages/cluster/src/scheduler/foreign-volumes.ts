/** A lesson's volume often names a node of its author's cluster, such as `minikube`, where its pod does run. */
import type { SchedulerVolume } from './snapshot.ts'
import { isReachable } from './plugins/volume-binding.ts'

export function isForeignVolume({ spec }: SchedulerVolume, nodes: Pick<SchedulerVolume, 'metadata'>[]): boolean {
  const required = spec?.nodeAffinity?.required
  return required ? !nodes.some(({ metadata }) => isReachable(required, metadata.labels ?? {})) : false
}
