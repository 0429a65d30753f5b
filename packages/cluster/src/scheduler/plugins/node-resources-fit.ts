import type { NodeInfo, PodInfo } from '../node-info.ts'
import type { PluginStatus, SchedulerPlugin } from '../plugin-interface.ts'
// Models pkg/scheduler/framework/plugins/noderesources/fit.go and resource_allocation.go
import type { ResourceAmounts } from '../pod-requests.ts'
import type { ResourceUsage, ScoringStrategy } from './resource-scorers.ts'
import { createUnresolvableStatus, createUnschedulableStatus } from '../plugin-interface.ts'
import { resourceScorers } from './resource-scorers.ts'

export interface NodeResourcesFitArgs {
  scoringStrategy?: ScoringStrategy
  /** Extended resources that the filter ignores. */
  ignoredResources?: string[]
  /** Ignored extended resources, by the prefix before the slash. */
  ignoredResourceGroups?: string[]
}

export const cpuAndMemory = [
  { name: 'cpu', weight: 1 },
  { name: 'memory', weight: 1 },
]

/** Whether a resource is an extended resource, huge pages or attachable volumes. */
export function isScalarResource(name: string): boolean {
  return /^(?:hugepages|attachable-volumes)-/.test(name) || (name.includes('/') && !name.startsWith('requests.'))
}

function isTrackedResource(name: string): boolean {
  return name === 'cpu' || name === 'memory' || name === 'ephemeral-storage' || isScalarResource(name)
}

/** cpu, memory and ephemeral storage first, then the others by name. */
const order = ['cpu', 'memory', 'ephemeral-storage']

function compareResourceNames(a: string, b: string): number {
  const getRank = (name: string) => (order.includes(name) ? order.indexOf(name) : order.length)
  return getRank(a) - getRank(b) || (a < b ? -1 : 1)
}

export interface InsufficientResource {
  name: string
  requested: number
  used: number
  capacity: number
}

/** Returns what the node has too little of, starting with `pods`. It has none of a resource that it doesn't report. */
export function findInsufficientResources({ requests }: PodInfo, node: NodeInfo): InsufficientResource[] {
  const names = Object.keys(requests.real).filter(isTrackedResource).sort(compareResourceNames)
  const insufficient: InsufficientResource[] = []

  for (const name of ['pods', ...names]) {
    const requested = name === 'pods' ? 1 : requests.real[name]!
    const used = name === 'pods' ? node.pods.length : (node.requested[name] ?? 0)
    const capacity = node.allocatable[name] ?? 0
    if (requested > 0 && requested > capacity - used) insufficient.push({ name, requested, used, capacity })
  }
  return insufficient
}

/** Rejects the node with one reason per insufficient resource, including `Too many pods`. */
function checkResourcesFit(
  pod: PodInfo,
  node: NodeInfo,
  isIgnored: (resource: string) => boolean,
): PluginStatus | undefined {
  const insufficient = findInsufficientResources(pod, node).filter(({ name }) => !isIgnored(name))
  if (insufficient.length === 0) return undefined

  const reasons = insufficient.map(({ name }) => (name === 'pods' ? 'Too many pods' : `Insufficient ${name}`))
  const isUnresolvable = insufficient.some(({ name, requested, capacity }) => name !== 'pods' && requested > capacity)
  return isUnresolvable ? createUnresolvableStatus(...reasons) : createUnschedulableStatus(...reasons)
}

/**
 * Returns the usage of each of the node's resources with the pod added. Omits extended resources that the pod doesn't
 * request.
 */
export function getResourceUsages(
  resources: { name: string; weight?: number }[],
  request: ResourceAmounts,
  node: NodeInfo,
  cpuAndMemoryUsed: ResourceAmounts,
): ResourceUsage[] {
  const found: ResourceUsage[] = []
  for (const { name, weight } of resources) {
    const asked = request[name] ?? 0
    const capacity = node.allocatable[name] ?? 0
    if (capacity === 0 || !isTrackedResource(name) || (asked === 0 && isScalarResource(name))) continue
    const used = name === 'cpu' || name === 'memory' ? cpuAndMemoryUsed : node.requested
    found.push({ weight: weight || 1, capacity, podRequest: asked, used: (used[name] ?? 0) + asked })
  }
  return found
}

/** Rejects nodes that can't fit the pod's requests, and scores by the resulting utilization. */
export function createNodeResourcesFit({
  scoringStrategy = { type: 'LeastAllocated' },
  ignoredResources = [],
  ignoredResourceGroups = [],
}: NodeResourcesFitArgs = {}): SchedulerPlugin {
  const resources = scoringStrategy.resources?.length ? scoringStrategy.resources : cpuAndMemory
  const score = resourceScorers[scoringStrategy.type]!(scoringStrategy)
  const isIgnored = (name: string) =>
    isScalarResource(name) && (ignoredResources.includes(name) || ignoredResourceGroups.includes(name.split('/')[0]!))
  return {
    name: 'NodeResourcesFit',
    preFilter: () => undefined,
    filter: ({ pod }, node) => checkResourcesFit(pod, node, isIgnored),
    score: ({ pod }, node) => score(getResourceUsages(resources, pod.requests.incoming, node, node.nonZeroRequested)),
  }
}
