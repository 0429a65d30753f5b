import type { Translate } from '#client/translate'
import type { SceneLayout } from '#scenes/cluster-parts'
import type { SceneFrame, Writer } from '#scenes/frames'
import type { Box, LocalizedFrame } from '#scenes/shapes'
import {
  alignRow,
  getBadgeWidth,
  getCardWidth,
  KIND_ORDER,
  layOutNodes,
  layOutScene,
  wrapBadgeName,
} from '#scenes/cluster-parts'
import { localize } from '#scenes/draw'
import { writers } from '#scenes/frames'
import { toIdList } from '#scenes/shapes'
import { VIEW_SIZE } from '#scenes/size'

/** In px. */
const CARD_GAP = 6
const MIN_CARD_WIDTH = 118

/** Kinds whose cards are dropped first when space runs out. */
const RE_LOW_PRIORITY = /^(?:Service|EndpointSlice|Node)\//

/** Reuses the scene's layout, so that elements stay in place. Scenes without plain nodes get a new layout. */
export function getInitialLayout(
  sceneFrames: readonly SceneFrame[],
  now: LocalizedFrame,
  translate: Translate,
): SceneLayout {
  const localized = sceneFrames.map((frame): LocalizedFrame => localize(frame, translate))
  const isReusable =
    localized.some(({ nodes = [] }) => nodes.length) &&
    !localized.some(
      ({ inside, cloud, nodes = [] }) => inside || cloud || nodes.some(({ kernel, capacity }) => kernel || capacity),
    )
  // Controllers come and go in a running cluster, so they have no fixed area.
  const { controllerGroup: _, ...layout } = layOutScene(isReusable ? localized : [{ ...now, messages: [] }], translate)
  return layout
}

const overlaps = (a: Box, b: Box, room = CARD_GAP) => a.x < b.x + b.w + room && b.x < a.x + a.w + room

/** Returns the free x position in a row that is closest to `ideal`, or undefined if there is none. */
function findFreeSlot(
  taken: readonly Box[],
  { x: from, w: length }: Pick<Box, 'x' | 'w'>,
  w: number,
  ideal: number,
  room = CARD_GAP,
): number | undefined {
  const edges = [from, ...taken.map(box => box.x + box.w + room), ideal, ...taken.map(box => box.x - room - w)]
  return edges
    .filter(x => x >= from && x + w <= from + length && !taken.some(box => overlaps({ ...box, x, w }, box, room)))
    .sort((a, b) => Math.abs(a - ideal) - Math.abs(b - ideal))[0]
}

/** Adds new nodes on the left. If they don't fit, all nodes are laid out again. */
function placeNodes(layout: SceneLayout, frame: LocalizedFrame): SceneLayout['nodes'] {
  const { nodes = [] } = frame
  const places = new Map([...layout.nodes].filter(([id]) => nodes.some(node => node.id === id)))
  const { top, floor, width, pitch = width + 18 } = layout.stage.node
  const newcomers = nodes.filter(node => !places.has(node.id))
  for (const { id } of newcomers) {
    const left = Math.min(VIEW_SIZE.width - 6, ...[...places.values()].map(({ x }) => x)) - pitch
    if (left < 236) {
      return layOutNodes(
        [
          {
            ...frame,
            nodes: [
              ...newcomers.toReversed(),
              ...nodes
                .filter(node => layout.nodes.has(node.id))
                .sort((a, b) => layout.nodes.get(a.id)!.x - layout.nodes.get(b.id)!.x),
            ],
          },
        ],
        { ...layout.stage.node, pitch },
      )
    }
    places.set(id, { x: left, y: top, w: width, h: floor - top })
  }
  return places
}

/** Gives a newly active component a free slot, or the slot of an idle controller. */
function placeBadges(
  layout: SceneLayout,
  { actors = [], messages = [] }: LocalizedFrame,
  translate: Translate,
): SceneLayout['badges'] {
  const badges = new Map([...layout.badges].filter(([id]) => actors.some(actor => actor.id === id)))
  const activeIds = new Set(messages.flatMap(({ from, to }) => [...toIdList(from), ...toIdList(to)]))
  const order = Object.keys(writers)
  for (const { id } of actors
    .filter(actor => !badges.has(actor.id))
    .sort((a, b) => Number(activeIds.has(b.id)) - Number(activeIds.has(a.id)))) {
    const lines = wrapBadgeName(translate({ key: `scene.writer.${id}` }))
    const w = getBadgeWidth(lines)
    const { top: y, height: h } = layout.stage.badge
    const getPlacedBoxes = () => [...badges.values()].map(({ place }) => place)
    const after = [...badges]
      .filter(([other]) => order.indexOf(other) < order.indexOf(id))
      .map(([, { place }]) => place.x + place.w)
    const findSlot = () => findFreeSlot(getPlacedBoxes(), { x: 0, w: VIEW_SIZE.width }, w, Math.max(0, ...after), 0)
    let x = findSlot()
    const idleControllers = [...badges.keys()].filter(
      other => writers[other] === 'kube-controller-manager' && !activeIds.has(other),
    )
    while (x === undefined && activeIds.has(id) && idleControllers.length) {
      badges.delete(idleControllers.shift()!)
      x = findSlot()
    }
    if (x !== undefined) badges.set(id, { lines, place: { x, y, w, h } })
  }
  return badges
}

/**
 * Places new cards near their pod's node. If there is no room, packs the important cards together and omits the rest.
 */
