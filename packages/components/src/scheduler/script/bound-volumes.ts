/** Builds a claim and a volume for each node affinity, or a claim without a volume. The input keeps nothing else. */
import type { Pod } from '#cluster/objects'
import type { RelatedObjects } from '#cluster/scheduler'
import type { Workload } from '../input/workload-input.ts'

interface BoundVolumes extends Required<Pick<RelatedObjects, 'claims' | 'volumes'>> {
  /** For the pod's spec. */
  sources: Pod['spec']['volumes']
}

const UNBOUND_CLAIM = 'unbound'
const SIZE = { storage: '1Gi' }
const ACCESS_MODES = ['ReadWriteMany']

export function buildVolumes({
  pod,
  volumes,
  hasUnboundClaim,
}: Pick<Workload, 'pod' | 'volumes' | 'hasUnboundClaim'>): BoundVolumes {
  const names = volumes.map((_, index) => `volume-${index}`)
  const claimNames = hasUnboundClaim ? [...names, UNBOUND_CLAIM] : names
  const sources = claimNames.map(name => ({ name, persistentVolumeClaim: { claimName: name } }))

  return {
    sources: sources.length > 0 ? sources : undefined,
    claims: claimNames.map((name, index) => ({
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name, namespace: pod.metadata.namespace },
      spec: { volumeName: names[index], accessModes: ACCESS_MODES, resources: { requests: SIZE } },
      status: { phase: name === UNBOUND_CLAIM ? 'Pending' : 'Bound' },
    })),
    volumes: names.map((name, index) => ({
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name },
      spec: {
        capacity: SIZE,
        accessModes: ACCESS_MODES,
        local: { path: `/mnt/${name}` },
        nodeAffinity: { required: volumes[index] },
      },
    })),
  }
}
