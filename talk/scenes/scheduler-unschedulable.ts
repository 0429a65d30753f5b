import type { Pod } from '#kubernetes/scenes'
import {
  createFieldText,
  defineScene,
  findCardObjects,
  getKubeScheduler,
  joinNode,
  noInput,
  withVerb,
} from '#kubernetes/scenes'
import { getUnschedulableMessage, overfillCluster, scheduler, UNSCHEDULABLE_PODS } from './helpers/full-cluster.ts'

/** Three pods are unschedulable. A node joins, and they are retried once it is ready. */
export default defineScene<null>({
  name: 'scheduler-unschedulable',
  example: null,
  read: noInput,
  printedSteps: ['full', 'why', 'joins', 'ready', 'fits'],

  script(_, show) {
    const { cluster, step, drawn } = overfillCluster()
    const waiting = UNSCHEDULABLE_PODS.map(name => `Pod/${name}`)
    const [first] = waiting

    step(['kubectl writes Deployment/web'])
    show('full', {}, drawn(step([withVerb('creates', `replicaset-controller writes ${waiting.join(',')}`)]), waiting))
    const refused = step([`${first} notifies ${scheduler}`, [`${scheduler} writes ${waiting.join(',')}`, { word: '' }]])
    // The rest of the message is about devices and preemption.
    const [words] = /^.*?Insufficient cpu\./.exec(
      getUnschedulableMessage(findCardObjects(cluster, [first!])[0] as Pod)!,
    )!
    const { nodes } = getKubeScheduler(cluster).scheduler.decisions[`default/web-5cc9cc9585-${UNSCHEDULABLE_PODS[0]}`]!
    const full = drawn(refused, waiting)
    show(
      'why',
      {},
      {
        ...full,
        nodes: full.nodes.map(node => ({
          ...node,
          refuses: nodes.some(({ name, feasible }) => name === node.id && !feasible),
        })),
        message: { cards: waiting, by: scheduler, words: `${words} …`, important: words.split(': ')[1]! },
      },
    )

    // A new node is tainted until its kubelet reports Ready.
    joinNode(cluster, { capacity: { cpu: '8', memory: '16Gi', pods: '110' } })
    show(
      'joins',
      { node: 'node-5' },
      drawn(step([['node-5 writes Node/node-5', { word: '' }]]), [...waiting, 'Node/node-5']),
    )
    show(
      'ready',
      { node: 'node-5' },
      drawn(
        step(
          [
            ['node-5 writes Node/node-5', { word: '' }],
            'Node/node-5 notifies node-lifecycle-controller',
            'node-lifecycle-controller writes Node/node-5',
          ],
          { 'Node/node-5': createFieldText('no-taint') },
        ),
        [...waiting, 'Node/node-5'],
      ),
    )
    show(
      'fits',
      { node: 'node-5' },
      drawn(
        step(
          [`Node/node-5 notifies ${scheduler}`, withVerb('binds', `${scheduler} writes ${waiting.join(',')}`)],
          Object.fromEntries(waiting.map(id => [id, 'node-5'])),
        ),
        [...waiting, 'Node/node-5'],
      ),
    )
  },
})
