/**
 * Matches script lines such as `replicaset-controller writes Pod/fvqk5` against the simulator's message trace. A line
 * with several endpoints (`Pod/bhr6v,Pod/8xgrh notifies kube-scheduler`) matches several messages, drawn as one
 * arrow.
 */
import type { Simulation, TracedMessage } from '#cluster/simulation'
import type { Id } from './frame-parts.ts'
import type { Message } from './frame.ts'
import type { Writer } from './program-by-writer.ts'
import { getApiServer } from '#cluster/apiserver'
import { getCardId, getCardResource } from './object-cards.ts'
import { writers } from './program-by-writer.ts'

/**
 * A line, optionally with overrides for its message. `sentAs` selects a trace kind if two programs exchange several.
 */
export type ScriptLine = string | readonly [line: string, more: Partial<Message> & { sentAs?: string }]

/** Labels a line's arrow with a more precise verb than “writes”. */
export function withVerb(verb: 'creates' | 'updates' | 'deletes' | 'binds' | 'reports', line: string): ScriptLine {
  return [line, { word: { key: `scene.verb.${verb}` } }]
}

/** One of the messages that a line describes. */
interface ExpectedMessage {
  kind: Message['kind']
  from: Id
  to: Id
  sentAs?: string
}

export const WRITE_VERBS = new Set(['create', 'update', 'patch', 'delete'])

/** Whether an id names an API object: `Pod/fvqk5`, but not `node-1/kernel`. */
const isCard = (id: Id) => /^[A-Z]/.test(id)

/**
 * Maps an id to a simulation actor: a controller to its program, `node-2` to its kubelet, `node-2/kernel` to its
 * kernel, and the load balancer to the cloud.
 */
function getActorName({ actors }: Simulation, id: Id): string {
  const name: string = writers[id as Writer] ?? (id === 'load-balancer' ? 'cloud' : id.split('/').reverse().join('/'))
  return actors[name] ? name : `kubelet/${id}`
}

/**
 * Controllers whose name in events and in the trace differs from the one in `kube-controller-manager --controllers`.
 */
export const CONTROLLER_EVENT_NAMES: Partial<Record<Id, string>> = {
  'endpointslice-controller': 'endpoint-slice-controller',
  'node-lifecycle-controller': 'node-controller',
  'garbage-collector-controller': 'garbage-collector',
  'serviceaccount-controller': 'service-account-controller',
}

/** Returns the controller's name in the trace, or undefined if the id is a whole program. */
function getControllerName(cluster: Simulation, id: Id): string | undefined {
  return getActorName(cluster, id) === 'kube-controller-manager' && id !== 'kube-controller-manager'
    ? (CONTROLLER_EVENT_NAMES[id] ?? id)
    : undefined
}

/** Returns the full name of a card's object, even if it was deleted. */
function getObjectName(cluster: Simulation, card: Id): string | undefined {
  const { caches } = getApiServer(cluster).server
  const cache = caches[getCardResource(card)]!
  const present = [...cache.objects.values()].find(object => getCardId(object as never) === card)
  const findDeleted = () => cache.events.findLast(({ object }) => getCardId(object as never) === card)?.object
  return (present ?? findDeleted())?.metadata.name
}

/**
 * Whether a write has reached the watch cache, which is what frames show. The response to a binding has no
 * resourceVersion.
 */
function isInWatchCache(cluster: Simulation, card: Id, { summary, received }: TracedMessage): boolean {
  const { resourceVersion } = summary
  return resourceVersion === undefined
    ? received !== undefined
    : getApiServer(cluster).server.caches[getCardResource(card)]!.revision >= Number(resourceVersion)
}

function matches(
  cluster: Simulation,
  { kind, from, to, sentAs = '' }: ExpectedMessage,
  message: TracedMessage,
): boolean {
  const { summary, received } = message
  if (kind === 'wakes') {
    return (
      message.kind === 'WatchEvent' &&
      received !== undefined &&
      message.to === getActorName(cluster, to) &&
      summary.resource === getCardResource(from) &&
      summary.name === getObjectName(cluster, from)
    )
  }
  if (!isCard(from) && !isCard(to)) {
    const isPod = kind === 'visits' && !cluster.actors[getActorName(cluster, to)]
    return (
      received !== undefined &&
      (isPod
        ? message.kind === 'Connected' && String(summary.pod).endsWith(`-${to}`)
        : message.from === getActorName(cluster, from) &&
          message.to === getActorName(cluster, to) &&
          message.kind.startsWith(sentAs))
    )
  }
  const [writer, card] = kind === 'answers' ? [to, from] : [from, to]
  const loop = getControllerName(cluster, writer)
  return (
    message.kind === 'Response' &&
    message.to === getActorName(cluster, writer) &&
    (!loop || summary.by === loop) &&
    WRITE_VERBS.has(String(summary.verb)) &&
    Number(summary.status) < 300 &&
    String(summary.resource).split('/')[0] === getCardResource(card) &&
    summary.name === getObjectName(cluster, card) &&
    (kind !== 'answers' || received !== undefined)
  )
}

