import type { Clock, Figure } from '../../../../scenes/board.ts'
import type { Writer } from '../../../../scenes/writers.ts'
import type { Frame, Piece } from '../drawing.ts'
import type { Extras } from '../extras.ts'
import type { Said } from '../said.ts'
import type { Box } from '../shapes.ts'
import { asksWidth } from '../cards.ts'
import { piece } from '../drawing.ts'
import { cloud, durationOf, memory, signsIn, visitor } from '../extras.ts'
import { widthOf } from '../letters.ts'
import { message } from '../message.ts'
import { besideCompared, points } from '../points.ts'
import { actorOf, box, faint, ink, paper, path, soft, symbol, twoLines, words } from '../shapes.ts'
import { widest, width } from './uprightParts.ts'

/** Where stands what some scenes bring along. */
export interface Places {
  /** The board's name. */
  tag: Box
  cloud: Box
  balancer: Box
  visitor: { x: number, y: number }
  /** Its right upper corner. */
  memory: { x: number, y: number }
  /** Tops, below the nodes. */
  points: number
  numbers: number
  programs: number
  message: number
}

interface Around {
  board: Box
  tag: Pick<Box, 'w' | 'h'> & { bare: number }
  cards: ReadonlyMap<string, Box>
  nodes: ReadonlyMap<string, Box>
  hanging: ReadonlyMap<string, number>
  end: number
  signs: ReadonlyMap<Writer, { place: Box }>
}

const pointsHeight = 236

/** Gives a scene's extras their places, most of them below its nodes, and says how high the picture gets. */
export function placesBelow(
  frames: readonly Frame[],
  { board, tag, cards, nodes, hanging, end, signs }: Around,
): { places: Places, height: number } {
  const has = (isIn: (frame: Frame) => unknown) => frames.some(frame => Boolean(isIn(frame)))
  const hasCloud = has(({ cloud }) => cloud)
  const first = [...nodes.values()][0] ?? { x: 0, w: 142 }
  const outside = signs.get('cloud-controller-manager')?.place ?? { x: width / 2, w: width / 2 }
  const cloudX = Math.min(outside.x, width / 2)
  // With points, only some nodes are left.
  const judged = frames
    .filter(({ points }) => points)
    .flatMap(({ nodes: left = [] }) => left.map(({ id }) => nodes.get(id)!))
  const pointsTop = Math.max(0, ...judged.map(({ y, h }) => y + h + 62))
  // The tag stands where fewest lines come down from the cards.
  const middleOf = ({ x, w }: Box) => x + w / 2
  const stems = [
    ...frames.flatMap(({ message }) => message?.cards ?? []).map(id => middleOf(cards.get(id)!)),
    ...frames.flatMap(({ messages = [] }) => messages.flatMap(({ from, to }) => [from, to].flat())).flatMap((id) => {
      const node = nodes.get(id.split('/')[0]!)
      return node ? [middleOf(node)] : hanging.has(id) ? [hanging.get(id)!] : []
    }),
  ]
  // A line to or from a node may touch its card anywhere below it, as long as the tag doesn't take most of that.
  const joined = frames.flatMap(({ messages = [], cards: shown = [] }) => shown.flatMap(({ id, asks }) => {
    const { x, w } = cards.get(id)!
    const isJoined = messages
      .map(({ from, to }) => [from, to].flat())
      .some(ends => ends.includes(id) && ends.some(end => nodes.has(end.split('/')[0]!)))
    return isJoined ? [{ x, w: asks ? w - asksWidth : w }] : []
  }))
  const touched = ({ x, w }: Pick<Box, 'x' | 'w'>) =>
    new Set(stems.filter(stem => stem > x - 5 && stem < x + w + 5)).size
      + joined.filter(card => Math.min(card.x + card.w, x + w) - Math.max(card.x, x) > card.w * 0.6).length
  // A long name fits between two lines only without its symbol.
  const tagAt = [tag.w, tag.bare]
    .flatMap(w => Array.from({ length: Math.floor((width - w - 20) / 2) }, (_, at) => ({ x: 10 + at * 2, w })))
    .reduce((best, one) => (touched(one) < touched(best) ? one : best))

  let bottom = Math.max(end, pointsTop && pointsTop + pointsHeight + 2)
  const take = (isThere: boolean, height: number) => {
    const top = bottom
    bottom += isThere ? height : 0
    return top
  }
  const balancer = take(hasCloud, 100)
  // The ways of visitors to a kernel and on to a pod run below the nodes.
  const visitorHeight = has(({ nodes }) => nodes?.some(({ kernel }) => kernel)) ? 156 : 84
  const visitorTop = take(has(({ visitor }) => visitor) && !hasCloud, visitorHeight)
  const programs = take(has(({ programs }) => programs), 60)
  const numbers = take(has(({ clock }) => clock), 104) + 12
  if (!has(({ clock }) => clock))
    take(has(({ figures }) => figures), 74)
  return {
    places: {
      tag: { ...tagAt, y: board.y + board.h, h: tag.h },
      cloud: { x: cloudX, y: 0, w: width - cloudX - 4, h: 40 },
      balancer: { x: 112, y: balancer + 54, w: 190, h: 40 },
      visitor: hasCloud
        ? { x: 0, y: balancer + 48 }
        : { x: first.x + first.w * 0.72 - 16, y: visitorTop + visitorHeight - 36 },
      memory: { x: width - 10, y: board.y + board.h },
      points: pointsTop,
      numbers,
      programs,
      message: board.y + board.h + tag.h + 6,
    },
    height: bottom,
  }
}

