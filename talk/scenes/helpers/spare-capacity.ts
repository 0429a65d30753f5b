import type { NodeFailureChart, Pod, Simulation } from '#kubernetes/scenes'
import { checkpoint, createFromManifest, getKubeScheduler, kubectl, listObjects, pass } from '#kubernetes/scenes'

/** Asks the scheduler where a pod of the lost node would go, how many CPUs are free there, and which nodes are full. */
export function findSpareCapacity(
  original: Simulation,
  lostNode: string,
): Pick<NodeFailureChart, 'spare' | 'fullNodes'> {
  const cluster = checkpoint(original)
  const lostPod = listObjects<Pod>(cluster, 'pods').find(({ spec }) => spec.nodeName === lostNode)!

  kubectl(cluster, {
    method: 'PATCH',
    path: `/api/v1/nodes/${lostNode}`,
    headers: { 'content-type': 'application/merge-patch+json' },
    body: { spec: { unschedulable: true } },
  })
  pass(cluster, 1_000)

  const { scheduler } = getKubeScheduler(cluster)
  scheduler.config = { ...scheduler.config, explain: 'all' }
  const containers = lostPod.spec.containers.map(({ volumeMounts: _, ...rest }) => rest)
  const replacement = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'replacement' }, spec: { containers } }
  createFromManifest(cluster, JSON.stringify(replacement))
  pass(cluster, 1_000)

  const node = listObjects<Pod>(cluster, 'pods').find(({ metadata }) => metadata.name === 'replacement')!.spec.nodeName!
  const { amounts, request } = scheduler.decisions['default/replacement']!
  const getFreeMilliCpu = (name: string) => amounts[name]!.allocatable.cpu! - amounts[name]!.requested.cpu!
  return {
    spare: { node, cpu: getFreeMilliCpu(node) / 1000 },
    fullNodes: Object.keys(amounts).filter(name => getFreeMilliCpu(name) < request.cpu!),
  }
}
