import type { DeleteOptions } from './parse-request-options.ts'
/**
 * DELETE: immediate, graceful, or deferred by finalizers.
 * Models staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go (Delete), pkg/registry/rest/delete.go and
 * pkg/registry/core/namespace/storage/storage.go
 */
import type { ResourceContext } from './request-context.ts'
import type { Flow } from './request-effects.ts'
import type { ApiResponse, Unstructured } from './status-errors.ts'
import { isDeepEqual } from '../json.ts'
import { admitDelete } from './admission/plugins.ts'
import { deleteObject, getStorageKey, guaranteedUpdate, readLive, readObject } from './etcd-storage.ts'
import { listAll } from './list.ts'
import { parseDeleteOptions } from './parse-request-options.ts'
import { markGracefulDeletion } from './registry/graceful-deletion.ts'
import { formatTimestamp } from './request-context.ts'
import { enterStage } from './request-effects.ts'
import { normalizeObject } from './schema/decode.ts'
import { releaseAddresses } from './service-allocation.ts'
import { createConflict, createDeletedResponse, createNotFound, StatusError } from './status-errors.ts'

const foreground = 'foregroundDeletion'
const orphan = 'orphan'

/** @throws 409 if the UID or resourceVersion precondition fails */
export function checkPreconditions(
  { type }: ResourceContext,
  { uid, resourceVersion }: DeleteOptions['preconditions'],
  { metadata }: Unstructured,
): void {
  const named = { ...type, resource: type.kind }
  if (uid !== undefined && uid !== metadata.uid) {
    throw createConflict(
      named,
      metadata.name,
      `the UID in the precondition (${uid}) does not match the UID in record (${metadata.uid}). ` +
        'The object might have been deleted and then recreated',
    )
  }
  if (resourceVersion !== undefined && resourceVersion !== metadata.resourceVersion) {
    throw createConflict(
      named,
      metadata.name,
      `the ResourceVersion in the precondition (${resourceVersion}) does not match the ` +
        `ResourceVersion in record (${metadata.resourceVersion}). The object might have been modified`,
    )
  }
}

/** Returns the finalizers adjusted for the propagation policy. */
function getDeletionFinalizers(
  finalizers: string[] = [],
  { propagationPolicy: policy, orphanDependents }: DeleteOptions,
): string[] {
  if (!policy && orphanDependents === undefined) return finalizers
  const others = finalizers.filter(each => each !== foreground && each !== orphan)
  return policy === 'Foreground'
    ? [...others, foreground]
    : policy === 'Orphan' || orphanDependents
      ? [...others, orphan]
      : others
}

function replaceFinalizers(object: Unstructured, finalizers: readonly string[]): Unstructured {
  const { finalizers: _, ...metadata } = object.metadata
  return { ...object, metadata: { ...metadata, ...(finalizers.length && { finalizers }) } }
}

/** Marks an object other than a pod as being deleted while it has finalizers. */
function markAsDeleting({ metadata }: Unstructured, now: number): void {
  if (metadata.deletionTimestamp) return
  metadata.deletionTimestamp = formatTimestamp(now)
  metadata.deletionGracePeriodSeconds = 0
  if (metadata.generation) metadata.generation += 1
}

/** The object after the first step of a delete. `held` is true if a grace period or finalizers defer its removal. */
interface DeletionState {
  held: boolean
  object: Unstructured
}

/** Writes the grace period and finalizers before deletion, if needed. */
function* updateForDeletion(target: ResourceContext, old: Unstructured, options: DeleteOptions): Flow<DeletionState> {
  const { type, now } = target
  const isPod = type.resource === 'pods'
  const finalizersChanged = !isDeepEqual(
    getDeletionFinalizers(old.metadata.finalizers, options),
    old.metadata.finalizers ?? [],
  )
  if (!isPod && !finalizersChanged && !old.metadata.finalizers?.length) return { held: false, object: old }
  let held = false
  const { object } = yield* guaranteedUpdate(
    type,
    old.metadata.namespace ?? '',
    old.metadata.name,
    function* (object) {
      checkPreconditions(target, options.preconditions, object)
      const grace = isPod ? markGracefulDeletion(object, options.gracePeriodSeconds, now) : undefined
      held = grace === 'pending'
      if (grace === 'pending') return object
      const finalizers = getDeletionFinalizers(object.metadata.finalizers, options)
      const next = replaceFinalizers(object, finalizers)
      if (!isPod && finalizers.length) markAsDeleting(next, now)
      held = finalizers.length > 0 || (grace ?? 0) > 0
      // Without finalizers or a grace period, no update is needed.
      return !isPod && !finalizers.length ? object : normalizeObject(next)
    },
    options.dryRun,
  )
  return { held, object }
}

