/** Builds the cluster that a lab starts with. */
import type { Node, Pod } from '#cluster/objects'
import type { Simulation } from '#cluster/simulation'
import type { InputWarn } from '../../input/input-warn.ts'
import type { Located } from '../../input/running-pods-input.ts'
import type { LabObject } from '../input/lab-input.ts'
import { list, pass } from '#cluster/simulation'
import { startRecordedCluster } from '#live/record'
import {
  assertNodesRegistered,
  blameRefusal,
  createDependencies,
  setNodeState,
  tolerateNoExecuteTaints,
  withPriorityClass,
} from '../../script/build-cluster.ts'
import { listConditions } from '../../script/node-conditions.ts'
import { findNode } from './compare-nodes.ts'

/** Long enough for the controllers and the scheduler to learn of the nodes' taints. */
const SYNC_MS = 1_000

function isHealthy(node: Node): boolean {
  return listConditions(node).every(({ type, status }) => (type === 'Ready') === (status === 'True'))
}

/** @throws SceneInputError */
export function startNodes(nodes: readonly Located<Node>[], warn: InputWarn): Simulation {
  const cluster = startRecordedCluster({
    scheduler: { explain: 'all' },
    nodes: nodes.map(({ object: { metadata, status } }) => ({
      node: metadata.name!,
      capacity: status!.allocatable!,
      labels: metadata.labels,
    })),
  })
  assertNodesRegistered(cluster, nodes)

  for (const { object, path } of nodes) {
    if (!isHealthy(object))
      warn(path, 'with commands, its kubelet runs and reports it as healthy. Stop it with a command', 'conditions')
    blameRefusal(path, () => setNodeState(cluster, object))
  }

  pass(cluster, SYNC_MS)
  return cluster
}

/**
 * Creates the Namespace and the PriorityClass that a short form or a copied pod has no manifest for.
 * @returns the manifest to apply
 * @throws SceneInputError
 */
export function prepareManifest(cluster: Simulation, { object, path, isShortForm }: LabObject): object {
  const pod = object as Pod
  const hasPriority = object.kind === 'Pod' && pod.spec?.priority !== undefined
  blameRefusal(path, () => createDependencies(cluster, { ...pod, spec: hasPriority ? pod.spec : { containers: [] } }))

  const spec = hasPriority ? withPriorityClass(pod.spec) : pod.spec
  const node = findNode(list<Node>(cluster, 'nodes'), spec?.nodeName)
  // A running pod's short form has no tolerations, and starts where the author put it.
  const tolerations = isShortForm && node ? tolerateNoExecuteTaints(node) : spec?.tolerations
  return { ...pod, spec: tolerations ? { ...spec, tolerations } : spec }
}
