/** The fields on the pod's card, by their names in a manifest. */
import type { LabelRule, PodRule, SchedulingChart } from '#scenes/frames'
import { findRejectionCause, stripPrefix, UNBOUND_CLAIM } from '../script/scheduler-filters.ts'

export interface PodField {
  /** Rows name the fields that they read by this. */
  id: string
  /** The first starts with the field's name, and the others continue it. */
  lines: string[]
  /** Its lines are siblings, so they aren't indented. */
  isFlat?: boolean
  isRequest?: boolean
}

/** How many characters a line of the card has beside four nodes. */
const LINE_LENGTH = 30
const RE_ONE_VALUE = / In (?=[^,]+$)/

/** The author's rules come first, and then the requests. */
export function listPodFields(chart: SchedulingChart, charts: readonly SchedulingChart[]): PodField[] {
  // Only a DaemonSet's pods differ from each other.
  const { pod, nodes, podRules = [] } = chart.target ? chart : charts[0]!
  const labelRules = pod.labelRules ?? charts.flatMap(({ labels }) => labels?.rules ?? [])
  const tolerations = new Set(pod.tolerations ?? nodes.flatMap(({ taint }) => taint?.toleration ?? []))
  const isUnbound = nodes.some(node => findRejectionCause(charts[0]!, node)?.id === UNBOUND_CLAIM)

  return [
    ...(isUnbound ? [{ id: 'volumes', lines: ['PVC: Pending'] }] : []),
    ...podRules.flatMap((rule, index) =>
      rule.kind === 'refusal'
        ? []
        : { id: `rule-${index}`, lines: formatPodRule(rule), isFlat: rule.kind === 'spread' },
    ),
    ...listLabelFields(labelRules),
    ...(pod.volumeRules ?? []).map(rule => ({ id: 'volumes', lines: ['PV nodeAffinity:', ...listTerms(rule)] })),
    ...(tolerations.size > 0 ? [{ id: 'tolerations', lines: ['tolerations:', ...tolerations] }] : []),
    ...(pod.priority ? [{ id: 'priority', lines: [`priority: ${pod.priority}`] }] : []),
    ...(pod.preemptionPolicy === 'Never' ? [{ id: 'preemptionPolicy', lines: ['preemptionPolicy: Never'] }] : []),
    ...pod.requests.split(', ').filter(Boolean).map(createRequestField),
  ]
}

function createRequestField(request: string): PodField {
  const [name, quantity] = request.split(' ') as [string, string]
  const isLong = name !== 'cpu' && name !== 'memory'
  return { id: name, lines: [`${isLong ? '' : 'requests.'}${name}: ${quantity}`], isRequest: true }
}

/** The most important lines come first, because a crowded card cuts the last. */
function formatPodRule(rule: PodRule): string[] {
  const { kind, isRequired, selector, topologyKey = 'hostname', maxSkew, minDomains, weight } = rule
  if (kind === 'hostPort') return [`hostPort: ${selector}`]

  const topology = `topologyKey: ${stripPrefix(topologyKey)}`
  if (kind !== 'spread' && isRequired) return [`${kind}:`, `required, ${selector}`, topology]
  if (kind !== 'spread') return [`${kind}:`, `preferred, ${selector}`, topology, `weight: ${weight}`]

  return [
    `maxSkew: ${maxSkew}`,
    ...(isRequired ? [] : ['ScheduleAnyway']),
    topology,
    ...(minDomains ? [`minDomains: ${minDomains}`] : []),
    `labelSelector: ${selector}`,
  ]
}

function listTerms({ terms }: LabelRule): string[] {
  return terms.flatMap((requirements, index) =>
    requirements.map((requirement, at) => (index > 0 && at === 0 ? 'or ' : '') + stripPrefix(requirement)),
  )
}

/** If one would wrap, all are written as selectors, because a crowded card would cut its second line. */
function formatPreferences(rules: readonly LabelRule[]): string[] {
  const lines = rules.map(rule => `weight ${rule.weight}: ${listTerms(rule).join(', ')}`)
  if (lines.every(line => line.length <= LINE_LENGTH)) return lines

  const formatSelector = (rule: LabelRule) => listTerms(rule).map(term => term.replace(RE_ONE_VALUE, '='))
  return rules.map(rule => `${rule.weight}: ${formatSelector(rule).join(', ')}`)
}

function listLabelFields(rules: readonly LabelRule[]): PodField[] {
  const preferences = rules.filter(({ source }) => source === 'preferred')
  const weighted = formatPreferences(preferences)

  return [
    ...rules
      .filter(rule => !preferences.includes(rule))
      .map(rule => ({
        id: 'required',
        lines: [rule.source === 'required' ? 'nodeAffinity: required' : 'nodeSelector:', ...listTerms(rule)],
      })),
    ...(preferences.length > 0 ? [{ id: 'preferred', lines: ['nodeAffinity: preferred', ...weighted] }] : []),
  ]
}
