/** Chooses what all steps of a lab show of the nodes, and describes them for one step. */
import type { Node, Pod } from '#cluster/objects'
import type { ClusterState } from '#live/records'
import type { LabLid, LabNode, NodeResource } from '#scenes/frames'
import type { Obstacle } from './find-obstacles.ts'
import type { LabDecision, LabPlan, PlannedChange } from './plan-steps.ts'
import { parseQuantity } from '#cluster/quantity'
import { createPodInfo } from '#cluster/scheduler'
import { shortenNames } from '#scenes/frames'
import { comparePreferredLabels, compareRequiredLabels } from '../../script/compare-labels.ts'
import { MAX_NAME_LENGTH } from '../../script/describe-decision.ts'
import { convertAmount } from '../../script/describe-resources.ts'
import { stripPrefix } from '../../script/scheduler-filters.ts'
import { findDecidingAdvantage, getChosenNode, RESOURCES_FIT } from '../../script/scheduler-plugins.ts'
import { MAX_DRAWN_NODES, selectNodes } from '../../script/select-nodes.ts'
import { compareNodes, findNode, formatLabel, listChangedLabels, listLids, listNodeNames } from './compare-nodes.ts'
import { describePods, findPod } from './lab-pods.ts'

export interface NodeView {
  /** The names of the drawn nodes. */
  drawn: string[]
  /** The keys of the labels to show. */
  labelKeys: string[]
  /** The resource that the jars hold, and its unit. */
  resource?: string
  unit: string
  /** Converts from the scheduler's units. */
  convert: (amount: number, round?: (value: number) => number) => number
}

const HOSTNAME_LABEL = 'kubernetes.io/hostname'
const MILLICORES = 1000
/** Of a node's capacity. */
const MIN_SHARE = 1 / 4
/** A pod with `nodeName` has no decision, but its kubelet can refuse it. */
const KUBELET_SHORTAGES = {
  OutOfcpu: { resource: 'cpu', unit: 'cpu', convert: (amount: number) => amount / MILLICORES },
  OutOfmemory: { resource: 'memory', unit: 'MiB', convert: (amount: number) => Math.round(amount / 2 ** 20) },
}
const READINESS_TAINTS: readonly LabLid['taint'][] = ['unreachable', 'not-ready']
const OPENINGS = ['joined', 'uncordoned', 'untainted']

function listChangedNodes({ record, before, after }: PlannedChange): string[] {
  const switched = record.facts.filter(({ type }) => type === 'switched' || type === 'node-deleted').map(({ id }) => id)
  const edited = compareNodes(before.nodes, after.nodes).map(({ node }) => node)
  return [...new Set([...edited, ...switched.filter(id => findNode(before.nodes, id))])]
}

/** Those that a command changes come first, then the winners of the printed steps, and then those that a single decision would draw. */
function selectDrawnNodes({ changes }: LabPlan): string[] {
  const all = listNodeNames(changes)
  const changed = changes.map(listChangedNodes).filter(({ length }) => length < MAX_DRAWN_NODES)
  const charts = changes.flatMap(({ decisions }) => decisions.map(({ chart }) => chart))
  const winners = changes.flatMap(({ decisions }) => decisions.findLast(({ hasStep }) => hasStep)?.chart.chosen ?? [])
  const ranked = [
    ...changed.flat(),
    ...winners.reverse(),
    ...(charts.length > 0 ? selectNodes(charts.toReversed()) : []),
    ...all,
  ]

  const drawn = [...new Set(ranked)].slice(0, MAX_DRAWN_NODES)
  return all.filter(name => drawn.includes(name))
}

function listLabelKeys({ before, after, decisions }: PlannedChange): string[] {
  const changed = before.nodes.flatMap(node =>
    listChangedLabels(node, findNode(after.nodes, node.metadata.name) ?? node),
  )
  const read = decisions.flatMap(({ attempt: { subject, nodes }, chart }) => {
    const comparisons = [compareRequiredLabels(subject.pod, nodes), comparePreferredLabels(subject.pod, nodes)]
    const names = comparisons.flatMap(comparison => comparison?.nodes[0]?.labels.map(({ name }) => name) ?? [])
    const keys = nodes.flatMap(({ metadata }) => Object.keys(metadata.labels ?? {}))
    const topologyKeys = (chart.podRules ?? []).flatMap(({ topologyKey }) => topologyKey ?? [])
    return [...keys.filter(key => names.includes(key) || names.includes(stripPrefix(key))), ...topologyKeys]
  })

  return [...changed, ...read]
}

/** The resource whose free share has picked the winner, if enough of it is requested to see that. */
function findWinningResource({ chart }: LabDecision): NodeResource | undefined {
  const advantage = findDecidingAdvantage(chart)
  if (advantage?.plugin !== RESOURCES_FIT) return undefined

  const winner = getChosenNode(chart)
  const decider = winner.score!.freeCpu > advantage.rival.score!.freeCpu ? 'cpu' : 'memory'
  return [winner, advantage.rival]
    .flatMap(({ resource, resources }) => [resource, ...resources])
    .find(
      ({ name, request, requested, allocatable }) => name === decider && request + requested >= allocatable * MIN_SHARE,
    )
}

