/**
 * Asks about nodes that aren't ready: one whose machine is gone for ever is deleted.
 *
 * Models staging/src/k8s.io/cloud-provider/controllers/nodelifecycle/node_lifecycle_controller.go
 */
import type { Controller, Sync } from '../controllers/controller.ts'
import type { Node, Taint } from '../objects.ts'
import { deleting, event, list, patching, send } from '../controllers/controller.ts'
import { askCloud } from './ask-cloud.ts'

const allNodes = 'nodes'
/** How often it looks at all nodes, ms: the cloud-controller-manager's --node-monitor-period. */
export const nodeMonitorPeriod = 5_000
const shutdown: Taint = { key: 'node.cloudprovider.kubernetes.io/shutdown', effect: 'NoSchedule' }

function* setShutdown(node: Node, off: boolean): Sync {
  const taints = node.spec?.taints ?? []
  const others = taints.filter(({ key }) => key !== shutdown.key)
  if (off !== (others.length < taints.length))
    yield* send(patching('nodes', node, { spec: { taints: off ? [...taints, shutdown] : others } }, '', 'merge-patch'))
}

function* lookAt(node: Node): Sync {
  const { name = '' } = node.metadata
  if (node.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True'))
    return yield* setShutdown(node, false)
  const { machine } = yield* askCloud('GetInstance', { node: name })
  if (machine)
    return yield* setShutdown(node, machine.off === true)
  yield* event(
    { ...node, apiVersion: 'v1', kind: 'Node' },
    'Normal',
    'DeletingNode',
    `Deleting node ${name} because it does not exist in the cloud provider`,
  )
  yield* send(deleting('nodes', node))
}

export const cloudNodeLifecycleController: Controller = {
  name: 'cloud-node-lifecycle-controller',
  watches: ['nodes'],
  keysOf: () => [],
  every: { [allNodes]: nodeMonitorPeriod },
  * sync() {
    for (const node of yield* list<Node>('nodes'))
      yield* lookAt(node)
  },
}
