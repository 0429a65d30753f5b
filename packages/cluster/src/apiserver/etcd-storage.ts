/**
 * Reads and writes API objects in etcd.
 * Models staging/src/k8s.io/apiserver/pkg/storage/etcd3/store.go
 */
import type { KeyValue, ResponseOp } from '../etcd/kv.ts'
import type { ResourceType } from './registry/resource-type.ts'
import type { Flow } from './request-effects.ts'
import type { Unstructured } from './status-errors.ts'
import { cloneJson, isDeepEqual } from '../json.ts'
import { getStoreName } from './registry/resource-type.ts'
import { enterStage, getCached, readRange, runTxn } from './request-effects.ts'
import {
  createAlreadyExists,
  createConflict,
  createNotFound,
  optimisticLockMessage,
  StatusError,
  throwNotModelled,
} from './status-errors.ts'

/** The key of an object: `/registry/pods/default/web`. */
export function getStorageKey(type: ResourceType, namespace: string, name: string): string {
  return `${type.prefix}${type.namespaced ? `${namespace}/` : ''}${name}`
}

/**
 * Copies an object with the given resourceVersion, in Go's field order. With undefined, returns the stored form, which
 * has none.
 */
export function copyWithRevision(object: Unstructured, revision: number | undefined): Unstructured {
  const { name, generateName, namespace, uid, resourceVersion: _, ...rest } = object.metadata
  const { kind, apiVersion, metadata: _metadata, ...body } = object
  const metadata = {
    ...(name !== undefined && { name }),
    ...(generateName !== undefined && { generateName }),
    ...(namespace !== undefined && { namespace }),
    ...(uid !== undefined && { uid }),
    ...(revision !== undefined && { resourceVersion: String(revision) }),
    ...rest,
  }
  return { kind, apiVersion, metadata, ...body }
}

/** A stored value as the API shows it: resourceVersion is the key's mod revision. */
export function decodeKeyValue({ value, modRevision }: Pick<KeyValue, 'value' | 'modRevision'>): Unstructured {
  return copyWithRevision(value as Unstructured, modRevision)
}

const getRevision = (object: Unstructured): number => Number(object.metadata.resourceVersion)

/** Reads an object directly from etcd. */
export function* readLive(key: string): Flow<Unstructured | undefined> {
  const { kvs } = yield* readRange({ key })
  return kvs[0] && decodeKeyValue(kvs[0])
}

/** Reads a default role or binding that has never been written (see `createVirtualObjects`). */
export function* readVirtualObject({ resource }: ResourceType, name: string): Flow<Unstructured | undefined> {
  const known =
    resource === 'clusterroles' || resource === 'clusterrolebindings' ? yield* getCached(resource, '', name) : undefined
  return known && getRevision(known) === 0 ? known : undefined
}

/** Reads an object from etcd, falling back to the virtual objects. */
export function* readObject(type: ResourceType, namespace: string, name: string): Flow<Unstructured | undefined> {
  return (yield* readLive(getStorageKey(type, namespace, name))) ?? (yield* readVirtualObject(type, name))
}

/** Creates a key. @throws 409 AlreadyExists if it exists */
export function* createKey(type: ResourceType, key: string, object: Unstructured): Flow<Unstructured> {
  const result = yield* runTxn({
    compare: [{ key, target: 'MOD', result: 'EQUAL', modRevision: 0 }],
    success: [{ put: { key, value: copyWithRevision(object, undefined) } }],
    failure: [{ range: { key } }],
  })
  if (result.succeeded) return copyWithRevision(object, result.header.revision)
  throw createExistsError(type, object.metadata.name, result.responses[0])
}

function createExistsError(type: ResourceType, name: string, response: ResponseOp | undefined): StatusError {
  const present = response?.range?.kvs[0]
  return createAlreadyExists(
    type,
    name,
    Boolean((present?.value as Unstructured | undefined)?.metadata.deletionTimestamp),
  )
}

