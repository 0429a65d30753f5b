import type { ScriptLine } from '#kubernetes/scenes'
import { defineScene, noInput, observeCluster, running } from '#kubernetes/scenes'

const pods = ['Pod/bhr6v', 'Pod/fvqk5', 'Pod/8xgrh']

/** Introduces the cluster view on an idle cluster: objects, components, then nodes. */
export default defineScene<null>({
  name: 'the-board',
  example: null,
  read: noInput,

  script(_, show) {
    const cluster = running({ cloud: { zone: 'europe-1a' } })
    /** Returns the current state with matching messages from the whole trace. */
    const recallLines = (lines: readonly ScriptLine[]) =>
      observeCluster(cluster, {
        actors: ['kubectl', 'kube-controller-manager', 'cloud-controller-manager', 'kube-scheduler'],
        cards: ['Deployment/web', 'ReplicaSet/*', 'EndpointSlice/web-rwwm2', ...pods],
        nodes: ['node-1', 'node-2', 'node-4'],
      }).recall(lines)
    const still = recallLines([])
    const rest = { ...still, memory: { key: 'scene.board.remembers' } }
    // Hide the nodes until the objects have been introduced.
    const above = { ...rest, nodes: [] }
    // Asserts that both components watch the objects they write.
    recallLines(['ReplicaSet/5cc9cc9585 notifies kube-controller-manager'])
    recallLines([`${pods.join(',')} notifies kube-scheduler`])
    const reads = { turn: 1, both: true, word: { key: 'reads-writes' } }
    const { messages: decided = [] } = recallLines([
      ['kubectl writes Deployment/web', { turn: 1 }],
      ['kube-controller-manager writes ReplicaSet/5cc9cc9585', reads],
      [`kube-scheduler writes ${pods.join(',')}`, reads],
    ])
    const { messages: run = [] } = recallLines([['Pod/fvqk5 notifies node-2', { word: '' }], 'node-2 writes Pod/fvqk5'])

    show('cards', {}, above)
    show(
      'writers',
      {},
      {
        ...above,
        messages: decided,
        actors: still.actors!.map(actor =>
          decided.some(({ from }) => from === actor.id) ? { ...actor, state: 'works' } : actor,
        ),
      },
    )
    show('nodes', {}, { ...rest, programs: ['kubelet', 'kube-proxy', 'container-runtime'], messages: run })
  },
})
