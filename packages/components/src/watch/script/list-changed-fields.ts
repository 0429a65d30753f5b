/** Compares two versions of an object, field by field. */
import type { Unstructured } from '#cluster/apiserver'
import type { Condition } from '#cluster/objects'
import { isDeepEqual, isObject } from '#cluster/json'

export interface ChangedField {
  /** As in `spec.nodeName`. */
  path: string
  /** Reads it from any object. To publish a value, use an `ObjectPrinter`. */
  read: (object: Unstructured) => any
}

/** What changes along with other fields. */
const RE_BOOKKEEPING = /^metadata\.(?:resourceVersion|generation|managedFields)$|\.lastTransitionTime$|\/last-/
const RE_CONTAINER_STATUSES = /^status\.(?:initC|c)ontainerStatuses$/
const RE_TIMESTAMP = /^\d{4}-\d\d-\d\dT([\d:]{8})[\d.]*Z$/
const WAITING_REASON = 'state.waiting.reason'
const LABEL_PREFIX = 'metadata.labels.'
const SYSTEM_TAINT_PREFIX = 'node.kubernetes.io/'
/** Only the end of a path fits in a header. */
const RE_PATH_START = /^.*\/|^.*\]\.|^.*\.annotations\.|^(?:spec\.template\.)?(?:metadata|spec)\.|^status\.|^…state\./
const RE_CONDITION = /^conditions\[(.*)\]$/
const RE_DOMAIN = /^.*\//
/** These say more than a condition's status. */
const TELLING_REASONS = ['Unschedulable', 'FailedCreate']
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

/** Without its domain. Returns undefined if the field is no label. */
export function findLabelKey({ path }: ChangedField): string | undefined {
  return path.startsWith(LABEL_PREFIX) ? path.slice(LABEL_PREFIX.length).replace(RE_DOMAIN, '') : undefined
}

export function shortenFieldPath({ path }: ChangedField): string {
  return path.replace(RE_PATH_START, '').replace(RE_CONDITION, '$1')
}

/** An item of a list stands for its name. Kubernetes' own taints differ by their effect, and owners by their kind. */
function nameItem(item: any, hasValue: boolean): unknown {
  if (String(item?.key).startsWith(SYSTEM_TAINT_PREFIX)) return item.effect ?? item.key
  if (item?.uid) return item.kind ?? item

  const name = item?.name ?? item?.key
  return name && hasValue && typeof item.value === 'string' ? `${name}=${item.value}` : (name ?? item)
}

function formatValue(value: unknown, hasItemValues: boolean): string {
  if (Array.isArray(value))
    return value.map(item => formatValue(nameItem(item, hasItemValues), hasItemValues)).join(',')
  if (!isObject(value)) return value === '' ? '""' : String(value).replaceAll('\n', '\\n').replace(RE_TIMESTAMP, '$1')

  const entries = Object.entries(value).map(([name, item]) => `${name}: ${formatValue(item, hasItemValues)}`)
  return `{${entries.join(', ')}}`
}

/** Returns undefined if there is no value. A timestamp has only its time of day, and a taint by default only its key. */
export function formatFieldValue(value: unknown, hasItemValues = false): string | undefined {
  const text = formatValue(value ?? [], hasItemValues)
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH - 1)}…` : text || undefined
}

/** Conditions are identified by their type, and only their status counts. */
function compareConditions(before: Condition[] | undefined, after: Condition[]): ChangedField[] {
  const findCondition = (conditions: Condition[] | undefined, type: string) =>
    [conditions].flat().find(condition => condition?.type === type)

  const createField = ({ type }: Condition): ChangedField => ({
    path: `status.conditions[${type}]`,
    read(object) {
      const { status, reason = '' } = findCondition(object.status?.conditions, type) ?? {}
      return TELLING_REASONS.includes(reason) ? reason : status
    },
  })
  return after.filter(({ type, status }) => findCondition(before, type)?.status !== status).map(createField)
}

function compareValues(before: any, after: any, field: ChangedField): ChangedField[] {
  const { path, read } = field
  if (RE_BOOKKEEPING.test(path) || isDeepEqual(before, after)) return []
  // It only moves with the grace period.
  if (path === 'metadata.deletionTimestamp' && before) return []
  // The phase says more than that a container has stopped waiting.
  if (path.endsWith(WAITING_REASON)) return after ? [{ path: `…${WAITING_REASON}`, read }] : []
  if (RE_CONTAINER_STATUSES.test(path)) before ??= after.map(() => ({}))
  if (path === 'status.conditions') return compareConditions(before, [after ?? []].flat())

  const compareChildren = (key: string | number, childPath: string) =>
    compareValues(before?.[key], after?.[key], { path: childPath, read: object => read(object)?.[key] })

  if (Array.isArray(before) && Array.isArray(after) && before.length === after.length)
    return after.flatMap((_, index) => compareChildren(index, `${path}[${index}]`))
  if (!isObject(before ?? {}) || !isObject(after ?? {})) return [field]

  const names = new Set([...Object.keys(after ?? {}), ...Object.keys(before ?? {})])
  return [...names].flatMap(name => compareChildren(name, path ? `${path}.${name}` : name))
}

/** Returns the main fields that differ: a change of `spec` leaves out the status that follows from it. */
export function listChangedFields(before: Unstructured, after: Unstructured): ChangedField[] {
  const fields = compareValues(before, after, { path: '', read: object => object })
  const rank = RANKS.find(pattern => fields.some(({ path }) => pattern.test(path)))

  return fields.filter(({ path }) => rank!.test(path))
}
