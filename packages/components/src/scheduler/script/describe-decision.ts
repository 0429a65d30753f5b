/** Converts a decision of the simulated scheduler to the data of the scheduling chart. */
import type { Node as KubeNode, Pod, Taint, Toleration } from '#cluster/objects'
import type { RelatedObjects, SchedulingDecision } from '#cluster/scheduler'
import type { CandidateNode, NodePod, NodeTaint, SchedulingChart, ScorePlugin } from '#scenes/frames'
import type { RecordedPod, RecordedPreemption, RunningPod } from './record-scheduling.ts'
import { createPodInfo, toleratesTaint } from '#cluster/scheduler'
import { shortenNames } from '#scenes/frames'
import { comparePreferredLabels, compareRequiredLabels, formatVolumeRule, listLabelRules } from './compare-labels.ts'
import { comparePods } from './compare-pods.ts'
import {
  convertAmount,
  describeResource,
  formatRequests,
  getFreePercentage,
  listResources,
} from './describe-resources.ts'
import { stripPrefix } from './scheduler-filters.ts'
import {
  BALANCED_ALLOCATION,
  getMaxPoints,
  NODE_AFFINITY,
  RESOURCES_FIT,
  TAINT_TOLERATION,
  TOPOLOGY_SPREAD,
} from './scheduler-plugins.ts'
import { selectScores } from './select-scores.ts'

/** What all stages of a decision's chart have in common. */
export type DecisionChart = Omit<SchedulingChart, 'stage'>

type DecisionRecord = Omit<RecordedPod, 'notified' | 'written'>

/** In characters. */
export const MAX_NAME_LENGTH = 20

const CROWDED = { nodeCount: 5, nameLength: 16 }
const MAX_NAMED_VICTIMS = 3
/** The only name in a filter's reasons, which a site must not publish. */
const RE_CLAIM_NAME = /(?<=^persistentvolumeclaim) ".*"/
const DEFAULT_TOLERATION_SECONDS = 300
/** From top to bottom. Any other plugin comes after these. */
const PLUGIN_ORDER = [RESOURCES_FIT, BALANCED_ALLOCATION, TAINT_TOLERATION, TOPOLOGY_SPREAD]
const TAINT_OUTCOMES: NodeTaint['outcome'][] = ['blocks', 'discourages', 'unchecked', 'tolerated']

export function describeRecord(record: DecisionRecord, isBrief = false): DecisionChart {
  const { decision, pod, name, nodes, runningPods, related, drawnNodes, ignored, target } = record
  const described = { ...describeDecision(decision, pod, name, nodes, runningPods, related), ignored }
  const chart = target ? restrictToTarget(described, record) : described

  return {
    ...chart,
    decidingPlugins: isBrief ? selectScores(chart, listScorePlugins(decision)) : undefined,
    nodes: chart.nodes.map(node => ({
      ...node,
      isHidden: drawnNodes && !drawnNodes.includes(node.name),
      evicted: record.evictedPods.filter(({ nodeName }) => nodeName === node.name).map(other => other.name),
    })),
  }
}

/** No other node is checked, so none has a verdict. */
function restrictToTarget(
  chart: DecisionChart,
  { target, daemonSet, failureReason, pod, nodes }: DecisionRecord,
): DecisionChart {
  // Of the tolerations that every daemon pod gets, only those that a node needs are shown.
  const written = daemonSet?.template.spec.tolerations?.map(formatToleration)
  const needed = chart.nodes.flatMap(({ taint }) => taint?.toleration ?? [])

  const tolerations = [...(written ?? []), ...needed]
  const labels = compareRequiredLabels(daemonSet?.template ?? pod, nodes)

  return {
    ...chart,
    target,
    failureReason,
    pod: daemonSet ? { ...chart.pod, tolerations, labelRules: listLabelRules(daemonSet.template) } : chart.pod,
    nodes: chart.nodes.map((node, index) => ({
      ...node,
      requiredLabels: labels?.nodes[index],
      rejection: node.name === target!.node ? node.rejection : undefined,
      isIneligible: daemonSet?.ineligibleNodes.includes(node.name),
    })),
  }
}

