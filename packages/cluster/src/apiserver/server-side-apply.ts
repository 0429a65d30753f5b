import type { FieldManager } from './patch/managed-fields.ts'
/**
 * Server-side apply. A manifest declares the fields that its manager owns. Omitted fields are removed unless another
 * manager owns them, and changing another manager's fields requires force.
 * Models sigs.k8s.io/structured-merge-diff/v6/merge/update.go (Apply) and
 * staging/src/k8s.io/apimachinery/pkg/util/managedfields/internal/conflict.go
 */
import type { ResourceContext } from './request-context.ts'
import type { Flow } from './request-effects.ts'
import type { ApiResponse, Unstructured } from './status-errors.ts'
import { parse } from 'yaml'
import { isDeepEqual, isObject } from '../json.ts'
import { handleCreate } from './create.ts'
import { createRequiredError } from './field-error.ts'
import { parseWriteOptions } from './parse-request-options.ts'
import {
  formatFieldPath,
  getFieldSet,
  getLeafPaths,
  getValueAtPath,
  removeAtPath,
  subtractPaths,
} from './patch/field-set.ts'
import { encodeManager, getFieldManagers } from './patch/managed-fields.ts'
import { getApiVersion } from './registry/resource-type.ts'
import { formatTimestamp } from './request-context.ts'
import { isTrue } from './request-info.ts'
import { createBadRequest, createInvalid, createStatusError, StatusError, throwNotModelled } from './status-errors.ts'
import { applyAndDecodePatch, checkName, commitUpdate, handlePatch, prepareUpdate } from './update.ts'

function formatManager({ manager, subresource, operation, apiVersion }: Unstructured) {
  return (
    `${JSON.stringify(manager)}${subresource ? ` with subresource ${JSON.stringify(subresource)}` : ''}` +
    `${operation === 'Update' ? ` using ${apiVersion}` : ''}`
  )
}

/** @throws 409 */
function assertNoConflicts(conflicts: readonly FieldManager[]): void {
  const all = conflicts.flatMap(({ entry, paths }) =>
    paths.map(path => ({ by: formatManager(entry), field: formatFieldPath(path) })),
  )
  if (!all.length) return
  const message =
    all.length === 1
      ? `Apply failed with 1 conflict: conflict with ${all[0]!.by}: ${all[0]!.field}`
      : `Apply failed with ${all.length} conflicts: ${conflicts
          .filter(({ paths }) => paths.length)
          .map(
            ({ entry, paths }) =>
              `conflicts with ${formatManager(entry)}:\n${paths.map(path => `- ${formatFieldPath(path)}`).join('\n')}`,
          )
          .join('\n')}`
  throw createStatusError(409, message, 'Conflict', {
    causes: all.map(({ by, field }) => ({ reason: 'FieldManagerConflict', message: `conflict with ${by}`, field })),
  })
}

function readManifest({ body }: ResourceContext['request']): Unstructured {
  let manifest: unknown = body
  try {
    if (typeof body === 'string') manifest = parse(body)
  } catch (error) {
    throw createBadRequest(`error decoding YAML: ${(error as Error).message.split('\n')[0]}`)
  }
  if (!isObject(manifest) || !isObject(manifest.metadata ?? {}) || manifest.metadata?.managedFields)
    throwNotModelled('this manifest for server-side apply')
  return manifest
}

function* handleApply(target: ResourceContext): Flow<ApiResponse> {
  const { type, info, request, now } = target
  const { force, ...query } = info.query
  if (!query.fieldManager)
    throw createInvalid('PatchOptions', 'meta.k8s.io', '', [
      createRequiredError('fieldManager', 'is required for apply patch'),
    ])
  if (info.subresource) throwNotModelled('server-side apply of a subresource')
  const options = parseWriteOptions(request, query, 'PatchOptions')
  const manifest = readManifest(request)
  checkName(target, { metadata: { ...manifest.metadata } })
  const appliedPaths = getLeafPaths(getFieldSet({ ...manifest, kind: type.kind }))
  const entry = {
    manager: options.manager,
    operation: 'Apply',
    apiVersion: getApiVersion(type),
    time: formatTimestamp(now),
  }
  const warnings: string[] = []
  try {
    return yield* commitUpdate(
      target,
      function* (old) {
        const desired = applyAndDecodePatch(target, old, { type: 'strategic', document: manifest }, options, warnings)
        checkName(target, desired)
        const managers = getFieldManagers(old)
        const applier = managers.find(each => each.entry.manager === entry.manager && each.entry.operation === 'Apply')
        const others = managers.filter(each => each !== applier)
        const conflicts = others.map(each => ({
          ...each,
          paths: subtractPaths(each.paths, subtractPaths(each.paths, appliedPaths)).filter(
            path => !isDeepEqual(getValueAtPath(desired, path), getValueAtPath(old, path)),
          ),
        }))
        if (!isTrue(force)) assertNoConflicts(conflicts)
        const remaining = others.map((each, index) => ({
          ...each,
          paths: subtractPaths(each.paths, conflicts[index]!.paths),
        }))
        subtractPaths(
          subtractPaths(applier?.paths ?? [], appliedPaths),
          remaining.flatMap(({ paths }) => paths),
        ).forEach(path => removeAtPath(desired, path))
        const isSame =
          applier &&
          !subtractPaths(applier.paths, appliedPaths).length &&
          !subtractPaths(appliedPaths, applier.paths).length
        options.managed = [...remaining, { entry: isSame ? applier.entry : entry, paths: appliedPaths }].map(
          encodeManager,
        )
        if (!manifest.metadata?.resourceVersion) desired.metadata.resourceVersion = old.metadata.resourceVersion
        return yield* prepareUpdate(target, desired, old, options)
      },
      options,
      warnings,
    )
  } catch (error) {
    if (!(error instanceof StatusError) || error.response.status !== 404) throw error
  }
  const { 'content-type': _, ...headers } = request.headers ?? {}
  return yield* handleCreate(
    { ...target, info: { ...info, query }, request: { ...request, method: 'POST', headers, body: manifest } },
    [encodeManager({ entry, paths: appliedPaths })],
  )
}

/** Dispatches a PATCH by content type. */
export function handlePatchOrApply(target: ResourceContext): Flow<ApiResponse> {
  return target.request.headers?.['content-type']?.startsWith('application/apply-patch+yaml')
    ? handleApply(target)
    : handlePatch(target)
}
