import type { Piece } from './drawing.ts'
import type { Box } from './shapes.ts'

/** A line that is to be drawn between things that have their places. */
export interface Link {
  id: string
  from: readonly End[]
  to: readonly End[]
  /** Width of its word, px; 0 without one. */
  word: number
  /** Its look says the same as its word, which may be left out where there is no room for it. */
  mayBeMute?: boolean
  /** Arrows on a short line: with two, there is less room between them for its word. */
  heads?: 2
}

/** Something that a line can begin or end at. */
export interface End extends Box {
  /** Lines may also come from its left and right side, at half its height. */
  sides?: boolean
  /** What lies around it has so much of an edge above and below, px, on which no line should run. */
  air?: number
  /** Lines up and down keep to so much of its width, px: the rest is something else. */
  foot?: number
  /** How far into the box a line runs, px: a node is open at its top. */
  depth?: number
  /** What it sends itself goes on from one of its walls, so that it doesn't seem to come from what lies in it. */
  hasWalls?: boolean
}

/** Adds a piece to the picture, and says what lines that begin or end there must know. */
export type Put = (piece: Piece, end?: Partial<End>) => void

/** A way that a line could take: its straight pieces, each from where it comes, and where its word lies. */
export interface Route {
  /** From one end over a common trunk to another; further ends join the trunk. */
  paths: readonly (readonly Point[])[]
  /** Where it leaves those who send. */
  tails: readonly Point[]
  /** Points at which an arrow stands, with the point before it. */
  heads: readonly (readonly [Point, Point])[]
  word?: Box
  cost: number
  /** The boxes that its straight pieces take, with some air. */
  room: readonly Box[]
  /** Lines that leave the same side of the same thing may run together before they part. */
  hub?: Point
}

export type Point = readonly [x: number, y: number]

/** How far from a corner of its box a line may stand, px. */
const inset = 15
const wordHeight = 22
/** Shares of a box's width at which a line may leave it, the middle first. */
const shares = [0.5, 0.32, 0.68, 0.14, 0.86]
/** With less of a line beside its word, px, what is seen of it looks like a hook: the word stays near the middle. */
const shortest = 14
/** Up and down a line longer than this, px, its word may lie well above or below the middle. */
const long = 180
/** Heights of a trunk beside the middle of its lane, px. */
const offsets = [0, -11, 11, -16, 16]
/** A picture narrower than this, px, has its cards in several rows. */
const narrow = 600

/**
 * All ways that a line could take, each with what it costs:
 * its length and bends, and whatever it or its word runs over.
 */
export function routesOf(link: Link, obstacles: readonly Box[], limits: Box): Route[] {
  const { from, to, word } = link
  const ends = [...from, ...to]
  const others = obstacles.filter(box => !ends.some(end => end.x === box.x && end.y === box.y && end.w === box.w))
  const gaps = limits.w < narrow ? throughGaps(from, to, others, limits) : []
  return [...overTrunk(from, to), ...straight(from, to), ...sideways(from, to), ...under(from, to), ...gaps].flatMap(
    (shape) => {
      const cost = shape.paths.reduce((sum, path) => sum + lengthOf(path) * 0.06 + (path.length - 2) * 12, 0)
        + shape.cost
        + hits(shape.paths, others, limits.w < narrow ? 3.5 : 5)
      const room = boxesOf(shape.paths, 5)
      if (!word)
        return [{ ...shape, room, cost }]
      const pieces = boxesOf(shape.paths, 2)
      const mute = link.mayBeMute ? [{ ...shape, room, cost: cost + 200 }] : []
      return [...mute, ...wordPlaces(shape.paths, word, link.heads ? 34 : 16).map(({ box, cost: own }) => {
        const covered = others.filter(other => touch(box, other, 3)).length * 400
        // Where rows are close, it could also lie on the card that its line leaves.
        const onEnd = limits.w < narrow ? ends.filter(end => !end.depth && touch(box, end, -3)).length * 100 : 0
        // It covers the piece on which it lies, and should cover no junction.
        const joints = Math.max(0, pieces.filter(piece => touch(box, piece, 2)).length - 1) * 120
        const outside = box.x < limits.x || box.x + box.w > limits.x + limits.w ? 400 : 0
        return { ...shape, room, word: box, cost: cost + own + covered + onEnd + joints + outside }
      })]
    },
  )
}

type Bare = Omit<Route, 'word' | 'room'>

