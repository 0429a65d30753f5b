/** Reads the rules that place a pod relative to other pods: pod affinity and topology spread constraints. */
import type {
  LabelSelector,
  NodeSelectorRequirement,
  Pod,
  PodAffinity,
  PodAffinityTerm,
  TopologySpreadConstraint,
} from '#cluster/objects'
import type { InputValue } from '#scenes/input'
import type { InputWarn } from './input-warn.ts'
import { createInputError, readChoice, readFields, readInteger } from '#scenes/input'
import { readLabelKey, readLabels, readLabelValue, readOptional, readOptionalList } from './field-input.ts'
import { PREFERRED, REQUIRED } from './scheduling-fields.ts'

const LABEL_OPERATORS = ['In', 'NotIn', 'Exists', 'DoesNotExist']
const NAMESPACE_LABEL = 'kubernetes.io/metadata.name'
const MAX_VALUES = 200
const MAX_WEIGHT = 100
const MAX_INT32 = 2 ** 31 - 1
const RE_DIGITS = /^\d+$/

/** Stands for a missing selector, which matches no pod and which the simulated API server refuses. */
export const MATCH_NOTHING: LabelSelector = { matchLabels: { 'no-label-selector': '' } }

export function readWeight(input: InputValue): number {
  return readInteger(input, 1, MAX_WEIGHT)
}

export function readExpression(input: InputValue, operators: readonly string[]): NodeSelectorRequirement {
  const fields = readFields(input, ['key', 'operator', 'values'])
  const key = readLabelKey(fields.key)
  const operator = readChoice(fields.operator, operators)
  const values = readOptionalList(fields.values, readLabelValue, MAX_VALUES) ?? []

  if (['In', 'NotIn'].includes(operator) && values.length === 0)
    throw createInputError(fields.values, `${operator} needs at least one value`)
  if (['Exists', 'DoesNotExist'].includes(operator) && values.length > 0)
    throw createInputError(fields.values, `${operator} takes no values`)
  if (['Gt', 'Lt'].includes(operator) && !RE_DIGITS.test(values.join()))
    throw createInputError(fields.values, `${operator} needs one whole number, as in ["4"]`)

  return { key, operator, values }
}

export function readLabelSelector(input: InputValue): LabelSelector {
  const { matchLabels, matchExpressions } = readFields(input, ['matchLabels', 'matchExpressions'])
  return {
    matchLabels: readOptional(matchLabels, readLabels),
    matchExpressions: readOptionalList(matchExpressions, item => readExpression(item, LABEL_OPERATORS)),
  }
}

/** Reads the `labelSelector` of a term or constraint, and warns about the fields that would refine it. */
function readPodSelector(input: InputValue, refinements: InputValue[], warn: InputWarn): LabelSelector {
  for (const { path } of refinements.filter(({ value }) => value !== undefined))
    warn(path, "isn't modelled, so only labelSelector counts. Add these labels to it", path.split('.').at(-1))

  if (input.value !== undefined) return readLabelSelector(input)

  warn(
    input.path,
    "is missing, so this rule counts no pods, as on a real cluster. Add one that matches the pods' labels",
  )
  return MATCH_NOTHING
}

function readNamespaceSelector(input: InputValue, warn: InputWarn): LabelSelector {
  const selector = readLabelSelector(input)
  const keys = [...Object.keys(selector.matchLabels ?? {}), ...(selector.matchExpressions ?? []).map(({ key }) => key)]

  if (keys.some(key => key !== NAMESPACE_LABEL))
    warn(
      input.path,
      `namespaces have no label here except ${NAMESPACE_LABEL}. List them in "namespaces"`,
      'namespaceSelector',
    )
  return selector
}

function readAffinityTerm(input: InputValue, warn: InputWarn): PodAffinityTerm {
  const fields = readFields(input, [
    'topologyKey',
    'labelSelector',
    'namespaces',
    'namespaceSelector',
    'matchLabelKeys',
    'mismatchLabelKeys',
  ])

  return {
    topologyKey: readLabelKey(fields.topologyKey),
    labelSelector: readPodSelector(fields.labelSelector, [fields.matchLabelKeys, fields.mismatchLabelKeys], warn),
    namespaces: readOptionalList(fields.namespaces, readLabelValue, MAX_VALUES),
    namespaceSelector: readOptional(fields.namespaceSelector, selector => readNamespaceSelector(selector, warn)),
  }
}

/** Reads `podAffinity` or `podAntiAffinity`. */
export function readPodAffinity(input: InputValue, warn: InputWarn): PodAffinity {
  const fields = readFields(input, [REQUIRED, PREFERRED])

  return {
    [REQUIRED]: readOptionalList(fields[REQUIRED], term => readAffinityTerm(term, warn)),
    [PREFERRED]: readOptionalList(fields[PREFERRED], item => {
      const { weight, podAffinityTerm } = readFields(item, ['weight', 'podAffinityTerm'])
      return { weight: readWeight(weight), podAffinityTerm: readAffinityTerm(podAffinityTerm, warn) }
    }),
  }
}

function readSpreadConstraint(input: InputValue, warn: InputWarn): TopologySpreadConstraint {
  const fields = readFields(input, [
    'maxSkew',
    'topologyKey',
    'whenUnsatisfiable',
    'labelSelector',
    'minDomains',
    'nodeAffinityPolicy',
    'nodeTaintsPolicy',
    'matchLabelKeys',
  ])
  const readCount = (count: InputValue) => readInteger(count, 1, MAX_INT32)
  const readPolicy = (policy: InputValue) => readChoice(policy, ['Honor', 'Ignore'])

  const whenUnsatisfiable = readChoice(fields.whenUnsatisfiable, ['DoNotSchedule', 'ScheduleAnyway'])
  if (fields.minDomains.value !== undefined && whenUnsatisfiable !== 'DoNotSchedule')
    throw createInputError(fields.minDomains, 'needs whenUnsatisfiable: DoNotSchedule')

  return {
    maxSkew: readCount(fields.maxSkew),
    topologyKey: readLabelKey(fields.topologyKey),
    whenUnsatisfiable,
    labelSelector: readPodSelector(fields.labelSelector, [fields.matchLabelKeys], warn),
    minDomains: readOptional(fields.minDomains, readCount),
    nodeAffinityPolicy: readOptional(fields.nodeAffinityPolicy, readPolicy),
    nodeTaintsPolicy: readOptional(fields.nodeTaintsPolicy, readPolicy),
  }
}

export function readSpreadConstraints(input: InputValue, warn: InputWarn): TopologySpreadConstraint[] | undefined {
  const constraints = readOptionalList(input, item => readSpreadConstraint(item, warn))
  const keys = (constraints ?? []).map(({ topologyKey, whenUnsatisfiable }) => `${topologyKey} ${whenUnsatisfiable}`)

  if (new Set(keys).size < keys.length)
    throw createInputError(input, 'two constraints have the same topologyKey and whenUnsatisfiable. Remove one')
  return constraints
}

/** Returns a pod's affinity terms and spread constraints. */
export function listTopologyRules({
  affinity = {},
  topologySpreadConstraints = [],
}: Pod['spec']): (PodAffinityTerm | TopologySpreadConstraint)[] {
  const terms = [affinity.podAffinity, affinity.podAntiAffinity].flatMap(rules => [
    ...(rules?.[REQUIRED] ?? []),
    ...(rules?.[PREFERRED] ?? []).map(({ podAffinityTerm }) => podAffinityTerm),
  ])
  return [...terms, ...topologySpreadConstraints]
}
