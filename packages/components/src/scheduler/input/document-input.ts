/** Splits a prop into its manifests and short forms. */
import type { InputValue } from '#scenes/input'
import type { InputWarn } from './input-warn.ts'
import { createInputError, isObject, readString, SceneInputError } from '#scenes/input'
import { getField, readOptional } from './field-input.ts'
import { rejectMisplacedFields } from './manifest-input.ts'
import { STORAGE_KINDS, WORKLOAD_KINDS } from './scheduling-fields.ts'
import { stripSchedulerProp } from './strip-scheduler-prop.ts'

export interface InputDocument extends InputValue {
  /** Undefined for a short form. */
  kind?: string
}

/** Kinds that often share a file with a pod. Either they don't change where it runs, or they are checked elsewhere. */
const HARMLESS_KINDS = [
  ...STORAGE_KINDS,
  'ClusterRole',
  'ClusterRoleBinding',
  'ConfigMap',
  'Endpoints',
  'EndpointSlice',
  'Gateway',
  'HTTPRoute',
  'Ingress',
  'Namespace',
  'NetworkPolicy',
  'PriorityClass',
  'Role',
  'RoleBinding',
  'Secret',
  'Service',
  'ServiceAccount',
]

function flatten(input: InputValue): InputDocument[] {
  const { value, path } = input
  if (Array.isArray(value)) return value.flatMap((item, index) => flatten({ value: item, path: `${path}[${index}]` }))

  if (!isObject(value)) throw createInputError(input, 'expected a manifest, a short form or YAML text')
  if (typeof value.yamlError === 'string') throw createInputError(input, value.yamlError)
  if (Array.isArray(value.items)) return flatten(getField(input, 'items'))

  const kind = readOptional(getField(input, 'kind'), readString)
  // Workloads and volumes are checked when they are read.
  if (kind && ![...WORKLOAD_KINDS, ...STORAGE_KINDS].includes(kind)) rejectMisplacedFields(input)
  return [{ ...input, kind }]
}

/** Returns the short forms and manifests of a prop, whose path is its name. @throws SceneInputError */
export function readDocuments(input: InputValue): InputDocument[] {
  return flatten({ ...input, value: stripSchedulerProp(input.path, input.value) })
}

/** Returns the short forms, and the manifests of the given kinds. */
export function selectKinds(
  documents: readonly InputDocument[],
  kinds: readonly string[],
  warn: InputWarn,
): InputDocument[] {
  const isSelected = ({ kind }: InputDocument) => kind === undefined || kinds.includes(kind)
  const expected = new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(kinds.map(kind => `a ${kind}`))

  for (const { kind, path } of documents.filter(document => !isSelected(document))) {
    if (!HARMLESS_KINDS.includes(kind!)) warn(path, `the ${kind} is ignored. Expected ${expected}`, kind)
  }
  return documents.filter(isSelected)
}

/** For a manifest that the scene can play without, such as one of many from `kubectl get`: a mistake is a warning. */
export function readOrIgnore<T>({ kind, path }: InputDocument, warn: InputWarn, read: () => T): T | undefined {
  try {
    return read()
  } catch (error) {
    if (!(error instanceof SceneInputError)) throw error

    warn(path, `the ${kind} is ignored. Fix ${error.message}`, kind)
    return undefined
  }
}
