/**
 * DELETE: at once, with grace, or held by finalizers.
 *
 * Models staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go (Delete), pkg/registry/rest/delete.go and
 * pkg/registry/core/namespace/storage/storage.go
 */
import type { Target } from './context.ts'
import type { Flow } from './flow.ts'
import type { DeleteOptions } from './options.ts'
import type { ApiResponse, Doc } from './status.ts'
import { admitDelete } from './admission/plugins.ts'
import { timestamp } from './context.ts'
import { enter } from './flow.ts'
import { listAll } from './list.ts'
import { deleteOptions } from './options.ts'
import { same } from './plain-data.ts'
import { endGracefully } from './registry/pod-grace.ts'
import { normalise } from './schema/decode.ts'
import { releaseAddresses } from './service-allocation.ts'
import { conflict, deleted, notFound, Refusal } from './status.ts'
import { deleteObject, guaranteedUpdate, keyOf, readLive, readObject } from './storage.ts'

const foreground = 'foregroundDeletion'
const orphan = 'orphan'

/** @throws 409 when the object isn't the one that the client means */
export function expectPreconditions(
  { type }: Target,
  { uid, resourceVersion }: DeleteOptions['preconditions'],
  { metadata }: Doc,
): void {
  const named = { ...type, resource: type.kind }
  if (uid !== undefined && uid !== metadata.uid) {
    throw conflict(
      named,
      metadata.name,
      `the UID in the precondition (${uid}) does not match the UID in record (${metadata.uid}). `
      + 'The object might have been deleted and then recreated',
    )
  }
  if (resourceVersion !== undefined && resourceVersion !== metadata.resourceVersion) {
    throw conflict(
      named,
      metadata.name,
      `the ResourceVersion in the precondition (${resourceVersion}) does not match the `
      + `ResourceVersion in record (${metadata.resourceVersion}). The object might have been modified`,
    )
  }
}

/** The finalizers after this delete: who looks after the dependents depends on the propagation policy. */
function finalizersAfter(
  finalizers: string[] = [],
  { propagationPolicy: policy, orphanDependents }: DeleteOptions,
): string[] {
  if (!policy && orphanDependents === undefined)
    return finalizers
  const kept = finalizers.filter(each => each !== foreground && each !== orphan)
  return policy === 'Foreground'
    ? [...kept, foreground]
    : policy === 'Orphan' || orphanDependents
      ? [...kept, orphan]
      : kept
}

function withFinalizers(object: Doc, finalizers: readonly string[]): Doc {
  const { finalizers: _, ...metadata } = object.metadata
  return { ...object, metadata: { ...metadata, ...(finalizers.length && { finalizers }) } }
}

/** Marks any other object as being deleted, while finalizers hold it. */
function markAsDeleting({ metadata }: Doc, now: number): void {
  if (metadata.deletionTimestamp)
    return
  metadata.deletionTimestamp = timestamp(now)
  metadata.deletionGracePeriodSeconds = 0
  if (metadata.generation)
    metadata.generation += 1
}

/**
 * How the first step of a delete ended: something holds the object, or it can go. `object`: as it is after that step.
 */
interface Step { held: boolean, object: Doc }

/** The update before the deletion itself, if one is due: grace, finalizers. */
function* prepare(target: Target, old: Doc, options: DeleteOptions): Flow<Step> {
  const { type, now } = target
  const pods = type.resource === 'pods'
  const touched = !same(finalizersAfter(old.metadata.finalizers, options), old.metadata.finalizers ?? [])
  if (!pods && !touched && !old.metadata.finalizers?.length)
    return { held: false, object: old }
  let held = false
  const { object } = yield* guaranteedUpdate(type, old.metadata.namespace ?? '', old.metadata.name, function* (object) {
    expectPreconditions(target, options.preconditions, object)
    const grace = pods ? endGracefully(object, options.gracePeriodSeconds, now) : undefined
    held = grace === 'pending'
    if (grace === 'pending')
      return object
    const finalizers = finalizersAfter(object.metadata.finalizers, options)
    const next = withFinalizers(object, finalizers)
    if (!pods && finalizers.length)
      markAsDeleting(next, now)
    held = finalizers.length > 0 || (grace ?? 0) > 0
    // Without finalizers and grace there is nothing to write first.
    return !pods && !finalizers.length ? object : normalise(next)
  }, options.dryRun)
  return { held, object }
}

