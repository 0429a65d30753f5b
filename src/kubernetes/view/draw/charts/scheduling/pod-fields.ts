/** The fields on the pod's card, by their names in a manifest. */
import type { LabelRule, PodRule, SchedulingChart } from '../../../../scenes/chart-types.ts'
import { stripPrefix } from '../../../../scenes/scheduler-filters.ts'

export interface PodField {
  /** Rows name the fields that they read by this. */
  id: string
  /** The first starts with the field's name, and the others continue it. */
  lines: string[]
  isRequest?: boolean
}

/** The author's rules come first, and then the requests. */
export function listPodFields(charts: readonly SchedulingChart[]): PodField[] {
  const { pod, nodes, podRules = [] } = charts[0]!
  const labelRules = pod.labelRules ?? charts.flatMap(({ labels }) => labels?.rules ?? [])
  const tolerations = new Set(nodes.flatMap(({ taint }) => taint?.toleration ?? []))

  return [
    ...podRules.flatMap((rule, index) => formatPodRule(rule).map(lines => ({ id: `rule-${index}`, lines }))),
    ...listLabelFields(labelRules),
    ...(tolerations.size > 0 ? [{ id: 'tolerations', lines: ['tolerations:', ...tolerations] }] : []),
    ...(pod.priority ? [{ id: 'priority', lines: [`priority: ${pod.priority}`] }] : []),
    ...pod.requests.split(', ').filter(Boolean).map(createRequestField),
  ]
}

function createRequestField(request: string): PodField {
  const [name, quantity] = request.split(' ') as [string, string]
  const isLong = name !== 'cpu' && name !== 'memory'
  return { id: name, lines: [`${isLong ? '' : 'requests.'}${name}: ${quantity}`], isRequest: true }
}

/** Returns the lines of each of the rule's fields. A refusal is in other pods' fields. */
function formatPodRule({ kind, isRequired, selector, topologyKey = 'hostname', maxSkew, weight }: PodRule): string[][] {
  if (kind === 'refusal') return []
  if (kind === 'hostPort') return [[`hostPort: ${selector}`]]

  const topology = `topologyKey: ${stripPrefix(topologyKey)}`
  if (kind !== 'spread') return [[`${kind}:`, `${isRequired ? 'required' : `weight ${weight}`}, ${selector}`, topology]]

  return [
    [`maxSkew: ${maxSkew}`],
    [topology],
    [`labelSelector: ${selector}`],
    ...(isRequired ? [] : [['ScheduleAnyway']]),
  ]
}

function listLabelFields(rules: readonly LabelRule[]): PodField[] {
  const listTerms = ({ terms }: LabelRule) =>
    terms.flatMap((requirements, index) =>
      requirements.map((requirement, at) => (index > 0 && at === 0 ? 'or ' : '') + stripPrefix(requirement)),
    )
  const preferences = rules.filter(({ source }) => source === 'preferred')
  const weighted = preferences.map(rule => `weight ${rule.weight}: ${listTerms(rule).join(', ')}`)

  return [
    ...rules
      .filter(rule => !preferences.includes(rule))
      .map(rule => ({
        id: 'required',
        lines: [rule.source === 'required' ? 'nodeAffinity:' : 'nodeSelector:', ...listTerms(rule)],
      })),
    ...(preferences.length > 0 ? [{ id: 'preferred', lines: ['nodeAffinity:', ...weighted] }] : []),
  ]
}