function findShortage({ chart }: LabDecision): NodeResource | undefined {
  return chart.nodes.findLast(({ rejection }) => rejection?.plugin === RESOURCES_FIT)?.resource
}

/** The last page tells the story, so the jars hold the resource that was short last. */
function chooseResource({ setup, changes }: LabPlan): Pick<NodeView, 'resource' | 'unit' | 'convert'> {
  const reasons = changes.at(-1)!.after.finished.map(({ pod }) => pod.status?.reason)
  const refused = Object.entries(KUBELET_SHORTAGES).find(([reason]) => reasons.includes(reason))?.[1]
  const decisions = changes.flatMap(change => change.decisions)
  const decisive =
    [...setup.decisions, ...decisions].findLast(findShortage) ??
    (refused ? undefined : decisions.findLast(findWinningResource))
  if (!decisive) return refused ?? { ...KUBELET_SHORTAGES.OutOfcpu, resource: undefined }

  const { name, unit } = (findShortage(decisive) ?? findWinningResource(decisive))!
  return {
    resource: name,
    unit,
    convert: (amount, round) => convertAmount(decisive.attempt.decision, name, amount, round),
  }
}

export function createNodeView(plan: LabPlan): NodeView {
  const labelKeys = [...new Set([plan.setup, ...plan.changes].flatMap(listLabelKeys))].filter(
    key => key !== HOSTNAME_LABEL,
  )
  return { drawn: selectDrawnNodes(plan), labelKeys, ...chooseResource(plan) }
}

export function getPodAmount(pod: Pod, { resource = 'cpu', convert }: NodeView): number {
  return convert(resource === 'pods' ? 1 : (createPodInfo(pod).requests.real[resource] ?? 0))
}

function getAllocatable({ status }: Node, { resource = 'cpu', convert }: NodeView): number {
  const amount = Number(parseQuantity(status?.allocatable?.[resource] ?? 0).nano) / 1e9
  return convert(Math.round(resource === 'cpu' ? amount * MILLICORES : amount), Math.floor)
}

/** `versions` has the node before each change, and last as it is now. A label that it has lost keeps its last value. */
function listLabels(versions: readonly Node[], { labelKeys }: NodeView): LabNode['labels'] {
  const node = versions.at(-1)!
  const changedKeys = listChangedLabels(versions.at(-2) ?? node, node)

  return labelKeys.flatMap(key => {
    const value = versions.map(({ metadata }) => metadata.labels?.[key]).findLast(other => other !== undefined)
    const isRemoved = node.metadata.labels?.[key] === undefined
    return value === undefined ? [] : { text: formatLabel(key, value), isChanged: changedKeys.includes(key), isRemoved }
  })
}

/** The picture of a node doesn't show what it has lost, so a note does. */
function findNote(name: string, { before, after }: PlannedChange, obstacles: readonly Obstacle[]): LabNode['note'] {
  const obstacle = obstacles.find(({ node }) => node === name)
  if (obstacle) return { text: { key: `node.${obstacle.kind}`, params: obstacle.params }, isObstacle: true }

  const refused = after.finished.find(
    pod => pod.nodeName === name && pod.pod.status?.reason && !findPod(before.finished, pod),
  )
  const params = refused && { ...describePods([refused]), reason: refused.pod.status!.reason! }
  if (params) return { text: { key: 'node.stuck', params }, isObstacle: true }

  const change = compareNodes(before.nodes, after.nodes).find(
    ({ node, kind }) => node === name && OPENINGS.includes(kind),
  )
  return change && { text: { key: `node.${change.kind}` }, isObstacle: false }
}

function listOutages(name: string, { nodes, switches }: ClusterState): LabNode['outages'] {
  const power = switches[name]
  if (!nodes[name]) return ['deleted']

  const outages = power === 'off' || power === 'cut' ? [power] : []
  return nodes[name].isReady ? outages : [...outages, 'notready']
}

/** Describes the drawn nodes after the last of `changes`. Whether they are up is as in `state`. */
export function describeNodes(
  changes: readonly PlannedChange[],
  obstacles: readonly Obstacle[],
  view: NodeView,
  state: ClusterState,
): LabNode[] {
  const change = changes.at(-1)!
  const states = [...changes.map(({ before }) => before), change.after]
  const shortNames = shortenNames(view.drawn, MAX_NAME_LENGTH)

  return view.drawn.flatMap((name, index) => {
    const versions = states.flatMap(({ nodes }) => findNode(nodes, name) ?? [])
    const node = versions.at(-1)
    if (!node) return []

    const outages = listOutages(name, state)
    // The node controller taints a lost node only once it has noticed.
    const lids = listLids(node).filter(({ taint }) => outages.includes('notready') || !READINESS_TAINTS.includes(taint))

    return {
      name,
      label: shortNames[index]!,
      allocatable: getAllocatable(node, view),
      outages,
      lids,
      labels: listLabels(versions, view),
      note: findNote(name, change, obstacles),
    }
  })
}
