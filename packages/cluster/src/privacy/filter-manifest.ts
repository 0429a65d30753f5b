/** Masks all text outside the public fields. They go by name, so the filter works for patches and templates too. */
import type { Masker } from './create-masker.ts'
import { isObject } from '../json.ts'
import { PUBLIC_ANNOTATIONS, PUBLIC_FIELDS, PUBLIC_SUBTREES, RE_PUBLIC_FIELD } from './public-lists.ts'

export interface ManifestContext {
  masker: Masker
  isSecret?: boolean
  /** A custom resource's fields can mean anything, so only its metadata has public ones. */
  isCustom?: boolean
}

/** A text or a number in a manifest. */
export interface ManifestValue {
  text: string
  /** The names under which a command can ask for it: its field, its key or its variable. */
  names: string[]
  /** The name of a field, a key, a variable or a mounted path counts as public. */
  privacy: 'public' | 'private' | 'secret'
  isProgram?: boolean
  /** For the name of a variable or a mounted file, the key from which it gets its value. */
  aliasOf?: string
}

/** The kind of object that a manifest describes. */
export type ManifestKind = Omit<ManifestContext, 'masker'>

/** The field names from the object's root, without list indexes. */
type FieldPath = readonly string[]

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration'
const TYPE_FIELDS = ['apiVersion', 'kind', 'metadata']
/** Their keys are the author's own words. */
const MAPS = ['annotations', 'data', 'stringData', 'binaryData', 'parameters', 'volumeAttributes', 'options']
/** Lists of `name` and `value`. */
const PAIR_LISTS = ['env', 'httpHeaders', 'sysctls', 'options']
/** They say where a container finds a value, and a command that asks for the value repeats them. */
const RE_REFERENCE = /(?:^|\.)(?:env\.name|volumeMounts\.(?:mountPath|subPath)|\w+KeyRef\.key|items\.(?:key|path))$/
const PROGRAM_FIELDS = ['command', 'args']
const RE_ORDER_DIRECTIVE = /^\$(?:setElementOrder|deleteFromPrimitiveList)\//
const RE_INDEX = /^(?:\d+|-)$/
const RE_BASE64 = /^(?:[A-Z\d+/]{4})*(?:[A-Z\d+/]{2}==|[A-Z\d+/]{3}=)?$/i

function isCustomField(path: FieldPath, { isCustom }: ManifestKind): boolean {
  return Boolean(isCustom) && path.length > 0 && !TYPE_FIELDS.includes(path[0]!)
}

function isFreeForm(path: FieldPath, kind: ManifestKind): boolean {
  return isCustomField(path, kind) || path.some(field => MAPS.includes(field))
}

/** Whether a field is public with all that it contains. */
function isPublicSubtree(path: FieldPath, kind: ManifestKind): boolean {
  return !isFreeForm(path, kind) && path.some(field => PUBLIC_SUBTREES.has(field))
}

function isPublicNumber(path: FieldPath, kind: ManifestKind): boolean {
  return !isFreeForm(path, kind) && !path.includes('env')
}

function isPublicText(path: FieldPath, kind: ManifestKind): boolean {
  const field = path.at(-1) ?? ''
  const parent = path.at(-2) ?? ''
  if (MAPS.includes(parent)) return parent === 'annotations' && PUBLIC_ANNOTATIONS.has(field)

  const isListed = PUBLIC_FIELDS.has(field) || RE_PUBLIC_FIELD.test(field)
  return isListed && !PAIR_LISTS.includes(parent) && !isCustomField(path, kind)
}

function filterKey(key: string, parent: FieldPath, context: ManifestContext): string {
  if (key === LAST_APPLIED || PUBLIC_ANNOTATIONS.has(key)) return key

  const field = parent.at(-1) ?? ''
  const isOwnWord = MAPS.includes(field) || field === 'properties' || isCustomField([...parent, key], context)
  return isOwnWord ? context.masker.maskWords(key) : key
}

function filterLastApplied(text: string, context: ManifestContext): string {
  try {
    return `${JSON.stringify(filterManifest(JSON.parse(text), context))}\n`
  } catch {
    return '{}'
  }
}

function filterEntry(map: string, key: string, text: string, context: ManifestContext): string {
  const { masker, isSecret } = context
  if (key === LAST_APPLIED) return filterLastApplied(text, context)
  if (masker.maskValue(key, text) === text) return text

  const isEncoded = map === 'binaryData' || (map === 'data' && isSecret)
  const plain = isEncoded && RE_BASE64.test(text) ? atob(text) : text
  const isScript = map === 'data' && !isSecret && (key.endsWith('.sh') || text.startsWith('#!'))
  if (isScript) return masker.maskProgram(text)

  // The API server parses this one.
  const masked = key === '.dockerconfigjson' ? '{}' : masker.maskValue(key, plain)
  return isEncoded ? btoa(masked) : masked
}

