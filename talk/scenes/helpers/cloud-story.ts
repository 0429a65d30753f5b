/** Shared by the cloud scenes: a LoadBalancer Service, the nodes, and the cloud provider's API. */
import type {
  FrameContent,
  Id,
  Message,
  ScriptLine,
  Service,
  Simulation,
  Snapshot,
  Story,
  Writer,
} from '#kubernetes/scenes'
import { getCloud, observeCluster, running, sendRequest } from '#kubernetes/scenes'

export const CLOUD_MANAGER = 'cloud-controller-manager'

const NODES = ['node-1', 'node-2', 'node-4']
const SERVICE: Service = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'web' },
  spec: { type: 'LoadBalancer', selector: { app: 'web' }, ports: [{ port: 80 }] },
}

export const createCloudCluster = () => running({ cloud: { zone: 'europe-1a' }, serviceType: 'none' })

export function createLoadBalancerService(cluster: Simulation): void {
  sendRequest(cluster, { method: 'POST', path: '/api/v1/namespaces/default/services', body: SERVICE })
}

export const getBalancerIp = (cluster: Simulation) => Object.values(getCloud(cluster).balancers)[0]?.ip

/** A direct request to the cloud API and its response. */
export const createCloudCall = (sentAs: string, word: Message['word'], answer: Message['word']): ScriptLine[] => [
  [`${CLOUD_MANAGER} asks cloud`, { word, sentAs }],
  [`cloud answers ${CLOUD_MANAGER}`, { word: answer, sentAs }],
]

const isDeleted = ({ cards }: Snapshot, node: Id) =>
  cards.some(({ id, state }) => id === `Node/${node}` && state === 'deleting')

export interface CloudStory extends Story {
  /** Adds the cloud and its load balancer, and hides a deleted machine. */
  addCloud: (moment: Snapshot) => FrameContent
}

export function startCloudStory(cluster: Simulation, actors: readonly Writer[]): CloudStory {
  const story = observeCluster(cluster, {
    actors,
    cards: ['Service/web', ...NODES.map(node => `Node/${node}`)],
    nodes: NODES,
    field: object =>
      object.kind === 'Service'
        ? ((object as Service).status?.loadBalancer?.ingress?.[0]?.ip ?? { key: 'scene.card.no-external-ip' })
        : undefined,
  })
  const addCloud = (moment: Snapshot): FrameContent => {
    const address = getBalancerIp(cluster)
    return {
      ...moment,
      nodes: moment.nodes.filter(({ id }) => !isDeleted(moment, id)).map(node => ({ ...node, kernel: { rule: '' } })),
      cloud: {
        name: { key: 'scene.board.cloud' },
        ...(address && { balancer: { name: { key: 'scene.board.load-balancer' }, address } }),
      },
    }
  }
  return { ...story, addCloud }
}
