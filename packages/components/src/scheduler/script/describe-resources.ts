/** Chooses the resource that the scheduling chart draws for a node, and converts the scheduler's amounts for display. */
import type { Pod } from '#cluster/objects'
import type { SchedulingDecision } from '#cluster/scheduler'
import type { NodeResource } from '#scenes/frames'
import { createPodInfo } from '#cluster/scheduler'
import { parseShortages, stripPrefix } from './scheduler-filters.ts'

interface Unit {
  name: string
  /** In the scheduler's units: millicores, bytes or devices. */
  size: number
  /** Amounts are rounded to this many steps per unit. */
  steps: number
}

const CPU: Unit = { name: 'cpu', size: 1000, steps: 1000 }
const MIB: Unit = { name: 'MiB', size: 2 ** 20, steps: 1 }
const GIB: Unit = { name: 'GiB', size: 2 ** 30, steps: 100 }
const QUANTITY_SUFFIXES = { Gi: 2 ** 30, G: 1e9, Mi: 2 ** 20, M: 1e6, Ki: 2 ** 10 }

const RE_BYTES = /^(?:memory|ephemeral-storage|hugepages-.*)$/

/** The requested resource that most nodes are short of. Otherwise a device, or else CPU or memory. */
export function selectMainResource(decision: SchedulingDecision): string {
  const shortages = decision.nodes.flatMap(({ name }) => listShortages(decision, name)).filter(name => name !== 'pods')
  const countNodes = (resource: string) => shortages.filter(name => name === resource).length
  const [scarcest] = shortages.toSorted((a, b) => countNodes(b) - countNodes(a))

  const requested = listRequestedResources(decision)
  return scarcest ?? requested.find(name => name.includes('/')) ?? requested[0] ?? 'cpu'
}

/** A node that is short of another resource than the main one is drawn with that one. */
export function describeResource(decision: SchedulingDecision, nodeName: string): NodeResource {
  const main = selectMainResource(decision)
  const shortages = listShortages(decision, nodeName)
  return describeAmounts(decision, nodeName, shortages.includes(main) ? main : (shortages[0] ?? main))
}

/** Everything that NodeResourcesFit compares or scores on a node. */
export function listResources(decision: SchedulingDecision, nodeName: string): NodeResource[] {
  const names = new Set(['cpu', 'memory', ...listRequestedResources(decision), 'pods'])
  return [...names].map(name => describeAmounts(decision, nodeName, name))
}

function describeAmounts(decision: SchedulingDecision, nodeName: string, name: string): NodeResource {
  // Rounding in these directions never makes a pod seem to fit where it doesn't.
  const { allocatable, requested } = decision.amounts[nodeName]!
  return {
    name,
    unit: getUnit(decision, name).name,
    allocatable: convertAmount(decision, name, allocatable[name], Math.floor),
    requested: convertAmount(decision, name, requested[name]),
    request: convertAmount(decision, name, name === 'pods' ? 1 : decision.request[name]),
  }
}

/** The sum over the pod's containers, such as `cpu 500m, memory 1Gi`. */
export function formatRequests(decision: SchedulingDecision): string {
  const names = listRequestedResources(decision)
  const main = selectMainResource(decision)
  if (names.length > 2) names.sort((a, b) => Number(b === main) - Number(a === main))

  return names.map(name => `${name} ${formatQuantity(name, decision.request[name]!)}`).join(', ')
}

/** NodeResourcesFit's LeastAllocated formula. As in the plugin, an unset request counts as 100m or 200Mi. */
export function getFreePercentage(
  decision: SchedulingDecision,
  nodeName: string,
  resource: 'cpu' | 'memory',
  pod: Pod,
  runningPods: readonly Pod[],
): number {
  const { allocatable, requested } = decision.amounts[nodeName]!
  const capacity = allocatable[resource]
  if (!capacity) return 0

  const assumed = runningPods
    .map(other => createPodInfo(other).requests)
    .reduce((sum, { nonZero, real }) => sum + (nonZero[resource] ?? 0) - (real[resource] ?? 0), 0)
  const free = capacity - (requested[resource] ?? 0) - assumed - (createPodInfo(pod).requests.incoming[resource] ?? 0)
  return Math.max(0, Math.floor((free * 100) / capacity))
}

export function convertAmount(decision: SchedulingDecision, resource: string, amount = 0, round = Math.ceil): number {
  const { size, steps } = getUnit(decision, resource)
  return round((amount * steps) / size) / steps
}

function listShortages(decision: SchedulingDecision, nodeName: string): string[] {
  return parseShortages(decision.nodes.find(node => node.name === nodeName)!.firstFailure)
}

function listRequestedResources({ request }: SchedulingDecision): string[] {
  return [...new Set(['cpu', 'memory', ...Object.keys(request)])].filter(name => request[name])
}

/** Bytes are in the unit that suits the pod's request, so that the two are easy to compare. */
function getUnit({ request }: SchedulingDecision, resource: string): Unit {
  if (resource === 'cpu') return CPU
  if (RE_BYTES.test(resource)) return (request[resource] || GIB.size) < GIB.size ? MIB : GIB
  return { name: stripPrefix(resource), size: 1, steps: 1 }
}

function formatQuantity(resource: string, amount: number): string {
  if (resource === 'cpu') return amount % CPU.size === 0 ? String(amount / CPU.size) : `${amount}m`

  const suffixes = RE_BYTES.test(resource) ? Object.entries(QUANTITY_SUFFIXES) : []
  const [suffix, size] = suffixes.find(([, bytes]) => amount % bytes === 0) ?? ['', 1]
  return `${amount / size}${suffix}`
}
