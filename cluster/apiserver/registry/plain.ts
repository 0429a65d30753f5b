/**
 * Kinds that are kept as they come, with their defaults:
 * no component here acts on them, and what upstream would refuse in them is not known.
 *
 * Models pkg/registry/{core,storage,networking,node,autoscaling}/…/strategy.go
 */
import type { Doc } from '../status.ts'
import type { ResourceType } from './resource-type.ts'
import { dnsSubdomain } from '../validation/names.ts'
import { claimErrors, volumeErrors } from '../validation/volumes.ts'
import { fill } from './defaults.ts'
import { ownStatus } from './own-status.ts'

type Names = Pick<ResourceType, 'group' | 'resource' | 'kind' | 'namespaced'> & Partial<ResourceType>

function plain(names: Names): ResourceType {
  return {
    version: 'v1',
    prefix: `/registry/${names.resource}/`,
    nameRule: dnsSubdomain,
    subresources: [],
    unconditionalUpdate: true,
    deleteCollection: true,
    ...names,
  }
}

/**
 * Finalizers by which a claim and a volume stay while somebody uses them.
 * Models plugin/pkg/admission/storage/storageobjectinuseprotection
 */
export const claimProtection = 'kubernetes.io/pvc-protection'
export const volumeProtection = 'kubernetes.io/pv-protection'

/** A volume and a claim say from the start that they wait for each other. */
function pending(finalizer: string) {
  return {
    ...ownStatus,
    prepareForCreate(object: Doc) {
      object.metadata.finalizers = [...new Set([...object.metadata.finalizers ?? [], finalizer])]
      object.status = { phase: 'Pending' }
    },
  }
}
const changesWithSpec = { generationOf: ({ spec }: Doc) => spec }

const storage = 'storage.k8s.io'
const networking = 'networking.k8s.io'

/** In the order in which discovery tells them. */
export const plainKinds: ResourceType[] = [
  plain({
    group: '',
    resource: 'persistentvolumeclaims',
    kind: 'PersistentVolumeClaim',
    namespaced: true,
    shortNames: ['pvc'],
    ...pending(claimProtection),
    validate: claimErrors,
    defaults: ({ spec }) => fill(spec, { volumeMode: 'Filesystem' }),
  }),
  plain({
    group: '',
    resource: 'persistentvolumes',
    kind: 'PersistentVolume',
    namespaced: false,
    shortNames: ['pv'],
    ...pending(volumeProtection),
    validate: volumeErrors,
    defaults: ({ spec }) => fill(spec, { volumeMode: 'Filesystem', persistentVolumeReclaimPolicy: 'Retain' }),
  }),
  plain({
    group: storage,
    resource: 'storageclasses',
    kind: 'StorageClass',
    namespaced: false,
    shortNames: ['sc'],
    defaults: object => fill(object, { reclaimPolicy: 'Delete', volumeBindingMode: 'Immediate' }),
  }),
  plain({ group: storage, resource: 'csinodes', kind: 'CSINode', namespaced: false }),
  plain({ group: storage, resource: 'csidrivers', kind: 'CSIDriver', namespaced: false }),
  plain({ group: storage, resource: 'csistoragecapacities', kind: 'CSIStorageCapacity', namespaced: true }),
  plain({ group: storage, resource: 'volumeattachments', kind: 'VolumeAttachment', namespaced: false, ...ownStatus }),
  plain({
    group: networking,
    resource: 'ingresses',
    kind: 'Ingress',
    namespaced: true,
    shortNames: ['ing'],
    prefix: '/registry/ingress/',
    ...ownStatus,
    ...changesWithSpec,
  }),
  plain({ group: networking, resource: 'ingressclasses', kind: 'IngressClass', namespaced: false, ...changesWithSpec }),
  plain({
    group: networking,
    resource: 'networkpolicies',
    kind: 'NetworkPolicy',
    namespaced: true,
    shortNames: ['netpol'],
    ...changesWithSpec,
    defaults: ({ spec }) => fill(spec, { policyTypes: spec.egress?.length ? ['Ingress', 'Egress'] : ['Ingress'] }),
  }),
  plain({ group: 'node.k8s.io', resource: 'runtimeclasses', kind: 'RuntimeClass', namespaced: false }),
  plain({
    group: 'autoscaling',
    version: 'v2',
    resource: 'horizontalpodautoscalers',
    kind: 'HorizontalPodAutoscaler',
    namespaced: true,
    shortNames: ['hpa'],
    categories: ['all'],
    ...ownStatus,
    defaults: ({ spec }) =>
      fill(spec, {
        minReplicas: 1,
        metrics: [
          { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 80 } } },
        ],
      }),
  }),
]
