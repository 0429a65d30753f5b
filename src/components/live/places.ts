import type { Translate } from '../../locales/translate.ts'
import type { BoardFrame } from '../../scenes/board.ts'
import type { Writer } from '../../scenes/writers.ts'
import type { Frame } from '../board/draw/drawing.ts'
import type { Plan } from '../board/draw/plan.ts'
import type { Box } from '../board/draw/shapes.ts'
import { writers } from '../../scenes/writers.ts'
import { align } from '../board/draw/align.ts'
import { cardWidth } from '../board/draw/cards.ts'
import { kinds } from '../board/draw/columns.ts'
import { machinesOf, planOf } from '../board/draw/plan.ts'
import { say } from '../board/draw/said.ts'
import { twoLines } from '../board/draw/shapes.ts'
import { signWidth } from '../board/draw/signs.ts'
import { picture } from '../board/draw/size.ts'
import { idsOf } from '../board/draw/turns.ts'

/** Between two cards, px; and the least width of one. */
const gap = 6
const leastWidth = 118

/** Kinds whose cards make room for others. */
const yielding = /^(?:Service|EndpointSlice|Node)\//

/**
 * Where things stand in the scene that was taken over: there they stay.
 * Scenes that look at something else than nodes get places of their own.
 */
export function placesOf(film: readonly BoardFrame[], now: Frame, translate: Translate): Plan {
  const said = film.map((frame): Frame => say(frame, translate))
  const isAlike = said.some(({ nodes = [] }) => nodes.length)
    && !said.some(
      ({ inside, cloud, nodes = [] }) => inside || cloud || nodes.some(({ kernel, capacity }) => kernel || capacity),
    )
  return planOf(isAlike ? said : [{ ...now, messages: [] }], translate)
}

const isOver = (a: Box, b: Box, room = gap) => a.x < b.x + b.w + room && b.x < a.x + a.w + room

/** The free stretch of a row nearest to where something would like to stand; undefined where there is none. */
function freePlace(
  taken: readonly Box[],
  { x: from, w: length }: Pick<Box, 'x' | 'w'>,
  w: number,
  ideal: number,
  room = gap,
): number | undefined {
  const edges = [from, ...taken.map(box => box.x + box.w + room), ideal, ...taken.map(box => box.x - room - w)]
  return edges
    .filter(x => x >= from && x + w <= from + length && !taken.some(box => isOver({ ...box, x, w }, box, room)))
    .sort((a, b) => Math.abs(a - ideal) - Math.abs(b - ideal))[0]
}

/** Machines that come later stand at the left of the others; where there is no room, all move closer together. */
function withNodes(plan: Plan, frame: Frame): Plan['nodes'] {
  const { nodes = [] } = frame
  const places = new Map([...plan.nodes].filter(([id]) => nodes.some(node => node.id === id)))
  const { top, floor, width, pitch = width + 18 } = plan.stage.node
  const newcomers = nodes.filter(node => !places.has(node.id))
  for (const { id } of newcomers) {
    const left = Math.min(picture.width - 6, ...[...places.values()].map(({ x }) => x)) - pitch
    if (left < 236) {
      return machinesOf(
        [{
          ...frame,
          nodes: [
            ...newcomers.toReversed(),
            ...nodes
              .filter(node => plan.nodes.has(node.id))
              .sort((a, b) => plan.nodes.get(a.id)!.x - plan.nodes.get(b.id)!.x),
          ],
        }],
        { ...plan.stage.node, pitch },
      )
    }
    places.set(id, { x: left, y: top, w: width, h: floor - top })
  }
  return places
}

/** Who works for the first time gets a sign where there is room, or in place of a controller that is silent. */
function withSigns(plan: Plan, { actors = [], messages = [] }: Frame, translate: Translate): Plan['signs'] {
  const signs = new Map([...plan.signs].filter(([id]) => actors.some(actor => actor.id === id)))
  const acts = new Set(messages.flatMap(({ from, to }) => [...idsOf(from), ...idsOf(to)]))
  const order = Object.keys(writers)
  for (const { id } of actors
    .filter(actor => !signs.has(actor.id))
    .sort((a, b) => Number(acts.has(b.id)) - Number(acts.has(a.id)))) {
    const name = translate({ key: `scene.writer.${id}` })
    const lines = name.includes(' ') || name.length > 18 ? twoLines(name) : [name]
    const w = signWidth(lines)
    const { top: y, height: h } = plan.stage.sign
    const row = () => [...signs.values()].map(({ place }) => place)
    const after = [...signs]
      .filter(([other]) => order.indexOf(other) < order.indexOf(id))
      .map(([, { place }]) => place.x + place.w)
    const find = () => freePlace(row(), { x: 0, w: picture.width }, w, Math.max(0, ...after), 0)
    let x = find()
    const silent = [...signs.keys()].filter(other => writers[other] === 'kube-controller-manager' && !acts.has(other))
    while (x === undefined && acts.has(id) && silent.length) {
      signs.delete(silent.shift()!)
      x = find()
    }
    if (x !== undefined)
      signs.set(id, { lines, place: { x, y, w, h } })
  }
  return signs
}

