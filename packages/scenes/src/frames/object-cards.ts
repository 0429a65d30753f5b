/** Converts API objects to the cards that the cluster view draws. */
import type { Deployment, EndpointSlice, KubernetesObject, Node, Pod, ReplicaSet, Service } from '#cluster/objects'
import type { Simulation } from '#cluster/simulation'
import type { Card, Id } from './frame-parts.ts'
import type { Text } from './text-types.ts'
import { resourceTypes } from '#cluster/apiserver'
import { list } from '#cluster/simulation'
import { getPodLetter } from './pod-letters.ts'

/** Creates a field text that all scenes share: `createFieldText('wants', { count: 3 })`. */
export const createFieldText = (key: string, params: Record<string, number> = {}): Text => ({
  key: `scene.card.${key}`,
  params,
})

/** Formats how many of a Service's endpoints are ready. */
export function formatEndpointCount(count: number, all: number): Text {
  return count && count < all
    ? createFieldText('addresses-of', { count, all })
    : createFieldText('addresses', { count })
}

/** Strips the owner's prefix from a name: `fvqk5` for `web-5cc9cc9585-fvqk5`. An orphaned pod keeps its short name. */
export function getShortName({
  kind,
  metadata: { name = '', generateName, ownerReferences = [] },
}: KubernetesObject): string {
  const owner = ownerReferences.find(({ controller }) => controller)?.name
  const prefix = owner ? `${owner}-` : kind === 'Pod' ? generateName : undefined
  return prefix && kind !== 'EndpointSlice' && name.startsWith(prefix) ? name.slice(prefix.length) : name
}

/** Returns a name that is easy to say aloud: a pod's letter, a ReplicaSet's revision, or an EndpointSlice's Service. */
export function getSpokenName(object: KubernetesObject): string {
  const { annotations, labels } = object.metadata
  const name = getShortName(object)
  const revision = annotations?.['deployment.kubernetes.io/revision']
  if (object.kind === 'ReplicaSet' && revision) return `version ${revision}`
  return object.kind === 'Pod'
    ? getPodLetter(name)
    : object.kind === 'EndpointSlice'
      ? (labels?.['kubernetes.io/service-name'] ?? name)
      : name
}

/** Returns the object's id in a frame: `Pod/fvqk5`. */
export const getCardId = (object: KubernetesObject): Id => `${object.kind}/${getShortName(object)}`

function getConditionStatus({ status }: Node | Pod, condition: string) {
  return status?.conditions?.find(({ type }) => type === condition)?.status
}

/** The one field to show for each kind. */
const FIELD_FORMATTERS: Readonly<Record<string, (object: any) => Text | undefined>> = {
  Deployment: ({ spec, status }: Deployment) => {
    const { replicas: wanted = 1 } = spec ?? {}
    const ready = status?.readyReplicas ?? 0
    return wanted > 0 && ready === wanted && status?.updatedReplicas === wanted
      ? createFieldText('ready-of', { ready, wanted })
      : createFieldText('wants', { count: wanted })
  },
  ReplicaSet: ({ spec, status }: ReplicaSet) => {
    const { replicas: count = 1 } = spec ?? {}
    return count > 0 && status?.readyReplicas === count
      ? createFieldText('ready', { count })
      : createFieldText('wants', { count })
  },
  Pod: (pod: Pod) => {
    if (!pod.spec.nodeName) return createFieldText('no-node')
    if (getConditionStatus(pod, 'Ready') === 'True') return 'Ready'
    // Once the pod has started, readiness matters more than its node.
    const started = pod.status?.containerStatuses?.some(
      ({ state, lastState }) => state?.running || state?.terminated || lastState?.terminated,
    )
    return started ? createFieldText('not-ready') : pod.spec.nodeName
  },
  EndpointSlice: ({ endpoints }: EndpointSlice) =>
    formatEndpointCount(endpoints?.filter(({ conditions }) => conditions?.ready).length ?? 0, endpoints?.length ?? 0),
  Node: (node: Node) => (getConditionStatus(node, 'Ready') === 'True' ? 'Ready' : 'NotReady'),
  Service: ({ spec }: Service) => spec?.clusterIP,
  ConfigMap: ({ data }: { data?: Record<string, string> }) =>
    Object.entries(data ?? {}).map(([name, value]) => `${name} ${value}`)[0],
}

/** Converts an object to a card. `field` overrides the kind's default field. */
export function createCard(
  object: KubernetesObject,
  field: Text | undefined = FIELD_FORMATTERS[object.kind!]?.(object),
): Card {
  return {
    id: getCardId(object),
    kind: object.kind!,
    name: getSpokenName(object),
    ...(field !== undefined && { field }),
    ...(object.metadata.deletionTimestamp && { state: 'deleting' as const }),
  }
}

/** Returns the API resource for a card's kind. */
export function getCardResource(card: Id): string {
  const kind = card.split('/')[0]
  const type = resourceTypes.find(each => each.kind === kind)
  if (!type) throw new Error(`no resource has the kind of the card ${card}`)
  return type.resource
}

/** Looks up API objects by card id. `Pod/*` matches every object of the kind. */
export function findCardObjects(cluster: Simulation, cards: readonly Id[]): KubernetesObject[] {
  return cards.flatMap(card => {
    const objects = list(cluster, getCardResource(card)).filter(
      ({ metadata }) => metadata.namespace === undefined || metadata.namespace === 'default',
    )
    return objects.filter(object => card.endsWith('/*') || getCardId(object) === card)
  })
}
