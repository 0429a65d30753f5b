import type { Card } from '../../../scenes/board-parts.ts'
import type { Frame } from './drawing.ts'
import type { Said } from './said.ts'
import type { Box } from './shapes.ts'
import { align } from './align.ts'
import { asksWidth, cardWidth } from './cards.ts'
import { podRadius } from './pods.ts'

/** Objects of these kinds lie in this order, from what one wishes for to what runs; the others before the pods. */
export const kinds = ['Node', 'Deployment', 'ReplicaSet', 'DaemonSet', 'Job', 'Service', 'EndpointSlice']

/** Narrower, a tall card would not cover its pod's node. */
const leastWidth = 118
const gap = 6
const leastGap = 3
/** From the middle of one pod to the next, where they hang under a card. */
export const podStep = 67

interface Place {
  ids: string[]
  /** Its width, and the least that its cards' words need. */
  w: number
  least: number
  /** First and last step in which one of its cards lies there. */
  first: number
  last: number
  /** Where its cards' machine stands. */
  above?: number
  rank: number
}

/**
 * The machine to which a card belongs: its pod's, or the one that it describes.
 * Where there is one place above each, a pod's card comes first.
 */
function machineOf(card: Said<Card>, frames: readonly Frame[], isTight: boolean): string | undefined {
  if (card.kind === 'Pod') {
    return frames
      .flatMap(({ nodes = [] }) => nodes)
      .findLast(({ pods = [] }) => pods.some(({ id }) => `Pod/${id}` === card.id))
      ?.id
  }
  const runs = (name: string) =>
    frames.some(({ cards = [] }) =>
      cards.some(other => other.kind === 'Pod' && machineOf(other, frames, isTight) === name))
  return card.kind === 'Node' && !(isTight && runs(card.name)) ? card.name : undefined
}

/** The pods that ever hang under each card, in the order of their coming. */
export function hangingIn(frames: readonly Frame[]): Map<string, string[]> {
  const found = new Map<string, string[]>()
  for (const { id, pods = [] } of frames.flatMap(({ cards = [] }) => cards))
    found.set(id, [...new Set([...found.get(id) ?? [], ...pods.map(pod => pod.id)])])
  return found
}

function widthNeeded(card: Said<Card>, pods: number, isFlat: boolean): number {
  return Math.max(
    cardWidth(card, isFlat) + (card.asks ? asksWidth : 0),
    pods ? (pods - 1) * podStep + 2 * podRadius + 8 : 0,
  )
}

/**
 * Gives each card of a scene its place for the whole scene. A pod's card lies above the node on which it runs or will
 * run; the others lie at the left. Where there isn't room for all, a card takes the place of one that has gone.
 *
 * @param frames of the scene
 * @param machines where they stand
 * @param room the stretch of the board in which cards may lie, and the height of one
 * @param look what the scene's division of the picture says of cards
 * @param look.isFlat whether they are low
 * @param look.isTight whether there is one place above each machine
 */
export function columnsOf(
  frames: readonly Frame[],
  machines: ReadonlyMap<string, Box>,
  room: Box,
  { isFlat, isTight }: { isFlat: boolean, isTight: boolean },
): Map<string, Box> {
  const places: Place[] = []
  const hanging = hangingIn(frames)
  const find = (card: Said<Card>, step: number) => {
    const known = places.find(({ ids }) => ids.includes(card.id))
    const least = widthNeeded(card, hanging.get(card.id)!.length, isFlat)
    const w = Math.max(least, isFlat ? 0 : leastWidth)
    if (known) {
      Object.assign(known, { w: Math.max(known.w, w), least: Math.max(known.least, least), last: step })
      return
    }
    const machine = machines.get(machineOf(card, frames, isTight) ?? '')
    const kind = kinds.indexOf(card.kind)
    places.push({
      ids: [card.id],
      w,
      least,
      first: step,
      last: step,
      rank: kind < 0 ? kinds.length : kind,
      ...(machine && { above: machine.x + machine.w / 2 }),
    })
  }
  frames.forEach(({ cards = [] }, step) => cards.forEach(card => find(card, step)))
  const length = () => places.reduce((sum, { w }) => sum + w + gap, -gap)
  while (length() > room.w && share(places)) { /* until there is room, or nobody can share */ }
  const over = length() - room.w
  const slack = places.reduce((sum, { w, least }) => sum + w - least, 0)
  if (over > 0 && slack > 0)
    places.forEach(place => place.w -= Math.ceil((place.w - place.least) * Math.min(1, over / slack)))
  // Long words take their room from the air between cards first, then from beyond the board.
  const air = (room.w - places.reduce((sum, { w }) => sum + w, 0)) / Math.max(1, places.length - 1)
  places.sort((a, b) => (a.above ?? -1) - (b.above ?? -1) || (a.above ? 0 : a.rank - b.rank) || a.first - b.first)
  const lefts = align(
    places.map(({ above, w }) => ({ ideal: above ?? 0, w })),
    Math.min(gap, Math.max(leastGap, air)),
    room.x,
    room.x + room.w,
  )
  return new Map(
    places.flatMap(({ ids, w }, at) => ids.map(id => [id, { x: lefts[at]!, y: room.y, w, h: room.h }] as const)),
  )
}

/** Lets the latest card that can share the place of one that has gone; whether there was one. */
function share(places: Place[]): boolean {
  for (const late of places.toSorted((a, b) => b.first - a.first)) {
    const gone = places
      .filter(place => place.last < late.first)
      .sort(
        (a, b) =>
          Number(b.above === late.above) - Number(a.above === late.above)
          || Math.abs(a.w - late.w) - Math.abs(b.w - late.w),
      )[0]
    if (!gone)
      continue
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
