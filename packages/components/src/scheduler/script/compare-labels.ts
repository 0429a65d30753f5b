/** Explains the NodeAffinity plugin: which of each node's labels meet a pod's rules, by the scheduler's own matcher. */
import type { Node as KubeNode, NodeSelector, NodeSelectorRequirement, NodeSelectorTerm, Pod } from '#cluster/objects'
import type { ComparedNode, LabelComparison, LabelRule } from '#scenes/frames'
import { matchesNodeSelectorTerm } from '#cluster/scheduler'

/** A node meets the rule if it matches one of the terms. */
interface Rule extends Omit<LabelRule, 'terms'> {
  terms: NodeSelectorTerm[]
}

function listRequirements({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm): NodeSelectorRequirement[] {
  return [...matchExpressions, ...matchFields]
}

function formatRule({ source, weight, terms }: Rule): LabelRule {
  const format = ({ key, operator, values = [] }: NodeSelectorRequirement) =>
    source === 'nodeSelector' ? `${key}: ${values[0] || '""'}` : `${key} ${operator} ${values.join(', ')}`.trim()
  return { source, weight, terms: terms.map(term => listRequirements(term).map(format)) }
}

function compareNode({ metadata }: KubeNode, rules: readonly Rule[], isRequired: boolean): ComparedNode {
  const node = { name: metadata.name!, labels: metadata.labels ?? {} }
  const matches = (term: NodeSelectorTerm) => matchesNodeSelectorTerm(term, node)
  const unmet = rules.filter(({ terms }) => !terms.some(matches))
  const isMatch = isRequired ? unmet.length === 0 : unmet.length < rules.length

  // A match is explained by the terms that hold, and a mismatch by the requirements that fail.
  const allTerms = rules.flatMap(({ terms }) => terms)
  const deciding = isMatch
    ? allTerms.filter(matches).flatMap(listRequirements)
    : unmet
        .flatMap(({ terms }) => terms.flatMap(listRequirements))
        .filter(requirement => !matches({ matchExpressions: [requirement] }))

  const values = new Map(Object.entries(node.labels))
  const keys = new Set(allTerms.flatMap(({ matchExpressions = [] }) => matchExpressions.map(({ key }) => key)))
  const labels = [...keys].map(name => ({
    name,
    value: values.get(name),
    isDeciding: deciding.some(({ key }) => key === name),
  }))
  return { name: node.name, isMatch, labels }
}

function compareLabels(
  rules: readonly Rule[],
  nodes: readonly KubeNode[],
  isRequired: boolean,
): LabelComparison | undefined {
  if (rules.length === 0) return undefined
  return { rules: rules.map(formatRule), nodes: nodes.map(node => compareNode(node, rules, isRequired)) }
}

function listRequiredRules({ spec }: Pod): Rule[] {
  const required = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
  const matchExpressions = Object.entries(spec.nodeSelector ?? {}).map(([key, value]) => ({
    key,
    operator: 'In',
    values: [value],
  }))

  const rules: Rule[] = []
  if (matchExpressions.length > 0) rules.push({ source: 'nodeSelector', terms: [{ matchExpressions }] })
  if (required) rules.push({ source: 'required', terms: required.nodeSelectorTerms })
  return rules
}

function listPreferredRules({ spec }: Pod): Rule[] {
  const preferred = spec.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []
  return preferred.map(({ weight, preference }) => ({ source: 'preferred', weight, terms: [preference] }))
}

export function formatVolumeRule({ nodeSelectorTerms }: NodeSelector): LabelRule {
  return formatRule({ source: 'required', terms: nodeSelectorTerms })
}

export function listLabelRules(pod: Pod): LabelRule[] {
  return [...listRequiredRules(pod), ...listPreferredRules(pod)].map(formatRule)
}

/** Returns undefined if the pod has neither a `nodeSelector` nor a required node affinity. */
export function compareRequiredLabels(pod: Pod, nodes: readonly KubeNode[]): LabelComparison | undefined {
  return compareLabels(listRequiredRules(pod), nodes, true)
}

/** Returns undefined if the pod has no preferred node affinity. */
export function comparePreferredLabels(pod: Pod, nodes: readonly KubeNode[]): LabelComparison | undefined {
  return compareLabels(listPreferredRules(pod), nodes, false)
}
