import { defineScene, noInput, withVerb } from '#kubernetes/scenes'
import {
  CLOUD_MANAGER,
  createCloudCall,
  createCloudCluster,
  createLoadBalancerService,
  getBalancerIp,
  startCloudStory,
} from './helpers/cloud-story.ts'
import { visitUntilForwarded } from './helpers/visitor-requests.ts'

/** The cloud provider supplies a load balancer and an external IP address for a Service. */
export default defineScene<null>({
  name: 'load-balancer',
  example: null,
  read: noInput,

  script(_, show) {
    const cluster = createCloudCluster()
    const { step, addCloud } = startCloudStory(cluster, ['kubectl', CLOUD_MANAGER])

    createLoadBalancerService(cluster)
    show('wish', {}, addCloud(step([withVerb('creates', 'kubectl writes Service/web')])))
    const asked = step([
      `Service/web notifies ${CLOUD_MANAGER}`,
      ...createCloudCall('EnsureLoadBalancer', { key: 'request' }, ''),
    ])
    const address = getBalancerIp(cluster)!
    const messages = asked.messages!.map(message =>
      message.kind === 'answers' ? { ...message, word: address } : message,
    )
    show('asks', {}, addCloud({ ...asked, messages }))
    show(
      'tells',
      {},
      addCloud(step([withVerb('updates', `${CLOUD_MANAGER} writes Service/web`)], { 'Service/web': address })),
    )
    const { pod, via } = visitUntilForwarded(['node-1'], cluster, 'cloud', address, 80)
    const visited = step([
      ['visitor visits load-balancer', { word: '' }],
      [`load-balancer visits ${via}/kernel`, { word: '' }],
      [`${via}/kernel visits ${pod}`, { word: '' }],
    ])
    show('visit', {}, { ...addCloud(visited), visitor: { name: { key: 'scene.board.visitor' } } })
  },
})
