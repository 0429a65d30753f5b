/** JSON Merge Patch, as in `kubectl patch --type merge`: null removes a field, and arrays are replaced whole. */
import type { Unstructured } from '#cluster/apiserver'

export function isMap(value: unknown): value is Unstructured {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** Returns undefined if the objects are equal. */
export function createMergePatch(before: Unstructured, after: Unstructured): Unstructured | undefined {
  const fields = [...new Set([...Object.keys(before), ...Object.keys(after)])].flatMap((key): [string, unknown][] => {
    if (JSON.stringify(before[key]) === JSON.stringify(after[key])) return []
    if (isMap(before[key]) && isMap(after[key])) {
      const inner = createMergePatch(before[key], after[key])
      return inner ? [[key, inner]] : []
    }
    return [[key, after[key] ?? null]]
  })
  return fields.length ? Object.fromEntries(fields) : undefined
}

export function applyMergePatch(before: Unstructured, patch: Unstructured): Unstructured {
  const result = { ...before }
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) delete result[key]
    else result[key] = isMap(value) ? applyMergePatch(isMap(result[key]) ? result[key] : {}, value) : value
  }
  return result
}
