/**
 * A request's body → an object of the kind that the path asks for.
 *
 * Models staging/src/k8s.io/apiserver/pkg/endpoints/handlers/{create,update,rest}.go
 */
import type { FieldValidation } from './options.ts'
import type { ResourceType } from './registry/resource-type.ts'
import type { ApiRequest, Expected } from './requests.ts'
import type { Doc } from './status.ts'
import { parse } from 'yaml'
import { JsonError, parseJson } from './json-text.ts'
import { decode } from './schema/decode.ts'
import { DecodeError } from './schema/place.ts'
import { fromProtobuf } from './schema/protobuf.ts'
import { badRequest, failure, notModelled } from './status.ts'

/** The object, and the warnings that go into the answer's headers. */
export interface Body { object: Doc, warnings: string[] }

const protobuf = 'application/vnd.kubernetes.protobuf'
const accepted = ['application/json', 'application/yaml', protobuf]

/** A field that no such kind has, or that stands twice: its words, an error in strict mode, a warning else. */
export const unknownField = (path: string) => `unknown field ${JSON.stringify(path)}`
const duplicateField = (path: string) => `duplicate field ${JSON.stringify(path)}`

/** A warning as a header has it. */
export const asWarning = (text: string) => `299 - ${JSON.stringify(text)}`

export function strictWarnings(problems: readonly string[], mode: FieldValidation): string[] {
  return mode === 'Warn' ? problems.map(asWarning) : []
}

/** The beginning of a body, as errors quote it: JSON as it is, all else as hexadecimal bytes. */
function summary(text: string): string {
  const most = 30
  const bytes = new TextEncoder().encode(text)
  const start = text[0] === '{'
    ? text.slice(0, most)
    : [...bytes.slice(0, most)].map(byte => byte.toString(16).padStart(2, '0')).join('')
  return text ? `${start}${bytes.length > most ? ' ...' : ''}` : '<empty>'
}

/** The value that a body says, and its fields that stand twice. @throws 400 */
function parsed(body: unknown, type: string, { kind }: Expected): { value: unknown, duplicates: string[] } {
  const unrecognized = (why: string, shown: string) =>
    badRequest(
      `the object provided is unrecognized (must be of type ${kind}): couldn't get version/kind; `
      + `json parse error: ${why} (${shown})`,
    )
  if (typeof body !== 'string' && type !== protobuf)
    return { value: body, duplicates: [] }
  try {
    if (type === protobuf)
      return { value: fromProtobuf(body as Uint8Array), duplicates: [] }
    return type === 'application/yaml' ? { value: parse(body as string), duplicates: [] } : parseJson(body as string)
  }
  catch (error) {
    throw error instanceof JsonError
      ? unrecognized(error.message, summary(body as string))
      : notModelled(`a body that is no ${type}`)
  }
}

/** Bytes that a request may have. */
const mostBytes = 3 * 1024 * 1024

/** Reads a body. @throws 400, 413, 415, 501 */
export function readBody(
  request: ApiRequest,
  expected: Expected,
  mode: FieldValidation,
  read: NonNullable<ResourceType['read']> = decode,
): Body {
  const type = (request.headers?.['content-type'] ?? 'application/json').split(';')[0]!
  if (!accepted.includes(type)) {
    throw failure(
      415,
      `the body of the request was in an unknown format - accepted media types include: ${accepted.join(', ')}`,
      'UnsupportedMediaType',
    )
  }
  if (typeof request.body === 'string' && request.body.length > mostBytes)
    throw failure(413, `Request entity too large: limit is ${mostBytes}`, 'RequestEntityTooLarge')
  const { value, duplicates } = parsed(request.body, type, expected)
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    notModelled('a body that is no object')
  const given = value as Doc
  const { kind = expected.kind, apiVersion = expected.apiVersion } = given
  if (typeof kind !== 'string' || typeof apiVersion !== 'string')
    notModelled('kind or apiVersion that is no text')
  const refused = (why: string) =>
    badRequest(`${kind} in version "${apiVersion.split('/').at(-1)}" cannot be handled as a ${expected.kind}: ${why}`)
  if (apiVersion !== expected.apiVersion) {
    // Only a version of the core group that never was is sure to be unknown.
    if (expected.apiVersion !== 'v1' || kind !== expected.kind || !/^v\d+$/.test(apiVersion))
      notModelled(`the apiVersion ${apiVersion}`)
    throw refused(
      `no kind "${kind}" is registered for version "${apiVersion}" `
      + 'in scheme "k8s.io/kubernetes/pkg/api/legacyscheme/scheme.go:30"',
    )
  }
  if (kind !== expected.kind) {
    if (
      expected.apiVersion !== 'v1'
      || ![
        'Pod',
        'ConfigMap',
        'Service',
        'Node',
        'Namespace',
        'Secret',
        'ServiceAccount',
        'Endpoints',
        'Event',
      ].includes(kind)
    ) {
      notModelled(`the kind ${kind}`)
    }
    throw refused(`converting (v1.${kind}) to (core.${expected.kind}): unknown conversion`)
  }
  try {
    const { object, unknown } = read(given, kind, apiVersion)
    const problems = [...duplicates.map(duplicateField), ...unknown.map(unknownField)]
    if (problems.length && mode === 'Strict')
      throw new DecodeError(`strict decoding error: ${problems.join(', ')}`)
    return { object, warnings: strictWarnings(problems, mode) }
  }
  catch (error) {
    throw error instanceof DecodeError ? refused(error.message) : error
  }
}
