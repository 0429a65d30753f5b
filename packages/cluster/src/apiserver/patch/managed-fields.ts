/** Maintains `metadata.managedFields`. Ownership is tracked per field after an object's first apply. */
import type { Unstructured } from '../status-errors.ts'
import type { FieldPath, FieldSet } from './field-set.ts'
import { isDeepEqual } from '../../json.ts'
import {
  buildFieldSet,
  formatFieldPath,
  getFieldSet,
  getLeafPaths,
  getValueAtPath,
  subtractPaths,
} from './field-set.ts'

/** An entry of managedFields, and its fields as paths. */
export interface FieldManager {
  entry: Unstructured
  paths: FieldPath[]
}

const decodeManager = (entry: Unstructured): FieldManager => ({
  entry,
  paths: getLeafPaths((entry.fieldsV1 ?? {}) as FieldSet),
})
export function encodeManager({ entry, paths }: FieldManager): Unstructured {
  return {
    ...entry,
    fieldsType: 'FieldsV1',
    fieldsV1: buildFieldSet(paths),
  }
}

export function isValidManagedFields(entries: unknown): entries is Unstructured[] {
  try {
    return (
      Array.isArray(entries) &&
      entries.every(
        entry =>
          typeof entry.manager === 'string' &&
          decodeManager(entry).paths.every(path => typeof formatFieldPath(path) === 'string'),
      )
    )
  } catch {
    return false
  }
}

/** Whether the object has been server-side applied. */
export function isApplied({ metadata }: Unstructured) {
  return metadata.managedFields?.some((entry: Unstructured) => entry.operation === 'Apply') ?? false
}

/** Before the first apply, the creator owns all fields. */
export function getFieldManagers(old: Unstructured): FieldManager[] {
  const managers: FieldManager[] = (old.metadata.managedFields ?? []).map(decodeManager)
  const creator = managers.find(({ entry }) => !entry.subresource)
  if (!isApplied(old) && creator) creator.paths = getLeafPaths(getFieldSet(old))
  return managers
}

/** Returns managedFields after an update: the writer takes over the fields it changed. */
export function updateManagedFields(object: Unstructured, old: Unstructured, entry: Unstructured): Unstructured[] {
  const changed = getLeafPaths(getFieldSet(object)).filter(
    path => !isDeepEqual(getValueAtPath(object, path), getValueAtPath(old, path)),
  )
  const isSameManager = (each: Unstructured) =>
    each.manager === entry.manager && each.operation === 'Update' && each.subresource === entry.subresource
  const managers = getFieldManagers(old).map(({ entry: each, paths }) => ({
    entry: each,
    paths: subtractPaths(paths, changed).filter(path => getValueAtPath(object, path) !== undefined),
  }))
  const current = managers.find(each => isSameManager(each.entry))
  const others = managers.filter(each => each !== current && (each.paths.length || each.entry.subresource))
  if (!changed.length && !entry.subresource) return managers.map(encodeManager)
  return [...others, { entry, paths: [...(current?.paths ?? []), ...changed] }].map(encodeManager)
}
