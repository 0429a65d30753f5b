/**
 * Kinds that are stored with defaults but mostly without upstream's validation.
 * Models pkg/registry/{core,storage,networking,node,autoscaling}/…/strategy.go
 */
import type { FieldError } from '../field-error.ts'
import type { Unstructured } from '../status-errors.ts'
import type { ResourceType } from './resource-type.ts'
import { isDeepEqual } from '../../json.ts'
import { createInvalidValueError } from '../field-error.ts'
import { dnsSubdomain } from '../validation/names.ts'
import {
  validateClaimUpdate,
  validatePersistentVolume,
  validatePersistentVolumeClaim,
  validateVolumeUpdate,
} from '../validation/persistent-volumes.ts'
import { setAutoscalerDefaults, validateAutoscaler } from './autoscalers.ts'
import { setDefaults } from './defaults.ts'
import { toInternalForm } from './internal-form.ts'
import { statusStrategy } from './status-strategy.ts'

type GenericTypeOptions = Pick<ResourceType, 'group' | 'resource' | 'kind' | 'namespaced'> & Partial<ResourceType>

function defineGenericType(names: GenericTypeOptions): ResourceType {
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
 * Finalizers that protect claims and volumes while they are in use.
 * Models plugin/pkg/admission/storage/storageobjectinuseprotection
 */
export const claimProtection = 'kubernetes.io/pvc-protection'
export const volumeProtection = 'kubernetes.io/pv-protection'

/** Volumes and claims start in the Pending phase. */
function createPendingStrategy(finalizer: string) {
  return {
    ...statusStrategy,
    prepareForCreate(object: Unstructured) {
      object.metadata.finalizers = [...new Set([...(object.metadata.finalizers ?? []), finalizer])]
      object.status = { phase: 'Pending' }
    },
  }
}
const changesWithSpec = { getGenerationFields: ({ spec }: Unstructured) => spec }

/** Drivers come and go, but a listed one may change only its allocatable count. */
function validateCsiNodeUpdate({ spec }: Unstructured, old: Unstructured): FieldError[] {
  return (spec.drivers ?? []).flatMap(({ allocatable: _allocatable, ...driver }: Unstructured) => {
    const before = old.spec.drivers?.find(({ name }: Unstructured) => name === driver.name)
    if (!before || isDeepEqual(driver, { ...before, allocatable: undefined })) return []

    return createInvalidValueError('spec.drivers', toInternalForm(driver, 'CSINodeDriver'), 'field is immutable')
  })
}

const storage = 'storage.k8s.io'
const networking = 'networking.k8s.io'

/** In discovery order. */
export const genericKinds: ResourceType[] = [
  defineGenericType({
    group: '',
    resource: 'persistentvolumeclaims',
    kind: 'PersistentVolumeClaim',
    namespaced: true,
    shortNames: ['pvc'],
    ...createPendingStrategy(claimProtection),
    validate: validatePersistentVolumeClaim,
    validateUpdate: validateClaimUpdate,
    defaults: ({ spec }) => setDefaults(spec, { volumeMode: 'Filesystem' }),
  }),
  defineGenericType({
    group: '',
    resource: 'persistentvolumes',
    kind: 'PersistentVolume',
    namespaced: false,
    shortNames: ['pv'],
    ...createPendingStrategy(volumeProtection),
    validate: validatePersistentVolume,
    validateUpdate: validateVolumeUpdate,
    defaults: ({ spec }) => setDefaults(spec, { volumeMode: 'Filesystem', persistentVolumeReclaimPolicy: 'Retain' }),
  }),
  defineGenericType({
    group: storage,
    resource: 'storageclasses',
    kind: 'StorageClass',
    namespaced: false,
    shortNames: ['sc'],
    defaults: object => setDefaults(object, { reclaimPolicy: 'Delete', volumeBindingMode: 'Immediate' }),
  }),
  defineGenericType({
    group: storage,
    resource: 'csinodes',
    kind: 'CSINode',
    namespaced: false,
    validateUpdate: validateCsiNodeUpdate,
  }),
  defineGenericType({ group: storage, resource: 'csidrivers', kind: 'CSIDriver', namespaced: false }),
  defineGenericType({ group: storage, resource: 'csistoragecapacities', kind: 'CSIStorageCapacity', namespaced: true }),
  defineGenericType({
    group: storage,
    resource: 'volumeattachments',
    kind: 'VolumeAttachment',
    namespaced: false,
    ...statusStrategy,
  }),
  defineGenericType({
    group: networking,
    resource: 'ingresses',
    kind: 'Ingress',
    namespaced: true,
    shortNames: ['ing'],
    prefix: '/registry/ingress/',
    ...statusStrategy,
    ...changesWithSpec,
  }),
  defineGenericType({
    group: networking,
    resource: 'ingressclasses',
    kind: 'IngressClass',
    namespaced: false,
    ...changesWithSpec,
  }),
  defineGenericType({
    group: networking,
    resource: 'networkpolicies',
    kind: 'NetworkPolicy',
    namespaced: true,
    shortNames: ['netpol'],
    ...changesWithSpec,
    defaults: ({ spec }) =>
      setDefaults(spec, { policyTypes: spec.egress?.length ? ['Ingress', 'Egress'] : ['Ingress'] }),
  }),
  defineGenericType({ group: 'node.k8s.io', resource: 'runtimeclasses', kind: 'RuntimeClass', namespaced: false }),
  defineGenericType({
    group: 'autoscaling',
    version: 'v2',
    resource: 'horizontalpodautoscalers',
    kind: 'HorizontalPodAutoscaler',
    namespaced: true,
    shortNames: ['hpa'],
    categories: ['all'],
    ...statusStrategy,
    defaults: setAutoscalerDefaults,
    validate: validateAutoscaler,
  }),
]