/** Draws them there. */
export function extrasIn(places: Places): Extras {
  return (frame, plan, translate, put, obstacles) => {
    obstacles.push(places.tag)
    if (frame.clock)
      put(clock(frame.clock, places.numbers))
    frame.figures?.forEach((each, at, { length }) => put(figure(each, at * width / length, places.numbers)))
    if (frame.cloud) {
      const { name, balancer } = frame.cloud
      put(
        cloud(
          'cloud',
          name,
          places.cloud,
          frame.messages?.some(({ from, to }) => [from, to].flat().includes('cloud')),
        ),
      )
      if (balancer) {
        const { x, y, w, h } = places.balancer
        put(cloud('load-balancer', balancer.name, places.balancer), { sides: true })
        put(
          piece(
            'address',
            { x: x + w + 8, y, w: width - x - w - 8, h },
            [words(x + w + 10, y + h / 2 + 6.5, balancer.address, { weight: 650 })],
            paper,
          ),
        )
        obstacles.push(places.balancer)
      }
    }
    if (frame.memory) {
      const { x, y } = places.memory
      const lines = twoLines(frame.memory)
      const w = 48 + widest(lines)
      const place = { x: x - w, y, w, h: 48 }
      put(memory(lines, place))
      obstacles.push(place)
    }
    if (frame.visitor) {
      const { x, y } = places.visitor
      put(visitor(frame.visitor.name, x, y, !frame.cloud), { x, y, w: 32, h: 32, sides: true })
    }
    if (frame.points) {
      put(points(frame.points, translate, { x: 40, y: places.points, w: width - 80, h: pointsHeight }))
      besideCompared(frame, plan, translate).forEach(one => put(one))
    }
    if (frame.message)
      put(message(frame.message, plan, places.message))
    if (frame.programs) {
      put(
        programs(
          frame.programs.map(id => ({ id, name: translate({ key: `scene.writer.${id}` }) })),
          translate({ key: 'scene.board.each-node' }),
          places.programs,
        ),
      )
      plan.nodes.forEach((place, id) => put(signsIn(`${id}/programs`, frame.programs!, place)))
    }
  }
}

/** What runs on every node, in one line below them. */
function programs(all: readonly { id: Writer, name: string }[], title: string, y: number): Piece {
  let x = 0
  return piece('kubelets', { x: 0, y, w: width, h: 54 }, [
    words(0, y + 20, title, { weight: 650 }),
    ...all.flatMap(({ id, name }) => {
      const left = x
      x += widthOf(name, 18, 500) + 32
      return [symbol(actorOf(id), left, y + 30, 18, soft), words(left + 21, y + 45, name, { fill: soft })]
    }),
  ], paper)
}

/** Time that has passed, over a bar to scale. */
function clock({ label, seconds, marks, note }: Said<Clock>, y: number): Piece {
  const [left, length] = [6, width - 12]
  const at = (mark: number) => Math.round(left + mark / Math.max(...marks) * length)
  return piece('clock', { x: 0, y, w: width, h: 92 }, [
    words(left, y + (note ? 18 : 32), label, { fill: soft }),
    ...(note ? [words(left, y + 40, note, { weight: 650 })] : []),
    words(width - left, y + 36, durationOf(seconds), { anchor: 'end', size: 38, weight: 700 }),
    box(left, y + 50, length, 10, { r: 5, fill: faint }),
    box(left, y + 50, Math.max(10, Math.min(length, at(seconds) - left)), 10, { r: 5, fill: ink }),
    ...marks.flatMap(mark => [
      path(`M${at(mark)} ${y + 46}v18`, { stroke: ink, width: 2.5, cap: 'butt' }),
      words(at(mark), y + 84, durationOf(mark), {
        anchor: at(mark) > width - 40 ? 'end' : 'middle',
        fill: mark === seconds ? ink : soft,
        weight: mark === seconds ? 700 : 500,
      }),
    ]),
  ])
}

function figure({ id, label, value, bound }: Said<Figure>, x: number, y: number): Piece {
  return piece(id, { x, y, w: width / 2 - 8, h: 54 }, [
    words(x + 40, y + 43, String(value), { anchor: 'end', size: 48, weight: 700 }),
    words(x + 50, y + 20, label, { fill: soft }),
    words(x + 50, y + 43, bound, { fill: soft }),
  ])
}
