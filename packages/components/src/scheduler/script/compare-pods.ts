/** Explains the rules that depend on other pods: which pods each one matches, by the scheduler's own matchers. */
import type { Node as KubeNode, Pod } from '#cluster/objects'
import type { AffinityTerm, NodeInfo, PodInfo, RelatedObjects, SchedulingCycle, Selector } from '#cluster/scheduler'
import type { PodRule, PodRuleResult } from '#scenes/frames'
import type { RunningPod } from './record-scheduling.ts'
import {
  buildClusterSnapshot,
  createCycle,
  createPodInfo,
  createPodTopologySpread,
  getSkew,
  getSpreadConstraints,
  hasPortConflict,
  matchesAffinityTerm,
  matchesSelector,
  systemConstraints,
} from '#cluster/scheduler'

interface ComparedCluster {
  nodes: readonly KubeNode[]
  runningPods: readonly RunningPod[]
  related: Partial<RelatedObjects>
}

interface PodComparison {
  rules: PodRule[]
  /** For each node, one for each rule. */
  results: PodRuleResult[][]
  /** Includes those that only a default spread constraint matches. */
  matchedPods: Set<Pod>
}

/** A pod on its node. */
interface Match {
  pod: Pod
  node: NodeInfo
}

interface MatchedRule extends PodRule {
  matches: Match[]
  /** `nearby` is the number of matches in the node's domain. A rule that only scores has no verdict. */
  getVerdict?: (node: NodeInfo, nearby: number) => Pick<PodRuleResult, 'isMet' | 'skew'>
}

const HOSTNAME_LABEL = 'kubernetes.io/hostname'

/** The required rules of each plugin are in the order in which it checks them. */
export function comparePods(pod: Pod, { nodes, runningPods, related }: ComparedCluster): PodComparison {
  const snapshot = buildClusterSnapshot({ ...related, nodes: [...nodes], pods: runningPods.map(other => other.pod) })
  const cycle = createCycle(createPodInfo(pod), snapshot)
  const names = new Map(runningPods.map(other => [other.pod, other.name]))

  const spreadRules = listSpreadRules(cycle)
  const rules = [
    ...listPortRules(cycle),
    ...(pod.spec.topologySpreadConstraints?.length ? spreadRules : []),
    ...listAffinityRules(cycle),
    ...listRefusals(cycle),
  ]

  return {
    rules: rules.map(({ matches, getVerdict, topologyKey, ...rule }) => ({
      ...rule,
      topologyKey: topologyKey === HOSTNAME_LABEL ? undefined : topologyKey,
    })),
    results: [...snapshot.byName.values()].map(node => rules.map(rule => evaluateRule(rule, node, names))),
    matchedPods: new Set([...rules, ...spreadRules].flatMap(({ matches }) => matches.map(match => match.pod))),
  }
}

function evaluateRule(rule: MatchedRule, node: NodeInfo, names: ReadonlyMap<Pod, string>): PodRuleResult {
  const getDomain = ({ name, labels }: NodeInfo) => (rule.topologyKey ? labels[rule.topologyKey] : name)
  const domain = getDomain(node)
  const nearby = domain === undefined ? [] : rule.matches.filter(match => getDomain(match.node) === domain)

  return {
    domain,
    pods: nearby.map(({ pod }) => names.get(pod)!),
    isMet: true,
    ...rule.getVerdict?.(node, nearby.length),
  }
}

function findMatches({ snapshot }: SchedulingCycle, isMatch: (other: PodInfo) => boolean): Match[] {
  return [...snapshot.byName.values()].flatMap(node => node.pods.filter(isMatch).map(({ pod }) => ({ pod, node })))
}

function matchesTerm({ snapshot }: SchedulingCycle, term: AffinityTerm, { namespace, labels }: PodInfo): boolean {
  return matchesAffinityTerm(term, namespace, labels, snapshot.namespaceLabels.get(namespace))
}

function requireNoMatch(_: NodeInfo, nearby: number): { isMet: boolean } {
  return { isMet: nearby === 0 }
}

function listPortRules(cycle: SchedulingCycle): MatchedRule[] {
  return cycle.pod.ports.map(port => ({
    kind: 'hostPort',
    isRequired: true,
    selector: port.protocol === 'TCP' ? String(port.port) : `${port.port}/${port.protocol}`,
    matches: findMatches(cycle, other => other.ports.some(used => hasPortConflict(port, used))),
    getVerdict: requireNoMatch,
  }))
}

