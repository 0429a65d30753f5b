import type { Card } from '../frames/frame-parts.ts'
import type { LocalizedFrame } from './drawing-pieces.ts'
import type { Localized } from './localize.ts'
import type { Box } from './shapes.ts'
import { alignRow } from './align-row.ts'
import { getCardWidth } from './object-cards.ts'
import { podRadius } from './pods.ts'

/** Display order, from desired state to running workload. Other kinds go before the pods. */
export const KIND_ORDER = ['Node', 'Deployment', 'ReplicaSet', 'DaemonSet', 'Job', 'Service', 'EndpointSlice']

/** A narrower tall card wouldn't cover its pod's node. */
const MIN_CARD_WIDTH = 118
const MAX_EXTRA_WIDTH = 24
const gap = 6
const MIN_GAP = 3
/** Distance between the centres of hanging pods. */
export const podStep = 67

interface Slot {
  ids: string[]
  /** Width, and the minimum that its cards' text needs. */
  w: number
  least: number
  /** First and last step in which it is occupied. */
  first: number
  last: number
  /** Centre x of its cards' node. */
  above?: number
  rank: number
}

/** The node that a pod runs on or that a Node object describes. With one slot per node, the pod takes priority. */
function findNodeId(card: Localized<Card>, frames: readonly LocalizedFrame[], isTight: boolean): string | undefined {
  if (card.kind === 'Pod') {
    return frames
      .flatMap(({ nodes = [] }) => nodes)
      .findLast(({ pods = [] }) => pods.some(({ id }) => `Pod/${id}` === card.id))?.id
  }
  const hasPod = (name: string) =>
    frames.some(({ cards = [] }) =>
      cards.some(other => other.kind === 'Pod' && findNodeId(other, frames, isTight) === name),
    )
  return card.kind === 'Node' && !(isTight && hasPod(card.name)) ? card.name : undefined
}

/** All pods that hang under each card in any step, in order of appearance. */
export function listHangingPods(frames: readonly LocalizedFrame[]): Map<string, string[]> {
  const found = new Map<string, string[]>()
  for (const { id, pods = [] } of frames.flatMap(({ cards = [] }) => cards))
    found.set(id, [...new Set([...(found.get(id) ?? []), ...pods.map(pod => pod.id)])])
  return found
}

function getRequiredWidth(card: Localized<Card>, pods: number, isFlat: boolean): number {
  return Math.max(getCardWidth(card, isFlat), pods ? (pods - 1) * podStep + 2 * podRadius + 8 : 0)
}

/**
 * Gives each card one position for the whole scene. A pod's card goes above its node and others go on the left. If room
 * is short, a card reuses the slot of a deleted one.
 * @param frames the scene's frames
 * @param machines node positions
 * @param room the area for cards
 * @param look layout options
 * @param look.isFlat whether cards are flat
 * @param look.isTight whether there is one slot per node
 */
export function layOutCardColumns(
  frames: readonly LocalizedFrame[],
  machines: ReadonlyMap<string, Box>,
  room: Box,
  { isFlat, isTight }: { isFlat: boolean; isTight: boolean },
): Map<string, Box> {
  const places: Slot[] = []
  const hanging = listHangingPods(frames)
  const addCard = (card: Localized<Card>, step: number) => {
    const known = places.find(({ ids }) => ids.includes(card.id))
    const least = getRequiredWidth(card, hanging.get(card.id)!.length, isFlat)
    const w = Math.max(least, isFlat ? 0 : MIN_CARD_WIDTH)
    if (known) {
      Object.assign(known, { w: Math.max(known.w, w), least: Math.max(known.least, least), last: step })
      return
    }
    const machine = machines.get(findNodeId(card, frames, isTight) ?? '')
    const kind = KIND_ORDER.indexOf(card.kind)
    places.push({
      ids: [card.id],
      w,
      least,
      first: step,
      last: step,
      rank: kind < 0 ? KIND_ORDER.length : kind,
      ...(machine && { above: machine.x + machine.w / 2 }),
    })
  }
  frames.forEach(({ cards = [] }, step) => cards.forEach(card => addCard(card, step)))
  const getTotalWidth = () => places.reduce((sum, { w }) => sum + w + gap, -gap)
  while (getTotalWidth() > room.w && reuseSlot(places)) {
    /* until the cards fit or no slot can be reused */
  }
  const over = getTotalWidth() - room.w
  const slack = places.reduce((sum, { w, least }) => sum + w - least, 0)
  if (over > 0 && slack > 0)
    places.forEach(place => (place.w -= Math.ceil((place.w - place.least) * Math.min(1, over / slack))))
  // Without nodes to line up with, cards share the spare room.
  if (over < 0 && !machines.size)
    places.forEach(place => (place.w += Math.min(MAX_EXTRA_WIDTH, Math.floor(-over / places.length))))
  // Long text first shrinks the gaps, then overflows.
  const availableGap = (room.w - places.reduce((sum, { w }) => sum + w, 0)) / Math.max(1, places.length - 1)
  places.sort((a, b) => (a.above ?? -1) - (b.above ?? -1) || (a.above ? 0 : a.rank - b.rank) || a.first - b.first)
  const lefts = alignRow(
    places.map(({ above, w }) => ({ ideal: above ?? 0, w })),
    Math.min(gap, Math.max(MIN_GAP, availableGap)),
    room.x,
    room.x + room.w,
  )
  return new Map(
    places.flatMap(({ ids, w }, at) => ids.map(id => [id, { x: lefts[at]!, y: room.y, w, h: room.h }] as const)),
  )
}

/** Moves the latest possible card into a vacated slot. Returns whether it found one. */
function reuseSlot(places: Slot[]): boolean {
  for (const late of places.toSorted((a, b) => b.first - a.first)) {
    const gone = places
      .filter(place => place.last < late.first)
      .sort(
        (a, b) =>
          Number(b.above === late.above) - Number(a.above === late.above) ||
          Math.abs(a.w - late.w) - Math.abs(b.w - late.w),
      )[0]
    if (!gone) continue
    Object.assign(gone, {
      ids: [...gone.ids, ...late.ids],
      w: Math.max(gone.w, late.w),
      least: Math.max(gone.least, late.least),
      last: late.last,
    })
    places.splice(places.indexOf(late), 1)
    return true
  }
  return false
}
