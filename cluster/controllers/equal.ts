/**
 * Whether two plain JSON values say the same, whatever the order of their keys; an undefined field is an absent one.
 */
export function isEqual(a: unknown, b: unknown): boolean {
  if (a === b)
    return true
  if (typeof a !== 'object' || typeof b !== 'object' || !a || !b || Array.isArray(a) !== Array.isArray(b))
    return false
  const [one, other] = [a, b] as Record<string, unknown>[]
  return Object.keys(one!).every(key => isEqual(one![key], other![key]))
    && Object.keys(other!).every(key => other![key] === undefined || one![key] !== undefined)
}
