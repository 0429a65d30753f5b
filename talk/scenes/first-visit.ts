import { defineScene, getPodLetter, noInput, running } from '#kubernetes/scenes'
import { nodes, port, slice, startTrafficStory } from './helpers/traffic-story.ts'
import { visitUntilForwarded } from './helpers/visitor-requests.ts'

const listOnEveryNode = (part: string) => nodes.map(node => `${node}/${part}`).join(',')

/** An external request reaches one of three pods through a kernel rule, without passing any Kubernetes component. */
export default defineScene<null>({
  name: 'first-visit',
  example: null,
  read: noInput,

  script(_, show) {
    const cluster = running({ serviceType: 'NodePort' })
    const { recall, drawn, visited } = startTrafficStory(cluster)

    const listed = drawn(recall([`endpointslice-controller writes ${slice}`]))
    show('list', {}, { ...listed, nodes: listed.nodes!.map(node => ({ ...node, kernel: { rule: '', to: [] } })) })
    show(
      'rule',
      {},
      drawn(
        recall([
          `Service/web,${slice} notifies ${listOnEveryNode('kube-proxy')}`,
          `${listOnEveryNode('kube-proxy')} writes ${listOnEveryNode('kernel')}`,
        ]),
      ),
    )
    const first = visitUntilForwarded(nodes, cluster, 'kernel/node-1', '10.0.0.11', port)
    show('picks', { node: 'node-1', pod: getPodLetter(first.pod) }, visited(first))
  },
})