/** Deletes one object. The answer's object is the last state, at the revision of the deletion if it is gone. */
export function* deleteOne(target: Target, name: string, options: DeleteOptions): Flow<{ object: Doc, gone: boolean }> {
  const { type, info } = target
  const old = yield* readObject(type, info.namespace, name)
  if (!old)
    throw notFound(type, name)
  if (type.resource === 'namespaces' && (!old.metadata.deletionTimestamp || old.spec.finalizers?.length))
    return yield* endNamespace(target, old, options)
  expectPreconditions(target, options.preconditions, old)
  const { held, object: prepared } = yield* prepare(target, old, options)
  if (held || options.dryRun)
    return { object: prepared, gone: !held }
  const now = type.resource === 'pods' ? yield* readLive(keyOf(type, info.namespace, name)) : old
  if (!now)
    throw notFound(type, name)
  const object = yield* deleteObject(type, info.namespace, now)
  yield* releaseAddresses(target, object)
  return { object, gone: true }
}

/** A namespace ends in two steps: first it is Terminating, and goes when its finalizer is taken away. */
function* endNamespace({ type, now }: Target, old: Doc, options: DeleteOptions): Flow<{ object: Doc, gone: boolean }> {
  const { uid, resourceVersion } = options.preconditions
  if (uid !== undefined && uid !== old.metadata.uid) {
    throw conflict(
      type,
      old.metadata.name,
      `Precondition failed: UID in precondition: ${uid}, UID in object meta: ${old.metadata.uid}`,
    )
  }
  if (resourceVersion !== undefined && resourceVersion !== old.metadata.resourceVersion) {
    throw conflict(
      type,
      old.metadata.name,
      'Precondition failed: ResourceVersion in precondition: '
      + `${resourceVersion}, ResourceVersion in object meta: ${old.metadata.resourceVersion}`,
    )
  }
  if (old.metadata.deletionTimestamp)
    return { object: old, gone: false }
  const { object } = yield* guaranteedUpdate(type, '', old.metadata.name, function* (namespace) {
    namespace.metadata.deletionTimestamp ??= timestamp(now)
    namespace.status.phase = 'Terminating'
    return normalise(withFinalizers(namespace, finalizersAfter(namespace.metadata.finalizers, options)))
  }, options.dryRun)
  return { object, gone: false }
}

/** DELETE of one object. */
export function* remove(target: Target): Flow<ApiResponse> {
  const { type, info, request } = target
  const options = deleteOptions(request, info.query)
  yield* admitDelete(target, info.name)
  yield* enter('storage')
  const { object, gone } = yield* deleteOne(target, info.name, options)
  if (gone && !type.answersDeleted)
    return deleted(type, info.name, object.metadata.uid)
  // Who asked in the old way that the dependents go too is told that this isn't over.
  return { status: !gone && options.orphanDependents === false ? 202 : 200, body: object }
}

/** DELETE of all objects that a list selects: one after the other, answered with that list. */
export function* removeCollection(target: Target): Flow<ApiResponse> {
  const { info, request } = target
  const options = deleteOptions(request, info.query)
  yield* enter('storage')
  const { selected, body } = yield* listAll(target, info.query)
  for (const { object } of selected) {
    try {
      yield* deleteOne(
        { ...target, info: { ...info, namespace: object.metadata.namespace ?? '' } },
        object.metadata.name,
        options,
      )
    }
    catch (error) {
      if (!(error instanceof Refusal) || error.response.status !== 404)
        throw error
    }
  }
  return { status: 200, body }
}
