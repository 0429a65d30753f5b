import type { Card } from '../../frames/frame-parts.ts'
import type { LocalizedFrame } from '../drawing-pieces.ts'
import type { Localized } from '../localize.ts'
import type { Box } from '../shapes.ts'
import { KIND_ORDER } from '../card-column-layout.ts'
import { cardHeight, getCardWidth, getMinCardWidth } from '../object-cards.ts'
import { width } from './drawing-helpers.ts'

/** Gap between cards, wide enough for two lines. */
const gap = 14
const edge = 12
/** Tighter spacing for pods, which are more numerous. */
const close = { gap: 8, edge: 6 }
/** Gap between rows of cards, for unlabelled lines. */
const lane = 30

type Cards = readonly Localized<Card>[]

/** Places cards in rows, with pods last, each above its node if that slot is free. */
export function layOutCardRows(
  frames: readonly LocalizedFrame[],
  top: number,
  places: readonly string[],
  isFlat: boolean,
): { cards: Map<string, Box>; bottom: number; hasRoom: boolean } {
  const shown = frames.flatMap(({ cards = [] }) => cards)
  const all = new Map(shown.map(card => [card.id, card] as const))
  const getRank = (kind: string) => (!KIND_ORDER.includes(kind) ? KIND_ORDER.length : KIND_ORDER.indexOf(kind))
  const hasPods = shown.some(({ kind }) => kind === 'Pod')
  // Without pod cards, Node cards go above their nodes.
  const isBelow = ({ kind, name }: Localized<Card>) =>
    kind === 'Pod' || (isFlat && !hasPods && kind === 'Node' && places.includes(name))
  const others = [...all.values()].filter(card => !isBelow(card)).sort((a, b) => getRank(a.kind) - getRank(b.kind))
  const lower = [...all.values()].filter(isBelow)
  const getRequiredWidth = (id: string, isFlat: boolean) =>
    Math.max(...shown.filter(card => card.id === id).map(card => getCardWidth(card, isFlat)))
  const getMaxWidth = (cards: Cards, isFlat: boolean) =>
    Math.max(0, ...cards.map(({ id }) => getRequiredWidth(id, isFlat)))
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
        id &&
        cards.set(id, {
          x: edge + (at % columns) * (w + gap),
          y: y + Math.floor(at / columns) * (h + between),
          w,
          h,
        }),
    )
    y += Math.ceil(ids.length / columns) * (h + between) - between
  }
  if (isFlat) {
    y = packFlatCards(
      others.map(({ id }) => ({ id, w: getRequiredWidth(id, true) })),
      y,
      cards,
    )
  } else {
    const columns = Math.min(
      3,
      Math.max(1, others.length),
      Math.floor((width + gap) / (getMaxWidth(others, false) + gap)),
    )
    row(
      others.map(({ id }) => id),
      Math.max(2, columns),
      cardHeight.tall,
      { gap, edge },
    )
  }
  if (lower.length) {
    if (others.length) y += lane
    // Cards aren't aligned with nodes that take several rows.
    const preferredCount = places.length > 5 ? 3 : Math.max(places.length, 3)
    const fits = Math.floor(
      (width - 2 * close.edge + close.gap) / (getMinCardWidth(getMaxWidth(lower, true)) + close.gap),
    )
    const count = Math.max(1, Math.min(preferredCount, fits))
    const below = sortConnectedFirst(lower, count, frames)
    const slots: (string | undefined)[] = []
    const appearTogether = (one: string, other: string) =>
      frames.some(({ cards = [] }) => [one, other].every(id => cards.some(card => card.id === id)))
    const shared = new Map<string, string>()
    for (const { id, kind, name } of below) {
      const machine =
        kind === 'Node'
          ? name
          : frames
              .flatMap(({ nodes = [] }) => nodes)
              .findLast(({ pods = [] }) => pods.some(pod => pod.id === id.slice(4)))?.id
      const best =
        count === preferredCount && preferredCount === places.length && machine ? places.indexOf(machine) : -1
      const free = [best, ...Array.from({ length: below.length + preferredCount }, (_, at) => at)].find(
        at => at >= 0 && (!slots[at] || !appearTogether(slots[at], id)),
      )!
      if (slots[free]) shared.set(id, slots[free])
      else slots[free] = id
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

/** If cards need two rows, puts those with lines in the first, so that no line has to pass a card. */
function sortConnectedFirst(cards: Cards, count: number, frames: readonly LocalizedFrame[]): Cards {
  const touched = new Set(frames.flatMap(({ messages = [] }) => messages.flatMap(({ from, to }) => [from, to].flat())))
  const first = new Set(
    [...cards.filter(({ id }) => touched.has(id)), ...cards.filter(({ id }) => !touched.has(id))].slice(0, count),
  )
  return cards.length > count
    ? [...cards.filter(card => first.has(card)), ...cards.filter(card => !first.has(card))]
    : cards
}

/** Packs flat cards into rows by their text width. Returns the bottom y. */
function packFlatCards(all: readonly { id: string; w: number }[], top: number, cards: Map<string, Box>): number {
  const rows: (typeof all)[number][][] = []
  const getRowWidth = (row: typeof all) => row.reduce((sum, { w }) => sum + w + gap, -gap)
  const room = width - 2 * close.edge
  for (const one of all) {
    const row = rows.at(-1)
    if (row && getRowWidth([...row, one]) <= room) row.push(one)
    else rows.push([one])
  }
  rows.forEach((row, at) => {
    const more = Math.min(40, (room - getRowWidth(row)) / row.length)
    let x = close.edge
    for (const { id, w } of row) {
      cards.set(id, { x, y: top + at * (cardHeight.flat + gap), w: w + more, h: cardHeight.flat })
      x += w + more + gap
    }
  })
  return top + rows.length * (cardHeight.flat + gap) - (rows.length ? gap : 0)
}
