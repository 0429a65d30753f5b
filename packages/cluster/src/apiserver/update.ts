import type { WriteOptions } from './parse-request-options.ts'
import type { Patch } from './patch/patch.ts'
/**
 * PUT and PATCH of an object, its status or a namespace's finalizers.
 * Models staging/src/k8s.io/apiserver/pkg/endpoints/handlers/{update,patch}.go and
 * pkg/registry/generic/registry/store.go (Update)
 */
import type { ResourceContext } from './request-context.ts'
import type { Flow } from './request-effects.ts'
import type { ApiResponse, Unstructured } from './status-errors.ts'
import { cloneJson } from '../json.ts'
import { mutateOnUpdate, validateOnUpdate } from './admission/plugins.ts'
import { checkResourceVersion, deleteObject, guaranteedUpdate } from './etcd-storage.ts'
import { createInvalidValueError } from './field-error.ts'
import { parseWriteOptions } from './parse-request-options.ts'
import { formatGoValue } from './patch/format-go-value.ts'
import { isValidManagedFields } from './patch/managed-fields.ts'
import { applyPatch, readPatch } from './patch/patch.ts'
import { keepSystemFields, recordFieldManager, validateChange } from './prepare-write.ts'
import { confirmNoEscalation } from './rbac-escalation-check.ts'
import { getApiVersion } from './registry/resource-type.ts'
import { formatUnknownField, formatWarningHeader, getFieldValidationWarnings, readBody } from './request-body.ts'
import { enterStage } from './request-effects.ts'
import { DecodeError, ValueError } from './schema/decode-cursor.ts'
import { decodeObject } from './schema/decode.ts'
import { reallocateService, releaseAddresses } from './service-allocation.ts'
import {
  createBadRequest,
  createConflict,
  createInternalError,
  createInvalid,
  StatusError,
  throwNotModelled,
} from './status-errors.ts'
import { getUnmodelledWarnings } from './validation/unmodelled-fields.ts'

/** Thrown when an update removes the last finalizer, so that the object is deleted instead. */
class FinalizedSignal extends Error {
  readonly object: Unstructured
  readonly old: Unstructured

  constructor(object: Unstructured, old: Unstructured) {
    super('finalized')
    this.object = object
    this.old = old
  }
}

/** @throws 400 when body and path don't name the same object */
export function checkName({ type, info }: ResourceContext, { metadata }: Unstructured): void {
  if (!metadata.name)
    throw createBadRequest(
      `the name of the object (${info.name} based on URL) was undeterminable: name must be provided`,
    )
  if (metadata.name !== info.name)
    throw createBadRequest(
      `the name of the object (${metadata.name}) does not match the name on the URL (${info.name})`,
    )
  if (type.namespaced && metadata.namespace && metadata.namespace !== info.namespace) {
    throw createBadRequest(
      `the namespace of the object (${metadata.namespace}) does ` +
        `not match the namespace on the URL (${info.namespace})`,
    )
  }
  if (type.namespaced) metadata.namespace = info.namespace
}

function* checkUid({ type, info }: ResourceContext, uid: string | undefined, old: Unstructured): Flow<void> {
  if (uid && uid !== old.metadata.uid) {
    yield* enterStage('storage')
    throw createConflict(
      type,
      info.name,
      `StorageError: invalid object, Code: 4, Key: ${type.prefix}${type.namespaced ? `${info.namespace}/` : ''}` +
        `${info.name}, ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: ` +
        `UID in precondition: ${uid}, UID in object meta: ${old.metadata.uid}`,
    )
  }
}

/** Clients may not change server-set timestamps. Upstream's handling of that isn't modelled. */
function assertTimestampsUnchanged({ metadata }: Unstructured, old: Unstructured): void {
  if (metadata.creationTimestamp && metadata.creationTimestamp !== old.metadata.creationTimestamp)
    throwNotModelled('another creationTimestamp')
  if (
    metadata.deletionTimestamp &&
    metadata.deletionTimestamp !== old.metadata.deletionTimestamp &&
    !old.metadata.deletionTimestamp
  ) {
    throwNotModelled("a deletionTimestamp of one's own")
  }
}

