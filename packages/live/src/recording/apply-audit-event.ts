/**
 * Computes an object's state after an audited request. At level RequestResponse, the response has it. At level Request,
 * the request is applied to the previous state like the API server does.
 */
import type { Unstructured } from '#cluster/apiserver'
import { applyPatch, StatusError } from '#cluster/apiserver'
import { isObject } from '#cluster/json'
import { RECORDED_KINDS } from './parse-audit-log.ts'

/**
 * `isComplete` means that the event holds the whole object. `unknown` means that the log doesn't say what changed, and
 * `ignored` that nothing visible did.
 */
export type WriteResult = { object: Unstructured; isDeleted?: boolean; isComplete?: boolean } | 'unknown' | 'ignored'

const GARBAGE_COLLECTOR_FINALIZERS: Readonly<Record<string, string>> = {
  Foreground: 'foregroundDeletion',
  Orphan: 'orphan',
}

/** Adds the kind and name, which a request body may omit. Converts an `events.k8s.io` Event to the core form. */
function normalizeObject(body: Unstructured, { objectRef: { resource, namespace, name } }: Unstructured): Unstructured {
  const kind = RECORDED_KINDS[resource]!
  const metadata = { uid: `${kind}/${name}`, ...body.metadata, name, ...(namespace && { namespace }) }
  const { regarding, note, reportingController, deprecatedSource, ...rest } = body
  const coreFields = regarding && {
    involvedObject: regarding,
    message: note,
    reportingComponent: reportingController,
    source: deprecatedSource,
  }
  return { ...rest, ...coreFields, kind, metadata }
}

/** Whether nothing delays the removal of a terminating object any longer. */
function isFinalized({ metadata }: Unstructured): boolean {
  return (
    Boolean(metadata.deletionTimestamp) && metadata.deletionGracePeriodSeconds === 0 && !metadata.finalizers?.length
  )
}

function applyResponse(event: Unstructured): WriteResult {
  const object = normalizeObject(event.responseObject, event)
  const isDeleted =
    !event.objectRef.subresource &&
    (isFinalized(object) || (event.verb.startsWith('delete') && !object.metadata.deletionTimestamp))
  return { object, isDeleted, isComplete: true }
}

function applyDelete({ stageTimestamp, user }: Unstructured, options: Unstructured, last: Unstructured): WriteResult {
  // Only a pod that may be running has a grace period, and its kubelet ends it.
  const isGraceful =
    last.kind === 'Pod' &&
    last.spec?.nodeName &&
    !['Succeeded', 'Failed'].includes(last.status?.phase) &&
    (options.gracePeriodSeconds ?? (String(user?.username).startsWith('system:node:') ? 0 : undefined)) !== 0
  const finalizer = GARBAGE_COLLECTOR_FINALIZERS[options.propagationPolicy]
  const metadata = {
    ...last.metadata,
    deletionTimestamp: last.metadata.deletionTimestamp ?? stageTimestamp,
    deletionGracePeriodSeconds: isGraceful ? undefined : 0,
    finalizers: [...new Set([...(last.metadata.finalizers ?? []), ...(finalizer ? [finalizer] : [])])],
  }
  const object = { ...last, metadata }
  return { object, isDeleted: isFinalized(object) }
}

/** The log omits the patch type. An array is a JSON patch; an object is read as a strategic merge patch. */
function patchObject(object: Unstructured, patch: Unstructured): Unstructured | undefined {
  if (Array.isArray(patch)) return tryPatch(object, { type: 'json', operations: patch })
  // The garbage collector removes its finalizer with a merge patch, which replaces the list.
  const replacesFinalizers = patch.metadata?.finalizers && !patch.metadata['$setElementOrder/finalizers']
  const original = replacesFinalizers ? { ...object, metadata: { ...object.metadata, finalizers: [] } } : object
  return tryPatch(original, { type: 'strategic', document: patch })
}

