import type { Card, Id, Node } from '../frames/frame-parts.ts'
import type { Message } from '../frames/frame.ts'
import type { LocalizedFrame } from './drawing-pieces.ts'
import type { Localized } from './localize.ts'
import { toIdList } from './message-order.ts'

/** ID of the node that represents all nodes that don't fit. */
const otherNodes = 'nodes/others'

/** Maximum unstacked cards per kind. Fewer are tried if they don't fit. */
const MAX_LOOSE_CARDS = 8

/** More cards than this never fit, so they are stacked without trying. */
const CROWD_THRESHOLD = 40

const getStackId = (kind: string) => `${kind}/others`

/** Scores each ID by the number of its messages and changes. */
function computeImportance(frames: readonly LocalizedFrame[]): Map<Id, number> {
  const found = new Map<Id, number>()
  const add = (id: Id, weight: number) => found.set(id, (found.get(id) ?? 0) + weight)
  for (const { cards = [], messages = [] } of frames) {
    messages.flatMap(({ from, to }) => [...toIdList(from), ...toIdList(to)]).forEach(id => add(id, 1))
    cards.forEach(({ id, by }) => by && add(id, 1))
  }
  return found
}

/** Sorts IDs with the most important first. Ties keep their order. */
function rankByImportance(ids: Iterable<Id>, frames: readonly LocalizedFrame[], favourites: ReadonlySet<Id>): Id[] {
  const weights = computeImportance(frames)
  for (const id of favourites) weights.set(id, (weights.get(id) ?? 0) + 0.5)
  const unique = [...new Set(ids)]
  return [
    ...unique.filter(id => weights.has(id)).sort((a, b) => weights.get(b)! - weights.get(a)!),
    ...unique.filter(id => !weights.has(id)),
  ]
}

/** Counts cards by field value, most frequent first. The value that just changed goes last, in the highlighted band. */
function tallyFields(cards: readonly Localized<Card>[]): string[] {
  const counts = new Map<string, number>()
  for (const { field = '' } of cards) counts.set(field, (counts.get(field) ?? 0) + 1)
  const changed = cards.find(({ by }) => by)?.field
  return [...counts]
    .filter(([field]) => field)
    .sort(([a, many], [b, few]) => Number(a === changed) - Number(b === changed) || few - many)
    .map(([field, count]) => `${count}× ${field}`)
}

function replaceWithStacks(cards: readonly Localized<Card>[], isStacked: (card: Localized<Card>) => boolean) {
  const loose: Localized<Card>[] = []
  const stacks = new Map<string, Localized<Card>[]>()
  for (const card of cards) {
    if (!isStacked(card)) loose.push(card)
    else if (stacks.has(card.kind)) stacks.get(card.kind)!.push(card)
    else stacks.set(card.kind, [card])
  }
  return [
    ...loose,
    ...[...stacks].map(([kind, members]): Localized<Card> => {
      const by = members.findLast(card => card.by)?.by
      return { id: getStackId(kind), kind, name: `× ${members.length}`, label: tallyFields(members), ...(by && { by }) }
    }),
  ]
}

/** Merges messages that become identical after stacking. */
function mergeMessages(messages: readonly Localized<Message>[], mapId: (id: Id) => Id): Localized<Message>[] {
  const seen = new Set<string>()
  return messages
    .map(message => ({
      ...message,
      from: [...new Set(toIdList(message.from).map(mapId))],
      to: [...new Set(toIdList(message.to).map(mapId))],
    }))
    .filter(({ kind, from, to }) => {
      const key = JSON.stringify([kind, from, to])
      return !seen.has(key) && seen.add(key)
    })
}

/**
 * Ranks the cards once, and returns a function that keeps at most `loose` per kind and stacks the rest. It rounds down
 * for pods, which also appear on their nodes, and never stacks just one card.
 */
