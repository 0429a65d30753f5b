/** Chooses what all steps of a lab show of the nodes, and describes them for one step. */
import type { Node, Pod } from '#cluster/objects'
import type { LabNode, LabPod } from '#scenes/frames'
import type { LabPlan, PlannedChange } from './plan-steps.ts'
import { parseQuantity } from '#cluster/quantity'
import { createPodInfo } from '#cluster/scheduler'
import { shortenNames } from '#scenes/frames'
import { comparePreferredLabels, compareRequiredLabels } from '../../script/compare-labels.ts'
import { MAX_NAME_LENGTH } from '../../script/describe-decision.ts'
import { convertAmount } from '../../script/describe-resources.ts'
import { stripPrefix } from '../../script/scheduler-filters.ts'
import { RESOURCES_FIT } from '../../script/scheduler-plugins.ts'
import { MAX_DRAWN_NODES, selectNodes } from '../../script/select-nodes.ts'
import { compareNodes, findNode, listChangedLabels, listLids, listMissingLids } from './compare-nodes.ts'

export interface NodeView {
  /** The names of the drawn nodes. */
  drawn: string[]
  /** The keys of the labels to show. */
  labelKeys: string[]
  /** The resource that the jars hold, and its unit. */
  resource: string
  unit: string
  isScaled: boolean
  /** Converts from the scheduler's units. */
  convert: (amount: number, round?: (value: number) => number) => number
}

const HOSTNAME_LABEL = 'kubernetes.io/hostname'
const MILLICORES = 1000

/** Those that a command changes come first, then the winners of the printed steps, and then those that a single decision would draw. */
function selectDrawnNodes({ changes }: LabPlan): string[] {
  const all = changes.at(-1)!.after.nodes.map(({ metadata }) => metadata.name!)
  const changed = changes
    .map(({ before, after }) => [...new Set(compareNodes(before.nodes, after.nodes).map(({ node }) => node))])
    .filter(({ length }) => length < MAX_DRAWN_NODES)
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
  const changed = before.nodes.flatMap(node => listChangedLabels(node, findNode(after.nodes, node.metadata.name)!))
  const read = decisions.flatMap(({ attempt: { subject, nodes }, chart }) => {
    const comparisons = [compareRequiredLabels(subject.pod, nodes), comparePreferredLabels(subject.pod, nodes)]
    const names = comparisons.flatMap(comparison => comparison?.nodes[0]?.labels.map(({ name }) => name) ?? [])
    const keys = nodes.flatMap(({ metadata }) => Object.keys(metadata.labels ?? {}))
    const topologyKeys = (chart.podRules ?? []).flatMap(({ topologyKey }) => topologyKey ?? [])
    return [...keys.filter(key => names.includes(key) || names.includes(stripPrefix(key))), ...topologyKeys]
  })

  return [...changed, ...read]
}

export function createNodeView(plan: LabPlan): NodeView {
  const changes = [plan.setup, ...plan.changes]
  const shortages = changes
    .flatMap(({ decisions }) => decisions)
    .flatMap(({ attempt, chart }) =>
      chart.nodes.filter(({ rejection }) => rejection?.plugin === RESOURCES_FIT).map(node => ({ attempt, node })),
    )
  // The last page tells the story, so it shows the resource that was short last.
  const shortage = shortages.at(-1)
  const { name: resource = 'cpu', unit = 'cpu' } = shortage?.node.resource ?? {}

  return {
    drawn: selectDrawnNodes(plan),
    labelKeys: [...new Set(changes.flatMap(listLabelKeys))].filter(key => key !== HOSTNAME_LABEL),
    resource,
    unit,
    isScaled: shortage !== undefined,
    convert: (amount, round) =>
      shortage ? convertAmount(shortage.attempt.decision, resource, amount, round) : amount / MILLICORES,
  }
}

export function getPodAmount(pod: Pod, { resource, convert }: NodeView): number {
  return convert(resource === 'pods' ? 1 : (createPodInfo(pod).requests.real[resource] ?? 0))
}

function getAllocatable({ status }: Node, { resource, convert }: NodeView): number {
  const amount = Number(parseQuantity(status?.allocatable?.[resource] ?? 0).nano) / 1e9
  return convert(Math.round(resource === 'cpu' ? amount * MILLICORES : amount), Math.floor)
}

export function describeNodes({ before, after }: PlannedChange, pods: readonly LabPod[], view: NodeView): LabNode[] {
  const shortNames = shortenNames(view.drawn, MAX_NAME_LENGTH)

  return view.drawn.flatMap((name, index) => {
    const node = findNode(after.nodes, name)
    if (!node) return []

    const old = findNode(before.nodes, name) ?? node
    const changedKeys = listChangedLabels(old, node)
    const removed = listMissingLids(node, old).length > 0 ? [] : listMissingLids(old, node)
    const occupants = pods.filter(pod => pod.node === name && pod.state !== 'gone')

    return {
      name,
      label: shortNames[index]!,
      allocatable: getAllocatable(node, view),
      requested: Math.round(occupants.reduce((sum, { amount }) => sum + amount, 0) * MILLICORES) / MILLICORES,
      lids: [...listLids(node), ...removed.map(lid => ({ ...lid, isRemoved: true }))],
      labels: view.labelKeys
        .map(key => ({
          name: stripPrefix(key),
          value: node.metadata.labels?.[key],
          isChanged: changedKeys.includes(key),
        }))
        .filter(({ value, isChanged }) => value !== undefined || isChanged),
    }
  })
}
