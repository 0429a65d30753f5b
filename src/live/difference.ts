/**
 * Plain JSON told by how it differs from other JSON, which is short where the two are alike:
 * - a text, a number, a boolean, null: itself
 * - `{ name: … }`: what differs of an object or a list, by name or place.
 *   Something new is told by how it differs from the one before it in
 *   the order of names, if that is of its kind
 * - `[]`: it is gone; `[value]`: another value altogether
 */
export type Difference = string | number | boolean | null | [] | [unknown] | { [name: string]: Difference }

type Group = Readonly<Record<string, unknown>>

const isGroup = (value: unknown): value is Group => typeof value === 'object' && value !== null

/** What makes `after` of `before`; undefined where they are equal. Both are JSON without undefined. */
export function differenceOf(before: unknown, after: unknown): Difference | undefined {
  if (!isGroup(after))
    return Object.is(before, after) ? undefined : after as string
  if (!isGroup(before) || Array.isArray(before) !== Array.isArray(after))
    return [after]
  const news: Record<string, Difference> = {}
  let last: unknown
  for (const name of Object.keys(after).sort()) {
    const isNew = !Object.hasOwn(before, name)
    const difference = differenceOf(isNew ? last : before[name], after[name])
    if (difference !== undefined || isNew)
      news[name] = difference ?? (isGroup(after[name]) ? {} : after[name] as string)
    last = after[name]
  }
  for (const name of Object.keys(before).filter(name => !Object.hasOwn(after, name)))
    news[name] = []
  return Object.keys(news).length ? news : undefined
}

/**
 * What a difference makes of `before`. Neither is changed; the result may share parts of both.
 * The order of names may be another.
 */
export function apply(before: unknown, difference: Difference | undefined): unknown {
  if (difference === undefined)
    return before
  if (!isGroup(difference))
    return difference
  if (Array.isArray(difference))
    return difference[0]
  const old = isGroup(before) ? before : {}
  const isGone = (name: string) => Array.isArray(difference[name]) && !difference[name].length
  const names = [...new Set([...Object.keys(old), ...Object.keys(difference)])].filter(name => !isGone(name))
  const made = new Map<string, unknown>()
  let last: unknown
  for (const name of [...names].sort()) {
    last = apply(Object.hasOwn(old, name) ? old[name] : last, difference[name])
    made.set(name, last)
  }
  return Array.isArray(before)
    ? names.map(name => made.get(name))
    : Object.fromEntries(names.map(name => [name, made.get(name)]))
}
