// Models pkg/scheduler/framework/plugins/podtopologyspread/plugin.go, filtering.go and scoring.go
import type { Selector } from '../../selectors.ts'
import type { NodeInfo, PodInfo } from '../node-info.ts'
import type { SchedulerPlugin, SchedulingCycle } from '../plugin-interface.ts'
import type { PodTopologySpreadArgs, SpreadConstraint } from './topology-spread-constraints.ts'
import { matchesSelector } from '../../selectors.ts'
import {
  createUnresolvableStatus,
  createUnschedulableStatus,
  MAX_NODE_SCORE,
  multiplyAndDivide,
} from '../plugin-interface.ts'
import {
  countMatching,
  getSpreadConstraints,
  hasAllKeys,
  HOSTNAME,
  systemConstraints,
} from './topology-spread-constraints.ts'

interface FilterState {
  constraints: SpreadConstraint[]
  /** For each constraint: topology value → matching pods. */
  counts: Map<string, number>[]
}

interface ScoreState {
  constraints: SpreadConstraint[]
  /** For each constraint: domain → matching pods. */
  counts: Map<string, number>[]
  /** ln(number of topology values + 2), for each constraint. */
  weights: number[]
  ignored: Set<NodeInfo>
}

const mismatch = `node(s) didn't match pod topology spread constraints`

function updateCounts({ pod, filterState }: SchedulingCycle, other: PodInfo, node: NodeInfo, by: 1 | -1): void {
  const { constraints, counts } = filterState.get('PodTopologySpread') as FilterState
  if (other.namespace !== pod.namespace || !hasAllKeys(node, constraints)) return
  constraints.forEach(({ selector, topologyKey, counts: includes }, index) => {
    if (!matchesSelector(selector, other.labels) || !includes(node)) return
    const value = node.labels[topologyKey]!
    counts[index]!.set(value, (counts[index]!.get(value) ?? 0) + by)
  })
}

/**
 * Returns the matching pods in a node's domain if the pod went there, and the global minimum. PreFilter must have run.
 * Undefined if the node lacks the topology key of the hard constraint at `index`.
 */
export function getSkew(
  { pod, filterState }: SchedulingCycle,
  node: NodeInfo,
  index: number,
): { count: number; min: number } | undefined {
  const { constraints, counts } = filterState.get('PodTopologySpread') as FilterState
  const { topologyKey, selector, minDomains } = constraints[index]!
  const value = node.labels[topologyKey]
  if (value === undefined) return undefined

  const domains = counts[index]!
  const self = matchesSelector(selector, pod.labels) ? 1 : 0
  return {
    count: (domains.get(value) ?? 0) + self,
    min: domains.size < minDomains ? 0 : Math.min(...domains.values()),
  }
}

/** Returns a node's domain for scoring. For the hostname key, each node is its own domain. */
function getDomain({ name, labels }: NodeInfo, { topologyKey }: SpreadConstraint): string {
  return topologyKey === HOSTNAME ? name : (labels[topologyKey] ?? '')
}

/** Returns a domain's contribution to the raw score. Fewer pods give a lower score, which is better. */
function scoreForCount(count: number, maxSkew: number, weight: number): number {
  return count * weight + maxSkew - 1
}

/** Spreads matching pods over topology domains. Hard constraints filter and soft ones score. */
export function createPodTopologySpread({
  defaultConstraints = [],
  defaultingType = 'System',
}: PodTopologySpreadArgs = {}): SchedulerPlugin {
  const system = defaultingType === 'System'
  const defaults = system ? systemConstraints : defaultConstraints
  return {
    name: 'PodTopologySpread',

    preFilter({ pod, snapshot, filterState }) {
      const constraints = getSpreadConstraints(pod, snapshot, defaults, 'DoNotSchedule')
      if (!constraints.length) return 'Skip'
      const counts = constraints.map(() => new Map<string, number>())
      for (const node of snapshot.nodes) {
        if (!hasAllKeys(node, constraints)) continue
        constraints.forEach(({ topologyKey, selector, counts: includes }, index) => {
          if (!includes(node)) return
          const value = node.labels[topologyKey]!
          counts[index]!.set(value, (counts[index]!.get(value) ?? 0) + countMatching(node, selector, pod.namespace))
        })
      }
      filterState.set('PodTopologySpread', { constraints, counts } satisfies FilterState)
      return undefined
    },

    cloneState(state) {
      const { constraints, counts } = state as FilterState
      return { constraints, counts: counts.map(count => new Map(count)) } satisfies FilterState
    },
    addPod: (cycle, other, node) => updateCounts(cycle, other, node, 1),
    removePod: (cycle, other, node) => updateCounts(cycle, other, node, -1),

    filter(cycle, node) {
      const { constraints } = cycle.filterState.get('PodTopologySpread') as FilterState
      for (const [index, { maxSkew }] of constraints.entries()) {
        const skew = getSkew(cycle, node, index)
        if (!skew) return createUnresolvableStatus(`${mismatch} (missing required label)`)
        if (skew.count - skew.min > maxSkew) return createUnschedulableStatus(mismatch)
      }
      return undefined
    },

    preScore({ pod, snapshot, scoreState }, nodes) {
      const constraints = getSpreadConstraints(pod, snapshot, defaults, 'ScheduleAnyway')
      if (!constraints.length) return 'Skip'
      const requireAll = !system || !!pod.pod.spec.topologySpreadConstraints?.length
      const isEligible = (node: NodeInfo) => !requireAll || hasAllKeys(node, constraints)
      const ignored = new Set(nodes.filter(node => !isEligible(node)))
      const scored = nodes.filter(node => !ignored.has(node))
      const counts = constraints.map(constraint => new Map(scored.map(node => [getDomain(node, constraint), 0])))
      for (const node of snapshot.nodes) {
        if (!isEligible(node)) continue
        // The default constraints share a selector, so count its pods once.
        let counted: { by: Selector; pods: number } | undefined
        constraints.forEach((constraint, index) => {
          const { topologyKey, selector, counts: includes } = constraint
          const domain = getDomain(node, constraint)
          const count = counts[index]!.get(domain)
          if (count === undefined || (topologyKey !== HOSTNAME && !includes(node))) return
          if (!counted || counted.by !== selector)
            counted = { by: selector, pods: countMatching(node, selector, pod.namespace) }
          counts[index]!.set(domain, count + counted.pods)
        })
      }
      const weights = counts.map(({ size }) => Math.log(size + 2))
      scoreState.set('PodTopologySpread', { constraints, counts, weights, ignored } satisfies ScoreState)
      return undefined
    },

    score({ scoreState }, node) {
      const { constraints, counts, weights, ignored } = scoreState.get('PodTopologySpread') as ScoreState
      if (ignored.has(node)) return 0
      let score = 0
      constraints.forEach((constraint, index) => {
        if (node.labels[constraint.topologyKey] !== undefined)
          score += scoreForCount(counts[index]!.get(getDomain(node, constraint))!, constraint.maxSkew, weights[index]!)
      })
      return Math.round(score)
    },

    normalizeScore({ scoreState }, scores, nodes) {
      const { ignored } = scoreState.get('PodTopologySpread') as ScoreState
      const counted = scores.filter((_, index) => !ignored.has(nodes[index]!))
      const min = Math.min(...counted)
      const max = Math.max(...counted)
      nodes.forEach((node, index) => {
        if (ignored.has(node)) scores[index] = 0
        else
          scores[index] =
            max === 0 ? MAX_NODE_SCORE : multiplyAndDivide(max + min - scores[index]!, MAX_NODE_SCORE, max)
      })
    },
  }
}
