/**
 * Strategic merge patch: merges lists by the schema's merge key and applies `$` directives.
 * Models staging/src/k8s.io/apimachinery/pkg/util/strategicpatch/patch.go
 */
import type { FieldType, StructField } from '../schema/parse-struct-definition.ts'
import type { Unstructured } from '../status-errors.ts'
import { isObject } from '../../json.ts'
import { getStruct } from '../schema/struct-registry.ts'
import { createInternalError, throwNotModelled } from '../status-errors.ts'
import { formatGoValue } from './format-go-value.ts'

const orderPrefix = '$setElementOrder/'
const deletePrefix = '$deleteFromPrimitiveList/'

/** An item's identity: its merge key's value, or the item itself if there is no merge key. */
function getItemKey(item: unknown, mergeKey: string): unknown {
  return mergeKey ? (item as Unstructured)[mergeKey] : item
}

function findItemIndex(list: readonly unknown[], item: unknown, mergeKey: string): number {
  return list.findIndex(each => getItemKey(each, mergeKey) === getItemKey(item, mergeKey))
}

function sortByOrder(items: unknown[], order: readonly unknown[], mergeKey: string): unknown[] {
  return [...items].sort((a, b) => findItemIndex(order, a, mergeKey) - findItemIndex(order, b, mergeKey))
}

/** Orders patched items like the patch and the others like the server's list. Patched items win ties. */
function interleave(
  merged: unknown[],
  patchOrder: readonly unknown[],
  serverOrder: readonly unknown[],
  mergeKey: string,
): unknown[] {
  const isInPatch = (item: unknown) => findItemIndex(patchOrder, item, mergeKey) >= 0
  const right = sortByOrder(merged.filter(isInPatch), patchOrder, mergeKey)
  const left = sortByOrder(
    merged.filter(item => !isInPatch(item)),
    serverOrder,
    mergeKey,
  )
  const result: unknown[] = []
  while (left.length && right.length) {
    const [l, r] = [left[0], right[0]].map(item => findItemIndex(serverOrder, item, mergeKey)) as [number, number]
    result.push(l >= 0 && r >= 0 && l < r ? left.shift() : right.shift())
  }
  return [...result, ...left, ...right]
}

function mergeObjects(
  original: Unstructured[],
  patch: Unstructured[],
  mergeKey: string,
  itemType: FieldType,
): { merged: Unstructured[]; patchItems: Unstructured[] } {
  if (![...original, ...patch].every(isObject)) throwNotModelled('a list of other things than objects')
  const plain = patch.filter(item => !('$patch' in item))
  for (const item of plain) {
    if (!(mergeKey in item))
      throw createInternalError(`map: ${formatGoValue(item)} does not contain declared merge key: ${mergeKey}`)
  }
  if (new Set(patch.map(item => item[mergeKey])).size < patch.length)
    throwNotModelled('a patch that names an item twice')
  const directives = patch.filter(item => '$patch' in item)
  if (directives.some(({ $patch }) => $patch === 'replace')) return { merged: plain, patchItems: plain }
  let merged = [...original]
  for (const { $patch, ...item } of directives) {
    if ($patch !== 'delete' || !(mergeKey in item)) throwNotModelled(`the directive $patch: ${$patch}`)
    merged = merged.filter(each => each[mergeKey] !== item[mergeKey])
  }
  for (const item of plain) {
    const index = findItemIndex(merged, item, mergeKey)
    if (index < 0) merged.push(mergeValue({}, item, itemType, {}) as Unstructured)
    else merged[index] = mergeValue(merged[index]!, item, itemType, {}) as Unstructured
  }
  return { merged, patchItems: plain }
}

