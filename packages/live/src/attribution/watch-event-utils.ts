/** Helpers for watch events, which show an object's old and new state but not its writer. */
import type { Unstructured } from '#cluster/apiserver'
import { isDeepEqual, isObject } from '#cluster/json'

/** A change to one object, with access to the rest of the cluster at that moment. */
export interface WatchChange {
  type: 'ADDED' | 'MODIFIED' | 'DELETED'
  /** The plural name used in API paths: `pods`. */
  resource: string
  /** The previous state; undefined for a new object. */
  before?: Unstructured
  /** The new state, or the last state if it was deleted. */
  object: Unstructured
  known: ClusterLookup
}

export interface ClusterLookup {
  /** Resolves an owner reference. Returns `gone` if it doesn't exist, or undefined if its kind isn't readable. */
  getOwner: (reference: Unstructured, namespace?: string) => Unstructured | 'gone' | undefined
  /** Returns an object's dependents of one resource, as of before the change. */
  getOwned: (uid: string, resource: string) => readonly Unstructured[]
  getNode: (name: string) => Unstructured | 'gone' | undefined
  /** Whether the namespace is being deleted. */
  isTerminating: (namespace?: string) => boolean
  /** Writer of the previous change to the same object. */
  previousWriter?: string
  /** Whether any autoscaler exists; undefined if unknown. */
  hasAutoscalers?: boolean
}

/** Bookkeeping fields that accompany any change. */
const IGNORED_FIELDS = new Set([
  'kind',
  'apiVersion',
  'metadata.resourceVersion',
  'metadata.managedFields',
  'metadata.generation',
  'metadata.selfLink',
])

/** Maps whose keys have different writers, so they are compared key by key. */
const SHARED_MAPS = new Set(['', 'metadata', 'metadata.labels', 'metadata.annotations', 'spec', 'status'])

export function findStatusCondition(object: Unstructured | undefined, type: string): Unstructured | undefined {
  return object?.status?.conditions?.find((each: Unstructured) => each.type === type)
}

/** Returns the paths that differ: `spec.nodeName`, `metadata.labels.app`, `status.conditions.Ready`. */
export function getChangedFields(before: Unstructured = {}, object: Unstructured, prefix = ''): string[] {
  return [...new Set([...Object.keys(before), ...Object.keys(object)])].flatMap(key => {
    const path = prefix ? `${prefix}.${key}` : key
    const [old, now] = [before[key], object[key]]
    if (IGNORED_FIELDS.has(path) || isDeepEqual(old, now)) return []
    if (path === 'status.conditions') {
      const indexByType = (list?: Unstructured[] | null) =>
        Object.fromEntries((list ?? []).map(each => [each.type, each]))
      return getChangedFields(indexByType(old), indexByType(now), path)
    }
    return SHARED_MAPS.has(path) && (isObject(old) || isObject(now))
      ? getChangedFields(isObject(old) ? old : {}, isObject(now) ? now : {}, path)
      : [path]
  })
}

/** Returns the items that are in only one of the lists. */
export function getChangedItems(
  before: readonly unknown[] | null | undefined,
  now: readonly unknown[] | null | undefined,
): unknown[] {
  const [old, current] = [before ?? [], now ?? []]
  return [
    ...old.filter(item => !current.some(other => isDeepEqual(item, other))),
    ...current.filter(item => !old.some(other => isDeepEqual(item, other))),
  ]
}

export function findControllerRef(object: Unstructured): Unstructured | undefined {
  const references: Unstructured[] = object.metadata.ownerReferences ?? []
  return references.find(({ controller }) => controller)
}