/** Past a row that stands between: level above it, down through a gap of it, and level below. */
function throughGaps(from: readonly End[], to: readonly End[], obstacles: readonly Box[], limits: Box): Bare[] {
  const isDown = Math.max(...from.map(bottomOf)) <= Math.min(...to.map(end => end.y)) + 1
  const [above, below] = isDown ? [from, to] : [to, from]
  const [top, bottom] = [Math.max(...above.map(bottomOf)), Math.min(...below.map(topOf))]
  const row = obstacles.filter(({ y, h }) => y >= top && y + h <= bottom).sort((a, b) => a.x - b.x)
  if (!row.length)
    return []
  const [rowTop, rowBottom] = [Math.min(...row.map(({ y }) => y)), Math.max(...row.map(({ y, h }) => y + h))]
  const edges = [{ x: limits.x, w: 0 }, ...row, { x: limits.x + limits.w, w: 0 }]
  // Two lines have room side by side where a gap is wide enough.
  const middles = edges.slice(1).flatMap(({ x }, at) => {
    const [from, to] = [Math.max(...edges.slice(0, at + 1).map(({ x, w }) => x + w)), x]
    return to - from < 8 ? [] : to - from < 13 ? [(from + to) / 2] : [0, -4, 4].map(beside => (from + to) / 2 + beside)
  })
  const [upper, lower] = [(top + rowTop) / 2, (rowBottom + bottom) / 2]
  // Between two rows of cards, two lines have room above each other.
  return [0, -6, 6].flatMap((offset, step) => middles.flatMap((x, nth) => shares.flatMap((share, worth) => {
    const heights = [upper, lower + offset] as const
    const starts = from.map(end => begin(end, share, isDown ? 'bottom' : 'top'))
    const ends = to.map(end => leave(end, 0.5, isDown ? 'top' : 'bottom'))
    const [near, far] = isDown ? heights : [heights[1], heights[0]]
    const [start, end] = [starts[0]!, ends[0]!]
    const long: Point[] = [start, [start[0], near], [x, near], [x, far], [end[0], far], end]
    return [{
      paths: [
        long,
        ...starts.slice(1).map((point): Point[] => [point, [point[0], near], [start[0], near]]),
        ...ends.slice(1).map((point): Point[] => [[x, far], [point[0], far], point]),
      ],
      tails: starts,
      heads: ends.map(point => [point, [point[0], far]] as const),
      cost: nth * 0.1 + worth * 1.5 + Math.ceil(step / 2) * 3,
    }]
  })))
}

/** Vertical from each end to a common height, and along it. */
function overTrunk(from: readonly End[], to: readonly End[]): Bare[] {
  const isDown = Math.max(...from.map(bottomOf)) <= Math.min(...to.map(end => end.y)) + 1
  const [above, below] = isDown ? [from, to] : [to, from]
  const top = Math.max(...above.map(end => bottomOf(end) + (end.air ?? 0)))
  const bottom = Math.min(...below.map(({ y, air = 0 }) => y - air))
  if (bottom - top < 24)
    return []
  const heights = offsets.map(offset => (top + bottom) / 2 + offset)
  // Of several ends, the outer ones may leave their boxes towards each other.
  const mirrors = from.length > 1 || to.length > 1 ? [false, true] : [false]
  return heights.flatMap((height, nth) => mirrors.flatMap(mirror => shares.flatMap(a => shares.flatMap((b) => {
    const shareOf = (share: number, at: number, ends: readonly End[]) =>
      mirror && at && at === ends.length - 1 ? 1 - share : share
    const points = [
      ...from.map((end, at) => begin(end, shareOf(a, at, from), isDown ? 'bottom' : 'top')),
      ...to.map((end, at) => leave(end, shareOf(b, at, to), isDown ? 'top' : 'bottom')),
    ]
    const order = points
      .map((point, at) => ({ point, isTarget: at >= from.length }))
      .sort((one, other) => one.point[0] - other.point[0])
    const [first, last] = [order[0]!, order.at(-1)!]
    if (last.point[0] - first.point[0] < 20)
      return []
    const trunk: Point[] = [first.point, [first.point[0], height], [last.point[0], height], last.point]
    const paths = [
      first.isTarget && !last.isTarget ? trunk.reverse() : trunk,
      ...order
        .slice(1, -1)
        .map(({ point, isTarget }): Point[] => (isTarget ? [[point[0], height], point] : [point, [point[0], height]])),
    ]
    return [{
      paths,
      tails: order.filter(({ isTarget }) => !isTarget).map(({ point }) => point),
      heads: order.filter(({ isTarget }) => isTarget).map(({ point }) => [point, [point[0], height]] as const),
      cost: Math.ceil(nth / 2) * 18 + shares.indexOf(a) * 1.5 + shares.indexOf(b) * 1.5 + Number(mirror) * 2,
    }]
  }))))
}