/** Returns when a message was sent and when it arrived, in ms. A write arrives when the API server responds. */
function getTimeSpan(
  cluster: Simulation,
  { kind, to }: ExpectedMessage,
  answer: TracedMessage,
): { begins: number; ends: number } {
  if (kind !== 'writes' || !isCard(to)) return { begins: answer.sent, ends: answer.received! }
  const request = cluster.trace.findLast(
    each =>
      each.id < answer.id &&
      each.kind === 'Request' &&
      each.from === answer.to &&
      each.summary.verb === answer.summary.verb &&
      each.summary.resource === answer.summary.resource &&
      each.summary.by === answer.summary.by &&
      (each.summary.name ?? answer.summary.name) === answer.summary.name,
  )!
  return { begins: request.sent, ends: answer.sent }
}

const splitEndpoints = (text: string) => text.split(',')

/** Expands a line to messages: pairwise if there are as many sources as targets, otherwise every combination. */
function parseLine(line: string): { all: ExpectedMessage[]; kind: Message['kind']; from: Id[]; to: Id[] } {
  const [from, verb, to] = line.split(' ') as [string, Message['kind'] | 'notifies', string]
  // Frames call a watch event `wakes`.
  const kind = verb === 'notifies' ? 'wakes' : verb
  const [starts, ends] = [splitEndpoints(from), splitEndpoints(to)]
  const pairs =
    starts.length === ends.length
      ? starts.map((each, index) => [each, ends[index]!])
      : starts.flatMap(each => ends.map(end => [each, end]))
  return { all: pairs.map(([each, end]) => ({ kind, from: each!, to: end! })), kind, from: starts, to: ends }
}

/** Identifies a message by kind and endpoints. To be shown twice, it must have been sent twice. */
export function getMessageKey({ kind, from, to }: Pick<Message, 'kind' | 'from' | 'to'>) {
  return `${[from].flat().join(',')} ${kind} ${[to].flat().join(',')}`
}

/**
 * Matches lines against the trace, from last to first. Each gets the latest message that arrived before the next was
 * sent, so causes precede effects.
 * @param cluster the simulation whose trace is searched
 * @param lines the messages that the step asks for
 * @param lastShownIds the last trace id already shown, by card id or message key; only newer messages match
 * @param startId the last trace id before the story began
 * @returns undefined while any message is missing
 */
export function findTracedMessages(
  cluster: Simulation,
  lines: readonly ScriptLine[],
  lastShownIds: ReadonlyMap<string, number>,
  startId: number,
): Message[] | undefined {
  const found: Message[] = []
  let next = Infinity
  for (const line of lines.toReversed()) {
    const [text, { sentAs = '', ...more }] = typeof line === 'string' ? [line, {}] : line
    const { all, kind, from, to } = parseLine(text)
    const messages = all.map(each => {
      const expected = { ...each, sentAs }
      const after = lastShownIds.get(kind === 'writes' ? expected.to : getMessageKey({ kind, from, to })) ?? startId
      const latest = cluster.trace.findLast(
        message =>
          message.id > after &&
          matches(cluster, expected, message) &&
          getTimeSpan(cluster, expected, message).ends <= next,
      )
      // Wait for the write to reach the cache. An earlier write would have had a different cause.
      return latest && kind === 'writes' && isCard(expected.to) && !isInWatchCache(cluster, expected.to, latest)
        ? undefined
        : latest
    })
    if (messages.some(message => !message)) return undefined
    next = Math.min(...messages.map((message, index) => getTimeSpan(cluster, all[index]!, message!).begins))
    const unwrapSingle = (ids: Id[]) => (ids.length === 1 ? ids[0]! : ids)
    found.unshift({
      id: `m${Math.max(...messages.map(message => message!.id))}`,
      kind,
      from: unwrapSingle(from),
      to: unwrapSingle(to),
      ...more,
    })
  }
  return found
}
