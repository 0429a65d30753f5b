import type { NodeSelector, NodeSelectorRequirement, NodeSelectorTerm, Pod } from '../objects.ts'
import type { Requirement } from '../selectors.ts'
/**
 * Matches nodes against `nodeSelector` and node affinity.
 *
 * Models staging/src/k8s.io/component-helpers/scheduling/corev1/nodeaffinity/nodeaffinity.go
 */
import type { NodeInfo } from './node-info.ts'
import { createSelectorFromLabels, matchesRequirement } from '../selectors.ts'

const operators = ['In', 'NotIn', 'Exists', 'DoesNotExist', 'Gt', 'Lt']

const labelKey = /^(?:[a-z0-9](?:[-a-z0-9.]*[a-z0-9])?\/)?[A-Za-z0-9](?:[\w.-]{0,61}[A-Za-z0-9])?$/
const labelValue = /^(?:[A-Z0-9](?:[\w.-]{0,61}[A-Z0-9])?)?$/i

/**
 * Whether upstream can parse a requirement. A term with an invalid one matches nothing: for example `Gt` with `-1`,
 * which isn't a valid label value.
 */
function isValidRequirement({ key, operator, values = [] }: NodeSelectorRequirement, isField: boolean): boolean {
  if (isField) return (operator === 'In' || operator === 'NotIn') && values.length === 1
  if (!labelKey.test(key) || !values.every(value => labelValue.test(value))) return false
  switch (operator) {
    case 'In':
    case 'NotIn':
      return values.length > 0
    case 'Exists':
    case 'DoesNotExist':
      return !values.length
    default:
      return operators.includes(operator) && values.length === 1 && /^\d+$/.test(values[0]!)
  }
}

function matchesNodeRequirement(
  { key, operator, values = [] }: NodeSelectorRequirement,
  labels: Record<string, string>,
): boolean {
  return matchesRequirement({ key, operator: operator as Requirement['operator'], values }, labels)
}

/** Whether the node satisfies every requirement of the term. An empty term matches nothing. */
export function matchesNodeSelectorTerm(
  { matchExpressions = [], matchFields = [] }: NodeSelectorTerm,
  node: Pick<NodeInfo, 'name' | 'labels'>,
): boolean {
  if (!matchExpressions.length && !matchFields.length) return false
  return (
    matchExpressions.every(
      requirement => isValidRequirement(requirement, false) && matchesNodeRequirement(requirement, node.labels),
    ) &&
    matchFields.every(
      requirement =>
        isValidRequirement(requirement, true) && matchesNodeRequirement(requirement, { 'metadata.name': node.name }),
    )
  )
}

/** Whether the node satisfies one of the terms. */
export function matchesNodeSelector({ nodeSelectorTerms }: NodeSelector, node: NodeInfo): boolean {
  return nodeSelectorTerms.some(term => matchesNodeSelectorTerm(term, node))
}

/** Returns a predicate that checks both `spec.nodeSelector` and the required node affinity. */
export function getRequiredNodeAffinity({ spec }: Pod): (node: NodeInfo) => boolean {
  const selector = createSelectorFromLabels(spec.nodeSelector)
  const required = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
  return node =>
    selector.every(requirement => matchesRequirement(requirement, node.labels)) &&
    (!required || matchesNodeSelector(required, node))
}
