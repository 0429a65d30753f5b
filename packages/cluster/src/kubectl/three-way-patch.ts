/**
 * The patch for `kubectl apply`: the differences between the live object and the manifest, plus deletions of what only
 * the previous manifest had. Fields set by others are preserved.
 * Models staging/src/k8s.io/apimachinery/pkg/util/strategicpatch/patch.go (CreateThreeWayMergePatch)
 */
import type { FieldType, StructField } from '../apiserver/schema/parse-struct-definition.ts'
import type { Unstructured } from '../apiserver/status-errors.ts'
import type { DiscoveredResource } from './resolve-resources.ts'
import { getStruct, hasStruct } from '../apiserver/schema/struct-registry.ts'
import { isDeepEqual, isObject } from '../json.ts'

/** Which differences to include: additions and changes, or deletions. */
type DiffMode = 'changes' | 'deletions'

/** Diffs a list with a merge key. Returns the changed items with their keys, and the desired order. */
function diffItems(
  key: string,
  from: Unstructured[],
  to: Unstructured[],
  mergeKey: string,
  type: FieldType,
  mode: DiffMode,
): Unstructured {
  const findByKey = (list: Unstructured[], item: Unstructured) => list.find(each => each[mergeKey] === item[mergeKey])
  const changes = to.flatMap(item => {
    const old = findByKey(from, item)
    if (!old) return mode === 'changes' ? [item] : []
    const diff = diffObjects(old, item, type, mode)
    return Object.keys(diff).length ? [{ ...diff, [mergeKey]: item[mergeKey] }] : []
  })
  const removed =
    mode === 'deletions'
      ? from.filter(item => !findByKey(to, item)).map(item => ({ $patch: 'delete', [mergeKey]: item[mergeKey] }))
      : []
  const getSharedKeys = (list: Unstructured[], other: Unstructured[]) =>
    list.filter(item => findByKey(other, item)).map(item => item[mergeKey])
  const items = [...changes, ...removed]
  if (!items.length && (mode === 'deletions' || isDeepEqual(getSharedKeys(from, to), getSharedKeys(to, from))))
    return {}
  return {
    [`$setElementOrder/${key}`]: to.map(item => ({ [mergeKey]: item[mergeKey] })),
    ...(items.length && { [key]: items }),
  }
}

/** Diffs a list of primitives that merges as a set. */
function diffPrimitiveLists(key: string, from: unknown[], to: unknown[], mode: DiffMode): Unstructured {
  const added = mode === 'changes' ? to.filter(item => !from.includes(item)) : []
  const removed = mode === 'deletions' ? from.filter(item => !to.includes(item)) : []
  if (!added.length && !removed.length) return {}
  return {
    [`$setElementOrder/${key}`]: to,
    ...(added.length && { [key]: added }),
    ...(removed.length && { [`$deleteFromPrimitiveList/${key}`]: removed }),
  }
}

function diffField(
  key: string,
  from: unknown,
  to: unknown,
  field: StructField | undefined,
  type: FieldType | undefined,
  mode: DiffMode,
): Unstructured {
  if (isObject(from) && isObject(to)) {
    const diff = diffObjects(from, to, type, mode)
    if (!Object.keys(diff).length) return {}
    return { [key]: field?.retainKeys ? { $retainKeys: Object.keys(to).sort(), ...diff } : diff }
  }
  if (Array.isArray(from) && Array.isArray(to) && field?.mergeKey !== undefined) {
    return field.mergeKey
      ? diffItems(key, from, to, field.mergeKey, (field.type as { of: FieldType }).of, mode)
      : diffPrimitiveLists(key, from, to, mode)
  }
  return mode === 'changes' && !isDeepEqual(from, to) ? { [key]: to } : {}
}

function diffObjects(from: Unstructured, to: Unstructured, type: FieldType | undefined, mode: DiffMode): Unstructured {
  const struct = type?.is === 'struct' ? getStruct(type.of) : undefined
  const patch: Unstructured = {}
  for (const key of Object.keys(to)) {
    const field = struct?.byName.get(key)
    if (!(key in from)) {
      Object.assign(patch, mode === 'changes' && { [key]: to[key] })
    } else {
      Object.assign(
        patch,
        diffField(key, from[key], to[key], field, field?.type ?? (type?.is === 'map' ? type.of : undefined), mode),
      )
    }
  }
  for (const key of mode === 'deletions' ? Object.keys(from).filter(each => !(each in to)) : []) patch[key] = null
  return patch
}

/** Merges two patches. List items are matched by the key in `$setElementOrder`. */
function mergePatches(one: Unstructured, other: Unstructured): Unstructured {
  const merged: Unstructured = { ...one }
  for (const [key, value] of Object.entries(other)) {
    const present = merged[key]
    const order: Unstructured[] | undefined = other[`$setElementOrder/${key}`]
    if (isObject(present) && isObject(value)) merged[key] = mergePatches(present, value)
    else if (Array.isArray(present) && Array.isArray(value) && order && !key.startsWith('$'))
      merged[key] = mergeItems(present, value, isObject(order[0]) ? Object.keys(order[0])[0]! : '')
    else merged[key] = value
  }
  return merged
}

function mergeItems(one: unknown[], other: unknown[], mergeKey: string): unknown[] {
  if (!mergeKey) return [...new Set([...one, ...other])]
  const findByKey = (list: unknown[], item: unknown) =>
    (list as Unstructured[]).find(each => each[mergeKey] === (item as Unstructured)[mergeKey])
  const changed = (other as Unstructured[]).map(item =>
    findByKey(one, item) ? mergePatches(findByKey(one, item)!, item) : item,
  )
  return [...changed, ...one.filter(item => !findByKey(other, item))]
}

/** kubectl knows the merge strategies only of built-in kinds. A custom resource can have the name of one. */
function hasMergeStrategy({ group, kind }: DiscoveredResource): boolean {
  return hasStruct(kind) && (!group.includes('.') || group.endsWith('.k8s.io'))
}

export function getPatchType(resource: DiscoveredResource): string {
  return hasMergeStrategy(resource) ? 'application/strategic-merge-patch+json' : 'application/merge-patch+json'
}

/** @returns an empty object if nothing needs to change */
export function createThreeWayPatch(
  last: Unstructured,
  modified: Unstructured,
  current: Unstructured,
  resource: DiscoveredResource,
): Unstructured {
  const type: FieldType | undefined = hasMergeStrategy(resource) ? { is: 'struct', of: resource.kind } : undefined
  return mergePatches(diffObjects(last, modified, type, 'deletions'), diffObjects(current, modified, type, 'changes'))
}
