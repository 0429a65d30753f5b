// Models pkg/scheduler/framework/plugins/volumebinding/volume_binding.go
import type { NodeSelector, Pod } from '../../objects.ts'
import type { PluginStatus, SchedulerPlugin } from '../plugin-interface.ts'
import { matchesNodeSelectorTerm } from '../node-selector.ts'
import { createUnresolvableStatus } from '../plugin-interface.ts'

export function getPodClaimNames({ spec }: Pod): string[] {
  return ((spec.volumes ?? []) as { persistentVolumeClaim?: { claimName: string } }[]).flatMap(
    ({ persistentVolumeClaim }) => (persistentVolumeClaim ? [persistentVolumeClaim.claimName] : []),
  )
}

/** Upstream passes only the node's labels, so `matchFields` rules out no node. */
export function isReachable({ nodeSelectorTerms }: NodeSelector, labels: Record<string, string>): boolean {
  return (nodeSelectorTerms ?? []).some(({ matchExpressions, matchFields }) =>
    matchExpressions?.length
      ? matchesNodeSelectorTerm({ matchExpressions }, { name: '', labels })
      : matchFields?.length,
  )
}

/** Requires all the pod's claims to exist and be bound, and the node to match the node affinity of their volumes. */
export function createVolumeBinding(): SchedulerPlugin {
  return {
    name: 'VolumeBinding',
    preFilter({ pod: { pod }, snapshot: { claims = [], volumes = [] }, filterState }) {
      const names = getPodClaimNames(pod)
      if (!names.length) return 'Skip'
      const found = names.map(name =>
        claims.find(({ metadata }) => metadata.name === name && metadata.namespace === pod.metadata.namespace),
      )
      const reject = (reason: string): { status: PluginStatus } => ({ status: createUnresolvableStatus(reason) })
      for (const [index, claim] of found.entries()) {
        if (!claim) return reject(`persistentvolumeclaim "${names[index]}" not found`)
        if (claim.metadata.deletionTimestamp) return reject(`persistentvolumeclaim "${names[index]}" is being deleted`)
      }

      const bound = volumes.filter(({ metadata }) => found.some(claim => claim!.spec?.volumeName === metadata.name))
      filterState.set(
        'VolumeBinding',
        bound.flatMap(({ spec }) => spec?.nodeAffinity?.required ?? []),
      )

      return found.some(claim => claim!.status?.phase !== 'Bound')
        ? reject('pod has unbound immediate PersistentVolumeClaims')
        : undefined
    },
    filter({ filterState }, { labels }) {
      const selectors = (filterState.get('VolumeBinding') ?? []) as NodeSelector[]
      return selectors.every(selector => isReachable(selector, labels))
        ? undefined
        : createUnresolvableStatus("node(s) didn't match PersistentVolume's node affinity")
    },
    preScore: () => 'Skip',
    score: () => 0,
    reserve: true,
    preBind: true,
  }
}
