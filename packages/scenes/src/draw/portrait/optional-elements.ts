import type { Figure } from '../../frames/frame.ts'
import type { Writer } from '../../frames/program-by-writer.ts'
import type { LocalizedFrame, Piece } from '../drawing-pieces.ts'
import type { Localized } from '../localize.ts'
import type { ExtrasRenderer } from '../optional-elements.ts'
import type { Box } from '../shapes.ts'
import { createPiece } from '../drawing-pieces.ts'
import { drawCloud, drawComponentSymbols, drawEtcd, drawVisitor } from '../optional-elements.ts'
import { createSymbol, createText, getActorId, paper, soft, splitInTwoLines } from '../shapes.ts'
import { drawStatusMessage } from '../status-message.ts'
import { measureText } from '../text-metrics.ts'
import { getMaxTextWidth, width } from './drawing-helpers.ts'

/** Positions of a scene's optional elements. */
export interface ExtrasLayout {
  /** The API server's name tag. */
  tag: Box
  cloud: Box
  balancer: Box
  visitor: { x: number; y: number }
  /** etcd's top right corner. */
  memory: { x: number; y: number }
  /** Top y of each element below the nodes. */
  numbers: number
  programs: number
  message: number
}

interface ExtrasContext {
  apiServer: Box
  tag: Pick<Box, 'w' | 'h'> & { bare: number }
  cards: ReadonlyMap<string, Box>
  nodes: ReadonlyMap<string, Box>
  hanging: ReadonlyMap<string, number>
  end: number
  badges: ReadonlyMap<Writer, { place: Box }>
}

/** Places the optional elements, mostly below the nodes, and returns the view's height. */
export function layOutExtras(
  frames: readonly LocalizedFrame[],
  { apiServer, tag, cards, nodes, hanging, end, badges }: ExtrasContext,
): { places: ExtrasLayout; height: number } {
  const has = (isIn: (frame: LocalizedFrame) => unknown) => frames.some(frame => Boolean(isIn(frame)))
  const hasCloud = has(({ cloud }) => cloud)
  const first = [...nodes.values()][0] ?? { x: 0, w: 142 }
  const outside = badges.get('cloud-controller-manager')?.place ?? { x: width / 2, w: width / 2 }
  const cloudX = Math.min(outside.x, width / 2)
  // Put the tag where the fewest lines come down from the cards.
  const getCentreX = ({ x, w }: Box) => x + w / 2
  const stems = [
    ...frames.flatMap(({ message }) => message?.cards ?? []).map(id => getCentreX(cards.get(id)!)),
    ...frames
      .flatMap(({ messages = [] }) => messages.flatMap(({ from, to }) => [from, to].flat()))
      .flatMap(id => {
        const node = nodes.get(id.split('/')[0]!)
        return node ? [getCentreX(node)] : hanging.has(id) ? [hanging.get(id)!] : []
      }),
  ]
  // A line to a node can start anywhere under its card, unless the tag covers most of it.
  const joined = frames.flatMap(({ messages = [], cards: shown = [] }) =>
    shown.flatMap(({ id }) => {
      const { x, w } = cards.get(id)!
      const isJoined = messages
        .map(({ from, to }) => [from, to].flat())
        .some(ends => ends.includes(id) && ends.some(end => nodes.has(end.split('/')[0]!)))
      return isJoined ? [{ x, w }] : []
    }),
  )
  const countCollisions = ({ x, w }: Pick<Box, 'x' | 'w'>) =>
    new Set(stems.filter(stem => stem > x - 5 && stem < x + w + 5)).size +
    joined.filter(card => Math.min(card.x + card.w, x + w) - Math.max(card.x, x) > card.w * 0.6).length
  // A long name only fits between two lines without its symbol.
  const tagAt = [tag.w, tag.bare]
    .flatMap(w => Array.from({ length: Math.floor((width - w - 20) / 2) }, (_, at) => ({ x: 10 + at * 2, w })))
    .reduce((best, one) => (countCollisions(one) < countCollisions(best) ? one : best))

  let bottom = end
  const reserve = (isThere: boolean, height: number) => {
    const top = bottom
    bottom += isThere ? height : 0
    return top
  }
  const balancer = reserve(hasCloud, 84)
  // Visitor traffic to a kernel and on to a pod runs below the nodes.
  const visitorHeight = has(({ nodes }) => nodes?.some(({ kernel }) => kernel)) ? 140 : 84
  const visitorTop = reserve(has(({ visitor }) => visitor) && !hasCloud, visitorHeight)
  const programs = reserve(
    has(({ programs }) => programs),
    60,
  )
  const figuresTop = reserve(
    has(({ figures }) => figures),
    74,
  )
  return {
    places: {
      tag: { ...tagAt, y: apiServer.y + apiServer.h, h: tag.h },
      cloud: { x: cloudX, y: 0, w: width - cloudX - 4, h: 40 },
      balancer: { x: 112, y: balancer + 36, w: 190, h: 40 },
      visitor: hasCloud
        ? { x: 0, y: balancer + 30 }
        : { x: first.x + first.w * 0.72 - 16, y: visitorTop + visitorHeight - 36 },
      memory: { x: width - 10, y: apiServer.y + apiServer.h },
      numbers: figuresTop + 12,
      programs,
      message: apiServer.y + apiServer.h + tag.h + 6,
    },
    height: bottom,
  }
}

