/**
 * Steps through a running cluster. Each step lists the messages it expects, runs the cluster until they were sent, and
 * returns a snapshot. If they never are, the script throws.
 *
 * A cluster does many things at once, while a slide shows one at a time. So an object changes in the step that shows
 * its write, even if the write happened slightly earlier. Every message is real, and none is shown before its cause.
 */
import type { KubernetesObject } from '#cluster/objects'
import type { Simulation } from '#cluster/simulation'
import type { Card, Id, Node, Pod as Process } from './frame-parts.ts'
import type { FrameContent, Message } from './frame.ts'
import type { ScriptLine } from './match-trace.ts'
import type { Writer } from './program-by-writer.ts'
import type { Text } from './text-types.ts'
import { clusterHandlers, runUntil } from '#cluster/simulation'
import { findTracedMessages, getMessageKey } from './match-trace.ts'
import { getNodeView } from './node-view.ts'
import { createCard, createFieldText, findCardObjects } from './object-cards.ts'
import { writers } from './program-by-writer.ts'

/** The part of the cluster that a scene shows. */
export interface StoryView {
  /** The components in this scene. */
  actors: readonly Writer[]
  /** Card ids. `Pod/*` selects all pods. */
  cards: readonly Id[]
  nodes: readonly string[]
  /** Cards that stay hidden until a step shows a write to them. */
  fromFirstWrite?: readonly Id[]
  /** Overrides the default field of a card. */
  field?: (object: KubernetesObject) => Text | undefined
}

/** The view at a simulation time in ms, with the cluster so that it can be resumed. */
export type Snapshot = FrameContent & {
  time: number
  cards: readonly Card[]
  nodes: readonly Node[]
  cluster: Simulation
}

export interface Story {
  cluster: Simulation
  /**
   * Runs the cluster until the lines have happened in order, and returns a snapshot.
   * @param lines `Deployment/web notifies deployment-controller`, `deployment-controller writes ReplicaSet/5cc9cc9585`
   * @param until field values to wait for, by card id, since a status is often written several times; undefined waits
   * for deletion
   * @throws Error if that takes more than ten simulated minutes
   */
  step: (lines: readonly ScriptLine[], until?: Readonly<Record<Id, Text | undefined>>) => Snapshot
  /** Like `step`, but also matches messages sent before the story began, which `step` ignores. */
  recall: (lines: readonly ScriptLine[]) => Snapshot
}

/** In simulation time. Longer than any grace period or toleration. */
const STEP_TIMEOUT_MS = 600_000

/** Every message arrives within this time. */
const MAX_LATENCY_MS = 50

const toArray = <T>(one: T | readonly T[]): readonly T[] => [one].flat() as T[]

/** Returns the current view of a cluster. */
export function takeSnapshot(cluster: Simulation, { actors, cards, nodes, field }: StoryView): Snapshot {
  const isDown = (writer: Writer) => cluster.actors[writers[writer]]?.condition === 'down'
  return {
    cluster,
    time: Math.round(cluster.now),
    actors: actors.map(id => ({ id, ...(isDown(id) && { state: 'stopped' }) })),
    cards: findCardObjects(cluster, cards).map(object => createCard(object, field?.(object))),
    nodes: nodes.map(name => getNodeView(cluster, name)),
  }
}

function getWritersByCard(messages: readonly Message[]): Map<Id, Writer> {
  const all = messages.filter(({ kind }) => kind === 'writes')
  return new Map(
    all.flatMap(({ from, to }) =>
      toArray(to).map((card): [Id, Writer] => {
        const [writer] = toArray(from)
        return [card, writer! in writers ? (writer as Writer) : 'kubelet']
      }),
    ),
  )
}

/** Starts a story. Earlier messages are only available through `recall`. */
export function tell(cluster: Simulation, view: StoryView): Story {
  const getLastTraceId = () => cluster.trace.at(-1)!.id
  const startId = getLastTraceId()
  const lastShownIds = new Map<string, number>()
  const removed = new Set<Id>()
  const initial = takeSnapshot(cluster, view)
  let shown = new Map(initial.cards.map(card => [card.id, card]))
  let machines = initial.nodes

  function hasExpectedFields(until: Readonly<Record<Id, Text | undefined>>): boolean {
    const expected = Object.entries(until)
    const { cards } = takeSnapshot(cluster, { ...view, cards: expected.map(([id]) => id), nodes: [] })
    return expected.every(
      ([id, text]) => JSON.stringify(cards.find(card => card.id === id)?.field) === JSON.stringify(text),
    )
  }

  function stepSince(
    since: number,
    lines: readonly ScriptLine[],
    until: Readonly<Record<Id, Text | undefined>> = {},
  ): Snapshot {
    let messages: Message[] | undefined
    let lastActivity = { sent: 0, at: 0 }
    const hasHappened = () => {
      const { trace, now } = cluster
      if (trace.length > lastActivity.sent) lastActivity = { sent: trace.length, at: now }
      // Skip the search while the cluster is idle, which is most of a long wait.
      else if (now - lastActivity.at > MAX_LATENCY_MS) return false
      messages = hasExpectedFields(until) ? findTracedMessages(cluster, lines, lastShownIds, since) : undefined
      return messages !== undefined
    }
    if (!runUntil(cluster, clusterHandlers, hasHappened, STEP_TIMEOUT_MS)) {
      throw new Error(
        'Timed out after ten simulated minutes waiting for: ' +
          `${lines.map(line => (typeof line === 'string' ? line : line[0])).join('; ')}`,
      )
    }
    const changed = getWritersByCard(messages!)
    changed.forEach((_, id) => lastShownIds.set(id, getLastTraceId()))
    messages!
      .filter(({ kind }) => kind !== 'writes')
      .forEach(message => lastShownIds.set(getMessageKey(message), Number(message.id.slice(1))))
    const content = takeSnapshot(cluster, view)
    const present = new Map(content.cards.map(card => [card.id, card]))
    const cards = [...new Set([...present.keys(), ...shown.keys()])].flatMap((id): Card[] => {
      const by = changed.get(id)
      const before = shown.get(id)
      const now = present.get(id)
      if (by || id in until) {
        return now
          ? [{ ...now, ...(by && { by }) }]
          : [{ ...before!, field: createFieldText('deleted'), state: 'deleting', ...(by && { by }) }]
      }
      // An object keeps its previous state until a step shows its change, and disappears after the step that shows its
      // deletion.
      return before && !removed.has(id) ? [{ ...before, by: undefined }] : []
    })
    cards.filter(({ id }) => !present.has(id) && changed.has(id)).forEach(({ id }) => removed.add(id))
    shown = new Map(cards.map(card => [card.id, card]))
    // A pod that the kubelet just removed is drawn as leaving in the step that shows this.
    const isLeaving = ({ id }: Process) =>
      cards.some(card => card.id === `Pod/${id}` && card.by && !present.has(card.id))
    const nodes = content.nodes.map(node => {
      const left =
        machines
          .find(({ id }) => id === node.id)
          ?.pods?.filter(pod => isLeaving(pod) && !node.pods?.some(({ id }) => id === pod.id)) ?? []
      return left.length
        ? { ...node, pods: [...(node.pods ?? []), ...left.map(pod => ({ ...pod, state: 'leaving' as const }))] }
        : node
    })
    machines = content.nodes
    return {
      ...content,
      cards: cards.filter(({ id }) => lastShownIds.has(id) || !view.fromFirstWrite?.includes(id)),
      nodes,
      messages: messages!,
    }
  }

  return { cluster, step: (lines, until) => stepSince(startId, lines, until), recall: lines => stepSince(0, lines) }
}
