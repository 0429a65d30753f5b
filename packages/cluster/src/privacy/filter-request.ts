import type { ApiRequest } from '../apiserver/request-info.ts'
import type { Masker } from './create-masker.ts'
import type { ManifestKind, ManifestValue } from './filter-manifest.ts'
import { parse, parseAllDocuments, stringify } from 'yaml'
import { execHeader } from '../apiserver/exec.ts'
import { resourceTypes } from '../apiserver/registry/resources.ts'
import { isObject } from '../json.ts'
import { filterManifest, listValues } from './filter-manifest.ts'

const RE_PUBLIC_HEADER = /^(?:content-type|accept|impersonate-(?:user|group))$/i
const RE_COMMAND_PARAMETER = /(?<=[?&]command=)[^&]*/g
const RE_PATH_GROUP = /^\/apis\/([^/]+)/
const RE_SECRET_PATH = /^\/api\/v1\/namespaces\/[^/]+\/secrets\b/
const RE_VERSION = /\/?[^/]*$/

const isCustomGroup = (name: string) => !resourceTypes.some(({ group }) => group === name)

const parseBody = (body: unknown): unknown => (typeof body === 'string' ? parse(body, { logLevel: 'silent' }) : body)

function getRequestKind(path: string): ManifestKind {
  const [, group = ''] = RE_PATH_GROUP.exec(path) ?? []
  return { isSecret: RE_SECRET_PATH.test(path), isCustom: isCustomGroup(group) }
}

/** Returns undefined unless the value is a manifest. */
function getObjectKind(object: unknown): ManifestKind | undefined {
  if (!isObject(object) || typeof object.apiVersion !== 'string' || typeof object.kind !== 'string') return undefined
  return { isSecret: object.kind === 'Secret', isCustom: isCustomGroup(object.apiVersion.replace(RE_VERSION, '')) }
}

/** Returns a write to the API server that does the same, with placeholders for all that isn't public. */
export function filterRequest({ method, path, headers = {}, body }: ApiRequest, masker: Masker): ApiRequest {
  const maskArgument = (word: string) => encodeURIComponent(masker.maskProgram(decodeURIComponent(word)))
  const publicHeaders = Object.entries(headers).filter(([name]) => name === execHeader || RE_PUBLIC_HEADER.test(name))

  const filtered = filterManifest(parseBody(body), { masker, ...getRequestKind(path) })

  return {
    method,
    path: path.replace(RE_COMMAND_PARAMETER, maskArgument),
    headers: Object.fromEntries(publicHeaders),
    body: typeof body === 'string' ? JSON.stringify(filtered) : filtered,
  }
}

/** @throws if the text isn't YAML */
function parseObjects(text: string): unknown[] {
  return [...parseAllDocuments(text, { merge: true, logLevel: 'silent' })].flatMap(document => {
    if (document.errors[0]) throw document.errors[0]

    const value: unknown = document.toJS()
    return isObject(value) && Array.isArray(value.items) ? value.items : (value ?? [])
  })
}

function filterObject(object: unknown, masker: Masker): string[] {
  const kind = getObjectKind(object)
  return kind ? [stringify(filterManifest(object, { masker, ...kind }))] : []
}

/** Returns a file's manifests, filtered and without comments. Any other content becomes one placeholder. */
export function filterFile(name: string, text: string, masker: Masker): string {
  try {
    const manifests = parseObjects(text).flatMap(object => filterObject(object, masker))
    return manifests.join('---\n') || masker.maskValue(name, text)
  } catch {
    return masker.maskValue(name, text)
  }
}

export function listRequestValues({ path, body }: ApiRequest): ManifestValue[] {
  return listValues(parseBody(body), getRequestKind(path))
}

export function listObjectValues(object: unknown): ManifestValue[] {
  const kind = getObjectKind(object)
  return kind ? listValues(object, kind) : []
}

/** A file that isn't only manifests is one private value. */
export function listFileValues(name: string, text: string): ManifestValue[] {
  const whole: ManifestValue = { text, names: [name], privacy: 'private' }

  try {
    const objects = parseObjects(text)
    return objects.length > 0 && objects.every(getObjectKind) ? objects.flatMap(listObjectValues) : [whole]
  } catch {
    return [whole]
  }
}
