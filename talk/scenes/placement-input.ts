/** Reads a pod's `nodeSelector` and node affinity by the API server's rules, with the path of each error. */
import type { NodeAffinity, NodeSelector, NodeSelectorRequirement, NodeSelectorTerm } from '#cluster/objects'
import type { InputValue } from '../../src/kubernetes/scenes/input.ts'
import { isQualifiedName, isValidLabelValue } from '#cluster/apiserver'
import {
  createInputError,
  readChoice,
  readFields,
  readInteger,
  readList,
  readString,
} from '../../src/kubernetes/scenes/input.ts'

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution'
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution'
const OPERATORS = ['In', 'NotIn', 'Exists', 'DoesNotExist', 'Gt', 'Lt'] as const
const MAX_ITEMS = 20
const MAX_WEIGHT = 100
const LABEL_SYNTAX = 'up to 63 letters, digits, "-", "_" or ".", with a letter or digit at each end'
const RE_DIGITS = /^\d+$/

/** Rejects valid Kubernetes fields that the chart can't explain. @throws SceneInputError */
export function rejectUnsupported({ value, path }: InputValue, names: readonly string[]): void {
  const name = Object.keys(value ?? {}).find(key => names.includes(key))
  if (name === undefined) return
  throw createInputError(
    { value, path: `${path}.${name}` },
    'not supported in this scene. Use nodeSelector or affinity.nodeAffinity',
  )
}

function readOptional<T>(input: InputValue, read: (input: InputValue) => T): T | undefined {
  return input.value === undefined ? undefined : read(input)
}

function readOptionalList<T>(input: InputValue, readItem: (input: InputValue) => T): T[] | undefined {
  return readOptional(input, list => readList(list, 0, MAX_ITEMS).map(readItem))
}

function readLabelKey(input: InputValue): string {
  const key = readString(input)
  if (!isQualifiedName(key))
    throw createInputError(input, `${JSON.stringify(key)} is not a label key. Use ${LABEL_SYNTAX}`)
  return key
}

function readLabelValue(input: InputValue): string {
  const { value } = input
  if (typeof value !== 'string')
    throw createInputError(input, `expected a quoted string, but got ${JSON.stringify(value)}`)
  if (!isValidLabelValue(value))
    throw createInputError(input, `${JSON.stringify(value)} is not a label value. Use ${LABEL_SYNTAX}`)
  return value
}

function readExpression(input: InputValue): NodeSelectorRequirement {
  const fields = readFields(input, ['key', 'operator', 'values'])
  const key = readLabelKey(fields.key)
  const operator = readChoice(fields.operator, OPERATORS)
  const values = readOptionalList(fields.values, readLabelValue) ?? []

  if (['In', 'NotIn'].includes(operator) && values.length === 0)
    throw createInputError(fields.values, `${operator} needs at least one value`)
  if (['Exists', 'DoesNotExist'].includes(operator) && values.length > 0)
    throw createInputError(fields.values, `${operator} takes no values`)
  if (['Gt', 'Lt'].includes(operator) && !RE_DIGITS.test(values.join()))
    throw createInputError(fields.values, `${operator} needs one whole number, as in ["4"]`)

  return { key, operator, values }
}

function readFieldRequirement(input: InputValue): NodeSelectorRequirement {
  const { key, operator, values } = readFields(input, ['key', 'operator', 'values'])
  return {
    key: readChoice(key, ['metadata.name']),
    operator: readChoice(operator, ['In', 'NotIn']),
    values: readList(values, 1, 1).map(readString),
  }
}

function readTerm(input: InputValue): NodeSelectorTerm {
  const fields = readFields(input, ['matchExpressions', 'matchFields'])
  const matchExpressions = readOptionalList(fields.matchExpressions, readExpression)
  const matchFields = readOptionalList(fields.matchFields, readFieldRequirement)
  if (!matchExpressions?.length && !matchFields?.length)
    throw createInputError(input, 'an empty term matches no node. Add matchExpressions')
  return { matchExpressions, matchFields }
}

function readRequired(input: InputValue): NodeSelector {
  const { nodeSelectorTerms } = readFields(input, ['nodeSelectorTerms'])
  return { nodeSelectorTerms: readList(nodeSelectorTerms, 1, MAX_ITEMS).map(readTerm) }
}

function readPreference(input: InputValue): { weight: number; preference: NodeSelectorTerm } {
  const { weight, preference } = readFields(input, ['weight', 'preference'])
  return { weight: readInteger(weight, 1, MAX_WEIGHT), preference: readTerm(preference) }
}

function readNodeAffinity(input: InputValue): NodeAffinity {
  const fields = readFields(input, [REQUIRED, PREFERRED])
  return {
    [REQUIRED]: readOptional(fields[REQUIRED], readRequired),
    [PREFERRED]: readOptionalList(fields[PREFERRED], readPreference),
  }
}

/** @throws SceneInputError */
export function readAffinity(input: InputValue): { nodeAffinity?: NodeAffinity } | undefined {
  if (input.value === undefined) return undefined
  rejectUnsupported(input, ['podAffinity', 'podAntiAffinity'])
  const { nodeAffinity } = readFields(input, ['nodeAffinity'])
  return { nodeAffinity: readOptional(nodeAffinity, readNodeAffinity) }
}

/** @throws SceneInputError */
export function readNodeSelector(input: InputValue): Record<string, string> | undefined {
  const { value: labels, path } = input
  if (labels === undefined) return undefined
  if (typeof labels !== 'object' || labels === null || Array.isArray(labels))
    throw createInputError(input, 'expected labels, as in { "disk": "ssd" }')

  const deprecated = Object.keys(labels).find(key => key.includes('beta.kubernetes.io/'))
  if (deprecated) throw createInputError(input, `${deprecated} is deprecated. Use the label that replaced it`)

  return Object.fromEntries(
    Object.entries(labels).map(([key, value]) => [
      readLabelKey({ value: key, path }),
      readLabelValue({ value, path: `${path}.${key}` }),
    ]),
  )
}