/** Drops the revision and write times to detect no-op updates. Field ownership still counts. */
function toComparable(object: Unstructured): Unstructured {
  const { managedFields = [], resourceVersion: _revision, ...metadata } = object.metadata
  const owned = (managedFields as Unstructured[]).filter(({ fieldsV1 }) => fieldsV1 && Object.keys(fieldsV1).length)
  return {
    ...object,
    metadata,
    owners: owned
      .map(({ manager, operation, subresource, fieldsV1 }) =>
        JSON.stringify([manager, operation, subresource, fieldsV1]),
      )
      .sort(),
  }
}

/** `unchanged` is true if nothing was written. */
export interface UpdateResult {
  object: Unstructured
  unchanged: boolean
}

/**
 * Read-modify-write with retries on conflict. The first attempt reads the watch cache, and is repeated with live data
 * if it fails on a stale object.
 * @throws 404, or any error from `change`
 */
export function* guaranteedUpdate(
  type: ResourceType,
  namespace: string,
  name: string,
  change: (old: Unstructured) => Flow<Unstructured>,
  dryRun = false,
): Flow<UpdateResult> {
  const key = getStorageKey(type, namespace, name)
  let current = yield* getCached(getStoreName(type), namespace, name)
  let live = false
  for (;;) {
    if (!current && !live) {
      current = yield* readObject(type, namespace, name)
      live = true
    }
    if (!current) {
      yield* enterStage('storage')
      throw createNotFound(type, name)
    }
    let next: Unstructured
    try {
      next = yield* change(cloneJson(current))
    } catch (error) {
      const latest: Unstructured | undefined =
        live || !(error instanceof StatusError) ? current : yield* readObject(type, namespace, name)
      if (latest && getRevision(latest) === getRevision(current)) throw error
      current = latest
      live = true
      continue
    }
    if (isDeepEqual(toComparable(next), toComparable(current))) {
      const latest: Unstructured | undefined = live ? current : yield* readObject(type, namespace, name)
      if (latest && getRevision(latest) === getRevision(current)) return { object: current, unchanged: true }
      current = latest
      live = true
      continue
    }
    if (dryRun) return { object: copyWithRevision(next, getRevision(current)), unchanged: true }
    const result = yield* runTxn({
      compare: [{ key, target: 'MOD', result: 'EQUAL', modRevision: getRevision(current) }],
      success: [{ put: { key, value: copyWithRevision(next, undefined) } }],
      failure: [{ range: { key } }],
    })
    if (result.succeeded) return { object: copyWithRevision(next, result.header.revision), unchanged: false }
    const [response] = result.responses
    const present = response?.range?.kvs[0]
    current = present && decodeKeyValue(present)
    live = true
  }
}

/** Deletes the key if it is still at the object's revision. Returns the deleted object, or else the current one. */
function* deleteKey(key: string, object: Unstructured): Flow<{ deleted?: Unstructured; present?: Unstructured }> {
  const result = yield* runTxn({
    compare: [{ key, target: 'MOD', result: 'EQUAL', modRevision: getRevision(object) }],
    success: [{ deleteRange: { key } }],
    failure: [{ range: { key } }],
  })
  if (result.succeeded) return { deleted: copyWithRevision(object, result.header.revision) }
  const [response] = result.responses
  const present = response?.range?.kvs[0]
  return { ...(present && { present: decodeKeyValue(present) }) }
}

/** Deletes the object at whatever revision it has. @throws 404 if it doesn't exist */
export function* deleteObject(type: ResourceType, namespace: string, object: Unstructured): Flow<Unstructured> {
  if (getRevision(object) === 0) throwNotModelled('the deletion of a role that the cluster starts with')
  const key = getStorageKey(type, namespace, object.metadata.name)
  let current = object
  for (;;) {
    const { deleted, present } = yield* deleteKey(key, current)
    if (deleted) return deleted
    if (!present) throw createNotFound(type, object.metadata.name)
    current = present
  }
}

/**
 * Checks the client's resourceVersion, after mutating admission and before validation.
 * @throws 409 if it is stale
 */
export function* checkResourceVersion(
  type: ResourceType,
  name: string,
  expected: string | undefined,
  old: Unstructured,
): Flow<void> {
  if (expected && expected !== '0' && expected !== old.metadata.resourceVersion) {
    yield* enterStage('storage')
    throw createConflict(type, name, optimisticLockMessage)
  }
}
