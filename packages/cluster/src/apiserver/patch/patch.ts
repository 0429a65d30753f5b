/**
 * JSON, merge and strategic merge patches. Server-side apply is in server-side-apply.ts.
 * Models staging/src/k8s.io/apiserver/pkg/endpoints/handlers/patch.go
 */
import type { ApiRequest } from '../request-info.ts'
import type { Unstructured } from '../status-errors.ts'
import { applyMergePatch } from '../../json.ts'
import { createRequiredError } from '../field-error.ts'
import { parseJson } from '../parse-json.ts'
import { createBadRequest, createInvalid, createStatusError, throwNotModelled } from '../status-errors.ts'
import { applyJsonPatch } from './json-patch.ts'
import { applyStrategicMergePatch } from './strategic-merge.ts'

const types = {
  'application/json-patch+json': 'json',
  'application/merge-patch+json': 'merge',
  'application/strategic-merge-patch+json': 'strategic',
} as const

/** A parsed patch. */
export type Patch =
  | { type: 'json'; operations: Unstructured[] }
  | { type: 'merge' | 'strategic'; document: Unstructured }

function parse(body: unknown, type: Patch['type']): unknown {
  if (typeof body !== 'string') return body
  try {
    return parseJson(body).value
  } catch (error) {
    if (type === 'strategic' || !body) throwNotModelled('a patch that is not valid JSON')
    throw createBadRequest(`error decoding patch: ${(error as Error).message}`)
  }
}

/**
 * Checks the patch type and returns a function that parses the body, to be called once the object is known to exist.
 * @throws 415, 501; the returned function throws 400, 501
 */
export function readPatch({ headers = {}, body }: ApiRequest, query: Record<string, string> = {}): () => Patch {
  const contentType = (headers['content-type'] ?? '').split(';')[0]!
  if (contentType === 'application/apply-patch+yaml' && !Object.keys(query).length)
    throw createInvalid('PatchOptions', 'meta.k8s.io', '', [
      createRequiredError('fieldManager', 'is required for apply patch'),
    ])
  if (contentType.startsWith('application/apply-patch+')) throwNotModelled('server-side apply')
  if (!(contentType in types)) throw createStatusError(415, '415: Unsupported Media Type', 'UnsupportedMediaType', {})
  const type = types[contentType as keyof typeof types]
  return () => readDocument(type, body)
}

function readDocument(type: (typeof types)[keyof typeof types], body: unknown): Patch {
  const value = parse(body, type)
  if (type === 'json') {
    if (!Array.isArray(value)) {
      throw typeof value === 'object' && value !== null
        ? createBadRequest(
            'error decoding patch: json: cannot unmarshal object into Go value of type []handlers.jsonPatchOp',
          )
        : createStatusError(501, 'not modelled: this JSON patch')
    }
    return { type, operations: value }
  }
  if (value === null && type === 'merge') throw createBadRequest('Invalid JSON Patch')
  if (Array.isArray(value) && type === 'merge')
    throw createBadRequest(
      'error decoding patch: json: cannot unmarshal array into Go value of type map[string]interface {}',
    )
  if (typeof value !== 'object' || value === null || Array.isArray(value)) throwNotModelled('a patch that is no object')
  return { type, document: value as Unstructured }
}

/** The patched object, not yet decoded. */
export function applyPatch(object: Unstructured, patch: Patch, kind: string): Unstructured {
  if (patch.type === 'json') return applyJsonPatch(object, patch.operations)
  return patch.type === 'merge'
    ? (applyMergePatch(object, patch.document) as Unstructured)
    : applyStrategicMergePatch(object, patch.document, kind)
}
