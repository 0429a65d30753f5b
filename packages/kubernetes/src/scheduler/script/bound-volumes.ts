/** Builds a claim and a volume for each node affinity, since the input keeps nothing else of them. */
import type { Pod } from '#cluster/objects'
import type { RelatedObjects } from '#cluster/scheduler'
import type { Workload } from '../input/workload-input.ts'

interface BoundVolumes extends Required<Pick<RelatedObjects, 'claims' | 'volumes'>> {
  /** For the pod's spec. */
  sources: Pod['spec']['volumes']
}

const SIZE = { storage: '1Gi' }
const ACCESS_MODES = ['ReadWriteMany']

export function buildVolumes({ pod, volumes }: Pick<Workload, 'pod' | 'volumes'>): BoundVolumes {
  const names = volumes.map((_, index) => `volume-${index}`)

  return {
    sources: names.length > 0 ? names.map(name => ({ name, persistentVolumeClaim: { claimName: name } })) : undefined,
    claims: names.map(name => ({
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name, namespace: pod.metadata.namespace },
      spec: { volumeName: name, accessModes: ACCESS_MODES, resources: { requests: SIZE } },
      status: { phase: 'Bound' },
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
