/**
 * Plain data, as JSON has it: copied and compared.
 * Both are on the way of every write, and much faster than by way of a text.
 */

/** A copy that shares nothing with the original. */
export function copy<T>(value: T): T {
  if (typeof value !== 'object' || value === null)
    return value
  if (Array.isArray(value))
    return value.map(copy) as T
  const made: Record<string, unknown> = {}
  for (const key in value)
    made[key] = copy(value[key])
  return made as T
}

/** Whether two values say the same; the order of keys doesn't count, and a key without value is none. */
export function same(a: unknown, b: unknown): boolean {
  if (a === b)
    return true
  if (
    typeof a !== 'object'
    || typeof b !== 'object'
    || a === null
    || b === null
    || Array.isArray(a) !== Array.isArray(b)
  ) {
    return false
  }
  if (Array.isArray(a))
    return a.length === (b as unknown[]).length && a.every((each, index) => same(each, (b as unknown[])[index]))
  const [left, right] = [a, b] as Record<string, unknown>[]
  for (const key in left) {
    if (!same(left[key], right![key]))
      return false
  }
  for (const key in right) {
    if (right[key] !== undefined && left![key] === undefined)
      return false
  }
  return true
}