export function describeDecision(
  decision: SchedulingDecision,
  pod: Pod,
  displayName: string,
  nodes: readonly KubeNode[],
  runningPods: readonly RunningPod[] = [],
  related: Partial<RelatedObjects> = {},
): DecisionChart {
  const labels = shortenNodeNames(nodes.map(node => node.metadata.name!))
  const { rules, results, matchedPods } = comparePods(pod, { nodes, runningPods, related })
  const owners = nameOwners(runningPods)
  const required = compareRequiredLabels(pod, nodes)
  const preferred = comparePreferredLabels(pod, nodes)

  const candidates = nodes.map((node, index): CandidateNode => {
    const podsOnNode = runningPods.filter(({ nodeName }) => nodeName === node.metadata.name)
    const candidate = describeNode(decision, pod, node, labels[index]!, podsOnNode)
    const occupants = podsOnNode.map(other => ({
      ...describeOccupant(decision, candidate, other, matchedPods.has(other.pod)),
      owner: owners.get(other),
    }))

    return {
      ...candidate,
      occupants,
      ruleResults: results[index],
      requiredLabels: required?.nodes[index],
      preferredLabels: preferred?.nodes[index],
    }
  })

  return {
    type: 'scheduling',
    pod: {
      name: displayName,
      phase: pod.status!.phase!,
      cpu: convertAmount(decision, 'cpu', decision.request.cpu),
      requests: formatRequests(decision),
      priority: pod.spec.priority,
      preemptionPolicy: pod.spec.preemptionPolicy,
      tolerations: pod.spec.tolerations?.filter(toleration => !isDefaultToleration(toleration)).map(formatToleration),
      labelRules: listLabelRules(pod),
      volumeRules: related.volumes?.map(({ spec }) => formatVolumeRule(spec!.nodeAffinity!.required!)),
    },
    nodes: candidates,
    podRules: rules,
    plugins: listScorePlugins(decision).filter(
      ({ name }) => name === RESOURCES_FIT || getMaxPoints(candidates, name) > 0,
    ),
    chosen: decision.chosen,
  }
}

/** An owner's own name may be private, so it is named after its first pod. Without one, equal labels make a group. */
function nameOwners(pods: readonly RunningPod[]): Map<RunningPod, string> {
  const getOwner = ({ name, pod: { metadata } }: RunningPod) =>
    metadata.ownerReferences?.[0]?.name ?? (Object.entries(metadata.labels ?? {}).join() || name)
  const others = pods.filter(({ isReplica, origin }) => !isReplica && origin !== 'requested')
  const firstNames = new Map(others.toReversed().map(pod => [getOwner(pod), pod.name]))

  return new Map(others.map(pod => [pod, firstNames.get(getOwner(pod))!]))
}

/** Names that need shortening anyway are cut to one line of a narrow column. */
function shortenNodeNames(names: readonly string[]): string[] {
  const isCrowded = names.length >= CROWDED.nodeCount && names.some(name => name.length > MAX_NAME_LENGTH)
  return shortenNames(names, isCrowded ? CROWDED.nameLength : MAX_NAME_LENGTH)
}

/** The chart after preemption. The retry checks only the nominated node, so the others keep their verdicts. */
export function applyPreemption(
  chart: DecisionChart,
  { nominatedNode, victims, retry }: RecordedPreemption,
): DecisionChart {
  const names = victims.flatMap(({ origin, name }) => (origin === 'requested' ? [] : name)).slice(0, MAX_NAMED_VICTIMS)
  const partialKind = names.length > 0 ? 'mixed' : 'unnamed'
  const kind = names.length === victims.length ? 'named' : partialKind

  const nominate = ({ rejection, ...node }: CandidateNode): CandidateNode => ({
    ...node,
    victims: { kind, names: names.join(', '), rejection },
  })
  const nodes = chart.nodes.map(node => (node.name === nominatedNode ? nominate(node) : node))

  return { ...chart, nodes, chosen: retry.decision.chosen }
}

