/** Starts a kubelet for each of a lab's nodes. */
import type { Node } from '#cluster/objects'
import type { Simulation } from '#cluster/simulation'
import type { InputWarn } from '../../input/input-warn.ts'
import type { Located } from '../../input/running-pods-input.ts'
import { getMachineAddress, getPodCIDR, joinNode, list } from '#cluster/simulation'
import { SceneInputError } from '#scenes/input'
import { createExampleCluster } from '#scenes/script'
import { createNode } from '../../input/manifest-input.ts'
import { assertNodesRegistered, blameRefusal, patch, setNodeState } from '../../script/build-cluster.ts'
import { addDeprecatedLabels } from '../../script/deprecated-labels.ts'
import { listConditions } from '../../script/node-conditions.ts'

function isHealthy(node: Node): boolean {
  return listConditions(node).every(({ type, status }) => (type === 'Ready') === (status === 'True'))
}

/** @throws SceneInputError */
export function startNodes(nodes: readonly Located<Node>[], warn: InputWarn): Simulation {
  const cluster = createExampleCluster({
    scheduler: { explain: 'all' },
    serviceType: 'none',
    nodes: nodes.map(({ object: { metadata, status } }) => ({
      node: metadata.name!,
      capacity: status!.allocatable!,
      labels: addDeprecatedLabels(metadata.labels!),
    })),
  })
  assertNodesRegistered(cluster, nodes)

  for (const { object, path } of nodes) {
    if (!isHealthy(object))
      warn(path, 'with commands, its kubelet runs and reports it as healthy. Cordon or taint it instead', 'conditions')
    blameRefusal(path, () => setNodeState(cluster, object))
  }
  return cluster
}

/** Gives each Node that a command has created what its kubelet would have registered. @throws SceneInputError */
export function startNewKubelets(cluster: Simulation, path: string): void {
  const nodes = list<Node>(cluster, 'nodes')
  const hasKubelet = ({ metadata }: Node) => `kubelet/${metadata.name}` in cluster.actors

  for (const node of nodes.filter(other => !hasKubelet(other))) {
    const name = node.metadata.name!
    const resources = node.status?.allocatable ?? node.status?.capacity
    if (!resources)
      throw new SceneInputError(`${path}: the Node ${name} needs status.allocatable, as in { cpu: 4, memory: 8Gi }`)

    const { allocatable } = createNode(node.metadata, node.spec, { allocatable: resources }).status!
    const platform = { 'kubernetes.io/hostname': name, 'kubernetes.io/os': 'linux', 'kubernetes.io/arch': 'amd64' }
    const labels = addDeprecatedLabels({ ...platform, ...node.metadata.labels })
    patch(cluster, node, { metadata: { labels } })
    patch(cluster, node, { status: { allocatable, capacity: allocatable } }, '/status')

    const number = nodes.filter(hasKubelet).length + 1
    const network = { address: getMachineAddress(number), podCIDR: getPodCIDR(number) }
    joinNode(cluster, { node: name, capacity: allocatable!, labels, ...network })
  }
}
