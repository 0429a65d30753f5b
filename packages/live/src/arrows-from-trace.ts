/** Derives the view's arrows from the trace, as scenes do: who wrote to which object, and what triggered the write. */
import type { Unstructured } from '#cluster/apiserver'
import type { KubernetesObject } from '#cluster/objects'
import type { Simulation, TracedMessage } from '#cluster/simulation'
import type { Id, Message, Node } from '#scenes/frames'
import { getApiServer } from '#cluster/apiserver'
import { getManager, kubeControllers } from '#cluster/controllers'
import { getObjectKey } from '#cluster/informer'
import { writers } from '#scenes/frames'
import { CONTROLLER_EVENT_NAMES, WRITE_VERBS } from '#scenes/script'

/** Card IDs by the trace's name for the object: `pods web-5cc9cc9585-fvqk5`. */
export type CardIdsByObject = ReadonlyMap<string, Id>

/** A write and its trigger, drawn in sequence. */
export interface RecentWrites {
  messages: Message[]
  /** The writer of each card. */
  by: ReadonlyMap<Id, Id>
}

/** A write this long after a watch event is not attributed to that event. */
const MAX_REACTION_MS = 1_000

function findCardId({ summary }: TracedMessage, names: CardIdsByObject) {
  return names.get(`${String(summary.resource).split('/')[0]} ${summary.name}`)
}

/** Returns the view's ID for the sender of a request: a controller, the scheduler, kubectl or a node. */
function getWriterId({ to, summary }: TracedMessage): Id {
  if (to !== 'kube-controller-manager') return to.replace('kubelet/', '')
  const controllerName =
    Object.entries(CONTROLLER_EVENT_NAMES).find(([, name]) => name === summary.by)?.[0] ?? String(summary.by)
  return controllerName in writers ? controllerName : to
}

/** Returns the work queue keys that a controller derives from an object; none if it doesn't watch that object. */
function getQueueKeys(cluster: Simulation, controllerName: string, { summary }: TracedMessage): readonly string[] {
  const controller = kubeControllers.find(({ name }) => name === controllerName)
  const resource = String(summary.resource).split('/')[0]!
  const { objects, events } = getApiServer(cluster).server.caches[resource]!
  const isTarget = ({ metadata }: Unstructured) => metadata.name === summary.name
  const object = ([...objects.values()].find(isTarget) ?? events.findLast(each => isTarget(each.object))?.object) as
    | KubernetesObject
    | undefined
  if (!object || !controller?.watches.includes(resource)) return []
  const { informers } = getManager(cluster)
  return controller.getKeys({ resource, key: getObjectKey(object), object }, other => informers[other]!.store)
}

/**
 * Whether a watch event triggered a write. For a controller, both must map to the same key; for the scheduler and the
 * kubelet, to the same pod. A kubelet reports status on its own, so only its deletions count as triggered.
 */
function hasTriggered(
  cluster: Simulation,
  event: TracedMessage,
  { to, summary }: TracedMessage,
  card: Id,
  cards: readonly Id[],
  names: CardIdsByObject,
): boolean {
  if (to !== 'kube-controller-manager')
    return (to === 'kube-scheduler' || summary.verb === 'delete') && findCardId(event, names) === card
  const controllerName = String(summary.by)
  const keys = getQueueKeys(cluster, controllerName, { summary } as TracedMessage)
  return (
    !cards.includes(findCardId(event, names) ?? '') &&
    getQueueKeys(cluster, controllerName, event).some(key => keys.includes(key))
  )
}

/** Finds the recent watch event that triggered the request behind this response. */
function findTrigger(
  cluster: Simulation,
  response: TracedMessage,
  card: Id,
  cards: readonly Id[],
  names: CardIdsByObject,
): Message[] {
  const received = cluster.trace.findLast(
    event =>
      event.id < response.id &&
      event.kind === 'WatchEvent' &&
      event.to === response.to &&
      event.received !== undefined &&
      event.sent > response.sent - MAX_REACTION_MS &&
      findCardId(event, names) &&
      hasTriggered(cluster, event, response, card, cards, names),
  )
  return received
    ? [{ id: `m${received.id}`, kind: 'wakes', from: findCardId(received, names)!, to: getWriterId(response) }]
    : []
}

/**
 * Finds who changed cards after a given message, and why.
 * @param cluster the current state
 * @param since ID of the last message that was processed
 * @param changed cards that differ from the previous update
 * @param names all cards, including deleted ones
 */
export function getWritesSince(
  cluster: Simulation,
  since: number,
  changed: ReadonlySet<Id>,
  names: CardIdsByObject,
): RecentWrites {
  const writes = cluster.trace
    .slice(cluster.trace.findLastIndex(({ id }) => id <= since) + 1)
    .filter(
      ({ kind, summary }) =>
        kind === 'Response' && WRITE_VERBS.has(String(summary.verb)) && Number(summary.status) < 300,
    )
    .map(response => ({ answer: response, card: findCardId(response, names), writer: getWriterId(response) }))
    .filter(({ card }) => card && changed.has(card))
  // The user's own write is shown first; the controllers' writes follow.
  const latest = writes.find(({ writer }) => writer === 'kubectl') ?? writes.at(-1)
  if (!latest) return { messages: [], by: new Map() }
  const { answer: response, writer, card } = latest
  const cards = [...new Set(writes.filter(write => write.writer === writer).map(({ card }) => card!))]
  return {
    by: new Map(cards.map(card => [card, writer])),
    messages: [
      ...findTrigger(cluster, response, card!, cards, names),
      {
        id: `m${response.id}`,
        kind: 'writes',
        from: writer,
        to: cards.length === 1 ? cards[0]! : cards,
        ...(response.summary.verb === 'delete' && { word: { key: 'scene.verb.deletes' } }),
      },
    ],
  }
}

/** Returns an arrow from newly started pods to the nodes that were notified of them. */
export function getNodeNotifications(
  { trace }: Simulation,
  before: readonly Node[],
  now: readonly Node[],
  names: CardIdsByObject,
): Message[] {
  const known = new Set(before.flatMap(({ pods = [] }) => pods.map(({ id }) => id)))
  const started = now.flatMap(({ id, pods = [] }) =>
    pods.filter(pod => !known.has(pod.id)).map(pod => ({ node: id, card: `Pod/${pod.id}` })),
  )
  const received = started.flatMap(({ node, card }) => {
    const event = trace.findLast(
      message =>
        message.kind === 'WatchEvent' && message.to === `kubelet/${node}` && findCardId(message, names) === card,
    )
    return event ? [{ node, card, id: event.id }] : []
  })
  if (!received.length) return []
  const unwrapSingle = (ids: Id[]) => (ids.length === 1 ? ids[0]! : ids)
  return [
    {
      id: `m${Math.max(...received.map(({ id }) => id))}`,
      kind: 'wakes',
      from: unwrapSingle(received.map(({ card }) => card)),
      to: unwrapSingle(received.map(({ node }) => node)),
    },
  ]
}
