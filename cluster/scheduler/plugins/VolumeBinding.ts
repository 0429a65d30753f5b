// Models pkg/scheduler/framework/plugins/volumebinding/volume_binding.go
import type { Pod } from '../../objects.ts'
import type { Plugin, Status } from '../framework.ts'
import { unresolvable } from '../framework.ts'

/** The claims that a pod's volumes name. */
export function claimsOf({ spec }: Pod): string[] {
  return ((spec.volumes ?? []) as { persistentVolumeClaim?: { claimName: string } }[]).flatMap(
    ({ persistentVolumeClaim }) => (persistentVolumeClaim ? [persistentVolumeClaim.claimName] : []),
  )
}

/**
 * Every claim must be there, and have its volume, before a pod gets a node. Which node doesn't matter:
 * volumes are everywhere here.
 */
export function volumeBinding(): Plugin {
  return {
    name: 'VolumeBinding',
    preFilter({ pod: { pod }, snapshot: { claims = [] } }) {
      const names = claimsOf(pod)
      if (!names.length)
        return 'Skip'
      const found = names.map(name =>
        claims.find(({ metadata }) => metadata.name === name && metadata.namespace === pod.metadata.namespace))
      const refuse = (reason: string): { status: Status } => ({ status: unresolvable(reason) })
      for (const [at, claim] of found.entries()) {
        if (!claim)
          return refuse(`persistentvolumeclaim "${names[at]}" not found`)
        if (claim.metadata.deletionTimestamp)
          return refuse(`persistentvolumeclaim "${names[at]}" is being deleted`)
      }
      return found.some(claim => claim!.status?.phase !== 'Bound')
        ? refuse('pod has unbound immediate PersistentVolumeClaims')
        : undefined
    },
    filter: () => undefined,
    preScore: () => 'Skip',
    score: () => 0,
    reserve: true,
    preBind: true,
  }
}
