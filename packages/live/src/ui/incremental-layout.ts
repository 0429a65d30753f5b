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
/** The control plane's switches, left of the nodes, are this wide in French. */
const SWITCHES_WIDTH = 148
/** A node's name and its switch. */
const MIN_NODE_PITCH = 118

/** Kinds whose cards are dropped first when space runs out. */
const RE_LOW_PRIORITY = /^(?:Service|EndpointSlice|Node)\//

/** Reuses the scene's layout, so that elements stay in place. Scenes without plain nodes get a new layout. */
export function getInitialLayout(
  sceneFrames: readonly SceneFrame[],
  currentFrame: LocalizedFrame,
  translate: Translate,
): SceneLayout {
  const localized = sceneFrames.map((frame): LocalizedFrame => localize(frame, translate))
  const isReusable =
    localized.some(({ nodes = [] }) => nodes.length) &&
    !localized.some(
      ({ inside, cloud, nodes = [] }) => inside || cloud || nodes.some(({ kernel, capacity }) => kernel || capacity),
    )
  // Controllers come and go in a running cluster, so they have no fixed area.
  const { controllerGroup: _, ...layout } = layOutScene(
    isReusable ? localized : [{ ...currentFrame, messages: [] }],
    translate,
  )
  return layout
}

const overlaps = (a: Box, b: Box, gap = CARD_GAP) => a.x < b.x + b.w + gap && b.x < a.x + a.w + gap

/** Returns the free x position in a row that is closest to `idealX`, or undefined if there is none. */
function findFreeSlot(
  occupied: readonly Box[],
  { x: rowX, w: rowWidth }: Pick<Box, 'x' | 'w'>,
  w: number,
  idealX: number,
): number | undefined {
  const candidates = [
    rowX,
    ...occupied.map(box => box.x + box.w + CARD_GAP),
    idealX,
    ...occupied.map(box => box.x - CARD_GAP - w),
  ]
  return candidates
    .filter(x => x >= rowX && x + w <= rowX + rowWidth && !occupied.some(box => overlaps({ ...box, x, w }, box)))
    .sort((a, b) => Math.abs(a - idealX) - Math.abs(b - idealX))[0]
}

/** Narrows the nodes to keep them clear of the control plane's switches, as long as their names fit. */
function fitPitch(pitch: number, nodeCount: number): number {
  const available = (VIEW_SIZE.width - CARD_GAP - SWITCHES_WIDTH) / nodeCount
  return Math.min(pitch, Math.max(MIN_NODE_PITCH, available))
}

