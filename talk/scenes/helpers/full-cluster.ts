/** Shared by the scenes in which a Deployment outgrows its cluster. */
import type {
  Card,
  Deployment,
  FrameContent,
  Id,
  Node as KubeNode,
  KubernetesObject,
  DrawnNode as Node,
  Pod,
  Process,
  Simulation,
  Snapshot,
  Story,
  Text,
  Writer,
} from '#kubernetes/scenes'
import {
  createExampleCluster,
  createFieldText,
  createFromManifest,
  DEPLOYMENT_MANIFEST,
  getNodeView,
  getPodLetter,
  getShortName,
  listObjects,
  observeCluster,
  parseQuantity,
  pass,
  sendRequest,
  setLatency,
  toMilliValue,
  WEB_POD_SUFFIXES,
} from '#kubernetes/scenes'

export const scheduler = 'kube-scheduler'

/** Three pods that don't fit, and one that is created later. */
export const [UNSCHEDULABLE_PODS, LATE_POD] = [WEB_POD_SUFFIXES.slice(9, 12), WEB_POD_SUFFIXES[12]!]

/** Returns the scheduler's message from the pod's PodScheduled condition. */
export function getUnschedulableMessage({ status }: Pod) {
  return status?.conditions?.find(({ type, status }) => type === 'PodScheduled' && status === 'False')?.message
}

/** Shows a Deployment's replicas, a pod's node or that it is pending, and a node's taint. */
function getCardField(object: KubernetesObject): Text {
  if (object.kind === 'Deployment') return createFieldText('wants', { count: (object as Deployment).spec!.replicas! })
  if (object.kind === 'Node') {
    const [taint] = (object as KubeNode).spec?.taints ?? []
    return taint ? `taint: ${taint.key.split('/').at(-1)}` : createFieldText('no-taint')
  }
  const { metadata, spec, status } = object as Pod
  if (metadata.deletionTimestamp) return 'Terminating'
  if (spec.nodeName) return spec.nodeName
  if (status?.nominatedNodeName) return { key: 'scene.card.nominated', params: { node: status.nominatedNodeName } }
  if (spec.priorityClassName) return { key: 'scene.card.class', params: { name: spec.priorityClassName } }
  return createFieldText('no-node')
}

/** Returns a node with its capacity, its running pods and those just bound to it. */
function getNodeWithCapacity(cluster: Simulation, name: string, cards: readonly Card[]): Node {
  const kubeNode = listObjects<KubeNode>(cluster, 'nodes').find(({ metadata }) => metadata.name === name)
  const [taint] = kubeNode!.spec?.taints ?? []
  const processes = getNodeView(cluster, name).pods ?? []
  const bound = listObjects<Pod>(cluster, 'pods').filter(({ spec }) => spec.nodeName === name)
  const getRequests = (id: Id) => {
    const pod = listObjects<Pod>(cluster, 'pods').find(each => getShortName(each) === id)
    return { cpu: toMilliValue(parseQuantity(pod?.spec.containers[0]!.resources!.requests!.cpu ?? 0)) / 1000 }
  }
  const isNewlyBound = (id: Id) =>
    cards.some(card => card.id === `Pod/${id}` && card.by === scheduler && card.field === name)
  const promised = bound.map(getShortName).filter(id => isNewlyBound(id) || !processes.some(one => one.id === id))
  return {
    id: name,
    ...(taint && { taint: taint.key, state: 'out' as const }),
    capacity: { cpu: toMilliValue(parseQuantity(kubeNode!.status!.allocatable!.cpu!)) / 1000 },
    pods: [
      ...processes.filter(({ id }) => !promised.includes(id)),
      ...promised.map((id): Process => ({ id, name: getPodLetter(id), state: 'promised' })),
    ].map(pod => ({ ...pod, asks: getRequests(pod.id) })),
  }
}

/** Merges two concurrent steps into one. */
export function mergeSnapshots(first: Snapshot, second: Snapshot): Snapshot {
  const changed = first.cards.filter(({ by }) => by)
  return {
    ...second,
    cards: second.cards.map(card => changed.find(({ id }) => id === card.id) ?? card),
    messages: [...first.messages!, ...second.messages!],
  }
}

export interface CapacityStory extends Story {
  /** Keeps the given cards and adds all nodes. */
  drawn: (moment: Snapshot, cards: readonly Id[], more?: Partial<FrameContent>) => Snapshot
}

/** Fills the nodes with nine pods, then scales the Deployment to twelve. */
export function overfillCluster(): CapacityStory {
  const cluster = createExampleCluster()
  createFromManifest(cluster, DEPLOYMENT_MANIFEST.replace('replicas: 3', 'replicas: 9'))
  pass(cluster, 60_000)
  // The ReplicaSet controller creates pods one by one. Delay the scheduler until all of them exist.
  setLatency(cluster, ['kube-apiserver', scheduler], 80)
  const story = startCapacityStory(cluster)
  sendRequest(cluster, {
    method: 'PATCH',
    path: '/apis/apps/v1/namespaces/default/deployments/web',
    headers: { 'content-type': 'application/merge-patch+json' },
    body: { spec: { replicas: 12 } },
  })
  return story
}

/** Starts a story about the Deployment `web` and node capacity. */
export function startCapacityStory(
  cluster: Simulation,
  actors: readonly Writer[] = ['replicaset-controller', 'node-lifecycle-controller', scheduler],
): CapacityStory {
  const story = observeCluster(cluster, {
    actors,
    cards: ['Deployment/web', 'Pod/*', 'Node/node-5'],
    nodes: [],
    field: getCardField,
  })
  return {
    ...story,
    drawn: (moment, cards, more = {}) =>
      ({
        ...moment,
        cards: ['Deployment/web', ...cards].flatMap(id => moment.cards.filter(card => card.id === id)),
        nodes: listObjects(cluster, 'nodes').map(({ metadata }) =>
          getNodeWithCapacity(cluster, metadata.name!, moment.cards),
        ),
        ...more,
      }) as Snapshot,
  }
}
