/** Helpers for JSON values. Cloning and comparing run on every write, and are much faster than serializing. */

export function isObject(value: unknown): value is Record<string, any> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

export function cloneJson<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(cloneJson) as T
  const clone: Record<string, unknown> = {}
  for (const key in value) clone[key] = cloneJson(value[key])
  return clone as T
}

/** Ignores key order, and treats undefined values as missing. */
export function isDeepEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (
    typeof a !== 'object' ||
    typeof b !== 'object' ||
    a === null ||
    b === null ||
    Array.isArray(a) !== Array.isArray(b)
  ) {
    return false
  }
  if (Array.isArray(a))
    return a.length === (b as unknown[]).length && a.every((each, index) => isDeepEqual(each, (b as unknown[])[index]))
  const [left, right] = [a, b] as Record<string, unknown>[]
  for (const key in left) {
    if (!isDeepEqual(left[key], right![key])) return false
  }
  for (const key in right) {
    if (right[key] !== undefined && left![key] === undefined) return false
  }
  return true
}

/** JSON Merge Patch, as in `kubectl patch --type merge`: `null` deletes, objects merge, all else replaces. */
export function applyMergePatch(object: unknown, patch: unknown): unknown {
  if (!isObject(patch)) return patch
  const result = isObject(object) ? { ...object } : {}
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) delete result[key]
    else result[key] = applyMergePatch(result[key], value)
  }
  return result
}
