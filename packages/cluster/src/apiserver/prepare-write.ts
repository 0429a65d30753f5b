import type { FieldError } from './field-error.ts'
import type { WriteOptions } from './parse-request-options.ts'
/**
 * Steps shared by create and update: defaulting, validation and field management.
 * Models staging/src/k8s.io/apiserver/pkg/registry/rest/{create,update}.go
 */
import type { ResourceContext } from './request-context.ts'
import type { Unstructured } from './status-errors.ts'
import { isDeepEqual } from '../json.ts'
import { isApplied, updateManagedFields } from './patch/managed-fields.ts'
import { getApiVersion } from './registry/resource-type.ts'
import { formatTimestamp } from './request-context.ts'
import { normalizeObject } from './schema/decode.ts'
import { createInvalid } from './status-errors.ts'
import { validateImmutableFields } from './validation/immutable-fields.ts'
import { validateObjectMeta, validateObjectMetaUpdate } from './validation/metadata.ts'

/** Fills in defaults and brings the object into its stored form. */
export function applyDefaults({ type }: ResourceContext, object: Unstructured): Unstructured {
  type.defaults?.(object)
  return type.read ? object : normalizeObject(object)
}

/** @throws 422 when there are errors */
function assertValid({ type }: ResourceContext, name: string, errors: readonly FieldError[]): void {
  if (errors.length) throw createInvalid(type.kind, type.group, name, errors)
}

/** Adds the writer's managedFields entry. It has no fieldsV1 until the object is server-side applied. */
export function recordFieldManager(
  object: Unstructured,
  { type, now, info }: ResourceContext,
  { manager, managed }: WriteOptions,
  old?: Unstructured,
): Unstructured {
  if (managed) return { ...object, metadata: { ...object.metadata, managedFields: managed } }
  const subresource = info.subresource || undefined
  const others: Unstructured[] = (old?.metadata.managedFields ?? []).filter(
    (entry: Unstructured) => entry.manager !== manager || entry.subresource !== subresource,
  )
  const entry = {
    manager,
    operation: 'Update',
    apiVersion: getApiVersion(type),
    time: formatTimestamp(now),
    ...(subresource && { subresource }),
  }
  return {
    ...object,
    metadata: {
      ...object.metadata,
      managedFields: old && isApplied(old) ? updateManagedFields(object, old, entry) : [...others, entry],
    },
  }
}

/** @throws 422 if the new object is invalid */
export function validateNew(target: ResourceContext, object: Unstructured): void {
  const { type } = target
  assertValid(target, object.metadata.name ?? '', [
    ...validateObjectMeta(object.metadata, type.nameRule),
    ...(type.validate?.(object) ?? []),
    ...(type.validateCreate?.(object) ?? []),
  ])
}

/** @throws 422 if the change is forbidden or its result is invalid */
export function validateChange(target: ResourceContext, object: Unstructured, old: Unstructured): void {
  const { type, info } = target
  const metadata = validateObjectMetaUpdate(object.metadata, old.metadata)
  const kindErrors =
    info.subresource === 'status'
      ? (type.validateStatus?.(object, old) ?? type.validate?.(object) ?? [])
      : [
          ...(type.validate?.(object) ?? []),
          ...validateImmutableFields(type, object, old),
          ...(type.validateUpdate?.(object, old) ?? []),
        ]
  // Upstream checks these at least twice too.
  const illFormed = metadata.length ? [] : validateObjectMeta(object.metadata, type.nameRule)
  assertValid(target, object.metadata.name, [...metadata, ...illFormed, ...illFormed, ...kindErrors])
}

/** Copies server-managed fields from the stored object, regardless of what the client sent. */
export function keepSystemFields(
  { type, info }: ResourceContext,
  object: Unstructured,
  old: Unstructured,
): Unstructured {
  const { metadata } = object
  const before = old.metadata
  metadata.uid ??= before.uid
  metadata.creationTimestamp = before.creationTimestamp
  if (before.deletionTimestamp) metadata.deletionTimestamp = before.deletionTimestamp
  metadata.deletionGracePeriodSeconds ??= before.deletionGracePeriodSeconds
  metadata.generation = before.generation
  if (info.subresource === 'status') type.prepareForStatus?.(object, old)
  else type.prepareForUpdate?.(object, old)
  const next = type.read ? object : normalizeObject(object)
  if (
    type.getGenerationFields &&
    before.generation &&
    !info.subresource &&
    !isDeepEqual(type.getGenerationFields(next), type.getGenerationFields(old))
  ) {
    next.metadata.generation += 1
  }
  return next
}