/** One straight line, where the two stand above or beside each other. */
function straight([a, ...more]: readonly End[], [b, ...others]: readonly End[]): Bare[] {
  if (!a || !b || more.length || others.length)
    return []
  const across = between(a.x + inset, a.x + footOf(a) - inset, b.x + inset, b.x + footOf(b) - inset)
  const down = between(a.y + 8, a.y + a.h - 8, b.y + 8, b.y + b.h - 8)
  const isBelow = b.y >= a.y + a.h
  const isRight = b.x >= a.x + a.w
  const vertical = isBelow || a.y >= b.y + b.h
    ? across.map((x): [Point, Point] => [
        [x, isBelow ? bottomOf(a) : Math.min(topOf(a), a.y + 5)],
        [x, isBelow ? topOf(b) : bottomOf(b)],
      ])
    : []
  const level = isRight || a.x >= b.x + b.w
    ? down.map((y): [Point, Point] => [
        [isRight ? a.x + a.w : a.x, y],
        [isRight ? b.x : b.x + b.w, y],
      ])
    : []
  return [...vertical, ...level].map(([start, end], at) => ({
    paths: [[start, end]],
    tails: [start],
    heads: [[end, start]],
    cost: at * 0.5,
  }))
}

/** Out of one end's side, then up or down into the others; the trunk runs at half the height of that end. */
function sideways(from: readonly End[], to: readonly End[]): Bare[] {
  const isOut = from.length === 1 && from[0]!.sides
  const hub = isOut ? from[0]! : to.length === 1 && to[0]!.sides ? to[0]! : undefined
  if (!hub)
    return []
  const others = isOut ? to : from
  // A tall thing has room for several lines at its side.
  const heights = (hub.h > 70 ? [0.5, 0.75, 0.3] : [0.5]).map(share => hub.y + hub.h * share)
  return heights.flatMap((height, level) => shares.flatMap((share, nth) => [0, 1].flatMap((side) => {
    const start: Point = [side ? hub.x + hub.w : hub.x, height]
    const ends = others
      .map(end => leave(end, share, end.y > height ? 'top' : 'bottom'))
      .sort((a, b) => (side ? b[0] - a[0] : a[0] - b[0]))
    if (ends.some(([x]) => side ? x < start[0] + 20 : x > start[0] - 20))
      return []
    const [far, ...near] = ends as [Point, ...Point[]]
    const long: Point[] = [start, [far[0], height], far]
    const stubs = near.map((end): Point[] => [[end[0], height], end])
    return [{
      paths: isOut ? [long, ...stubs] : [[...long].reverse(), ...stubs.map(stub => [...stub].reverse())],
      tails: isOut ? [start] : ends,
      heads: isOut
        ? ends.map((end): [Point, Point] => [end, [end[0], height]])
        : [[start, [far[0], height]] as [Point, Point]],
      cost: 12 + nth * 1.5 + level * 3,
      ...(isOut && !stubs.length && { hub: start }),
    }]
  })))
}

/** Down, along below both, and up again: between two that stand on the same ground. */
function under([a, ...more]: readonly End[], [b, ...others]: readonly End[]): Bare[] {
  if (!a || !b || more.length || others.length || Math.abs(a.y + a.h - b.y - b.h) > 60)
    return []
  const height = Math.max(bottomOf(a), bottomOf(b)) + 46
  // From the corner it leaves room for a line that comes in.
  // To a near one, the word needs a few px more between both ends.
  return [0.5, 0.32, 0.68, 0.94, 0.14, 0.86, 0.8].flatMap((one, nth) => {
    const [start, end] = [leave(a, one, 'bottom'), leave(b, 0.5, 'bottom')]
    const turn: Point = [end[0], height]
    return Math.abs(start[0] - end[0]) < 40
      ? []
      : [
          {
            paths: [[start, [start[0], height], turn, end]],
            tails: [start],
            heads: [[end, turn] as const],
            cost: 30 + nth * 1.5,
          },
        ]
  })
}