function createCardStacker(
  frames: readonly LocalizedFrame[],
  favourites: ReadonlySet<Id> = new Set(),
): (loose: number) => LocalizedFrame[] {
  const all = frames.flatMap(({ cards = [] }) => cards)
  const rankings = [...new Set(all.map(({ kind }) => kind))].map(kind => ({
    kind,
    ids: rankByImportance(
      all.filter(card => card.kind === kind).map(({ id }) => id),
      frames,
      favourites,
    ),
  }))
  const kindById = new Map<Id, string>()
  for (const { id, kind } of all) kindById.set(id, kind)
  return loose => {
    const looseIds = new Map<string, Id[]>()
    for (const { kind, ids } of rankings) {
      const count = kind === 'Pod' ? Math.floor(loose) : Math.ceil(loose)
      if (ids.length > count + 1) looseIds.set(kind, ids.slice(0, count))
    }
    const isStacked = ({ id, kind }: { id: Id; kind: string }) => looseIds.get(kind)?.includes(id) === false
    const mapId = (id: Id) => {
      const kind = kindById.get(id)
      return kind !== undefined && isStacked({ id, kind }) ? getStackId(kind) : id
    }
    return frames.map(frame => ({
      ...frame,
      ...(frame.cards && { cards: replaceWithStacks(frame.cards, isStacked) }),
      ...(frame.messages && { messages: mergeMessages(frame.messages, mapId) }),
    }))
  }
}

const isCrowded = (frames: readonly LocalizedFrame[]) => frames.some(({ cards = [] }) => cards.length > CROWD_THRESHOLD)

/** Stacks cards if there are too many. */
export const gatherCards = (frames: readonly LocalizedFrame[]) =>
  isCrowded(frames) ? createCardStacker(frames)(MAX_LOOSE_CARDS) : frames

/** Limits the number of nodes by merging the rest, with their pods, into one. */
export function gatherNodes(
  frames: readonly LocalizedFrame[],
  room: number,
  favourites: ReadonlySet<Id> = new Set(),
): readonly LocalizedFrame[] {
  const ids = new Set(frames.flatMap(({ nodes = [] }) => nodes.map(({ id }) => id)))
  if (ids.size <= room) return frames
  const others = new Set(rankByImportance(ids, frames, favourites).slice(room - 1))
  return frames.map(frame => ({
    ...frame,
    ...(frame.nodes && { nodes: mergeNodes(frame.nodes, others) }),
    ...(frame.messages && {
      messages: mergeMessages(frame.messages, id => (others.has(id.split('/')[0]!) ? otherNodes : id)),
    }),
  }))
}

function mergeNodes(nodes: readonly Localized<Node>[], others: ReadonlySet<Id>): readonly Localized<Node>[] {
  const members = nodes.filter(({ id }) => others.has(id))
  return [
    ...nodes.filter(({ id }) => !others.has(id)),
    { id: otherNodes, name: `+ ${members.length}`, pods: members.flatMap(({ pods = [] }) => pods) },
  ]
}

/**
 * Lays out frames, stacking the least important cards until everything fits.
 * @param frames a scene's frames, or a single one
 * @param layOut computes a layout and reports whether it fits
 * @param favourites IDs that were unstacked so far
 */
export function layOutWithStacking<Laid extends { hasRoom: boolean }>(
  frames: readonly LocalizedFrame[],
  layOut: (frames: readonly LocalizedFrame[]) => Laid,
  favourites?: ReadonlySet<Id>,
): Laid & { frames: readonly LocalizedFrame[] } {
  const fit = (frames: readonly LocalizedFrame[]) => {
    const stackCards = createCardStacker(frames, favourites)
    const first = isCrowded(frames) ? stackCards(MAX_LOOSE_CARDS) : frames
    let result = { ...layOut(first), frames: first }
    for (
      let loose = first === frames ? MAX_LOOSE_CARDS : MAX_LOOSE_CARDS - 1;
      !result.hasRoom && loose >= 0;
      loose -= 0.5
    ) {
      const fewer = stackCards(loose)
      result = { ...layOut(fewer), frames: fewer }
    }
    return result
  }
  const result = fit(frames)
  // Cards of different kinds can't be stacked, so drop their second values.
  return result.hasRoom
    ? result
    : fit(
        frames.map(frame =>
          frame.cards ? { ...frame, cards: frame.cards.map(({ also: _, ...card }) => card) } : frame,
        ),
      )
}
