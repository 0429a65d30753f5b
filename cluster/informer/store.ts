/**
 * What an informer knows: objects by `namespace/name`, and the indexes that the controllers look things up in.
 *
 * Models staging/src/k8s.io/client-go/tools/cache/thread_safe_store.go
 */
import type { KubernetesObject } from '../objects.ts'

/** What an object can be looked up by, beside its key: one value, or several. */
const indexers = {
  namespace: ({ metadata }: KubernetesObject) => metadata.namespace,
  /** uid of the owner that controls it. */
  controller: ({ metadata }: KubernetesObject) => metadata.ownerReferences?.find(({ controller }) => controller)?.uid,
  /** uids of all its owners. */
  owner: ({ metadata }: KubernetesObject) => metadata.ownerReferences?.map(({ uid }) => uid),
  /** The namespace, if nobody controls the object. */
  uncontrolled: ({ metadata }: KubernetesObject) =>
    metadata.ownerReferences?.some(({ controller }) => controller) ? undefined : metadata.namespace,
  /** Of a pod: the node that it is bound to. */
  node: (object: KubernetesObject) => (object as { spec?: { nodeName?: string } }).spec?.nodeName,
}

export type Index = keyof typeof indexers
const indexNames = Object.keys(indexers) as Index[]

/** Plain data. The objects in it are never changed, only replaced. */
export interface Store {
  objects: Map<string, KubernetesObject>
  indexes: Record<Index, Map<string, Map<string, KubernetesObject>>>
}

export function newStore(): Store {
  return {
    objects: new Map(),
    indexes: Object.fromEntries(indexNames.map(name => [name, new Map()])) as Store['indexes'],
  }
}

/** `namespace/name`, or the name alone of an object that lies in no namespace. */
export function keyOf({ metadata: { namespace, name = '' } }: KubernetesObject): string {
  return namespace ? `${namespace}/${name}` : name
}

type Value = string | readonly string[] | undefined

function valuesOf(value: Value): readonly string[] {
  return value === undefined ? [] : typeof value === 'string' ? [value] : value
}

/** Puts an object in, or takes it out where there is none; gives the one that was there. */
export function replace(
  { objects, indexes }: Store,
  key: string,
  object?: KubernetesObject,
): KubernetesObject | undefined {
  const before = objects.get(key)
  for (const name of indexNames) {
    const index = indexes[name]
    const valueOf = indexers[name] as (object: KubernetesObject) => Value
    const values = valuesOf(object && valueOf(object))
    for (const old of valuesOf(before && valueOf(before))) {
      if (values.includes(old))
        continue
      const entry = index.get(old)!
      entry.delete(key)
      if (!entry.size)
        index.delete(old)
    }
    for (const value of values) {
      if (!index.has(value))
        index.set(value, new Map())
      index.get(value)!.set(key, object!)
    }
  }
  if (object)
    objects.set(key, object)
  else
    objects.delete(key)
  return before
}

/** All objects, or those of one entry of an index. */
export function listed<O extends KubernetesObject>({ objects, indexes }: Store, index?: Index, value = ''): O[] {
  const found = index ? indexes[index].get(value) : objects
  return found ? [...found.values()] as O[] : []
}