/** As `leave`, but from a node's wall. */
function begin(end: End, share: number, side: 'top' | 'bottom'): Point {
  return end.hasWalls && side === 'top' ? [share < 0.5 ? end.x - 2 : end.x + end.w + 2, end.y] : leave(end, share, side)
}

function leave(end: End, share: number, side: 'top' | 'bottom'): Point {
  const w = footOf(end)
  const x = end.x + Math.min(Math.max(w * share, inset), w - inset)
  return [x, side === 'top' ? topOf(end) : bottomOf(end)]
}

function footOf({ w, foot = w }: End): number {
  return foot
}

function topOf(end: End): number {
  return end.y + (end.depth ?? 0)
}

function bottomOf(end: End): number {
  return end.y + end.h
}

/** The middle of what two stretches share, and places left and right of it. */
function between(a: number, b: number, c: number, d: number): number[] {
  const [low, high] = [Math.max(a, c), Math.min(b, d)]
  return high < low ? [] : [0.5, 0.25, 0.75, 0, 1].map(share => low + (high - low) * share)
}

/** Where a word can lie on its line: with some of the line to be seen on both sides of it, `least` px together. */
function wordPlaces(paths: Bare['paths'], width: number, least: number): { box: Box, cost: number }[] {
  const places = paths.flatMap((path, nth) => path.slice(1).flatMap((end, at) => {
    const start = path[at]!
    const isLevel = start[1] === end[1]
    const length = Math.abs(isLevel ? end[0] - start[0] : end[1] - start[1])
    const room = length - (isLevel ? width : wordHeight)
    // Where a piece is too short to carry its word, or others are near, the word stands beside it.
    const beside = isLevel || length <= 20
      ? []
      : [-1, 1].map(side => ({
          box: {
            x: start[0] + side * (width / 2 + 4) - width / 2,
            y: (start[1] + end[1]) / 2 - wordHeight / 2,
            w: width,
            h: wordHeight,
          },
          cost: (room < least ? 24 : 60) + nth * 4,
        }))
    const aside = isLevel && length * 0.3 - width / 2 < shortest ? 0.04 : 0.2
    const on = (room < least ? [] : [0.5, 0.5 - aside, 0.5 + aside]).map((share, step) => {
      const x = start[0] + (end[0] - start[0]) * (isLevel ? share : 0.5)
      const y = start[1] + (end[1] - start[1]) * (isLevel ? 0.5 : 0.5 + (share - 0.5) / (length > long ? 1.5 : 4))
      return {
        box: { x: x - width / 2, y: y - wordHeight / 2, w: width, h: wordHeight },
        cost: step * 3 + nth * 4 + (isLevel ? 0 : 2 + Math.max(0, width - 90) / 2) + (room < 24 ? 6 : 0),
      }
    })
    return [...on, ...beside]
  }))
  const [first = [0, 0] as Point, second = first] = paths[0] ?? []
  return places.length
    ? places
    : [
        {
          box: {
            x: (first[0] + second[0]) / 2 - width / 2,
            y: (first[1] + second[1]) / 2 - wordHeight / 2,
            w: width,
            h: wordHeight,
          },
          cost: 300,
        },
      ]
}

function lengthOf(path: readonly Point[]): number {
  return path.slice(1).reduce((sum, [x, y], at) => sum + Math.abs(x - path[at]![0]) + Math.abs(y - path[at]![1]), 0)
}

/** The box of a straight piece, `room` px wider on each side. */
function boxesOf(paths: Bare['paths'], room: number): Box[] {
  return paths.flatMap(path => path.slice(1).map(([x, y], at) => {
    const [px, py] = path[at]!
    return {
      x: Math.min(x, px) - room,
      y: Math.min(y, py) - room,
      w: Math.abs(x - px) + 2 * room,
      h: Math.abs(y - py) + 2 * room,
    }
  }))
}

/** `room`: px beside the middle of a line that must be free. */
function hits(paths: Bare['paths'], obstacles: readonly Box[], room: number): number {
  return boxesOf(paths, room).reduce(
    (sum, piece) => sum + obstacles.filter(box => touch(piece, box, 0)).length * 500,
    0,
  )
}

export function touch(a: Box, b: Box, room: number): boolean {
  return a.x < b.x + b.w + room && b.x < a.x + a.w + room && a.y < b.y + b.h + room && b.y < a.y + a.h + room
}
