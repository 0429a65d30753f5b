import type { CoreEvent, PersistentVolume } from '#cluster/objects'
import type { Simulation } from '#cluster/simulation'
import type { Revision } from './list-revisions.ts'
import { list } from '#cluster/simulation'
import { isStatusUpdate } from './classify-revision.ts'

/** Up to 0.11.0, a pod's first conditions counted as a loss of readiness. */
function isFirstPodStatus(revision: Revision): boolean {
  return revision.object.kind === 'Pod' && isStatusUpdate(revision) && !revision.previous?.status?.conditions
}

/** Whether 0.11.0 may have shown another result. It ignored a pod's `os` and a volume's node. */
export function isCorrected(cluster: Simulation, revisions: readonly Revision[]): boolean {
  const events = list<CoreEvent>(cluster, 'events')
  const volumes = list<PersistentVolume>(cluster, 'persistentvolumes')

  return (
    revisions.some(isFirstPodStatus) ||
    events.some(({ reason }) => reason?.startsWith('PodOS')) ||
    volumes.some(({ spec }) => spec.nodeAffinity && spec.claimRef)
  )
}
