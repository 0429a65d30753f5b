/**
 * Validates the fields that volumes and claims need for binding, and their updates.
 * Models the ValidatePersistentVolume… functions in pkg/apis/core/validation/validation.go
 */
import type { FieldError } from '../field-error.ts'
import type { Unstructured } from '../status-errors.ts'
import { compareQuantities, parseQuantity } from '../../quantity.ts'
import { createForbiddenFieldError, createRequiredError, createUnsupportedError } from '../field-error.ts'
import { diffInternalForms } from '../registry/internal-form.ts'

export function validatePersistentVolume({ spec: { accessModes, capacity = {} } }: Unstructured): FieldError[] {
  return [
    ...(accessModes?.length ? [] : [createRequiredError('spec.accessModes')]),
    ...(Object.keys(capacity).length ? [] : [createRequiredError('spec.capacity')]),
    ...(Object.keys(capacity).join() === 'storage'
      ? []
      : [createUnsupportedError('spec.capacity', capacity, ['storage'])]),
  ]
}

export function validatePersistentVolumeClaim({ spec: { accessModes, resources } }: Unstructured): FieldError[] {
  return [
    ...(accessModes?.length ? [] : [createRequiredError('spec.accessModes', 'at least 1 access mode is required')]),
    ...(resources?.requests?.storage === undefined ? [createRequiredError('spec.resources[storage]')] : []),
  ]
}

export function validateVolumeUpdate({ spec }: Unstructured, old: Unstructured): FieldError[] {
  // A CSI volume may get the secret that its expansion needs.
  const oldCsi = old.spec.csi && { controllerExpandSecretRef: spec.csi?.controllerExpandSecretRef, ...old.spec.csi }
  const diff = diffInternalForms({ ...old.spec, csi: oldCsi }, spec, 'PersistentVolumeSource')
  if (!diff) return []

  const path = 'spec.persistentvolumesource'
  return [createForbiddenFieldError(path, `${path} is immutable after creation\n${diff}`)]
}

/** Negative if the claim requests less than `size`, and positive if it requests more. */
export function compareRequestedStorage({ spec }: Unstructured, size = '0'): number {
  return compareQuantities(parseQuantity(spec.resources.requests?.storage ?? '0'), parseQuantity(size))
}

/** A claim can get a volume and a class once, and another size while it is bound. */
function validateClaimSpecUpdate({ spec }: Unstructured, old: Unstructured): FieldError[] {
  const before = { ...old.spec, volumeName: old.spec.volumeName ?? spec.volumeName }
  const after = { ...spec }
  if (old.spec.storageClassName === undefined) delete after.storageClassName
  if (old.status.phase === 'Bound') {
    const requests = { ...spec.resources.requests, storage: old.spec.resources.requests.storage }
    after.resources = { ...spec.resources, requests }
    after.volumeAttributesClassName = old.spec.volumeAttributesClassName
  }

  const diff = diffInternalForms(before, after, 'PersistentVolumeClaimSpec')
  const rule =
    'spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims'
  return diff ? [createForbiddenFieldError('spec', `${rule}\n${diff}`)] : []
}

export function validateClaimUpdate(claim: Unstructured, old: Unstructured): FieldError[] {
  const errors = validateClaimSpecUpdate(claim, old)

  // A request may shrink only to take back an expansion that hasn't happened.
  const shrinks = compareRequestedStorage(claim, old.spec.resources.requests.storage) < 0
  if (!shrinks || compareRequestedStorage(claim, old.status.capacity?.storage) > 0) return errors

  const detail = 'field can not be less than status.capacity'
  return [...errors, createForbiddenFieldError('spec.resources.requests.storage', detail)]
}
