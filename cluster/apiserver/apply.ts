/**
 * Server-side apply: a manifest says which fields its manager wants, and what it no longer says is taken away, unless
 * somebody else wants it too. Fields of others are only changed by force.
 *
 * Models sigs.k8s.io/structured-merge-diff/v6/merge/update.go (Apply) and
 * staging/src/k8s.io/apimachinery/pkg/util/managedfields/internal/conflict.go
 */
import type { Target } from './context.ts'
import type { Flow } from './flow.ts'
import type { Manager } from './patch/managers.ts'
import type { ApiResponse, Doc } from './status.ts'
import { parse } from 'yaml'
import { timestamp } from './context.ts'
import { create } from './create.ts'
import { requiredValue } from './field-error.ts'
import { writeOptions } from './options.ts'
import { managersOf, write } from './patch/managers.ts'
import { fieldsOf, isObject, pathsOf, pathText, removeAt, valueAt, without } from './patch/owned-fields.ts'
import { same } from './plain-data.ts'
import { apiVersionOf } from './registry/resource-type.ts'
import { isTrue } from './requests.ts'
import { badRequest, failure, invalid, notModelled, Refusal } from './status.ts'
import { change, expectName, finish, patch, patched } from './update.ts'

function nameOf({ manager, subresource, operation, apiVersion }: Doc) {
  return `${JSON.stringify(manager)}${subresource ? ` with subresource ${JSON.stringify(subresource)}` : ''}`
    + `${operation === 'Update' ? ` using ${apiVersion}` : ''}`
}

/** @throws 409 */
function refuseConflicts(conflicts: readonly Manager[]): void {
  const all = conflicts.flatMap(({ entry, paths }) => paths.map(path => ({ by: nameOf(entry), field: pathText(path) })))
  if (!all.length)
    return
  const message = all.length === 1
    ? `Apply failed with 1 conflict: conflict with ${all[0]!.by}: ${all[0]!.field}`
    : `Apply failed with ${all.length} conflicts: ${conflicts
      .filter(({ paths }) => paths.length)
      .map(
        ({ entry, paths }) =>
          `conflicts with ${nameOf(entry)}:\n${paths.map(path => `- ${pathText(path)}`).join('\n')}`,
      )
      .join('\n')}`
  throw failure(409, message, 'Conflict', {
    causes: all.map(({ by, field }) => ({ reason: 'FieldManagerConflict', message: `conflict with ${by}`, field })),
  })
}

function readManifest({ body }: Target['request']): Doc {
  let manifest: unknown = body
  try {
    if (typeof body === 'string')
      manifest = parse(body)
  }
  catch (error) {
    throw badRequest(`error decoding YAML: ${(error as Error).message.split('\n')[0]}`)
  }
  if (!isObject(manifest) || !isObject(manifest.metadata ?? {}) || manifest.metadata?.managedFields)
    notModelled('this manifest for server-side apply')
  return manifest
}

function* apply(target: Target): Flow<ApiResponse> {
  const { type, info, request, now } = target
  const { force, ...query } = info.query
  if (!query.fieldManager)
    throw invalid('PatchOptions', 'meta.k8s.io', '', [requiredValue('fieldManager', 'is required for apply patch')])
  if (info.subresource)
    notModelled('server-side apply of a subresource')
  const options = writeOptions(request, query, 'PatchOptions')
  const manifest = readManifest(request)
  expectName(target, { metadata: { ...manifest.metadata } })
  const wantedPaths = pathsOf(fieldsOf({ ...manifest, kind: type.kind }))
  const entry = { manager: options.manager, operation: 'Apply', apiVersion: apiVersionOf(type), time: timestamp(now) }
  const warnings: string[] = []
  try {
    return yield* finish(target, function* (old) {
      const wanted = patched(target, old, { type: 'strategic', document: manifest }, options, warnings)
      expectName(target, wanted)
      const managers = managersOf(old)
      const own = managers.find(each => each.entry.manager === entry.manager && each.entry.operation === 'Apply')
      const others = managers.filter(each => each !== own)
      const conflicts = others.map(each => ({
        ...each,
        paths: without(each.paths, without(each.paths, wantedPaths)).filter(
          path => !same(valueAt(wanted, path), valueAt(old, path)),
        ),
      }))
      if (!isTrue(force))
        refuseConflicts(conflicts)
      const left = others.map((each, index) => ({ ...each, paths: without(each.paths, conflicts[index]!.paths) }))
      without(
        without(own?.paths ?? [], wantedPaths),
        left.flatMap(({ paths }) => paths),
      ).forEach(path => removeAt(wanted, path))
      const isSame = own && !without(own.paths, wantedPaths).length && !without(wantedPaths, own.paths).length
      options.managed = [...left, { entry: isSame ? own.entry : entry, paths: wantedPaths }].map(write)
      if (!manifest.metadata?.resourceVersion)
        wanted.metadata.resourceVersion = old.metadata.resourceVersion
      return yield* change(target, wanted, old, options)
    }, options, warnings)
  }
  catch (error) {
    if (!(error instanceof Refusal) || error.response.status !== 404)
      throw error
  }
  const { 'content-type': _, ...headers } = request.headers ?? {}
  return yield* create(
    { ...target, info: { ...info, query }, request: { ...request, method: 'POST', headers, body: manifest } },
    [write({ entry, paths: wantedPaths })],
  )
}

/** PATCH of whatever type. */
export function patchOrApply(target: Target): Flow<ApiResponse> {
  return target.request.headers?.['content-type']?.startsWith('application/apply-patch+yaml')
    ? apply(target)
    : patch(target)
}