/** Whether the update removes the last finalizer of a terminating object. A namespace has a second list in its spec. */
function shouldDeleteDuringUpdate(object: Unstructured, old: Unstructured): boolean {
  if (!old.metadata.deletionTimestamp || object.metadata.finalizers?.length) return false
  return old.kind === 'Namespace' ? !object.spec.finalizers?.length : old.metadata.deletionGracePeriodSeconds === 0
}

/** Runs defaulting, admission and validation on the decoded object, and returns the object to store. */
export function* prepareUpdate(
  target: ResourceContext,
  desired: Unstructured,
  old: Unstructured,
  options: WriteOptions,
): Flow<Unstructured> {
  const { type, info } = target
  const resourceVersion = desired.metadata.resourceVersion
  const next = desired
  type.defaults?.(next)
  yield* mutateOnUpdate(target, next)
  yield* confirmNoEscalation(target, next, old)
  if (resourceVersion && resourceVersion !== '0' && !/^\d+$/.test(resourceVersion)) {
    throw /^[a-z]+$/i.test(resourceVersion)
      ? createInternalError(`strconv.ParseUint: parsing ${JSON.stringify(resourceVersion)}: invalid syntax`)
      : throwNotModelled('this resourceVersion')
  }
  yield* checkResourceVersion(type, info.name, resourceVersion, old)
  if ((!resourceVersion || resourceVersion === '0') && !type.unconditionalUpdate) {
    throw createInvalid(type.resource, type.group, info.name, [
      createInvalidValueError('metadata.resourceVersion', 0, 'must be specified for an update'),
    ])
  }
  assertTimestampsUnchanged(next, old)
  yield* enterStage('validation')
  const { finalizers } = next.spec ?? {}
  const object = keepSystemFields(target, next, old)
  if (info.subresource === 'finalize') object.spec = finalizers ? { finalizers } : {}
  validateChange(target, object, old)
  options.admissionWarnings = [
    ...(info.subresource ? [] : getUnmodelledWarnings(type, object, old)),
    ...(yield* validateOnUpdate(target, object, old)),
  ]
  yield* enterStage('storage')
  yield* reallocateService(target, object, old, options.dryRun, options.allocatedNodePorts)
  const tracked = recordFieldManager(object, target, options, old)
  if (!options.dryRun && shouldDeleteDuringUpdate(object, old)) throw new FinalizedSignal(tracked, old)
  return tracked
}

export function* commitUpdate(
  target: ResourceContext,
  getUpdated: (old: Unstructured) => Flow<Unstructured>,
  options: WriteOptions,
  warnings: string[],
): Flow<ApiResponse> {
  const { type, info } = target
  const getHeaders = () => {
    const warning = [...warnings, ...options.admissionWarnings.map(formatWarningHeader)]
    return warning.length ? { headers: { warning } } : {}
  }
  try {
    const { object } = yield* guaranteedUpdate(type, info.namespace, info.name, getUpdated, options.dryRun)
    return { status: 200, body: object, ...getHeaders() }
  } catch (error) {
    if (!(error instanceof FinalizedSignal)) throw error
    yield* releaseAddresses(target, yield* deleteObject(type, info.namespace, error.old))
    const { metadata, ...rest } = error.object
    return {
      status: 200,
      body: { ...rest, metadata: { ...metadata, resourceVersion: error.old.metadata.resourceVersion } },
      ...getHeaders(),
    }
  }
}

