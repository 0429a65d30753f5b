/** A lesson's volume often names a node of its author's cluster, such as `minikube`, where its pod does run. */
import type { SchedulerState } from './scheduler.ts'
import type { SchedulerVolume } from './snapshot.ts'
import { isReachable } from './plugins/volume-binding.ts'

export function isForeignVolume({ spec }: SchedulerVolume, nodes: Pick<SchedulerVolume, 'metadata'>[]): boolean {
  const required = spec?.nodeAffinity?.required
  return required ? !nodes.some(({ metadata }) => isReachable(required, metadata.labels ?? {})) : false
}

/** Returns the volume to cache, without a node affinity that no node has matched. Upstream has no such exception. */
export function relaxForeignVolume({ config, cluster }: SchedulerState, volume: SchedulerVolume): SchedulerVolume {
  if (config.strictVolumeAffinity || !isForeignVolume(volume, Object.values(cluster.nodes))) return volume

  // A volume stays tied to a node that is deleted later.
  const cached: SchedulerVolume[] = Object.values(cluster.others.volumes ?? {})
  const hadNode = cached.some(({ metadata, spec }) => metadata.uid === volume.metadata.uid && spec?.nodeAffinity)

  return hadNode ? volume : { ...volume, spec: {} }
}
