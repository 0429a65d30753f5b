import type { Translate } from '#client/translate'
import type { SceneLayout } from '#scenes/cluster-parts'
import type { Writer } from '#scenes/frames'
import type { LocalizedFrame, RenderedPart } from '#scenes/shapes'
import { getBadgeWidth } from '#scenes/cluster-parts'
import { writers } from '#scenes/frames'
import {
  apiServerFill,
  createRect,
  createSymbol,
  createText,
  getColour,
  renderPiece,
  splitInTwoLines,
  toIdList,
} from '#scenes/shapes'

/** Width of the portrait drawing in px. The page scales it to the screen. */
const VIEW_WIDTH = 404
const GAP = 6
const COLUMNS = { cards: 3, nodes: 4 }
const CARD_SIZE = { w: (VIEW_WIDTH - 12 - (COLUMNS.cards - 1) * GAP) / COLUMNS.cards, h: 82 }
const TOP = { badges: 0, apiServer: 92 }
const HEADING_HEIGHT = 50
/** Including padding. */
const SWITCH_WIDTH = 48
const NODE_SIZE = { w: 80, h: 84, below: 84 }
/** Space for arrows and their labels between the API server and the nodes. */
const ARROW_LANE_HEIGHT = 50

/** Kinds that don't fit. */
const RE_HIDDEN_KINDS = /^(?:EndpointSlice|Service)$/

/** The components shown, each next to its switch. The terminal represents kubectl. */
const BADGE_IDS: readonly Writer[] = ['kube-controller-manager', 'kube-scheduler']

/** All controllers share one badge. */
function toBadgeId(id: string): string {
  return writers[id as Writer] === 'kube-controller-manager' ? 'kube-controller-manager' : id
}

/**
 * Whether an arrow can reach a card without crossing another. Badges are above the first row, and nodes below the last.
 */
function hasClearPath(card: string, other: string, cards: readonly { id: string }[]): boolean {
  const index = cards.findIndex(({ id }) => id === card)
  return (BADGE_IDS as readonly string[]).includes(other)
    ? index < COLUMNS.cards
    : index + COLUMNS.cards >= cards.length
}

/** Adapts a frame to portrait. From top to bottom: components, three cards per row, four nodes per row. */
export function toPortraitFrame(frame: LocalizedFrame, keepsServices = false): LocalizedFrame {
  const cards =
    frame.cards?.filter(({ kind }) => !RE_HIDDEN_KINDS.test(kind) || (keepsServices && kind === 'Service')) ?? []
  const nodes = frame.nodes ?? []
  const isCard = (id: string) => cards.some(card => card.id === id)
  const isDrawn = (id: string) =>
    isCard(id) || (BADGE_IDS as readonly string[]).includes(id) || nodes.some(node => node.id === id)
  const messages = (frame.messages ?? []).map(message => ({
    ...message,
    from: toIdList(message.from).map(toBadgeId),
    to: toIdList(message.to).map(toBadgeId),
  }))
  return {
    ...frame,
    cards,
    figures: [],
    actors: BADGE_IDS.map(id => ({ ...frame.actors?.find(actor => toBadgeId(actor.id) === id), id })),
    messages: messages.filter(
      ({ from, to }) =>
        [...from, ...to].every(isDrawn) &&
        from.every(one =>
          to.every(other =>
            isCard(one) ? hasClearPath(one, other, cards) : !isCard(other) || hasClearPath(other, one, cards),
          ),
        ),
    ),
  }
}

export function layOutPortrait(
  { cards = [], nodes = [], actors = [] }: LocalizedFrame,
  translate: Translate,
): { layout: SceneLayout; height: number } {
  const rows = Math.max(1, Math.ceil(cards.length / COLUMNS.cards))
  const apiServer = { x: 0, y: TOP.apiServer, w: VIEW_WIDTH, h: HEADING_HEIGHT + rows * (CARD_SIZE.h + GAP) }
  const floor = apiServer.y + apiServer.h + ARROW_LANE_HEIGHT + NODE_SIZE.h
  const places = new Map(
    actors.map(({ id }, index) => {
      const name = translate({ key: `scene.writer.${id}` })
      const lines = name.length > 18 ? splitInTwoLines(name) : [name]
      const w = getBadgeWidth(lines)
      return [id, { lines, place: { x: index ? VIEW_WIDTH - SWITCH_WIDTH - w : 0, y: TOP.badges, w, h: 44 } }] as const
    }),
  )
  const nodeBoxes = new Map(
    nodes.map(({ id }, index) => {
      const [row, column] = [Math.floor(index / COLUMNS.nodes), index % COLUMNS.nodes]
      const pitch = VIEW_WIDTH / COLUMNS.nodes
      return [
        id,
        {
          x: column * pitch + (pitch - NODE_SIZE.w) / 2,
          y: floor - NODE_SIZE.h + row * (NODE_SIZE.h + NODE_SIZE.below + 14),
          w: NODE_SIZE.w,
          h: NODE_SIZE.h,
        },
      ] as const
    }),
  )
  return {
    height:
      floor + NODE_SIZE.below + Math.floor((nodes.length - 1) / COLUMNS.nodes) * (NODE_SIZE.h + NODE_SIZE.below + 14),
    layout: {
      stage: {
        badge: { top: 0, height: 44 },
        apiServer: apiServer.y,
        isFlat: false,
        node: { top: floor - NODE_SIZE.h, floor, width: NODE_SIZE.w, pitch: VIEW_WIDTH / COLUMNS.nodes },
      },
      apiServer,
      name: [],
      badges: places,
      cards: new Map(
        cards.map(({ id }, index) => [
          id,
          {
            x: 6 + (index % COLUMNS.cards) * (CARD_SIZE.w + GAP),
            y: apiServer.y + HEADING_HEIGHT + Math.floor(index / COLUMNS.cards) * (CARD_SIZE.h + GAP),
            ...CARD_SIZE,
          },
        ]),
      ),
      nodes: nodeBoxes,
      hanging: new Map(),
      hasRoom: true,
    },
  }
}

/** Draws the API server's box with its name above the cards. */
export function renderPortraitApiServer(
  { apiServer: { x, y, w, h } }: SceneLayout,
  translate: Translate,
): RenderedPart {
  const hue = getColour('kube-apiserver')
  return renderPiece(
    {
      id: 'api',
      x,
      y,
      w,
      h,
      shapes: [
        createRect(x, y, w, h, { r: 12, fill: apiServerFill, stroke: hue, width: 1.5 }),
        createSymbol('kube-apiserver', x + 12, y + 16, 18, hue),
        createText(x + 36, y + 31, translate({ key: 'scene.board.name' }), { fill: hue, weight: 650 }),
      ],
    },
    0,
  )
}