/** Adds new nodes on the left. If they don't fit, all nodes are laid out again. */
function placeNodes(layout: SceneLayout, frame: LocalizedFrame): SceneLayout['nodes'] {
  const { nodes = [] } = frame
  const boxes = new Map([...layout.nodes].filter(([id]) => nodes.some(node => node.id === id)))
  const { top, floor: bottom, width, pitch = width + 18 } = layout.stage.node
  const newNodes = nodes.filter(node => !boxes.has(node.id))
  for (const { id } of newNodes) {
    const left = Math.min(VIEW_SIZE.width - 6, ...[...boxes.values()].map(({ x }) => x)) - pitch
    if (left < 236) {
      return layOutNodes(
        [
          {
            ...frame,
            nodes: [
              ...newNodes.toReversed(),
              ...nodes
                .filter(node => layout.nodes.has(node.id))
                .sort((a, b) => layout.nodes.get(a.id)!.x - layout.nodes.get(b.id)!.x),
            ],
          },
        ],
        { ...layout.stage.node, pitch: fitPitch(pitch, nodes.length) },
      )
    }
    boxes.set(id, { x: left, y: top, w: width, h: bottom - top })
  }
  return boxes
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
    const precedingEdges = [...badges]
      .filter(([otherId]) => order.indexOf(otherId) < order.indexOf(id))
      .map(([, { place }]) => place.x + place.w)
    const findSlot = () =>
      findFreeSlot(getPlacedBoxes(), { x: 0, w: VIEW_SIZE.width }, w, Math.max(0, ...precedingEdges))
    let x = findSlot()
    const idleControllers = [...badges.keys()].filter(
      otherId => writers[otherId] === 'kube-controller-manager' && !activeIds.has(otherId),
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
  const startX = Math.min(...[...layout.cards.values()].map(({ x }) => x), 110)
  const { y, h } = [...layout.cards.values()][0] ?? { y: layout.apiServer.y + 6, h: layout.apiServer.h - 12 }
  const bounds = { x: startX, w: VIEW_SIZE.width - 6 - startX }
  const getPriority = (id: string) => Number(!RE_LOW_PRIORITY.test(id) || (keepsServices && id.startsWith('Service/')))
  // Important cards are placed first, and among equals those that already have a position.
  const hasPosition = ({ id }: { id: string }) => Number(layout.cards.has(id))
  const getPreferredWidth = (card: (typeof cards)[number]) =>
    Math.max(isFlat || card.label ? 0 : MIN_CARD_WIDTH, getCardWidth(card, isFlat))
  const getIdealX = (card: (typeof cards)[number]) => {
    if (card.label) return bounds.x + bounds.w
    const podId = card.id.startsWith('Pod/') && card.id.slice('Pod/'.length)
    const findNode = () => nodes.find(({ pods = [] }) => podId && pods.some(({ id }) => id === podId))
    const box = layout.cards.get(card.id) ?? layout.nodes.get(findNode()?.id ?? '')
    return box ? box.x + box.w / 2 : startX
  }
  for (const card of cards.toSorted(
    (a, b) => getPriority(b.id) - getPriority(a.id) || hasPosition(b) - hasPosition(a),
  )) {
    const previousBox = layout.cards.get(card.id)
    if (
      previousBox &&
      previousBox.x + previousBox.w <= bounds.x + bounds.w &&
      previousBox.w >= getCardWidth(card, isFlat) &&
      ![...placed.values()].some(other => overlaps(previousBox, other, 0))
    ) {
      placed.set(card.id, previousBox)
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
    const occupied = [...placed.values(), ...reserved]
    const x = findFreeSlot(occupied, bounds, w, getIdealX(card) - w / 2)
    if (x !== undefined) {
      placed.set(card.id, { x, y, w, h })
    }
    // A new low-priority card never causes others to move.
    else if (previousBox || getPriority(card.id)) {
      const buildRow = (subset: typeof cards, getWidth: typeof getPreferredWidth) =>
        subset
          .map(candidate => ({
            id: candidate.id,
            w: getWidth(candidate),
            ideal: getIdealX(candidate),
            rank: KIND_ORDER.indexOf(candidate.kind),
          }))
          .sort((a, b) => Number(a.rank < 0) - Number(b.rank < 0) || a.rank - b.rank || a.ideal - b.ideal)
      const fitsInBounds = (row: readonly { w: number }[]) =>
        row.reduce((sum, { w }) => sum + w + CARD_GAP, -CARD_GAP) <= bounds.w
      const fitRow = (subset: typeof cards) => {
        const compactRow = buildRow(subset, candidate => getCardWidth(candidate, isFlat))
        return [buildRow(subset, getPreferredWidth), compactRow].find(fitsInBounds) ?? compactRow
      }
      // Add low-priority cards while the packed row has room, recently changed ones first.
      let row = fitRow(cards.filter(({ id }) => getPriority(id)))
      for (const candidate of cards
        .filter(({ id }) => !getPriority(id))
        .sort((a, b) => Number(b.by !== undefined) - Number(a.by !== undefined))) {
        const extendedRow = fitRow(cards.filter(({ id }) => id === candidate.id || row.some(other => other.id === id)))
        row = fitsInBounds(extendedRow) ? extendedRow : row
      }
      if (!row.some(({ id }) => id === card.id)) continue
      const positions = alignRow(row, CARD_GAP, bounds.x, bounds.x + bounds.w)
      return {
        cards: new Map(row.map(({ id, w }, index) => [id, { x: positions[index]!, y, w, h }])),
        hasRoom: fitsInBounds(row),
      }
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
