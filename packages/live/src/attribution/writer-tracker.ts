/** Caches the objects of a watched cluster and attributes each change to its writer. */
import type { Unstructured } from '#cluster/apiserver'
import type { ClusterLookup, WatchChange } from './watch-event-utils.ts'
import { inferWriter } from './infer-writer.ts'

/** A watch event and its resource. */
export interface ResourceEvent {
  type: WatchChange['type']
  resource: string
  object: Unstructured
}

/** A change and its writer, if known. */
export interface AttributedChange extends ResourceEvent {
  before?: Unstructured
  by?: string
}

const RESOURCE_BY_KIND: Readonly<Record<string, string>> = {
  Deployment: 'deployments',
  ReplicaSet: 'replicasets',
  Service: 'services',
  Node: 'nodes',
  Pod: 'pods',
  Namespace: 'namespaces',
  StatefulSet: 'statefulsets',
  DaemonSet: 'daemonsets',
  Job: 'jobs',
  CronJob: 'cronjobs',
}

const getResourceVersion = ({ object }: ResourceEvent): string => object.metadata?.resourceVersion ?? ''

/** Compares resourceVersions as integers of any length. The order holds across kinds that share one etcd. */
export function compareResourceVersions(a: ResourceEvent, b: ResourceEvent) {
  return (
    getResourceVersion(a).length - getResourceVersion(b).length ||
    (getResourceVersion(a) < getResourceVersion(b) ? -1 : getResourceVersion(a) > getResourceVersion(b) ? 1 : 0)
  )
}

const getKey = (namespace: string | undefined, name: string) => `${namespace ?? ''}/${name}`

/** @param hasAutoscalers whether any autoscaler exists; undefined if unknown */
export function createWriterTracker(hasAutoscalers?: boolean) {
  const kinds = new Map<string, Map<string, Unstructured>>()
  const owned = new Map<string, Set<Unstructured>>()
  /** Keyed by UID. */
  const lastWriters = new Map<string, string | undefined>()

  function setObject(resource: string, id: string, object: Unstructured | undefined): void {
    const objects = kinds.get(resource) ?? new Map<string, Unstructured>()
    const before = objects.get(id)
    before?.metadata.ownerReferences?.forEach(({ uid }: Unstructured) => {
      owned.get(uid)?.delete(before)
      if (!owned.get(uid)?.size) owned.delete(uid)
    })
    if (object) objects.set(id, object)
    else objects.delete(id)
    object?.metadata.ownerReferences?.forEach(({ uid }: Unstructured) =>
      owned.set(uid, (owned.get(uid) ?? new Set()).add(object)),
    )
    kinds.set(resource, objects)
  }

  const known: Omit<ClusterLookup, 'previousWriter'> = {
    hasAutoscalers,
    getOwner({ kind, name, uid }, namespace) {
      const objects = kinds.get(RESOURCE_BY_KIND[kind] ?? '')
      const object = objects?.get(getKey(kind === 'Node' ? undefined : namespace, name))
      return objects && (object?.metadata.uid === uid ? object : 'gone')
    },
    getOwned: (uid, resource) =>
      [...(owned.get(uid) ?? [])].filter(
        object => kinds.get(resource)?.get(getKey(object.metadata.namespace, object.metadata.name)) === object,
      ),
    getNode: name => kinds.get('nodes') && (kinds.get('nodes')!.get(getKey(undefined, name)) ?? 'gone'),
    isTerminating: namespace =>
      kinds.get('namespaces')?.get(getKey(undefined, namespace ?? ''))?.metadata.deletionTimestamp !== undefined,
  }

  return {
    kinds: kinds as ReadonlyMap<string, ReadonlyMap<string, Unstructured>>,
    /** Replaces all objects of a resource. Changes since the previous list have no known writer. */
    list(resource: string, objects: readonly Unstructured[]): void {
      for (const [id, { metadata }] of [...(kinds.get(resource) ?? [])]) {
        lastWriters.delete(metadata.uid)
        setObject(resource, id, undefined)
      }
      kinds.set(resource, kinds.get(resource) ?? new Map())
      objects.forEach(object => setObject(resource, getKey(object.metadata.namespace, object.metadata.name), object))
    },
    /** Applies and attributes a change. Changes must arrive in resourceVersion order. */
    track({ type, resource, object }: ResourceEvent): AttributedChange {
      const { namespace, name, uid } = object.metadata
      const id = getKey(namespace, name)
      const before = kinds.get(resource)?.get(id)
      const by = inferWriter({
        type,
        resource,
        object,
        ...(before && { before }),
        known: { ...known, previousWriter: lastWriters.get(uid) },
      })
      setObject(resource, id, type === 'DELETED' ? undefined : object)
      if (type === 'DELETED') lastWriters.delete(uid)
      else lastWriters.set(uid, by)
      return { type, resource, object, ...(before && { before }), ...(by && { by }) }
    },
  }
}