function mergeList(original: unknown[], patch: unknown[], field: StructField, order?: unknown[]): unknown[] {
  const { mergeKey = '', type } = field
  const itemType = (type as { of: FieldType }).of
  const { merged, patchItems } = mergeKey
    ? mergeObjects(original as Unstructured[], patch as Unstructured[], mergeKey, itemType)
    : { merged: [...new Set([...original, ...patch])], patchItems: patch }
  if (!order) return interleave(merged, patchItems, original, mergeKey)
  const positions = patchItems.map(item => findItemIndex(order, item, mergeKey))
  if (positions.some((position, index) => position < 0 || position < (positions[index - 1] ?? 0)))
    throwNotModelled('an element order that differs from the list')
  return interleave(merged, order, original, mergeKey)
}

/** Removes the fields that a `$retainKeys` directive doesn't list. */
function retain(original: Unstructured, keys: unknown, patch: Unstructured): Unstructured {
  if (
    !Array.isArray(keys) ||
    Object.keys(patch).some(key => !key.startsWith('$') && patch[key] !== null && !keys.includes(key))
  ) {
    throwNotModelled('a $retainKeys that its own patch breaks')
  }
  return Object.fromEntries(Object.entries(original).filter(([key]) => (keys as unknown[]).includes(key)))
}

function mergeField(
  target: Unstructured,
  key: string,
  patch: Unstructured,
  field: StructField | undefined,
  fieldType: FieldType | undefined,
): void {
  const value = patch[key]
  const order = patch[`${orderPrefix}${key}`]
  if (value === null) {
    delete target[key]
    return
  }
  const current = target[key]
  if (field && field.mergeKey !== undefined && (Array.isArray(value) || order)) {
    target[key] = mergeList(Array.isArray(current) ? current : [], value ?? [], field, order)
    return
  }
  target[key] =
    isObject(value) && fieldType && fieldType.is !== 'scalar'
      ? mergeValue(isObject(current) ? current : {}, value, fieldType, { retainKeys: field?.retainKeys ?? false })
      : Array.isArray(value) && value.some(item => isObject(item) && '$patch' in item)
        ? throwNotModelled("a directive in a list that isn't merged")
        : value
}

function mergeValue(original: Unstructured, patch: Unstructured, type: FieldType, { retainKeys = false }): unknown {
  const struct = type.is === 'struct' ? getStruct(type.of) : undefined
  const { $patch, $retainKeys, ...rest } = patch
  if ($patch === 'delete') return Object.keys(rest).length ? throwNotModelled('$patch: delete with more') : {}
  if ($patch !== undefined && $patch !== 'replace') throwNotModelled(`the directive $patch: ${$patch}`)
  if ($patch === 'replace') return rest
  // Volumes are the only list items that accept the directive.
  const retains = retainKeys || type.is !== 'struct' ? retainKeys : type.of === 'Volume'
  if ($retainKeys !== undefined && !retains) throwNotModelled('$retainKeys here')
  const target: Unstructured = { ...($retainKeys === undefined ? original : retain(original, $retainKeys, rest)) }
  const keys = new Set(
    Object.keys(rest).map(key => (key.startsWith(orderPrefix) ? key.slice(orderPrefix.length) : key)),
  )
  for (const key of keys) {
    if (key.startsWith(deletePrefix)) {
      const name = key.slice(deletePrefix.length)
      if (struct?.byName.get(name)?.mergeKey !== '' || name in rest) throwNotModelled(`the directive ${key}`)
      target[name] = (target[name] ?? []).filter((item: unknown) => !rest[key].includes(item))
      continue
    }
    const field = struct?.byName.get(key)
    mergeField(target, key, rest, field, field ? field.type : type.is === 'map' ? type.of : undefined)
  }
  return target
}

/**
 * Applies a strategic merge patch.
 * @throws 500 with upstream's message, or 501 if that message is unknown
 */
export function applyStrategicMergePatch(object: Unstructured, patch: Unstructured, kind: string): Unstructured {
  const { kind: ownKind, apiVersion, ...body } = object
  const { kind: patchKind = ownKind, apiVersion: patchVersion = apiVersion, ...rest } = patch
  return {
    kind: patchKind,
    apiVersion: patchVersion,
    ...(mergeValue(body, rest, { is: 'struct', of: kind }, {}) as Unstructured),
  }
}
