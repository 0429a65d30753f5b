import type { Service } from '#kubernetes/scenes'
import { checkpoint, defineScene, noInput, observeCluster, operate, pass, running } from '#kubernetes/scenes'
import { tryVisit } from './helpers/visitor-requests.ts'

const visit = ['kernel/node-1', '10.0.0.11', 30080] as const

/**
 * Question: what does the next visitor get from a node whose kube-proxy has stopped? A visitor retries until it gets an
 * answer.
 */
export default defineScene<null>({
  name: 'proxy-stops',
  example: null,
  read: noInput,

  script(_, show) {
    const cluster = running({ serviceType: 'NodePort' })
    operate(cluster, { op: 'stop', actor: 'kube-proxy/node-1' })
    const { step } = observeCluster(cluster, {
      actors: [],
      cards: ['Service/web'],
      nodes: ['node-1', 'node-2', 'node-4'],
      field: object => `nodePort ${(object as Service).spec!.ports![0]!.nodePort}`,
    })

    const later = checkpoint(cluster)
    let tries = 1
    for (; !tryVisit(later, ...visit).pod && tries < 12; tries++) pass(later, 10_000)

    tryVisit(cluster, ...visit)
    const asked = step([['visitor visits node-1/kernel', { word: `node-1:${visit[2]}` }]])
    show(
      'asked',
      { node: 'node-1' },
      {
        ...asked,
        nodes: asked.nodes!.map(node => ({ ...node, kernel: { rule: '?' } })),
        visitor: { name: { key: 'scene.board.visitor' } },
        answer: { key: 'gets', params: { what: tries === 1 ? 'page' : tries < 12 ? 'later' : 'nothing' } },
      },
    )
  },
})