function tryPatch(object: Unstructured, patch: Parameters<typeof applyPatch>[1]): Unstructured | undefined {
  try {
    return applyPatch(object, patch, object.kind)
  } catch (error) {
    if (error instanceof StatusError) return undefined
    throw error
  }
}

function applyScale({ verb, requestObject, responseObject }: Unstructured, last: Unstructured): WriteResult {
  const patchScale = () => patchObject({ kind: last.kind, spec: { replicas: last.spec?.replicas } }, requestObject)
  const scale = responseObject ?? (requestObject && verb === 'patch' ? patchScale() : requestObject)
  // A Scale omits `replicas` when it is 0.
  return scale ? { object: { ...last, spec: { ...last.spec, replicas: scale.spec?.replicas ?? 0 } } } : 'unknown'
}

/** Handles a patch of an object that predates the log. Only a kubelet's status can be enough to show the object. */
function applyFirstPatch(event: Unstructured): WriteResult {
  const {
    objectRef: { resource, subresource },
    requestObject: { metadata, status },
    user,
  } = event
  const nodeName = /^system:node:(.+)$/.exec(user?.username)?.[1]
  if (resource === 'pods' && nodeName && status?.containerStatuses)
    return { object: normalizeObject({ metadata, spec: { nodeName }, status }, event) }
  if (resource !== 'nodes') return 'unknown'
  // A heartbeat repeats no condition's status.
  const hasReadiness = status?.conditions?.some(
    (condition: Unstructured) => condition.type === 'Ready' && condition.status,
  )
  if (hasReadiness) return { object: normalizeObject({ status }, event), isComplete: true }
  return subresource ? 'ignored' : 'unknown'
}

/** Applies a create, update or patch of an object or its status. */
function applyRequest(event: Unstructured, last: Unstructured | undefined): WriteResult {
  const {
    verb,
    objectRef: { resource, subresource },
    requestObject,
  } = event
  if (verb === 'create') {
    const status = resource === 'nodes' ? requestObject.status : resource === 'pods' ? { phase: 'Pending' } : {}
    return { object: normalizeObject({ ...requestObject, status }, event) }
  }
  if (!last) {
    // Server-side apply creates an object with a patch.
    if (event.responseStatus.code === 201) return applyRequest({ ...event, verb: 'create' }, undefined)
    return verb === 'patch'
      ? applyFirstPatch(event)
      : { object: normalizeObject(requestObject, event), isComplete: true }
  }
  const desired = verb === 'patch' ? patchObject(last, requestObject) : requestObject
  if (!isObject(desired)) return 'unknown'
  // A status request can't change the spec, and other requests can't change the status.
  const { spec } = subresource === 'status' ? last : desired
  const { status } = subresource === 'status' ? desired : last
  const { uid, deletionTimestamp, deletionGracePeriodSeconds } = last.metadata
  const metadata = { uid, ...desired.metadata, deletionTimestamp, deletionGracePeriodSeconds }
  const object = normalizeObject({ ...desired, metadata, spec, status }, event)
  return { object, isDeleted: isFinalized(object) }
}

/** `last` is the object before the request, if the log has shown it */
export function applyAuditEvent(event: Unstructured, last: Unstructured | undefined): WriteResult {
  const {
    verb,
    objectRef: { resource, subresource },
    requestObject,
    responseObject,
  } = event
  if (responseObject?.kind === RECORDED_KINDS[resource] || responseObject?.involvedObject) return applyResponse(event)
  if (verb.startsWith('delete') || subresource === 'eviction') {
    if (!last) return 'ignored'
    // The response is a Status only if the object is gone.
    return !subresource && responseObject?.kind === 'Status'
      ? { object: last, isDeleted: true }
      : applyDelete(event, requestObject?.deleteOptions ?? requestObject ?? {}, last)
  }
  if (subresource === 'scale') return last ? applyScale(event, last) : 'unknown'
  if (!requestObject) return 'unknown'
  if (subresource === 'binding')
    return last ? { object: { ...last, spec: { ...last.spec, nodeName: requestObject.target?.name } } } : 'unknown'
  return applyRequest(event, last)
}
