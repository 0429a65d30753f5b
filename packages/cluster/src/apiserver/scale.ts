import type { WriteOptions } from './parse-request-options.ts'
/**
 * The scale subresource, which exposes only an object's replica count.
 * Models pkg/registry/apps/deployment/storage/storage.go (ScaleREST)
 */
import type { ResourceContext } from './request-context.ts'
import type { Flow } from './request-effects.ts'
import type { ApiResponse, Unstructured } from './status-errors.ts'
import { cloneJson } from '../json.ts'
import { checkResourceVersion, guaranteedUpdate } from './etcd-storage.ts'
import { createInvalidValueError } from './field-error.ts'
import { handleGet } from './list.ts'
import { parseWriteOptions } from './parse-request-options.ts'
import { applyPatch, readPatch } from './patch/patch.ts'
import { recordFieldManager, validateChange } from './prepare-write.ts'
import { readBody } from './request-body.ts'
import { enterStage } from './request-effects.ts'
import { DecodeError } from './schema/decode-cursor.ts'
import { decodeObject, normalizeObject } from './schema/decode.ts'
import { createBadRequest, createInvalid, StatusError, throwNotModelled } from './status-errors.ts'

const scaleKind = { kind: 'Scale', apiVersion: 'autoscaling/v1' }

function toScale({ metadata, spec, status }: Unstructured): Unstructured {
  const { name, namespace, uid, resourceVersion, creationTimestamp } = metadata
  const labels: Record<string, string> = spec.selector.matchLabels ?? {}
  if (spec.selector.matchExpressions) throwNotModelled('the text of a selector with expressions')
  const selector = Object.keys(labels)
    .sort()
    .map(key => `${key}=${labels[key]}`)
    .join(',')
  return normalizeObject({
    ...scaleKind,
    metadata: { name, namespace, uid, resourceVersion, creationTimestamp },
    spec: { replicas: spec.replicas },
    status: { replicas: status.replicas ?? 0, selector },
  })
}

/** GET scale. */
function* getScale(target: ResourceContext): Flow<ApiResponse> {
  const { status, body } = yield* handleGet(target)
  return { status, body: toScale(body as Unstructured) }
}

function* scaleTo(
  target: ResourceContext,
  getDesiredScale: (current: Unstructured) => Unstructured,
  options: WriteOptions,
): Flow<ApiResponse> {
  const { type, info } = target
  const { object } = yield* guaranteedUpdate(
    type,
    info.namespace,
    info.name,
    function* (old) {
      const scale = getDesiredScale(toScale(old))
      const { name, uid, resourceVersion, namespace } = scale.metadata
      if (!name || (uid && uid !== old.metadata.uid) || (namespace && namespace !== info.namespace))
        throwNotModelled('the scale of another object')
      if (name !== info.name)
        throw createBadRequest(`the name of the object (${name}) does not match the name on the URL (${info.name})`)
      yield* enterStage('validation')
      const { replicas = 0 } = scale.spec
      if (replicas < 0) {
        throw createInvalid('Scale', 'autoscaling', info.name, [
          createInvalidValueError('spec.replicas', replicas, 'must be greater than or equal to 0'),
        ])
      }
      yield* checkResourceVersion(type, info.name, resourceVersion, old)
      const next = cloneJson(old)
      next.spec.replicas = replicas
      if (replicas !== old.spec.replicas) next.metadata.generation += 1
      validateChange({ ...target, info: { ...info, subresource: '' } }, next, old)
      yield* enterStage('storage')
      return recordFieldManager(next, target, options, old)
    },
    options.dryRun,
  )
  return { status: 200, body: toScale(object) }
}

/** PUT scale. */
function* updateScale(target: ResourceContext): Flow<ApiResponse> {
  const { info, request } = target
  const options = parseWriteOptions(request, info.query, 'UpdateOptions')
  const { object } = readBody(request, scaleKind, options.fieldValidation)
  yield* enterStage('mutating-admission')
  try {
    return yield* scaleTo(target, () => object, options)
  } catch (error) {
    if (object.metadata.uid && error instanceof StatusError && error.response.status === 404)
      throwNotModelled("the scale of what isn't there any more")
    throw error
  }
}

/** PATCH scale. */
function* patchScale(target: ResourceContext): Flow<ApiResponse> {
  const { info, request } = target
  const patch = readPatch(request)
  const options = parseWriteOptions(request, info.query, 'PatchOptions')
  const hasResourceVersion = JSON.stringify(request.body)?.includes('resourceVersion')
  yield* enterStage('mutating-admission')
  return yield* scaleTo(
    target,
    current => {
      const result = applyPatch(current, patch(), 'Scale')
      try {
        const { object, unknown } = decodeObject(result, 'Scale', scaleKind.apiVersion)
        if (unknown.length || result.kind !== 'Scale') throwNotModelled('unknown fields of a scale')
        if (!hasResourceVersion) object.metadata.resourceVersion = current.metadata.resourceVersion
        return object
      } catch (error) {
        if (error instanceof DecodeError) throwNotModelled("the text for a patch that doesn't fit the kind")
        throw error
      }
    },
    options,
  )
}

export const scaleHandlers = { GET: getScale, PUT: updateScale, PATCH: patchScale }
