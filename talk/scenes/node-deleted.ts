import { defineScene, deleteMachine, noInput, operate, pass, switchNode, withVerb } from '#kubernetes/scenes'
import {
  CLOUD_MANAGER,
  createCloudCall,
  createCloudCluster,
  createLoadBalancerService,
  startCloudStory,
} from './helpers/cloud-story.ts'

const node = 'node-4'
const card = `Node/${node}`

/** Only the cloud provider knows whether an unreachable machine still exists. */
export default defineScene<null>({
  name: 'node-deleted',
  example: null,
  read: noInput,

  script(_, show) {
    const cluster = createCloudCluster()
    createLoadBalancerService(cluster)
    pass(cluster, 60_000)
    const { step, addCloud } = startCloudStory(cluster, ['node-lifecycle-controller', CLOUD_MANAGER])

    operate(cluster, deleteMachine(node))
    switchNode(cluster, node, 'stop').forEach(operation => operate(cluster, operation))
    show(
      'silent',
      { node },
      addCloud(step([withVerb('updates', `node-lifecycle-controller writes ${card}`)], { [card]: 'NotReady' })),
    )
    show(
      'asks',
      { node },
      addCloud(step(createCloudCall('GetInstance', { key: 'request', params: { node } }, { key: 'response' }))),
    )
    show('deleted', {}, addCloud(step([withVerb('deletes', `${CLOUD_MANAGER} writes ${card}`)], { [card]: undefined })))
  },
})
