/** JSON Merge Patch, as in `kubectl patch --type merge`: null removes a field, and arrays are replaced whole. */
import type { Unstructured } from '#cluster/apiserver'
import { isDeepEqual, isObject } from '#cluster/json'

/** Returns undefined if the objects are equal. */
export function createMergePatch(before: Unstructured, after: Unstructured): Unstructured | undefined {
  const fields = [...new Set([...Object.keys(before), ...Object.keys(after)])].flatMap((key): [string, unknown][] => {
    if (isDeepEqual(before[key], after[key])) return []
    if (isObject(before[key]) && isObject(after[key])) {
      const inner = createMergePatch(before[key], after[key])
      return inner ? [[key, inner]] : []
    }
    return [[key, after[key] ?? null]]
  })
  return fields.length ? Object.fromEntries(fields) : undefined
}
