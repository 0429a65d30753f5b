/** Compares two versions of an object, as in `spec.nodeName: node-2`. */
import type { Unstructured } from '#cluster/apiserver'
import type { Condition } from '#cluster/objects'
import { isDeepEqual, isObject } from '#cluster/json'

export interface ChangedField {
  path: string
  isRemoved: boolean
  /** In YAML's flow style. Missing for a timestamp and for a Secret's fields. */
  value?: string
  /** Replaces the value of a list whose items have no names. */
  itemCount?: number
}

/** What changes along with other fields. */
const RE_BOOKKEEPING = /^metadata\.(?:resourceVersion|generation|managedFields)$|\.lastTransitionTime$|\/last-/
const RE_CONTAINER_STATUSES = /^status\.(?:initC|c)ontainerStatuses$/
const RE_TIMESTAMP = /^\d{4}-\d\d-\d\dT[\d:.]+Z$/
/** An annotation can hold a copy of the data. */
const RE_SECRET_FIELD = /^(?!metadata\.labels\b)/
/** Its whole path leaves no room for the object. */
const WAITING_REASON = 'state.waiting.reason'
const RE_DOMAIN = /^[\w.-]+(?=\/)/
const MAX_VALUE_LENGTH = 48

/** The fields that say most come first. Only those of the first rank that has changed are listed. */
const RANKS = [
  /^metadata\.deletionTimestamp$/,
  /^(?!…|status\b|metadata\.annotations\b)/,
  /^…state\.waiting\.reason$/,
  /^status\.phase$/,
  /^status\.(?:readyReplicas|succeeded|failed|conditions\[(?:Ready|Complete|Failed)\])$/,
  /^status\.(?!observedGeneration)\w+$/,
  /^status\b(?!\.observedGeneration)/,
  /^(?:metadata|status)\b/,
]

function formatValue(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatValue).join(', ')}]`
  if (!isObject(value)) return value === '' ? '""' : String(value).replaceAll('\n', '\\n')

  const entries = Object.entries(value).map(([name, item]) => `${name}: ${formatValue(item)}`)
  return `{${entries.join(', ')}}`
}

function describeField(path: string, value: unknown): ChangedField {
  if (value === undefined || value === null) return { path, isRemoved: true }

  const text = formatValue(value)
  const shortText = text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH - 1)}…` : text
  return { path, isRemoved: false, value: RE_TIMESTAMP.test(text) ? undefined : shortText }
}

/** A list of objects is too long to read, so it has only their names, or else its length. */
function describeList(path: string, items: Unstructured[]): ChangedField {
  const names = items.map(({ name, key }) => name ?? key)
  if (names.some(name => typeof name !== 'string')) return { path, isRemoved: false, itemCount: items.length }

  const shortNames = names.map(name => name.replace(RE_DOMAIN, '…'))
  return describeField(path, shortNames)
}

/** Conditions are identified by their type, and only their status counts. */
function compareConditions(before: Condition[], after: Condition[]): ChangedField[] {
  return after
    .filter(({ type, status }) => before.find(condition => condition.type === type)?.status !== status)
    .map(({ type, status }) => describeField(`status.conditions[${type}]`, status))
}

function compareValues(before: any, after: any, path: string): ChangedField[] {
  if (RE_BOOKKEEPING.test(path) || isDeepEqual(before, after)) return []
  // It only moves with the grace period.
  if (path === 'metadata.deletionTimestamp' && before) return []
  // The phase says more than that a container has stopped waiting.
  if (path.endsWith(WAITING_REASON)) return after ? [describeField(`…${WAITING_REASON}`, after)] : []
  if (RE_CONTAINER_STATUSES.test(path)) before ??= after.map(() => ({}))
  if (path === 'status.conditions') return compareConditions([before ?? []].flat(), [after ?? []].flat())

  if (Array.isArray(before) && Array.isArray(after) && before.length === after.length)
    return after.flatMap((item, index) => compareValues(before[index], item, `${path}[${index}]`))

  if (Array.isArray(after) && after.every(isObject)) return [describeList(path, after)]
  if (!isObject(before ?? {}) || !isObject(after ?? {})) return [describeField(path, after)]

  const names = new Set([...Object.keys(after ?? {}), ...Object.keys(before ?? {})])
  return [...names].flatMap(name => compareValues(before?.[name], after?.[name], path ? `${path}.${name}` : name))
}

/** Returns the main fields that differ: a change of `spec` leaves out the status that follows from it. */
export function listChangedFields(before: Unstructured, after: Unstructured): ChangedField[] {
  const fields = compareValues(before, after, '')
  const rank = RANKS.find(pattern => fields.some(({ path }) => pattern.test(path)))
  const isSecret = ({ path }: ChangedField) => after.kind === 'Secret' && RE_SECRET_FIELD.test(path)

  return fields
    .filter(({ path }) => rank!.test(path))
    .map(field => (isSecret(field) ? { ...field, value: undefined } : field))
}
