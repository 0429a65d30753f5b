/** Gives a machine to each Node that a command has created. */
import type { Node } from '#cluster/objects'
import type { Simulation } from '#cluster/simulation'
import { getMachineAddress, getPodCIDR, joinNode, list } from '#cluster/simulation'
import { getSwitches } from '../switches.ts'
import { setRuntimeLatency } from './start-cluster.ts'

const DEFAULT_MAX_PODS = '110'
/** A kubelet sets these itself, and would overwrite the manifest's. */
const RE_PLATFORM_LABEL = /^(?:beta\.)?kubernetes\.io\/(?:os|arch|hostname)$/

const getResources = ({ status }: Node) => status?.allocatable ?? status?.capacity
const listMachines = (cluster: Simulation) => getSwitches(cluster).flatMap(({ id, isNode }) => (isNode ? id : []))

/** A Node that doesn't say what resources it has stays a bare object. */
export function listJoiningNodes(cluster: Simulation): Node[] {
  const machines = listMachines(cluster)
  return list<Node>(cluster, 'nodes').filter(node => getResources(node) && !machines.includes(node.metadata.name!))
}

/** Does nothing unless that Node is waiting for its machine. */
export function startMachine(cluster: Simulation, name: string): void {
  const node = listJoiningNodes(cluster).find(({ metadata }) => metadata.name === name)
  if (!node) return

  const number = listMachines(cluster).length + 1
  const labels = Object.entries(node.metadata.labels ?? {}).filter(([key]) => RE_PLATFORM_LABEL.test(key))
  joinNode(cluster, {
    node: name,
    address: getMachineAddress(number),
    podCIDR: getPodCIDR(number),
    capacity: { pods: DEFAULT_MAX_PODS, ...(node.status?.capacity ?? getResources(node)) },
    allocatable: { pods: DEFAULT_MAX_PODS, ...getResources(node) },
    labels: Object.fromEntries(labels),
    adoptsNode: true,
  })
  setRuntimeLatency(cluster, name)
}
