/**
 * Field sets and paths, as `metadata.managedFields` stores them for server-side apply.
 * Models sigs.k8s.io/structured-merge-diff/v6/fieldpath (serialize.go) and
 * staging/src/k8s.io/apimachinery/pkg/util/managedfields
 */
import type { FieldType, StructField } from '../schema/parse-struct-definition.ts'
import type { Unstructured } from '../status-errors.ts'
import { isDeepEqual, isObject } from '../../json.ts'
import { getStruct } from '../schema/struct-registry.ts'

/**
 * The fieldsV1 format: `f:NAME` is a field, `k:{"name":"web"}` a keyed list item, `v:"x"` a set item and `.` the item
 * itself.
 */
export interface FieldSet {
  [step: string]: FieldSet
}

function collectValueFields(value: unknown, type: FieldType, mergeKey?: string): FieldSet {
  if (type.is === 'struct' && isObject(value)) return collectStructFields(value, type.of)
  if (type.is === 'map' && isObject(value))
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [`f:${key}`, collectValueFields(item, type.of)]),
    )
  if (type.is === 'list' && Array.isArray(value) && mergeKey !== undefined) {
    return Object.fromEntries(
      value.map((item): [string, FieldSet] =>
        mergeKey && isObject(item)
          ? [`k:${JSON.stringify({ [mergeKey]: item[mergeKey] })}`, { '.': {}, ...collectValueFields(item, type.of) }]
          : [`v:${JSON.stringify(item)}`, {}],
      ),
    )
  }
  return {}
}

function collectStructFields(value: Unstructured, struct: string): FieldSet {
  const { byName } = getStruct(struct)
  return Object.fromEntries(
    Object.entries(value).flatMap(([name, item]): [string, FieldSet][] => {
      const field: StructField | undefined = byName.get(name)
      return field ? [[`f:${name}`, collectValueFields(item, field.type, field.mergeKey)]] : []
    }),
  )
}

/** Returns the fields that an object sets, except server-managed metadata. */
export function getFieldSet(
  { apiVersion: _, kind, metadata = {}, ...rest }: Unstructured,
  withStatus = false,
): FieldSet {
  const { labels, annotations, finalizers, ownerReferences } = metadata
  const ownableMetadata = Object.fromEntries(
    Object.entries({ labels, annotations, finalizers, ownerReferences }).filter(([, value]) => value !== undefined),
  )
  const { status, ...plain } = rest
  return collectStructFields(
    {
      ...(Object.keys(ownableMetadata).length && { metadata: ownableMetadata }),
      ...plain,
      ...(withStatus && status && { status }),
    },
    kind,
  )
}

/** A sequence of fieldsV1 steps. */
export type FieldPath = readonly string[]

export function getLeafPaths(fields: FieldSet, prefix: FieldPath = []): FieldPath[] {
  const steps = Object.entries(fields)
  return steps.length
    ? steps.flatMap(([step, rest]) => getLeafPaths(rest, [...prefix, step]))
    : prefix.length
      ? [prefix]
      : []
}

export function buildFieldSet(paths: readonly FieldPath[]): FieldSet {
  const fields: FieldSet = {}
  for (const path of paths) {
    let node = fields
    for (const step of path) node = node[step] ??= {}
  }
  return fields
}

const getPathKey = (path: FieldPath) => path.join('\n')

export function subtractPaths(paths: readonly FieldPath[], others: readonly FieldPath[]): FieldPath[] {
  const known = new Set(others.map(getPathKey))
  return paths.filter(path => !known.has(getPathKey(path)))
}

function findItemIndex(list: readonly unknown[], step: string): number {
  const key = JSON.parse(step.slice(2))
  return list.findIndex(item =>
    step.startsWith('v:')
      ? isDeepEqual(item, key)
      : isObject(item) && Object.entries(key).every(([key, value]) => item[key] === value),
  )
}

/** Returns undefined if the path doesn't exist. */
export function getValueAtPath(object: unknown, path: FieldPath): unknown {
  return path.reduce<unknown>((value, step) => {
    if (step === '.') return value === undefined ? undefined : true
    if (step.startsWith('f:')) return isObject(value) ? value[step.slice(2)] : undefined
    return Array.isArray(value) ? value[findItemIndex(value, step)] : undefined
  }, object)
}

/** Removes the value at a path in place. An item's key field is only removed together with the item. */
export function removeAtPath(object: Unstructured, path: FieldPath): void {
  const last = path.at(-1)!
  const whole = last === '.' ? path.slice(0, -1) : path
  const parent = getValueAtPath(object, whole.slice(0, -1))
  const step = whole.at(-1)!
  if (step.startsWith('f:') && isObject(parent)) {
    const item = whole.at(-2)
    if (!item?.startsWith('k:') || !(step.slice(2) in JSON.parse(item.slice(2)))) delete parent[step.slice(2)]
  } else if (Array.isArray(parent) && findItemIndex(parent, step) >= 0) {
    parent.splice(findItemIndex(parent, step), 1)
  }
}

/** Formats a path for error messages: `.spec.containers[name="web"].image`. */
export function formatFieldPath(path: FieldPath): string {
  return path
    .map(step => {
      if (step.startsWith('f:')) return `.${step.slice(2)}`
      if (step === '.') return ''
      if (step.startsWith('v:')) return `[=${step.slice(2)}]`
      const keys = Object.entries(JSON.parse(step.slice(2))).map(([key, value]) => `${key}=${JSON.stringify(value)}`)
      return `[${keys.join(',')}]`
    })
    .join('')
}