/**
 * Cards that come later lie near their pod's machine, where there is room;
 * else all that matter move together, and the others are left out.
 */
function withCards(plan: Plan, { cards = [], nodes = [] }: Frame): { cards: Plan['cards'], hasRoom: boolean } {
  const { isFlat } = plan.stage
  const placed = new Map<string, Box>()
  const start = Math.min(...[...plan.cards.values()].map(({ x }) => x), 110)
  const { y, h } = [...plan.cards.values()][0] ?? { y: plan.board.y + 6, h: plan.board.h - 12 }
  const room = { x: start, w: picture.width - 6 - start }
  const isNeeded = (id: string) => Number(!yielding.test(id))
  // Who has a place keeps it; of the others, those that matter more come first.
  const isAtHome = ({ id }: { id: string }) => Number(plan.cards.has(id))
  const widthOf = (card: (typeof cards)[number]) =>
    Math.max(isFlat || card.says ? 0 : leastWidth, cardWidth(card, isFlat))
  const idealOf = (card: typeof cards[number]) => {
    const [home, machine] = [
      plan.cards.get(card.id),
      plan.nodes.get(nodes.find(({ pods = [] }) => pods.some(({ id }) => `Pod/${id}` === card.id))?.id ?? ''),
    ]
    if (card.says)
      return room.x + room.w
    return home ? home.x + home.w / 2 : machine ? machine.x + machine.w / 2 : start
  }
  for (const card of cards.toSorted((a, b) => isNeeded(b.id) - isNeeded(a.id) || isAtHome(b) - isAtHome(a))) {
    const home = plan.cards.get(card.id)
    if (
      home
      && home.x + home.w <= room.x + room.w
      && home.w >= cardWidth(card, isFlat)
      && ![...placed.values()].some(other => isOver(home, other, 0))
    ) {
      placed.set(card.id, home)
      continue
    }
    const w = widthOf(card)
    const keep = cards
      .filter(
        other =>
          other !== card
          && !placed.has(other.id)
          && plan.cards.has(other.id)
          && isNeeded(other.id) >= isNeeded(card.id),
      )
      .map(other => plan.cards.get(other.id)!)
    const taken = [...placed.values(), ...keep]
    const x = freePlace(taken, room, w, idealOf(card) - w / 2)
    if (x !== undefined) {
      placed.set(card.id, { x, y, w, h })
    }
    // A card that yields and never stood here is no reason to move others.
    else if (home || isNeeded(card.id)) {
      const rowOf = (these: typeof cards, width: typeof widthOf) =>
        these
          .map(one => ({ id: one.id, w: width(one), ideal: idealOf(one), rank: kinds.indexOf(one.kind) }))
          .sort((a, b) => Number(a.rank < 0) - Number(b.rank < 0) || a.rank - b.rank || a.ideal - b.ideal)
      const hasRoomFor = (row: readonly { w: number }[]) => row.reduce((sum, { w }) => sum + w + gap, -gap) <= room.w
      const fitted = (these: typeof cards) => {
        const narrow = rowOf(these, one => cardWidth(one, isFlat))
        return [rowOf(these, widthOf), narrow].find(hasRoomFor) ?? narrow
      }
      // Those that yield stand there too as long as all have room once they move together, what has just changed first.
      let row = fitted(cards.filter(({ id }) => isNeeded(id)))
      for (const one of cards
        .filter(({ id }) => !isNeeded(id))
        .sort((a, b) => Number(b.by !== undefined) - Number(a.by !== undefined))) {
        const more = fitted(cards.filter(({ id }) => id === one.id || row.some(other => other.id === id)))
        row = hasRoomFor(more) ? more : row
      }
      if (!row.some(({ id }) => id === card.id))
        continue
      const lefts = align(row, gap, room.x, room.x + room.w)
      return { cards: new Map(row.map(({ id, w }, at) => [id, { x: lefts[at]!, y, w, h }])), hasRoom: hasRoomFor(row) }
    }
  }
  return { cards: placed, hasRoom: true }
}

/**
 * Adds places for what is new in a frame. What there is room for nowhere is left out, with the lines that lead there.
 */
export function extend(plan: Plan, frame: Frame, translate: Translate): { plan: Plan, frame: Frame, hasRoom: boolean } {
  const nodes = withNodes(plan, frame)
  const { cards, hasRoom } = withCards({ ...plan, nodes }, frame)
  const signs = withSigns(plan, frame, translate)
  const isDrawn = (id: string) => cards.has(id) || signs.has(id as Writer) || nodes.has(id)
  return {
    hasRoom,
    plan: { ...plan, nodes, signs, cards },
    frame: {
      ...frame,
      // Where the film has a clock or figures, the switches of the programs stand.
      figures: [],
      cards: frame.cards?.filter(({ id }) => cards.has(id)) ?? [],
      actors: frame.actors?.filter(({ id }) => signs.has(id)) ?? [],
      messages: frame.messages?.filter(({ from, to }) => [...idsOf(from), ...idsOf(to)].every(isDrawn)) ?? [],
    },
  }
}