function describeNode(
  decision: SchedulingDecision,
  pod: Pod,
  node: KubeNode,
  label: string,
  runningPods: readonly RunningPod[],
): CandidateNode {
  const name = node.metadata.name!
  const { feasible, firstFailure, raw, weighted = {}, total = 0 } = decision.nodes.find(other => other.name === name)!
  const getFree = (resource: 'cpu' | 'memory') =>
    getFreePercentage(
      decision,
      name,
      resource,
      pod,
      runningPods.map(other => other.pod),
    )

  return {
    name,
    label,
    cpu: convertAmount(decision, 'cpu', decision.amounts[name]!.allocatable.cpu),
    resource: describeResource(decision, name),
    resources: listResources(decision, name),
    taint: selectTaint(pod, node),
    replicas: runningPods.filter(other => other.isReplica).map(other => other.name),
    // A node that `matchFields` excludes in PreFilter is rejected without a plugin's name.
    rejection: firstFailure && {
      plugin: firstFailure.plugin || NODE_AFFINITY,
      reasons: firstFailure.reasons.map(reason => reason.replace(RE_CLAIM_NAME, '')),
      isPreFilter: !firstFailure.plugin || decision.preFilter.rejected !== undefined,
    },
    score: feasible
      ? {
          plugins: weighted,
          total,
          freeCpu: getFree('cpu'),
          freeMemory: getFree('memory'),
          affinityWeight: raw?.[NODE_AFFINITY],
        }
      : undefined,
  }
}

function describeOccupant(
  decision: SchedulingDecision,
  { name: nodeName, resource, resources }: CandidateNode,
  { name, origin, pod, isReplica = false }: RunningPod,
  isMatch: boolean,
): NodePod {
  const { key, priority } = createPodInfo(pod)
  const candidate = decision.preemption?.candidates.find(({ node }) => node === nodeName)
  const getAmount = (resourceName: string) => convertAmount(decision, resourceName, getRequest(pod, resourceName))

  return {
    name: origin === 'requested' ? undefined : name,
    amount: getAmount(resource.name),
    amounts: Object.fromEntries(resources!.map(other => [other.name, getAmount(other.name)])),
    priority,
    isMatch: isMatch || isReplica,
    isVictim: candidate?.victims.includes(key),
  }
}

function getRequest(pod: Pod, resource: string): number {
  return resource === 'pods' ? 1 : (createPodInfo(pod).requests.real[resource] ?? 0)
}

function selectTaint(pod: Pod, { spec }: KubeNode): NodeTaint | undefined {
  const taints = (spec?.taints ?? []).map(taint => describeTaint(pod, taint))
  const outcome = TAINT_OUTCOMES.find(candidate => taints.some(taint => taint.outcome === candidate))
  const relevant = taints.filter(taint => taint.outcome === outcome)

  return relevant.find(({ effect }) => effect === 'NoExecute') ?? relevant[0]
}

function describeTaint({ spec }: Pod, taint: Taint): NodeTaint {
  const { key: name, value, effect } = taint
  const toleration = spec.tolerations?.find(candidate => toleratesTaint(candidate, taint))
  if (spec.nodeName && effect !== 'NoExecute') return { name, value, effect, outcome: 'unchecked' }
  if (!toleration) return { name, value, effect, outcome: effect === 'PreferNoSchedule' ? 'discourages' : 'blocks' }

  return { name, value, effect, outcome: 'tolerated', toleration: formatToleration(toleration) }
}

/** The API server adds these to every pod. */
function isDefaultToleration({ key = '', tolerationSeconds }: Toleration): boolean {
  return key.startsWith('node.kubernetes.io/') && tolerationSeconds === DEFAULT_TOLERATION_SECONDS
}

function formatToleration({ key = '', operator, value, effect }: Toleration): string {
  const taint = `${stripPrefix(key)}${value ? `=${value}` : ''}${effect ? `:${effect}` : ''}`
  return operator === 'Exists' ? `${taint} Exists`.trim() : taint
}

function listScorePlugins({ weights, scoringSkipped }: SchedulingDecision): ScorePlugin[] {
  if (scoringSkipped) return []

  return weights
    .map(({ plugin, weight }) => ({ name: plugin, weight }))
    .sort((a, b) => getPluginRank(a.name) - getPluginRank(b.name))
}

function getPluginRank(plugin: string): number {
  return PLUGIN_ORDER.includes(plugin) ? PLUGIN_ORDER.indexOf(plugin) : PLUGIN_ORDER.length
}
