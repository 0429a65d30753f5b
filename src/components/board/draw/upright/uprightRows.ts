import type { Card } from '../../../../scenes/board-parts.ts'
import type { Frame } from '../drawing.ts'
import type { Said } from '../said.ts'
import type { Box } from '../shapes.ts'
import { asksWidth, cardHeight, cardWidth, leastWidth } from '../cards.ts'
import { kinds } from '../columns.ts'
import { width } from './uprightParts.ts'

/** Between cards: two lines have room side by side. */
const gap = 14
const edge = 12
/** The same for pods, of which there are more. */
const close = { gap: 8, edge: 6 }
/** Between two rows of cards run lines without words. */
const lane = 30

type Cards = readonly Said<Card>[]

/** Cards in rows: what one wishes for above, pods below, each above its node as far as that is free. */
export function rowsOf(
  frames: readonly Frame[],
  top: number,
  places: readonly string[],
  isFlat: boolean,
): { cards: Map<string, Box>, bottom: number, hasRoom: boolean } {
  const shown = frames.flatMap(({ cards = [] }) => cards)
  const all = new Map(shown.map(card => [card.id, card] as const))
  const rank = (kind: string) => !kinds.includes(kind) ? kinds.length : kinds.indexOf(kind)
  const hasPods = shown.some(({ kind }) => kind === 'Pod')
  // Where nodes alone have cards, these stand above them.
  const isBelow = ({ kind, name }: Said<Card>) =>
    kind === 'Pod' || (isFlat && !hasPods && kind === 'Node' && places.includes(name))
  const others = [...all.values()].filter(card => !isBelow(card)).sort((a, b) => rank(a.kind) - rank(b.kind))
  const lower = [...all.values()].filter(isBelow)
  const needed = (id: string, isFlat: boolean) =>
    Math.max(...shown.filter(card => card.id === id).map(card => cardWidth(card, isFlat) + (card.asks ? asksWidth : 0)))
  const widest = (cards: Cards, isFlat: boolean) => Math.max(0, ...cards.map(({ id }) => needed(id, isFlat)))
  const cards = new Map<string, Box>()
  let y = top
  const row = (
    ids: readonly (string | undefined)[],
    columns: number,
    h: number,
    { gap, edge }: typeof close,
    between = gap,
  ) => {
    const w = (width - 2 * edge - (columns - 1) * gap) / columns
    ids.forEach(
      (id, at) =>
        id
        && cards.set(id, {
          x: edge + (at % columns) * (w + gap),
          y: y + Math.floor(at / columns) * (h + between),
          w,
          h,
        }),
    )
    y += Math.ceil(ids.length / columns) * (h + between) - between
  }
  if (isFlat) {
    y = packed(others.map(({ id }) => ({ id, w: needed(id, true) })), y, cards)
  }
  else {
    const columns = Math.min(3, Math.max(1, others.length), Math.floor((width + gap) / (widest(others, false) + gap)))
    row(others.map(({ id }) => id), Math.max(2, columns), cardHeight.tall, { gap, edge })
  }
  if (lower.length) {
    if (others.length)
      y += lane
    // Nodes in several rows have no cards above them.
    const wanted = places.length > 5 ? 3 : Math.max(places.length, 3)
    const fits = Math.floor((width - 2 * close.edge + close.gap) / (leastWidth(widest(lower, true)) + close.gap))
    const count = Math.max(1, Math.min(wanted, fits))
    const below = touchedFirst(lower, count, frames)
    const slots: (string | undefined)[] = []
    const isWith = (one: string, other: string) =>
      frames.some(({ cards = [] }) => [one, other].every(id => cards.some(card => card.id === id)))
    const shared = new Map<string, string>()
    for (const { id, kind, name } of below) {
      const machine = kind === 'Node'
        ? name
        : frames
          .flatMap(({ nodes = [] }) => nodes)
          .findLast(({ pods = [] }) => pods.some(pod => pod.id === id.slice(4)))
          ?.id
      const best = count === wanted && wanted === places.length && machine ? places.indexOf(machine) : -1
      const free = [best, ...Array.from({ length: below.length + wanted }, (_, at) => at)].find(
        at => at >= 0 && (!slots[at] || !isWith(slots[at], id)),
      )!
      if (slots[free])
        shared.set(id, slots[free])
      else
        slots[free] = id
    }
    row(
      Array.from(slots),
      count,
      cardHeight.flat,
      isFlat ? { gap, edge: close.edge } : close,
      isFlat ? lane : close.gap,
    )
    shared.forEach((other, id) => cards.set(id, cards.get(other)!))
  }
  return { cards, bottom: y, hasRoom: others.length <= 6 && lower.length <= 10 }
}

/** Where cards need a second row, those that lines reach stand in the first: no line has to pass a card there. */
function touchedFirst(cards: Cards, count: number, frames: readonly Frame[]): Cards {
  const touched = new Set(frames.flatMap(({ messages = [] }) => messages.flatMap(({ from, to }) => [from, to].flat())))
  const first = new Set(
    [...cards.filter(({ id }) => touched.has(id)), ...cards.filter(({ id }) => !touched.has(id))].slice(0, count),
  )
  return cards.length > count
    ? [...cards.filter(card => first.has(card)), ...cards.filter(card => !first.has(card))]
    : cards
}

/** Low cards, each as wide as its words need, in as many rows as that takes; gives where they end. */
function packed(all: readonly { id: string, w: number }[], top: number, cards: Map<string, Box>): number {
  const rows: (typeof all[number])[][] = []
  const length = (row: typeof all) => row.reduce((sum, { w }) => sum + w + gap, -gap)
  const room = width - 2 * close.edge
  for (const one of all) {
    const row = rows.at(-1)
    if (row && length([...row, one]) <= room)
      row.push(one)
    else
      rows.push([one])
  }
  rows.forEach((row, at) => {
    const more = Math.min(40, (room - length(row)) / row.length)
    let x = close.edge
    for (const { id, w } of row) {
      cards.set(id, { x, y: top + at * (cardHeight.flat + gap), w: w + more, h: cardHeight.flat })
      x += w + more + gap
    }
  })
  return top + rows.length * (cardHeight.flat + gap) - (rows.length ? gap : 0)
}
