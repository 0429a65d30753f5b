/**
 * Whose fields are whose, as `metadata.managedFields` tells it: what server-side apply needs.
 *
 * Models sigs.k8s.io/structured-merge-diff/v6/fieldpath (serialize.go) and
 * staging/src/k8s.io/apimachinery/pkg/util/managedfields
 */
import type { Field, FieldType } from '../schema/language.ts'
import type { Doc } from '../status.ts'
import { same } from '../plain-data.ts'
import { structNamed } from '../schema/structs.ts'

/**
 * As fieldsV1 has it:
 * `f:NAME` a field, `k:{"name":"web"}` an item by its key, `v:"x"` an item of a set, `.` the item itself.
 */
export interface Fields { [step: string]: Fields }

export function isObject(value: unknown): value is Doc {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

function fieldsOfValue(value: unknown, type: FieldType, mergeKey?: string): Fields {
  if (type.is === 'struct' && isObject(value))
    return fieldsOfStruct(value, type.of)
  if (type.is === 'map' && isObject(value))
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [`f:${key}`, fieldsOfValue(item, type.of)]))
  if (type.is === 'list' && Array.isArray(value) && mergeKey !== undefined) {
    return Object.fromEntries(value.map((item): [string, Fields] => mergeKey && isObject(item)
      ? [`k:${JSON.stringify({ [mergeKey]: item[mergeKey] })}`, { '.': {}, ...fieldsOfValue(item, type.of) }]
      : [`v:${JSON.stringify(item)}`, {}]))
  }
  return {}
}

function fieldsOfStruct(value: Doc, struct: string): Fields {
  const { byName } = structNamed(struct)
  return Object.fromEntries(Object.entries(value).flatMap(([name, item]): [string, Fields][] => {
    const field: Field | undefined = byName.get(name)
    return field ? [[`f:${name}`, fieldsOfValue(item, field.type, field.mergeKey)]] : []
  }))
}

/** The fields that an object sets; what the server keeps is nobody's. */
export function fieldsOf({ apiVersion: _, kind, metadata = {}, ...rest }: Doc, withStatus = false): Fields {
  const { labels, annotations, finalizers, ownerReferences } = metadata
  const own = Object.fromEntries(
    Object.entries({ labels, annotations, finalizers, ownerReferences }).filter(([, value]) => value !== undefined),
  )
  const { status, ...plain } = rest
  return fieldsOfStruct(
    { ...(Object.keys(own).length && { metadata: own }), ...plain, ...(withStatus && status && { status }) },
    kind,
  )
}

/** A way through an object, step by step. */
export type Path = readonly string[]

/** The ends of all ways. */
export function pathsOf(fields: Fields, before: Path = []): Path[] {
  const steps = Object.entries(fields)
  return steps.length
    ? steps.flatMap(([step, rest]) => pathsOf(rest, [...before, step]))
    : before.length
      ? [before]
      : []
}

export function fromPaths(paths: readonly Path[]): Fields {
  const fields: Fields = {}
  for (const path of paths) {
    let place = fields
    for (const step of path)
      place = place[step] ??= {}
  }
  return fields
}

const textOf = (path: Path) => path.join('\n')

/** The paths of one list that aren't in another. */
export function without(paths: readonly Path[], others: readonly Path[]): Path[] {
  const known = new Set(others.map(textOf))
  return paths.filter(path => !known.has(textOf(path)))
}

function indexOf(list: readonly unknown[], step: string): number {
  const wanted = JSON.parse(step.slice(2))
  return list.findIndex(item =>
    step.startsWith('v:')
      ? same(item, wanted)
      : isObject(item) && Object.entries(wanted).every(([key, value]) => item[key] === value))
}

/** What stands at the end of a path; undefined: nothing. */
export function valueAt(object: unknown, path: Path): unknown {
  return path.reduce<unknown>((value, step) => {
    if (step === '.')
      return value === undefined ? undefined : true
    if (step.startsWith('f:'))
      return isObject(value) ? value[step.slice(2)] : undefined
    return Array.isArray(value) ? value[indexOf(value, step)] : undefined
  }, object)
}

/** Takes out what stands at the end of a path, in place. The key of an item goes with the item. */
export function removeAt(object: Doc, path: Path): void {
  const last = path.at(-1)!
  const whole = last === '.' ? path.slice(0, -1) : path
  const holder = valueAt(object, whole.slice(0, -1))
  const step = whole.at(-1)!
  if (step.startsWith('f:') && isObject(holder)) {
    const item = whole.at(-2)
    if (!item?.startsWith('k:') || !(step.slice(2) in JSON.parse(item.slice(2))))
      delete holder[step.slice(2)]
  }
  else if (Array.isArray(holder) && indexOf(holder, step) >= 0) {
    holder.splice(indexOf(holder, step), 1)
  }
}

/** A path as errors tell it: `.spec.containers[name="web"].image`. */
export function pathText(path: Path): string {
  return path.map((step) => {
    if (step.startsWith('f:'))
      return `.${step.slice(2)}`
    return step === '.'
      ? ''
      : step.startsWith('v:')
        ? `[=${step.slice(2)}]`
        : `[${Object.entries(JSON.parse(step.slice(2)))
          .map(([key, value]) => `${key}=${JSON.stringify(value)}`)
          .join(',')}]`
  }).join('')
}
