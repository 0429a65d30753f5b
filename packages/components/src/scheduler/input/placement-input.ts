/** Reads the fields of a pod that choose its node, by the API server's rules, with the path of each error. */
import type {
  NodeAffinity,
  NodeSelector,
  NodeSelectorRequirement,
  NodeSelectorTerm,
  Pod,
  Toleration,
} from '#cluster/objects'
import type { InputValue } from '#scenes/input'
import type { InputWarn } from './input-warn.ts'
import { createInputError, readChoice, readFields, readList, readString } from '#scenes/input'
import {
  getField,
  MAX_ITEMS,
  readLabelKey,
  readLabels,
  readLabelValue,
  readOptional,
  readOptionalList,
  TAINT_EFFECTS,
} from './field-input.ts'
import { PREFERRED, REQUIRED } from './scheduling-fields.ts'
import { readExpression, readPodAffinity, readSpreadConstraints, readWeight } from './topology-input.ts'

export const PLACEMENT_FIELDS = ['tolerations', 'nodeSelector', 'affinity', 'topologySpreadConstraints'] as const

export type Placement = Pick<Pod['spec'], (typeof PLACEMENT_FIELDS)[number]>

const NODE_OPERATORS = ['In', 'NotIn', 'Exists', 'DoesNotExist', 'Gt', 'Lt']
const TOLERATION_FIELDS = ['key', 'operator', 'value', 'effect', 'tolerationSeconds']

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
  const matchExpressions = readOptionalList(fields.matchExpressions, item => readExpression(item, NODE_OPERATORS))
  const matchFields = readOptionalList(fields.matchFields, readFieldRequirement)
  if (!matchExpressions?.length && !matchFields?.length)
    throw createInputError(input, 'an empty term matches no node. Add matchExpressions')
  return { matchExpressions, matchFields }
}

export function readNodeSelector(input: InputValue): NodeSelector {
  const { nodeSelectorTerms } = readFields(input, ['nodeSelectorTerms'])
  return { nodeSelectorTerms: readList(nodeSelectorTerms, 1, MAX_ITEMS).map(readTerm) }
}

function readPreference(input: InputValue): { weight: number; preference: NodeSelectorTerm } {
  const { weight, preference } = readFields(input, ['weight', 'preference'])
  return { weight: readWeight(weight), preference: readTerm(preference) }
}

function readNodeAffinity(input: InputValue): NodeAffinity {
  const fields = readFields(input, [REQUIRED, PREFERRED])
  return {
    [REQUIRED]: readOptional(fields[REQUIRED], readNodeSelector),
    [PREFERRED]: readOptionalList(fields[PREFERRED], readPreference),
  }
}

function readAffinity(input: InputValue, warn: InputWarn): Placement['affinity'] {
  const fields = readFields(input, ['nodeAffinity', 'podAffinity', 'podAntiAffinity'])
  return {
    nodeAffinity: readOptional(fields.nodeAffinity, readNodeAffinity),
    podAffinity: readOptional(fields.podAffinity, affinity => readPodAffinity(affinity, warn)),
    podAntiAffinity: readOptional(fields.podAntiAffinity, affinity => readPodAffinity(affinity, warn)),
  }
}

/** Leaves out `tolerationSeconds`, which only delays an eviction. */
function readToleration(input: InputValue): Toleration {
  readFields(input, TOLERATION_FIELDS)

  const readUnlessEmpty = <T>(name: string, read: (field: InputValue) => T) => {
    const field = getField(input, name)
    return field.value === '' ? undefined : readOptional(field, read)
  }
  const key = readUnlessEmpty('key', readLabelKey)
  const operator = readUnlessEmpty('operator', field => readChoice(field, ['Equal', 'Exists'] as const))
  const value = readUnlessEmpty('value', readLabelValue)
  const effect = readUnlessEmpty('effect', field => readChoice(field, TAINT_EFFECTS))

  if (!key && operator !== 'Exists') throw createInputError(input, 'add a key, or use the operator Exists')
  if (value && operator === 'Exists') throw createInputError(input, 'Exists takes no value. Use the operator Equal')

  return { key, operator, value, effect }
}

/** Reads the placement fields of a pod's spec or short form. @throws SceneInputError */
export function readPlacement(input: InputValue, warn: InputWarn): Placement {
  return {
    tolerations: readOptionalList(getField(input, 'tolerations'), readToleration) ?? [],
    nodeSelector: readOptional(getField(input, 'nodeSelector'), readLabels),
    affinity: readOptional(getField(input, 'affinity'), affinity => readAffinity(affinity, warn)),
    topologySpreadConstraints: readSpreadConstraints(getField(input, 'topologySpreadConstraints'), warn),
  }
}