/** Deletes one object and returns its last state, at the deletion's revision if it is gone. */
export function* deleteOne(
  target: ResourceContext,
  name: string,
  options: DeleteOptions,
): Flow<{ object: Unstructured; gone: boolean }> {
  const { type, info } = target
  const old = yield* readObject(type, info.namespace, name)
  if (!old) throw createNotFound(type, name)
  if (type.resource === 'namespaces' && (!old.metadata.deletionTimestamp || old.spec.finalizers?.length))
    return yield* terminateNamespace(target, old, options)
  checkPreconditions(target, options.preconditions, old)
  const { held, object: prepared } = yield* updateForDeletion(target, old, options)
  if (held || options.dryRun) return { object: prepared, gone: !held }
  const now = type.resource === 'pods' ? yield* readLive(getStorageKey(type, info.namespace, name)) : old
  if (!now) throw createNotFound(type, name)
  const object = yield* deleteObject(type, info.namespace, now)
  yield* releaseAddresses(target, object)
  return { object, gone: true }
}

/** Marks a namespace as Terminating. It is removed once its finalizer is cleared. */
function* terminateNamespace(
  { type, now }: ResourceContext,
  old: Unstructured,
  options: DeleteOptions,
): Flow<{ object: Unstructured; gone: boolean }> {
  const { uid, resourceVersion } = options.preconditions
  if (uid !== undefined && uid !== old.metadata.uid) {
    throw createConflict(
      type,
      old.metadata.name,
      `Precondition failed: UID in precondition: ${uid}, UID in object meta: ${old.metadata.uid}`,
    )
  }
  if (resourceVersion !== undefined && resourceVersion !== old.metadata.resourceVersion) {
    throw createConflict(
      type,
      old.metadata.name,
      'Precondition failed: ResourceVersion in precondition: ' +
        `${resourceVersion}, ResourceVersion in object meta: ${old.metadata.resourceVersion}`,
    )
  }
  if (old.metadata.deletionTimestamp) return { object: old, gone: false }
  const { object } = yield* guaranteedUpdate(
    type,
    '',
    old.metadata.name,
    function* (namespace) {
      namespace.metadata.deletionTimestamp ??= formatTimestamp(now)
      namespace.status.phase = 'Terminating'
      return normalizeObject(
        replaceFinalizers(namespace, getDeletionFinalizers(namespace.metadata.finalizers, options)),
      )
    },
    options.dryRun,
  )
  return { object, gone: false }
}

/** DELETE of one object. */
export function* handleDelete(target: ResourceContext): Flow<ApiResponse> {
  const { type, info, request } = target
  const options = parseDeleteOptions(request, info.query)
  yield* admitDelete(target, info.name)
  yield* enterStage('storage')
  const { object, gone } = yield* deleteOne(target, info.name, options)
  if (gone && !type.returnsDeletedObject) return createDeletedResponse(type, info.name, object.metadata.uid)
  // With the deprecated orphanDependents=false, a pending deletion returns 202.
  return { status: !gone && options.orphanDependents === false ? 202 : 200, body: object }
}

/** Deletes the selected objects one by one and responds with their list. */
export function* handleDeleteCollection(target: ResourceContext): Flow<ApiResponse> {
  const { info, request } = target
  const options = parseDeleteOptions(request, info.query)
  yield* enterStage('storage')
  const { selected, body } = yield* listAll(target, info.query)
  for (const { object } of selected) {
    try {
      yield* deleteOne(
        { ...target, info: { ...info, namespace: object.metadata.namespace ?? '' } },
        object.metadata.name,
        options,
      )
    } catch (error) {
      if (!(error instanceof StatusError) || error.response.status !== 404) throw error
    }
  }
  return { status: 200, body }
}