function placeCards(
  layout: SceneLayout,
  { cards = [], nodes = [] }: LocalizedFrame,
  keepsServices: boolean,
): { cards: SceneLayout['cards']; hasRoom: boolean } {
  const { isFlat } = layout.stage
  const placed = new Map<string, Box>()
  const start = Math.min(...[...layout.cards.values()].map(({ x }) => x), 110)
  const { y, h } = [...layout.cards.values()][0] ?? { y: layout.apiServer.y + 6, h: layout.apiServer.h - 12 }
  const room = { x: start, w: VIEW_SIZE.width - 6 - start }
  const getPriority = (id: string) => Number(!RE_LOW_PRIORITY.test(id) || (keepsServices && id.startsWith('Service/')))
  // Important cards are placed first, and among equals those that already have a position.
  const hasPosition = ({ id }: { id: string }) => Number(layout.cards.has(id))
  const getPreferredWidth = (card: (typeof cards)[number]) =>
    Math.max(isFlat || card.label ? 0 : MIN_CARD_WIDTH, getCardWidth(card, isFlat))
  const getIdealX = (card: (typeof cards)[number]) => {
    if (card.label) return room.x + room.w
    const podId = card.id.startsWith('Pod/') && card.id.slice('Pod/'.length)
    const findNode = () => nodes.find(({ pods = [] }) => podId && pods.some(({ id }) => id === podId))
    const box = layout.cards.get(card.id) ?? layout.nodes.get(findNode()?.id ?? '')
    return box ? box.x + box.w / 2 : start
  }
  for (const card of cards.toSorted(
    (a, b) => getPriority(b.id) - getPriority(a.id) || hasPosition(b) - hasPosition(a),
  )) {
    const home = layout.cards.get(card.id)
    if (
      home &&
      home.x + home.w <= room.x + room.w &&
      home.w >= getCardWidth(card, isFlat) &&
      ![...placed.values()].some(other => overlaps(home, other, 0))
    ) {
      placed.set(card.id, home)
      continue
    }
    const w = getPreferredWidth(card)
    const reserved = cards
      .filter(
        other =>
          other !== card &&
          !placed.has(other.id) &&
          layout.cards.has(other.id) &&
          getPriority(other.id) >= getPriority(card.id),
      )
      .map(other => layout.cards.get(other.id)!)
    const taken = [...placed.values(), ...reserved]
    const x = findFreeSlot(taken, room, w, getIdealX(card) - w / 2)
    if (x !== undefined) {
      placed.set(card.id, { x, y, w, h })
    }
    // A new low-priority card never causes others to move.
    else if (home || getPriority(card.id)) {
      const buildRow = (subset: typeof cards, width: typeof getPreferredWidth) =>
        subset
          .map(candidate => ({
            id: candidate.id,
            w: width(candidate),
            ideal: getIdealX(candidate),
            rank: KIND_ORDER.indexOf(candidate.kind),
          }))
          .sort((a, b) => Number(a.rank < 0) - Number(b.rank < 0) || a.rank - b.rank || a.ideal - b.ideal)
      const hasRoomFor = (row: readonly { w: number }[]) =>
        row.reduce((sum, { w }) => sum + w + CARD_GAP, -CARD_GAP) <= room.w
      const fitRow = (subset: typeof cards) => {
        const narrow = buildRow(subset, candidate => getCardWidth(candidate, isFlat))
        return [buildRow(subset, getPreferredWidth), narrow].find(hasRoomFor) ?? narrow
      }
      // Add low-priority cards while the packed row has room, recently changed ones first.
      let row = fitRow(cards.filter(({ id }) => getPriority(id)))
      for (const candidate of cards
        .filter(({ id }) => !getPriority(id))
        .sort((a, b) => Number(b.by !== undefined) - Number(a.by !== undefined))) {
        const more = fitRow(cards.filter(({ id }) => id === candidate.id || row.some(other => other.id === id)))
        row = hasRoomFor(more) ? more : row
      }
      if (!row.some(({ id }) => id === card.id)) continue
      const lefts = alignRow(row, CARD_GAP, room.x, room.x + room.w)
      return { cards: new Map(row.map(({ id, w }, at) => [id, { x: lefts[at]!, y, w, h }])), hasRoom: hasRoomFor(row) }
    }
  }
  return { cards: placed, hasRoom: true }
}

/** Extends a layout with a frame's new elements. Elements that don't fit are omitted, along with their arrows. */
export function extendLayout(
  layout: SceneLayout,
  frame: LocalizedFrame,
  translate: Translate,
  keepsServices = false,
): { layout: SceneLayout; frame: LocalizedFrame; hasRoom: boolean } {
  const nodes = placeNodes(layout, frame)
  const { cards, hasRoom } = placeCards({ ...layout, nodes }, frame, keepsServices)
  const badges = placeBadges(layout, frame, translate)
  const isDrawn = (id: string) => cards.has(id) || badges.has(id as Writer) || nodes.has(id)
  return {
    hasRoom,
    layout: { ...layout, nodes, badges, cards },
    frame: {
      ...frame,
      // The control plane switches take the place of the scene's timer and figures.
      figures: [],
      cards: frame.cards?.filter(({ id }) => cards.has(id)) ?? [],
      actors: frame.actors?.filter(({ id }) => badges.has(id)) ?? [],
      messages: frame.messages?.filter(({ from, to }) => [...toIdList(from), ...toIdList(to)].every(isDrawn)) ?? [],
    },
  }
}
