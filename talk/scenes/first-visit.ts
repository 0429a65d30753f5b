import type { ServiceRulesChart, Simulation } from '#kubernetes/scenes'
import { checkpoint, defineScene, getPodLetter, noInput, running } from '#kubernetes/scenes'
import { nodes, port, slice, startTrafficStory } from './helpers/traffic-story.ts'
import { listBackendPods, visitService, visitUntilForwarded } from './helpers/visitor-requests.ts'

const ENTRANCE = ['kernel/node-1', '10.0.0.11', port] as const
const VISITOR_COUNT = 30

const listOnEveryNode = (part: string) => nodes.map(node => `${node}/${part}`).join(',')

function listEndpoints(cluster: Simulation): ServiceRulesChart['endpoints'] {
  const pods = listBackendPods(cluster, 'node-1').map(name => getPodLetter(name))

  return pods.toSorted().map(pod => ({ pod }))
}

/** External requests reach three pods through a kernel rule, without passing any Kubernetes component. */
export default defineScene<null>({
  name: 'first-visit',
  example: null,
  read: noInput,

  script(_, show) {
    const cluster = running({ serviceType: 'NodePort' })
    const { recall, drawn, visited } = startTrafficStory(cluster)
    const endpoints = listEndpoints(cluster)
    const chart = { type: 'service-rules', service: 'web', endpoints, picks: [] } as const

    const listed = drawn(recall([`endpointslice-controller writes ${slice}`]))
    show('list', {}, { ...listed, chart: { ...chart, stage: 'listed' } })

    const written = recall([
      `Service/web,${slice} notifies ${listOnEveryNode('kube-proxy')}`,
      `${listOnEveryNode('kube-proxy')} writes ${listOnEveryNode('kernel')}`,
    ])
    show('rule', {}, { ...drawn(written), chart: { ...chart, stage: 'written' } })

    // Links to this step start from the cluster after one forwarded visit, so the crowd visits a copy.
    const copy = checkpoint(cluster)
    const picks = Array.from({ length: VISITOR_COUNT }, () => getPodLetter(visitService(copy, ...ENTRANCE).pod))
    const first = visited(visitUntilForwarded(nodes, cluster, ...ENTRANCE))
    show('picks', { node: 'node-1', pod: picks.at(-1)! }, { ...first, chart: { ...chart, stage: 'visited', picks } })
  },
})
