/** Reduces request and response bodies as a log is read, so that memory holds only what a recording needs. */
import type { Unstructured } from '#cluster/apiserver'
import { isObject } from '#cluster/json'
import { RECORDED_FIELD_NAMES } from './field-allowlist.ts'

/** The recorded fields, and those needed to order and apply requests. Matched by name, so that it works on patches. */
const FIELD_NAMES: ReadonlySet<string> = new Set([
  ...RECORDED_FIELD_NAMES,
  '$patch',
  'deleteOptions',
  'deletionGracePeriodSeconds',
  'deprecatedSource',
  'dryRun',
  'finalizers',
  'generateName',
  'gracePeriodSeconds',
  'items',
  'lastTransitionTime',
  'note',
  'propagationPolicy',
  'regarding',
  'reportingController',
  'resourceVersion',
  'target',
])

/** Deeper than any recorded field. */
const MAX_DEPTH = 12

/** A strategic merge directive such as `$setElementOrder/conditions` is kept with its field. */
const isNeeded = (key: string) => FIELD_NAMES.has(key.startsWith('$') ? key.slice(key.indexOf('/') + 1) : key)

function pruneValue(value: unknown, depth = 0): unknown {
  if (typeof value !== 'object' || value === null) return value
  if (depth > MAX_DEPTH) return undefined
  if (Array.isArray(value)) return value.map(item => pruneValue(item, depth + 1))
  const result: Unstructured = {}
  for (const key of Object.keys(value)) {
    if (isNeeded(key)) result[key] = pruneValue((value as Unstructured)[key], depth + 1)
  }
  return result
}

function isNeededOperation({ op, path }: Unstructured): boolean {
  const keys = String(path).split('/').slice(1)
  // The request succeeded, so its tests passed.
  return op !== 'test' && keys.every(key => /^(?:\d+|-)$/.test(key) || isNeeded(key.replaceAll('~1', '/')))
}

/** Returns the needed part of an object or a JSON patch, or undefined if the body wasn't logged. */
export function pruneBody(body: unknown): Unstructured | undefined {
  if (!Array.isArray(body)) return isObject(body) ? (pruneValue(body) as Unstructured) : undefined
  return body
    .filter(isObject)
    .filter(isNeededOperation)
    .map(({ op, path, from, value }) => ({ op, path, ...(from && { from }), value: pruneValue(value) }))
}