/** The pod's own constraints, or else the default ones. */
function listSpreadRules(cycle: SchedulingCycle): MatchedRule[] {
  const { pod, snapshot } = cycle
  createPodTopologySpread().preFilter!(cycle)

  return (['DoNotSchedule', 'ScheduleAnyway'] as const).flatMap(action =>
    getSpreadConstraints(pod, snapshot, systemConstraints, action).map((constraint, index): MatchedRule => {
      const { topologyKey, maxSkew, minDomains, selector } = constraint
      const isRequired = action === 'DoNotSchedule'
      const isCounted = ({ namespace, labels }: PodInfo) =>
        namespace === pod.namespace && Boolean(selector?.length) && matchesSelector(selector, labels)
      const getVerdict = (node: NodeInfo) => {
        const skew = getSkew(cycle, node, index)
        return { skew, isMet: skew !== undefined && skew.count - skew.min <= maxSkew }
      }

      return {
        kind: 'spread',
        isRequired,
        selector: formatSelector(selector),
        topologyKey,
        maxSkew,
        minDomains: minDomains > 1 ? minDomains : undefined,
        matches: findMatches(cycle, isCounted).filter(({ node }) => constraint.counts(node)),
        getVerdict: isRequired ? getVerdict : undefined,
      }
    }),
  )
}

function listAffinityRules(cycle: SchedulingCycle): MatchedRule[] {
  const { affinity, antiAffinity } = cycle.pod
  const describeTerm = (kind: PodRule['kind'], term: AffinityTerm, weight?: number): MatchedRule => ({
    kind,
    isRequired: weight === undefined,
    selector: formatTerms(cycle, [term]),
    topologyKey: term.topologyKey,
    weight,
    matchesSelf: matchesTerm(cycle, term, cycle.pod),
    matches: findMatches(cycle, other => matchesTerm(cycle, term, other)),
  })

  // One pod must match all required terms. If none does, the first pod of a group may go anywhere.
  const matchesAll = (other: PodInfo) => affinity.required.every(term => matchesTerm(cycle, term, other))
  const hasDomain = (node: NodeInfo, term: AffinityTerm) => Object.hasOwn(node.labels, term.topologyKey)
  const matches = findMatches(cycle, matchesAll).filter(({ node }) =>
    affinity.required.some(term => hasDomain(node, term)),
  )
  const isFirst = matches.length === 0 && matchesAll(cycle.pod)
  const termsByKey = new Map(affinity.required.map(term => [term.topologyKey, term]))

  return [
    ...[...termsByKey.values()].map((term): MatchedRule => ({
      ...describeTerm('podAffinity', term),
      selector: formatTerms(cycle, affinity.required),
      matches,
      getVerdict: (node, nearby) => ({ isMet: nearby > 0 || (isFirst && hasDomain(node, term)) }),
    })),
    ...antiAffinity.required.map(term => ({ ...describeTerm('podAntiAffinity', term), getVerdict: requireNoMatch })),
    ...affinity.preferred.map(({ term, weight }) => describeTerm('podAffinity', term, weight)),
    ...antiAffinity.preferred.map(({ term, weight }) => describeTerm('podAntiAffinity', term, weight)),
  ]
}

/** One rule for each topology key, unless the pod's own anti-affinity already keeps it away from the same pods. */
function listRefusals(cycle: SchedulingCycle): MatchedRule[] {
  const { pod, snapshot } = cycle
  const listRefusedKeys = (refusing: PodInfo, refused: PodInfo) =>
    refusing.antiAffinity.required.filter(term => matchesTerm(cycle, term, refused)).map(term => term.topologyKey)
  const listOneSidedKeys = (other: PodInfo) =>
    listRefusedKeys(other, pod).filter(key => !listRefusedKeys(pod, other).includes(key))
  const keys = new Set(snapshot.nodes.flatMap(node => node.podsWithAffinity.flatMap(listOneSidedKeys)))

  return Array.from(keys, topologyKey => ({
    kind: 'refusal',
    isRequired: true,
    selector: '',
    topologyKey,
    matches: findMatches(cycle, other => listRefusedKeys(other, pod).includes(topologyKey)),
    getVerdict: requireNoMatch,
  }))
}

/** Names the namespaces only if they exclude a pod that has the labels. */
function formatTerms(cycle: SchedulingCycle, terms: readonly AffinityTerm[]): string {
  const selector = [...new Set(terms.map(term => formatSelector(term.selector)))].join(',')
  const isExcluded = (term: AffinityTerm, other: PodInfo) =>
    matchesSelector(term.selector, other.labels) && !matchesTerm(cycle, term, other)
  const limited = terms.find(
    term => term.namespaces.length > 0 && findMatches(cycle, other => isExcluded(term, other)).length > 0,
  )

  return limited ? `${selector} -n ${limited.namespaces.join()}` : selector
}

/** In kubectl's syntax. */
function formatSelector(selector: Selector): string {
  const requirements = selector?.map(({ key, operator, values }) => {
    if (operator === 'Exists') return key
    if (operator === 'DoesNotExist') return `!${key}`
    if (values.length === 1) return `${key}${operator === 'In' ? '=' : '!='}${values[0]}`
    return `${key} ${operator.toLowerCase()} (${values.join(',')})`
  })

  return requirements ? requirements.join(',') || '{}' : 'null'
}
