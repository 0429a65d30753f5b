/**
 * POST: a new object.
 *
 * Models staging/src/k8s.io/apiserver/pkg/endpoints/handlers/create.go and pkg/registry/generic/registry/store.go
 * (Create)
 */
import type { ResourceContext } from './request-context.ts'
import type { Flow } from './request-effects.ts'
import type { ApiResponse, Unstructured } from './status-errors.ts'
import { mutateOnCreate, validateOnCreate } from './admission/plugins.ts'
import { copyWithRevision, createKey, getStorageKey, readLive, readVirtualObject } from './etcd-storage.ts'
import { parseWriteOptions } from './parse-request-options.ts'
import { applyDefaults, recordFieldManager, validateNew } from './prepare-write.ts'
import { confirmNoEscalation } from './rbac-escalation-check.ts'
import { getApiVersion } from './registry/resource-type.ts'
import { formatWarningHeader, readBody } from './request-body.ts'
import { formatTimestamp } from './request-context.ts'
import { enterStage, generateRandomString, generateUuid, getOverride, recordDetails } from './request-effects.ts'
import { allocateService } from './service-allocation.ts'
import {
  createAlreadyExists,
  createBadRequest,
  createInternalError,
  StatusError,
  throwNotModelled,
} from './status-errors.ts'
import { getUnmodelledWarnings } from './validation/unmodelled-fields.ts'

/** Sets the server-generated metadata. */
function* fillSystemFields({ type, info, now }: ResourceContext, object: Unstructured): Flow<void> {
  const { metadata } = object
  if (!metadata.name && metadata.generateName)
    metadata.name = `${metadata.generateName}${(yield* getOverride('names', metadata.generateName)) ?? (yield* generateRandomString(5))}`
  if (type.namespaced) metadata.namespace = info.namespace
  delete metadata.deletionTimestamp
  delete metadata.deletionGracePeriodSeconds
  delete metadata.generation
  metadata.uid =
    (yield* getOverride('uids', [type.resource, metadata.namespace, metadata.name].filter(Boolean).join('/'))) ??
    (yield* generateUuid())
  metadata.creationTimestamp = formatTimestamp(now)
  if (type.getGenerationFields) metadata.generation = 1
}

/** Handles a create. `managed` overrides managedFields; by default the client owns every field. */
export function* handleCreate(target: ResourceContext, managed?: Unstructured[]): Flow<ApiResponse> {
  const { type, info, request } = target
  const options = { ...parseWriteOptions(request, info.query, 'CreateOptions'), ...(managed && { managed }) }
  const { object: input, warnings } = readBody(
    request,
    { kind: type.kind, apiVersion: getApiVersion(type) },
    options.fieldValidation,
    type.read,
  )
  if (input.metadata.namespace && input.metadata.namespace !== (type.namespaced ? info.namespace : '')) {
    throw type.namespaced
      ? createBadRequest('the namespace of the provided object does not match the namespace sent on the request')
      : throwNotModelled('a namespace where there is none')
  }
  const requestedRevision = input.metadata.resourceVersion
  if (input.metadata.managedFields || (input.metadata.generation && !type.getGenerationFields))
    throwNotModelled('managedFields or generation in a new object')
  let object = input
  type.defaults?.(object)
  yield* recordDetails({ object })
  yield* mutateOnCreate(target, object)
  yield* recordDetails({ object })
  yield* confirmNoEscalation(target, object)
  yield* enterStage('validation')
  yield* fillSystemFields(target, object)
  type.prepareForCreate?.(object)
  const release = yield* allocateService(target, object, options.dryRun)
  try {
    object = applyDefaults(target, object)
    yield* recordDetails({ object })
    validateNew(target, object)
    const admissionWarnings = yield* validateOnCreate(target, object, options.dryRun)
    yield* enterStage('storage')
    if (requestedRevision && requestedRevision !== '0')
      throw createInternalError('resourceVersion should not be set on objects to be created')
    const key = getStorageKey(type, info.namespace, object.metadata.name)
    const tracked = recordFieldManager(object, target, options)
    if ((yield* readVirtualObject(type, object.metadata.name)) || (options.dryRun && (yield* readLive(key))))
      throw createAlreadyExists(type, object.metadata.name)
    const allWarnings = [
      ...warnings,
      ...[...(type.warnings?.(object) ?? []), ...getUnmodelledWarnings(type, object), ...admissionWarnings].map(
        formatWarningHeader,
      ),
    ]
    const stored = options.dryRun ? copyWithRevision(tracked, undefined) : yield* createKey(type, key, tracked)
    return { status: 201, body: stored, ...(allWarnings.length && { headers: { warning: allWarnings } }) }
  } catch (error) {
    if (error instanceof StatusError) yield* release(error)
    throw error
  }
}
