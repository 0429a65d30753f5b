import type { DrawnNode as Node, Pod } from '#kubernetes/scenes'
import {
  clusterHandlers,
  createFieldText,
  defineScene,
  formatEndpointCount,
  getPodLetter,
  getShortName,
  killProgram,
  listObjects,
  noInput,
  operate,
  running,
  runUntil,
  withVerb,
} from '#kubernetes/scenes'
import { nodes, port, slice, startTrafficStory } from './helpers/traffic-story.ts'
import { listBackendPods, visitUntilFailure, visitUntilForwarded } from './helpers/visitor-requests.ts'

const [via, address] = ['node-1', '10.0.0.11'] as const
const lost = '8xgrh'
const otherNodes = nodes.filter(node => node !== via)
const listOnOtherNodes = (part: string) => otherNodes.map(node => `${node}/${part}`).join(',')

/** kube-proxy stops on a node. Its rules keep working but become stale. */
export default defineScene<null>({
  name: 'without-kube-proxy',
  example: null,
  read: noInput,

  script(_, show) {
    const cluster = running({ serviceType: 'NodePort' })
    const { step, drawn, visited } = startTrafficStory(cluster)
    operate(cluster, { op: 'stop', actor: `kube-proxy/${via}` })
    show('stopped', { node: via }, visited(visitUntilForwarded(nodes, cluster, `kernel/${via}`, address, port)))

    const getCrashedPod = () => listObjects<Pod>(cluster, 'pods').find(pod => getShortName(pod) === lost)!
    const getWaitingReason = () =>
      (getCrashedPod().status!.containerStatuses![0]!.state!.waiting as { reason: string } | undefined)?.reason
    operate(cluster, killProgram('node-4', `default/${getCrashedPod().metadata.name}`, { times: 30 }))
    const crashed = drawn(
      step(
        [
          withVerb('reports', `node-4 writes Pod/${lost}`),
          `Pod/${lost} notifies endpointslice-controller`,
          withVerb('updates', `endpointslice-controller writes ${slice}`),
        ],
        { [`Pod/${lost}`]: createFieldText('not-ready'), [slice]: formatEndpointCount(2, 3) },
      ),
    )
    runUntil(cluster, clusterHandlers, () => getWaitingReason() !== undefined)
    const reason = getWaitingReason()!
    const addReason = (node: Node): Node => ({
      ...node,
      pods: node.pods!.map(pod => (pod.id === lost ? { ...pod, reason } : pod)),
    })
    show('crash', { pod: getPodLetter(lost) }, { ...crashed, nodes: crashed.nodes!.map(addReason) })
    // The pod was briefly ready again, and the rules lag behind.
    runUntil(cluster, clusterHandlers, () => otherNodes.every(node => listBackendPods(cluster, node).length === 2))
    show(
      'changed',
      { pod: getPodLetter(lost), node: via },
      drawn(
        step([
          `${slice} notifies ${listOnOtherNodes('kube-proxy')}`,
          `${listOnOtherNodes('kube-proxy')} writes ${listOnOtherNodes('kernel')}`,
        ]),
      ),
    )

    // The stale rule still has three backends, so it eventually picks the dead one.
    const refused = visitUntilFailure(cluster, `kernel/${via}`, address, port)
    const asked = visited()
    show(
      'old-rule',
      { pod: getPodLetter(lost), node: via },
      {
        ...asked,
        messages: [
          ...asked.messages!,
          { id: `m${refused.id}`, kind: 'visits', from: `${via}/kernel`, to: lost, word: '', failed: true },
        ],
      },
    )
  },
})
