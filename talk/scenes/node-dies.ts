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

/**
 * Question: after a node loses power, when does its pod run elsewhere? Runs the cluster until the replacement is ready.
 */
export default defineScene<null>({
  name: 'node-dies',
  example: null,
  read: noInput,

  script(_, show) {
    const cluster = running()
    joinNode(cluster)
    pass(cluster, 5_000)
    const initialPodNames = new Set(listObjects(cluster, 'pods').map(({ metadata }) => metadata.name))
    switchNode(cluster, 'node-2', 'stop').forEach(operation => operate(cluster, operation))
    pass(cluster, 1)

    const forkedCluster = checkpoint(cluster)
    const isReadyReplacement = ({ metadata, status }: Pod) =>
      !initialPodNames.has(metadata.name) &&
      status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True')
    runUntil(
      forkedCluster,
      clusterHandlers,
      () => listObjects<Pod>(forkedCluster, 'pods').some(isReadyReplacement),
      3_600_000,
    )
    show(
      'asked',
      { node: 'node-2', pod: getPodLetter('fvqk5') },
      {
        ...takeSnapshot(cluster, {
          actors: ['replicaset-controller', 'node-lifecycle-controller', 'kube-scheduler'],
          cards: ['Node/node-2', 'Pod/bhr6v', 'Pod/fvqk5', 'Pod/8xgrh'],
          nodes: ['node-1', 'node-2', 'node-4', 'node-5'],
        }),
        answer: { key: 'after', params: { minutes: Math.round((forkedCluster.now - cluster.now) / 60_000) } },
      },
    )
  },
})
