import type { Translate } from '../../../locales/translate.ts'
import type { Clock, Figure } from '../../../scenes/board.ts'
import type { Writer } from '../../../scenes/writers.ts'
import type { Frame, Piece } from './drawing.ts'
import type { Plan } from './plan.ts'
import type { Said } from './said.ts'
import type { Box } from './shapes.ts'
import type { Put } from './ways.ts'
import { piece } from './drawing.ts'
import { widthOf } from './letters.ts'
import { message } from './message.ts'
import { kernelHeights } from './nodes.ts'
import { besideCompared, points } from './points.ts'
import { actorOf, box, edge, faint, hueOf, ink, paper, path, soft, symbol, twoLines, words } from './shapes.ts'
import { sign } from './signs.ts'
import { picture } from './size.ts'

const floor = 336

/** What some scenes bring along: a clock, large numbers, who comes from outside, the words of a refusal. */
export type Extras = (frame: Frame, plan: Plan, translate: Translate, put: Put, obstacles: Box[]) => void

/** As slides show them. */
export const extrasOf: Extras = (frame, plan, translate, put, obstacles) => {
  const left = Math.min(...[...plan.nodes.values()].map(({ x }) => x))
  if (frame.clock)
    put(clock(frame.clock))
  frame.figures?.forEach((each, at) => put(figure(each, at * 100)))
  if (frame.cloud && plan.cloud) {
    const { name, balancer } = frame.cloud
    const acts = frame.messages?.some(({ from, to }) => [from, to].flat().includes('cloud'))
    put(cloud('cloud', name, plan.cloud, acts), { sides: true })
    obstacles.push(plan.cloud)
    if (balancer) {
      const place = { ...plan.cloud, y: plan.stage.node.floor - kernelHeights.wide / 2 - plan.cloud.h / 2 }
      put(cloud('load-balancer', balancer.name, place), { sides: true })
      put(
        piece(
          'address',
          { ...place, y: place.y - 26, h: 24 },
          [words(place.x + place.w / 2, place.y - 9, balancer.address, { anchor: 'middle', weight: 650 })],
          paper,
        ),
      )
    }
  }
  if (frame.memory) {
    const place = memoryPlace(frame.memory, plan.board)
    put(memory([frame.memory], place))
    obstacles.push(place)
  }
  if (frame.visitor) {
    // Beside the load balancer if there is one, else below the first node; where that has no room, before it.
    const { floor, pitch } = plan.stage.node
    const [x, y] = frame.cloud
      ? [0, floor - kernelHeights.wide / 2 - 16]
      : pitch
        ? [left - 78, plan.board.y + plan.board.h + 12]
        : [0, floor + 28]
    put(visitor(frame.visitor.name, x, y), { x, y, w: 32, h: 32, sides: true })
  }
  if (frame.points) {
    put(points(frame.points, translate, { x: 492, y: 112, w: 376, h: 236 }))
    besideCompared(frame, plan, translate).forEach(one => put(one))
  }
  if (frame.message)
    put(message(frame.message, plan))
  if (
    plan.stage.node.pitch === 124
    && !frame.clock
    && !frame.figures
    && frame.nodes?.length
    && left > 170
    && left < picture.width
  ) {
    const isLit = frame.messages?.some(({ from, to }) => [from, to].flat().some(id => plan.nodes.has(id))) ?? false
    if (frame.programs) {
      put(programs(frame.programs, left - 18, isLit, translate))
      plan.nodes.forEach((place, id) => put(signsIn(`${id}/programs`, frame.programs!, place)))
    }
    else if (plan.namesAll || frame.index === plan.kubeletsFrom) {
      const lines = twoLines(translate({ key: 'scene.board.kubelets' }))
      put({
        ...sign(
          'kubelet',
          lines,
          { x: left - 166, y: 271, w: 150, h: 44 },
          { state: isLit ? 'lit' : 'pale', named: true },
        ),
        id: 'kubelets',
      })
    }
  }
}

/** The names of what runs on every node, at the left of the nodes; a kubelet's is lit where one acts. */
function programs(all: readonly Writer[], right: number, isLit: boolean, translate: Translate): Piece {
  const names = all.map(id => translate({ key: `scene.writer.${id}` }))
  const title = translate({ key: 'scene.board.each-node' })
  const w = Math.ceil(Math.max(widthOf(title), ...names.map(name => widthOf(name) + 25)))
  const [x, y, step] = [right - w, 252, 25]
  return piece('kubelets', { x, y, w, h: step * (all.length + 1) }, [
    words(x, y + 16, title, { weight: 650 }),
    ...all.flatMap((id, at) => {
      const look = isLit && id === 'kubelet' ? { fill: hueOf(id), weight: 650 } : { fill: soft }
      const base = y + 16 + (at + 1) * step
      return [symbol(actorOf(id), x, base - 15, 18, look.fill), words(x + 25, base, names[at]!, look)]
    }),
  ], paper)
}

