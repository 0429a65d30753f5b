/** A lesson's volume often names a node of its author's cluster, such as `minikube`, where its pod does run. */
import type { SchedulerState } from './scheduler.ts'
import type { SchedulerVolume } from './snapshot.ts'
import { isReachable } from './plugins/volume-binding.ts'

/** Returns the volume to cache, without a node affinity that no node has matched. Upstream has no such exception. */
export function relaxForeignVolume({ config, cluster }: SchedulerState, volume: SchedulerVolume): SchedulerVolume {
  const required = volume.spec?.nodeAffinity?.required
  if (!required || config.strictVolumeAffinity) return volume

  // A volume stays tied to a node that is deleted later.
  const cached: SchedulerVolume[] = Object.values(cluster.others.volumes ?? {})
  const hadNode = cached.some(({ metadata, spec }) => metadata.uid === volume.metadata.uid && spec?.nodeAffinity)
  const hasNode = Object.values(cluster.nodes).some(({ metadata }) => isReachable(required, metadata.labels ?? {}))

  return hadNode || hasNode ? volume : { ...volume, spec: {} }
}
