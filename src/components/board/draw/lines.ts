import type { Message } from '../../../scenes/board.ts'
import type { Line } from './drawing.ts'
import type { Hue, Shape } from './shapes.ts'
import type { Point, Route } from './ways.ts'
import { partOf } from './drawing.ts'
import { widthOf } from './letters.ts'
import { box, cross, hueOf, paper, path, round, words } from './shapes.ts'

/** Width of a line's word with its air, px. */
export function wordWidth(word: string): number {
  return word ? Math.ceil(widthOf(word)) + 14 : 0
}

const corner = 9
const head = 13

function unit([x, y]: Point, [px, py]: Point): [number, number, number] {
  const length = Math.hypot(px - x, py - y) || 1
  return [(px - x) / length, (py - y) / length, length]
}

/** A path with round corners; it ends a little before an arrow's tip. */
function pathOf(points: readonly Point[], isHead: (point: Point) => boolean): string {
  return points.map((point, at) => {
    const before = points[at - 1]
    const after = points[at + 1]
    const toward = before ?? after!
    const [ux, uy, length] = unit(point, toward)
    if (!before || !after) {
      const gap = isHead(point) ? 8 : 0
      return `${before ? 'L' : 'M'}${round(point[0] + ux * gap)} ${round(point[1] + uy * gap)}`
    }
    const [vx, vy, next] = unit(point, after)
    const r = Math.min(corner, length / 2, next / 2)
    return `L${round(point[0] + ux * r)} ${round(point[1] + uy * r)}Q${round(point[0])} `
      + `${round(point[1])} ${round(point[0] + vx * r)} ${round(point[1] + vy * r)}`
  }).join('')
}

function arrow(tip: Point, before: Point, fill: string, size: number): Shape {
  const [ux, uy] = unit(tip, before)
  const side = (turn: number) =>
    `${round(tip[0] + ux * size - turn * uy * size * 0.58)} ${round(tip[1] + uy * size + turn * ux * size * 0.58)}`
  return path(`M${round(tip[0])} ${round(tip[1])}L${side(1)}L${side(-1)}z`, { fill })
}

export interface LineLook {
  kind: Message['kind']
  hue: Hue
  word: string
  failed?: boolean
  /** An arrow at both ends. */
  both?: boolean
  /** What lies under its word. */
  ground?: string
}

/**
 * A message as a line. Each kind has a look of its own: what wakes is dotted; what is written or asked is solid;
 * what a watch delivers runs in a pipe; a visitor's way is thicker.
 */
export function line(
  id: string,
  turn: number,
  route: Route,
  { kind, hue, word, failed, both, ground = paper }: LineLook,
): Line {
  const colour = hueOf(failed ? 'failure' : hue)
  const width = kind === 'visits' ? 5 : 4
  const back = (both ? route.tails : []).flatMap((tail) => {
    const next = route.paths.find(([start]) => start === tail)?.[1]
    return next ? [[tail, next] as const] : []
  })
  const heads = [...route.heads, ...back]
  const isHead = (point: Point) => heads.some(([tip]) => tip === point)
  const shapes: Shape[] = route.paths.flatMap((points) => {
    const d = pathOf(points, isHead)
    if (kind === 'wakes')
      return [path(d, { stroke: colour, width, dash: '.1 7.5' })]
    return kind === 'delivers'
      ? [path(d, { stroke: colour, width: 7, cap: 'butt' }), path(d, { stroke: ground, width: 3, cap: 'butt' })]
      : [path(d, { stroke: colour, width, cap: 'butt' })]
  })
  shapes.push(
    ...heads.flatMap(([tip, before]) =>
      failed && kind !== 'answers'
        ? cross(round(tip[0]), round(tip[1]))
        : arrow(tip, before, colour, width > 4 || kind === 'delivers' ? head * 1.2 : head)),
  )
  let carries: Line['carries']
  if (word && route.word) {
    const { x, y, w, h } = route.word
    // A number of etcd's travels as the thing that it is.
    const isNumber = kind === 'delivers' && /^\d+$/.test(word)
    const [fill, ink] = isNumber ? [colour, hueOf(hue, 'on')] : [ground, colour]
    shapes.push(
      box(round(x), round(y), w, h, { r: isNumber ? 11 : 6, fill }),
      words(round(x + w / 2), round(y + h / 2 + 6.3), word, { anchor: 'middle', weight: 650, fill: ink }),
    )
    const whole = route.paths.filter(points => route.tails.includes(points[0]!) && isHead(points.at(-1)!))
    carries = isNumber ? { word, ways: whole.map(points => pathOf(points, () => false)), fill, ink } : undefined
  }
  return { ...partOf({ id, ...frameOf(route), shapes }, turn), grows: growthOf(route), ...(carries && { carries }) }
}

/** Whose colour a message has: a card's news and what a watch carries are the API server's. */
export function hueOfMessage(kind: Message['kind'], sender: Hue): Hue {
  return kind === 'visits' ? 'ink' : kind === 'wakes' || kind === 'delivers' ? 'kube-apiserver' : sender
}

function frameOf({ paths, word }: Route) {
  const xs = [...paths.flat().map(([x]) => x), ...(word ? [word.x, word.x + word.w] : [])]
  const ys = [...paths.flat().map(([, y]) => y), ...(word ? [word.y, word.y + word.h] : [])]
  const room = 12
  const [x, y] = [Math.floor(Math.min(...xs)) - room, Math.floor(Math.min(...ys)) - room]
  return { x, y, w: Math.ceil(Math.max(...xs)) + room - x, h: Math.ceil(Math.max(...ys)) + room - y }
}

/** A line grows along the side in which it goes further. From several senders it sets out everywhere at once. */
function growthOf({ tails, heads }: Route): Line['grows'] {
  const [x, y] = tails[0]!
  const far = (axis: 0 | 1) => Math.max(...heads.map(([tip]) => Math.abs(tip[axis] - tails[0]![axis])))
  return tails.length === 1 && far(0) > far(1) ? { x: Math.round(x) } : { y: Math.round(y) }
}