/** The signs of a node's programs beside its pod; the kubelet's stands at the node's name. */
export function signsIn(id: string, all: readonly Writer[], { x, y, w, h }: Box): Piece {
  const shown = all.filter(program => program !== 'kubelet')
  return piece(
    id,
    { x, y: y + h - 26, w, h: 24 },
    shown.map((program, at) => symbol(actorOf(program), at ? x + w - 22 : x + 5, y + h - 24, 17, soft)),
  )
}

/** The cloud's own interface, and what it made: round, as neither is a part of Kubernetes. */
export function cloud(id: string, name: string, place: Box, acts = false): Piece {
  const { x, y, w, h } = place
  const hue = hueOf('cloud-controller-manager')
  const left = x + (w - widthOf(name) - 32) / 2
  return piece(id, place, [
    box(x, y, w, h, { r: h / 2, fill: paper, stroke: acts ? hue : edge, width: acts ? 3 : 1.5 }),
    symbol('cloud-provider', left, y + h / 2 - 12, 24, acts ? hue : soft),
    words(left + 32, y + h / 2 + 6.5, name, { weight: 650, fill: acts ? hue : ink }),
  ], paper)
}

export function memoryPlace(text: string, board: Box): Box {
  return { x: 0, y: board.y + board.h, w: 48 + widthOf(text), h: 34 }
}

/** etcd under the board, as on the cover. */
export function memory(lines: readonly string[], place: Box): Piece {
  const { x, y, w, h } = place
  const hue = hueOf('etcd')
  const on = hueOf('etcd', 'on')
  return piece('etcd', place, [
    path(`M${x} ${y + 4}h${w}v${h - 12}a8 8 0 0 1 -8 8h${16 - w}a8 8 0 0 1 -8 -8z`, { fill: hue }),
    symbol('etcd', x + 10, y + 10, 18, on),
    ...lines.map((line, at) =>
      words(x + 34, y + (lines.length > 1 ? 19 : 25) + at * 20, line, { fill: on, weight: 650 })),
  ])
}

/** `isBeside`: the name stands beside the person, not below. */
export function visitor(name: string, x: number, y: number, isBeside = false): Piece {
  const place = isBeside ? { x, y, w: 38 + widthOf(name), h: 32 } : { x, y, w: 80, h: 52 }
  return piece(
    'visitor',
    place,
    [symbol('user', x, y, 32, ink), words(isBeside ? x + 38 : x, isBeside ? y + 22 : y + 50, name, { weight: 650 })],
    paper,
  )
}

/** A duration as it is said: `40 s`, `5 min 50 s`. The units are the same in all languages. */
/** `5 min 50 s`. */
export function durationOf(seconds: number): string {
  const [minutes, rest] = [Math.floor(seconds / 60), seconds % 60]
  return [minutes && `${minutes} min`, (rest || !minutes) && `${rest} s`].filter(Boolean).join(' ')
}

function clock({ label, seconds, marks, note }: Said<Clock>): Piece {
  const width = 300
  const scale = width / Math.max(...marks)
  let x = -3
  const time = durationOf(seconds).split(' ').map((part) => {
    const isNumber = /\d/.test(part)
    const shape = words(x, floor - 19, part, { size: isNumber ? 56 : 24, weight: isNumber ? 700 : 600 })
    x += widthOf(part, isNumber ? 54 : 24, 700) + (isNumber ? 6 : 10)
    return shape
  })
  return piece('clock', { x: 0, y: floor - 92, w: width, h: 122 }, [
    words(0, floor - 76, label, { fill: soft }),
    time,
    box(0, floor - 6, width, 10, { r: 5, fill: faint }),
    box(0, floor - 6, Math.max(10, Math.min(width, seconds * scale)), 10, { r: 5, fill: ink }),
    ...(note ? [words(x + 8, floor - 19, note, { weight: 650 })] : []),
    ...marks.flatMap((mark) => {
      const at = mark * scale
      const isNow = mark === seconds
      return [
        path(`M${Math.round(at)} ${floor - 10}v18`, { stroke: ink, width: 2.5, cap: 'butt' }),
        words(Math.round(at), floor + 27, durationOf(mark), {
          anchor: at > width - 40 ? 'end' : 'middle',
          fill: isNow ? ink : soft,
          weight: isNow ? 700 : 500,
        }),
      ]
    }),
  ])
}

function figure({ id, label, value, bound }: Said<Figure>, x: number): Piece {
  return piece(id, { x, y: floor - 92, w: 96, h: 110 }, [
    words(x, floor - 76, label, { fill: soft }),
    words(x - 3, floor - 19, String(value), { size: 56, weight: 700 }),
    words(x, floor + 12, bound, { fill: soft }),
  ])
}