/** PUT. */
export function* handleUpdate(target: ResourceContext): Flow<ApiResponse> {
  const { type, info, request } = target
  const options = parseWriteOptions(request, info.query, 'UpdateOptions')
  const { object, warnings } = readBody(
    request,
    { kind: type.kind, apiVersion: getApiVersion(type) },
    options.fieldValidation,
    type.read,
  )
  checkName(target, object)
  const uid = object.metadata.uid
  try {
    return yield* commitUpdate(
      target,
      function* (old) {
        yield* checkUid(target, uid, old)
        return yield* prepareUpdate(target, cloneJson(object), old, options)
      },
      options,
      warnings,
    )
  } catch (error) {
    // A UID mismatch takes precedence over 404.
    if (!(error instanceof StatusError)) throw error
    // Upstream's diff distinguishes empty from missing lists, but the decoded object doesn't.
    if (error.message.includes('\n@@ ') && /\[\]/.test(JSON.stringify(request.body)))
      throwNotModelled('empty lists in the diff of a pod')
    if (error.response.status === 404) yield* checkUid(target, uid, { metadata: { uid: '' } })
    throw error
  }
}

/** Applies a patch and decodes the result. Upstream quotes an invalid result in full, including managedFields. */
export function applyAndDecodePatch(
  { type }: ResourceContext,
  old: Unstructured,
  patch: Patch,
  options: WriteOptions,
  warnings: string[],
): Unstructured {
  const result = applyPatch(old, patch, type.kind)
  if (result.kind !== type.kind || result.apiVersion !== getApiVersion(type) || typeof result.metadata !== 'object')
    throwNotModelled('a patch that changes the kind')
  try {
    const { object, unknown } = (type.read ?? decodeObject)(result, type.kind, getApiVersion(type))
    if (unknown.length && options.fieldValidation === 'Strict') {
      // For other patch types, upstream quotes the whole patched object with its managedFields.
      if (patch.type !== 'strategic') throwNotModelled('the text for a patch with unknown fields')
      throw createInvalid('', '', '', [
        createInvalidValueError(
          'patch',
          formatGoValue(patch.document),
          `strict decoding error: ${unknown.sort().map(formatUnknownField).join(', ')}`,
        ),
      ])
    }
    warnings.splice(
      0,
      Infinity,
      ...getFieldValidationWarnings(unknown.map(formatUnknownField), options.fieldValidation),
    )
    return object
  } catch (error) {
    if (error instanceof ValueError && patch.type === 'strategic')
      throw createInvalid('', '', '', [createInvalidValueError('patch', formatGoValue(patch.document), error.message)])
    if (error instanceof DecodeError) throwNotModelled("the text for a patch that doesn't fit the kind")
    throw error
  }
}

/**
 * Extracts the managedFields that kubectl patches in when it migrates an object to server-side apply.
 * @throws 501 for any other patch of managedFields
 */
function extractManagedFields(input: Patch): { managed: Unstructured[]; rest: Patch } {
  const operation =
    input.type === 'json' &&
    input.operations.find(({ op, path }) => op === 'replace' && path === '/metadata/managedFields')
  return operation && isValidManagedFields(operation.value)
    ? {
        managed: operation.value,
        rest: { type: 'json', operations: input.operations.filter(each => each !== operation) },
      }
    : throwNotModelled('a patch of managedFields')
}

/** PATCH. */
export function* handlePatch(target: ResourceContext): Flow<ApiResponse> {
  const { info, request } = target
  if (info.subresource === 'finalize') throwNotModelled('a patch of finalizers')
  let read = readPatch(request, info.query)
  const options = parseWriteOptions(request, info.query, 'PatchOptions')
  const warnings: string[] = []
  if (JSON.stringify(request.body)?.includes('managedFields')) {
    const { managed, rest } = extractManagedFields(read())
    options.managed = managed
    read = () => rest
  }
  const hasResourceVersion = JSON.stringify(request.body)?.includes('resourceVersion') ?? false
  return yield* commitUpdate(
    target,
    function* (old) {
      const desired = applyAndDecodePatch(target, old, read(), options, warnings)
      if (!hasResourceVersion) desired.metadata.resourceVersion = old.metadata.resourceVersion
      checkName(target, desired)
      return yield* prepareUpdate(target, desired, old, options)
    },
    options,
    warnings,
  )
}
