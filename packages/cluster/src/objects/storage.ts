// Models staging/src/k8s.io/api/core/v1/types.go and storage/v1/types.go
import type { NodeSelector } from './affinity.ts'
import type { KubernetesObject, ObjectReference } from './meta.ts'

/** The fields that a volume and a claim share. */
interface StorageSpec {
  accessModes?: string[]
  storageClassName?: string
  volumeAttributesClassName?: string
  volumeMode?: string
}

export interface PersistentVolume extends KubernetesObject {
  spec: StorageSpec & {
    capacity: { storage: string }
    claimRef?: ObjectReference
    nodeAffinity?: { required?: NodeSelector }
    persistentVolumeReclaimPolicy?: string
  }
  status?: { phase?: string; reason?: string }
}

export interface PersistentVolumeClaim extends KubernetesObject {
  spec: StorageSpec & { volumeName?: string; resources?: { requests?: { storage?: string } } }
  status?: { phase?: string; accessModes?: string[]; capacity?: { storage?: string } }
}

export interface StorageClass extends KubernetesObject {
  provisioner: string
  reclaimPolicy?: string
  volumeBindingMode?: 'Immediate' | 'WaitForFirstConsumer'
  allowVolumeExpansion?: boolean
}