function filterText(text: string, path: FieldPath, name: string, context: ManifestContext): string {
  const { masker } = context
  const field = path.at(-1) ?? ''
  const parent = path.at(-2) ?? ''

  if (isPublicText(path, context)) return text
  if (MAPS.includes(parent)) return filterEntry(parent, field, text, context)
  if (field === 'value' || isCustomField(path, context)) return masker.maskValue(name || field, text)
  return PROGRAM_FIELDS.includes(field) ? masker.maskProgram(text) : masker.maskWords(text)
}

/** `name` is that of the object which has the field, such as an environment variable's. */
function filterField(value: unknown, path: FieldPath, context: ManifestContext, name = ''): unknown {
  if (isPublicSubtree(path, context)) return value

  if (typeof value === 'string') return filterText(value, path, name, context)
  if (typeof value === 'number') return isPublicNumber(path, context) ? value : 0
  if (Array.isArray(value)) return value.map(item => filterField(item, path, context))
  if (!isObject(value)) return value

  // The API server keeps its own record, whose keys repeat those of every map.
  const entries = Object.entries(value).filter(([key]) => key !== 'managedFields')
  const ownName = typeof value.name === 'string' ? value.name : ''

  return Object.fromEntries(
    entries.map(([key, item]) => [
      filterKey(key, path, context),
      filterField(item, [...path, key.replace(RE_ORDER_DIRECTIVE, '')], context, ownName),
    ]),
  )
}

function filterOperation(operation: unknown, context: ManifestContext): unknown {
  if (!isObject(operation)) return null

  const parsePointer = (pointer: unknown) => String(pointer).split('/').slice(1)
  const toPath = (steps: string[]) => steps.filter(step => !RE_INDEX.test(step)).map(step => step.replaceAll('~1', '/'))
  const filterPointer = (pointer: unknown) =>
    parsePointer(pointer)
      .map((step, index, steps) => filterKey(step.replaceAll('~1', '/'), toPath(steps.slice(0, index)), context))
      .map(step => `/${step.replaceAll('/', '~1')}`)
      .join('')

  const { op, path, from, value } = operation
  return {
    op,
    path: filterPointer(path),
    from: from === undefined ? undefined : filterPointer(from),
    value: filterField(value, toPath(parsePointer(path)), context),
  }
}

/** Returns what may be published of an object or a patch. A list is a JSON patch. */
export function filterManifest(manifest: unknown, context: ManifestContext): unknown {
  if (Array.isArray(manifest)) return manifest.map(operation => filterOperation(operation, context))
  return filterField(manifest, [], context)
}

function classifyValue(value: unknown, path: FieldPath, kind: ManifestKind): ManifestValue['privacy'] {
  const isPublic = typeof value === 'string' ? isPublicText(path, kind) : isPublicNumber(path, kind)
  const isReference = !isFreeForm(path, kind) && RE_REFERENCE.test(path.join('.'))
  if (isPublic || isReference || isPublicSubtree(path, kind)) return 'public'

  return kind.isSecret ? 'secret' : 'private'
}

function listAliases({ name, valueFrom, key, path }: Record<string, unknown>): ManifestValue[] {
  const reference = isObject(valueFrom) ? valueFrom.configMapKeyRef : undefined
  const text = isObject(reference) ? name : path
  const aliasOf = isObject(reference) ? reference.key : key

  return typeof text === 'string' && typeof aliasOf === 'string'
    ? [{ text, aliasOf, names: [], privacy: 'public' }]
    : []
}

/** Lists a manifest's keys and values, each with whether it may be published. */
export function listValues(value: unknown, kind: ManifestKind, path: FieldPath = [], name = ''): ManifestValue[] {
  if (value === null || value === undefined) return []
  if (Array.isArray(value)) return value.flatMap(item => listValues(item, kind, path))

  if (!isObject(value)) {
    const field = path.at(-1) ?? ''
    const names = field === 'value' ? [field, name] : [field]
    const privacy = classifyValue(value, path, kind)
    return [{ text: String(value), names, privacy, isProgram: PROGRAM_FIELDS.includes(field) }]
  }

  // These two repeat the other fields.
  const entries = Object.entries(value).filter(([key]) => key !== 'managedFields' && key !== LAST_APPLIED)
  const ownName = typeof value.name === 'string' ? value.name : ''

  return entries
    .flatMap(([key, item]): ManifestValue[] => [
      { text: key, names: [], privacy: 'public' },
      ...listValues(item, kind, [...path, key.replace(RE_ORDER_DIRECTIVE, '')], ownName),
    ])
    .concat(isFreeForm(path, kind) ? [] : listAliases(value))
}