export function createExtrasRenderer(places: ExtrasLayout): ExtrasRenderer {
  return (frame, layout, translate, put, obstacles) => {
    obstacles.push(places.tag)
    frame.figures?.forEach((each, at, { length }) => put(drawFigure(each, (at * width) / length, places.numbers)))
    if (frame.cloud) {
      const { name, balancer } = frame.cloud
      put(
        drawCloud(
          'cloud',
          name,
          places.cloud,
          frame.messages?.some(({ from, to }) => [from, to].flat().includes('cloud')),
        ),
      )
      if (balancer) {
        const { x, y, w, h } = places.balancer
        put(drawCloud('load-balancer', balancer.name, places.balancer), { sides: true })
        put(
          createPiece(
            'address',
            { x: x + w + 8, y, w: width - x - w - 8, h },
            [createText(x + w + 10, y + h / 2 + 6.5, balancer.address, { weight: 650 })],
            paper,
          ),
        )
        obstacles.push(places.balancer)
      }
    }
    if (frame.memory) {
      const { x, y } = places.memory
      const lines = splitInTwoLines(frame.memory)
      const w = 48 + getMaxTextWidth(lines)
      const place = { x: x - w, y, w, h: 48 }
      put(drawEtcd(lines, place))
      obstacles.push(place)
    }
    if (frame.visitor) {
      const { x, y } = places.visitor
      put(drawVisitor(frame.visitor.name, x, y, !frame.cloud), { x, y, w: 32, h: 32, sides: true })
    }
    if (frame.message) put(drawStatusMessage(frame.message, layout, places.message))
    if (frame.programs) {
      put(
        drawNodeComponents(
          frame.programs.map(id => ({ id, name: translate({ key: `scene.writer.${id}` }) })),
          translate({ key: 'scene.board.each-node' }),
          places.programs,
        ),
      )
      layout.nodes.forEach((place, id) => put(drawComponentSymbols(`${id}/programs`, frame.programs!, place)))
    }
  }
}

/** Lists the components that run on every node, in one line below the nodes. */
function drawNodeComponents(all: readonly { id: Writer; name: string }[], title: string, y: number): Piece {
  let x = 0
  return createPiece(
    'kubelets',
    { x: 0, y, w: width, h: 54 },
    [
      createText(0, y + 20, title, { weight: 650 }),
      ...all.flatMap(({ id, name }) => {
        const left = x
        x += measureText(name, 18, 500) + 32
        return [
          createSymbol(getActorId(id), left, y + 30, 18, soft),
          createText(left + 21, y + 45, name, { fill: soft }),
        ]
      }),
    ],
    paper,
  )
}

function drawFigure({ id, label, value, bound }: Localized<Figure>, x: number, y: number): Piece {
  return createPiece(id, { x, y, w: width / 2 - 8, h: 54 }, [
    createText(x + 40, y + 43, String(value), { anchor: 'end', size: 48, weight: 700 }),
    createText(x + 50, y + 20, label, { fill: soft }),
    createText(x + 50, y + 43, bound, { fill: soft }),
  ])
}
