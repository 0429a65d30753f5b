/**
 * A compact diff between two JSON values:
 * - string, number, boolean or null: the new value
 * - `{ key: … }`: changes to an object or array, by key or index. A new entry is diffed against the preceding one in
 * key order, if both have the same type
 * - `[]`: removed
 * - `[value]`: replaced entirely
 */
export type JsonDiff = string | number | boolean | null | [] | [unknown] | { [name: string]: JsonDiff }

type Container = Readonly<Record<string, unknown>>

const isContainer = (value: unknown): value is Container => typeof value === 'object' && value !== null

/** Returns the diff from `before` to `after`, or undefined if they are equal. Neither may contain undefined. */
export function createJsonDiff(before: unknown, after: unknown): JsonDiff | undefined {
  if (!isContainer(after)) return Object.is(before, after) ? undefined : (after as string)
  if (!isContainer(before) || Array.isArray(before) !== Array.isArray(after)) return [after]
  const changes: Record<string, JsonDiff> = {}
  let previous: unknown
  for (const name of Object.keys(after).sort()) {
    const isNew = !Object.hasOwn(before, name)
    const diff = createJsonDiff(isNew ? previous : before[name], after[name])
    if (diff !== undefined || isNew) changes[name] = diff ?? (isContainer(after[name]) ? {} : (after[name] as string))
    previous = after[name]
  }
  for (const name of Object.keys(before).filter(name => !Object.hasOwn(after, name))) changes[name] = []
  return Object.keys(changes).length ? changes : undefined
}

/**
 * Applies a diff without mutating either argument. The result may share parts of both, and its key order may differ.
 */
export function applyJsonDiff(before: unknown, diff: JsonDiff | undefined): unknown {
  if (diff === undefined) return before
  if (!isContainer(diff)) return diff
  if (Array.isArray(diff)) return diff[0]
  const old = isContainer(before) ? before : {}
  const isRemoved = (name: string) => Array.isArray(diff[name]) && !diff[name].length
  const names = [...new Set([...Object.keys(old), ...Object.keys(diff)])].filter(name => !isRemoved(name))
  const result = new Map<string, unknown>()
  let previous: unknown
  for (const name of [...names].sort()) {
    previous = applyJsonDiff(Object.hasOwn(old, name) ? old[name] : previous, diff[name])
    result.set(name, previous)
  }
  return Array.isArray(before)
    ? names.map(name => result.get(name))
    : Object.fromEntries(names.map(name => [name, result.get(name)]))
}
