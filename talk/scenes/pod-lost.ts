import type { Pod } from '#kubernetes/scenes'
import {
  checkpoint,
  clusterHandlers,
  defineScene,
  getPodLetter,
  joinNode,
  listObjects,
  noInput,
  operate,
  pass,
  running,
  runUntil,
  switchNode,
  takeSnapshot,
} from '#kubernetes/scenes'

/** Question: what happens to the pod of an unreachable node? Runs the cluster until three pods are ready again. */
export default defineScene<null>({
  name: 'pod-lost',
  example: null,
  read: noInput,

  script(_, show) {
    const cluster = running()
    joinNode(cluster)
    pass(cluster, 5_000)
    switchNode(cluster, 'node-2', 'stop').forEach(operation => operate(cluster, operation))
    pass(cluster, 60_000)

    const later = checkpoint(cluster)
    const listReadyPods = () =>
      listObjects<Pod>(later, 'pods').filter(({ status }) =>
        status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True'),
      )
    const isBack = runUntil(later, clusterHandlers, () => listReadyPods().length === 3, 3_600_000)
    const isSame = listReadyPods().some(({ metadata }) => metadata.name!.endsWith('fvqk5'))
    show(
      'asked',
      { node: 'node-2', pod: getPodLetter('fvqk5') },
      {
        ...takeSnapshot(cluster, {
          actors: ['replicaset-controller', 'node-lifecycle-controller', 'kube-scheduler'],
          cards: ['Node/node-2', 'Pod/bhr6v', 'Pod/fvqk5', 'Pod/8xgrh'],
          nodes: ['node-1', 'node-2', 'node-4', 'node-5'],
        }),
        answer: { key: 'becomes', params: { what: !isBack ? 'nothing' : isSame ? 'moved' : 'replaced' } },
      },
    )
  },
})
