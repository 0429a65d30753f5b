import type { Point } from '#base/geometry'
import type { Piece } from './drawing-pieces.ts'
import type { Box } from './shapes.ts'

/** A line to route between placed elements. */
export interface RouteRequest {
  id: string
  from: readonly Endpoint[]
  to: readonly Endpoint[]
  /** In px, or 0 without a label. */
  word: number
  /** The line's style already conveys the label, so it may be dropped if room is short. */
  mayBeMute?: boolean
  /** Two arrowheads leave less room for the label on a short line. */
  heads?: 2
}

/** A box where a line can start or end. */
export interface Endpoint extends Box {
  /** Lines may also attach to its left and right sides. */
  sides?: boolean
  /** Distance above and below it that trunks must avoid, in px. */
  air?: number
  /** How far a line extends into the box, in px. Nodes are open at the top. */
  depth?: number
  /** Outgoing lines start at a wall, so that they don't seem to come from its contents. */
  hasWalls?: boolean
}

/** Adds a piece to the view and registers it as an endpoint. */
export type AddPiece = (piece: Piece, end?: Partial<Endpoint>) => void

/** A candidate route: its paths and its label's position. */
export interface Route {
  /** The first path runs between two ends along a trunk. The others join it. */
  paths: readonly (readonly Point[])[]
  /** Start points at the senders. */
  tails: readonly Point[]
  /** Each arrow's tip and the point before it. */
  heads: readonly (readonly [Point, Point])[]
  word?: Box
  cost: number
  /** Padded bounding boxes of its segments. */
  room: readonly Box[]
  /** Lines that start at the same point may share their first segment. */
  hub?: Point
}

/** Minimum distance from a box's corner to a line, in px. */
const inset = 15
const LABEL_HEIGHT = 22
/** Where a line may attach, as fractions of the box's width, centre first. */
const PORT_FRACTIONS = [0.5, 0.32, 0.68, 0.14, 0.86]
/** A shorter stub beside a label looks like a hook, so the label stays near the middle. In px. */
const MIN_VISIBLE_LENGTH = 14
/** On a vertical line longer than this, in px, the label may sit further from the middle. */
const long = 180
/** Trunk offsets from the middle of its lane, in px. */
const offsets = [0, -11, 11, -16, 16]
/** A view narrower than this, in px, has several rows of cards. */
const NARROW_WIDTH = 600

/** Lists a line's candidate routes, with costs for length, bends and overlaps. */
export function listCandidateRoutes(link: RouteRequest, obstacles: readonly Box[], limits: Box): Route[] {
  const { from, to, word } = link
  const ends = [...from, ...to]
  const others = obstacles.filter(box => !ends.some(end => end.x === box.x && end.y === box.y && end.w === box.w))
  const gaps = limits.w < NARROW_WIDTH ? routeThroughGaps(from, to, others, limits) : []
  return [
    ...routeOverTrunk(from, to),
    ...routeStraight(from, to),
    ...routeSideways(from, to),
    ...routeUnder(from, to),
    ...gaps,
  ].flatMap(shape => {
    const cost =
      shape.paths.reduce((sum, path) => sum + getPathLength(path) * 0.06 + (path.length - 2) * 12, 0) +
      shape.cost +
      getCollisionCost(shape.paths, others, limits.w < NARROW_WIDTH ? 3.5 : 5)
    const room = getSegmentBoxes(shape.paths, 5)
    if (!word) return [{ ...shape, room, cost }]
    const pieces = getSegmentBoxes(shape.paths, 2)
    const unlabelled = link.mayBeMute ? [{ ...shape, room, cost: cost + 200 }] : []
    return [
      ...unlabelled,
      ...listLabelPositions(shape.paths, word, link.heads ? 34 : 16).map(({ box, cost: labelCost }) => {
        const covered = others.filter(other => intersects(box, other, 3)).length * 400
        // With tight rows, the label could cover the line's own endpoint.
        const onEnd =
          limits.w < NARROW_WIDTH ? ends.filter(end => !end.depth && intersects(box, end, -3)).length * 100 : 0
        // A label should cover only its own segment, not a junction.
        const joints = Math.max(0, pieces.filter(piece => intersects(box, piece, 2)).length - 1) * 120
        const outside = box.x < limits.x || box.x + box.w > limits.x + limits.w ? 400 : 0
        return { ...shape, room, word: box, cost: cost + labelCost + covered + onEnd + joints + outside }
      }),
    ]
  })
}

type BareRoute = Omit<Route, 'word' | 'room'>

/** Routes past an intervening row: across above it, down through a gap, and across below it. */
function routeThroughGaps(
  from: readonly Endpoint[],
  to: readonly Endpoint[],
  obstacles: readonly Box[],
  limits: Box,
): BareRoute[] {
  const isDown = Math.max(...from.map(getBottom)) <= Math.min(...to.map(end => end.y)) + 1
  const [above, below] = isDown ? [from, to] : [to, from]
  const [top, bottom] = [Math.max(...above.map(getBottom)), Math.min(...below.map(({ y }) => y))]
  const row = obstacles.filter(({ y, h }) => y >= top && y + h <= bottom).sort((a, b) => a.x - b.x)
  if (!row.length) return []
  const [rowTop, rowBottom] = [Math.min(...row.map(({ y }) => y)), Math.max(...row.map(({ y, h }) => y + h))]
  const edges = [{ x: limits.x, w: 0 }, ...row, { x: limits.x + limits.w, w: 0 }]
  // A wide gap fits two lines side by side.
  const middles = edges.slice(1).flatMap(({ x }, at) => {
    const [from, to] = [Math.max(...edges.slice(0, at + 1).map(({ x, w }) => x + w)), x]
    return to - from < 8 ? [] : to - from < 13 ? [(from + to) / 2] : [0, -4, 4].map(beside => (from + to) / 2 + beside)
  })
  const [upper, lower] = [(top + rowTop) / 2, (rowBottom + bottom) / 2]
  // Two lines fit between two rows of cards.
  return [0, -6, 6].flatMap((offset, step) =>
    middles.flatMap((x, nth) =>
      PORT_FRACTIONS.flatMap((share, worth) => {
        const heights = [upper, lower + offset] as const
        const starts = from.map(end => getStartPort(end, share, isDown ? 'bottom' : 'top'))
        const ends = to.map(end => getPort(end, 0.5, isDown ? 'top' : 'bottom'))
        const [near, far] = isDown ? heights : [heights[1], heights[0]]
        const [start, end] = [starts[0]!, ends[0]!]
        const long: Point[] = [start, [start[0], near], [x, near], [x, far], [end[0], far], end]
        return [
          {
            paths: [
              long,
              ...starts.slice(1).map((point): Point[] => [point, [point[0], near], [start[0], near]]),
              ...ends.slice(1).map((point): Point[] => [[x, far], [point[0], far], point]),
            ],
            tails: starts,
            heads: ends.map(point => [point, [point[0], far]] as const),
            cost: nth * 0.1 + worth * 1.5 + Math.ceil(step / 2) * 3,
          },
        ]
      }),
    ),
  )
}

/** Routes vertically from each end to a shared horizontal trunk. */
function routeOverTrunk(from: readonly Endpoint[], to: readonly Endpoint[]): BareRoute[] {
  const isDown = Math.max(...from.map(getBottom)) <= Math.min(...to.map(end => end.y)) + 1
  const [above, below] = isDown ? [from, to] : [to, from]
  const top = Math.max(...above.map(end => getBottom(end) + (end.air ?? 0)))
  const bottom = Math.min(...below.map(({ y, air = 0 }) => y - air))
  if (bottom - top < 24) return []
  const heights = offsets.map(offset => (top + bottom) / 2 + offset)
  // With several ends, the outer ones may use mirrored ports.
  const mirrors = from.length > 1 || to.length > 1 ? [false, true] : [false]
  return heights.flatMap((height, nth) =>
    mirrors.flatMap(mirror =>
      PORT_FRACTIONS.flatMap(a =>
        PORT_FRACTIONS.flatMap(b => {
          const getFraction = (share: number, at: number, ends: readonly Endpoint[]) =>
            mirror && at && at === ends.length - 1 ? 1 - share : share
          const points = [
            ...from.map((end, at) => getStartPort(end, getFraction(a, at, from), isDown ? 'bottom' : 'top')),
            ...to.map((end, at) => getPort(end, getFraction(b, at, to), isDown ? 'top' : 'bottom')),
          ]
          const order = points
            .map((point, at) => ({ point, isTarget: at >= from.length }))
            .sort((one, other) => one.point[0] - other.point[0])
          const [first, last] = [order[0]!, order.at(-1)!]
          if (last.point[0] - first.point[0] < 20) return []
          const trunk: Point[] = [first.point, [first.point[0], height], [last.point[0], height], last.point]
          const paths = [
            first.isTarget && !last.isTarget ? trunk.reverse() : trunk,
            ...order
              .slice(1, -1)
              .map(({ point, isTarget }): Point[] =>
                isTarget ? [[point[0], height], point] : [point, [point[0], height]],
              ),
          ]
          return [
            {
              paths,
              tails: order.filter(({ isTarget }) => !isTarget).map(({ point }) => point),
              heads: order.filter(({ isTarget }) => isTarget).map(({ point }) => [point, [point[0], height]] as const),
              cost:
                Math.ceil(nth / 2) * 18 +
                PORT_FRACTIONS.indexOf(a) * 1.5 +
                PORT_FRACTIONS.indexOf(b) * 1.5 +
                Number(mirror) * 2,
            },
          ]
        }),
      ),
    ),
  )
}

/** Routes one straight line between two aligned boxes. */
function routeStraight([a, ...more]: readonly Endpoint[], [b, ...others]: readonly Endpoint[]): BareRoute[] {
  if (!a || !b || more.length || others.length) return []
  const across = sampleOverlap(a.x + inset, a.x + a.w - inset, b.x + inset, b.x + b.w - inset)
  const down = sampleOverlap(a.y + 8, a.y + a.h - 8, b.y + 8, b.y + b.h - 8)
  const isBelow = b.y >= a.y + a.h
  const isRight = b.x >= a.x + a.w
  const vertical =
    isBelow || a.y >= b.y + b.h
      ? across.map((x): [Point, Point] => [
          [x, isBelow ? getBottom(a) : Math.min(getTop(a), a.y + 5)],
          [x, isBelow ? getTop(b) : getBottom(b)],
        ])
      : []
  const level =
    isRight || a.x >= b.x + b.w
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

/** Routes out of one end's side, then up or down into the others. */
function routeSideways(from: readonly Endpoint[], to: readonly Endpoint[]): BareRoute[] {
  const isOut = from.length === 1 && from[0]!.sides
  const hub = isOut ? from[0]! : to.length === 1 && to[0]!.sides ? to[0]! : undefined
  if (!hub) return []
  const others = isOut ? to : from
  // A tall box has room for several lines on its side.
  const heights = (hub.h > 70 ? [0.5, 0.75, 0.3] : [0.5]).map(share => hub.y + hub.h * share)
  return heights.flatMap((height, level) =>
    PORT_FRACTIONS.flatMap((share, nth) =>
      [0, 1].flatMap(side => {
        const start: Point = [side ? hub.x + hub.w : hub.x, height]
        const ends = others
          .map(end => getPort(end, share, end.y > height ? 'top' : 'bottom'))
          .sort((a, b) => (side ? b[0] - a[0] : a[0] - b[0]))
        if (ends.some(([x]) => (side ? x < start[0] + 20 : x > start[0] - 20))) return []
        const [far, ...near] = ends as [Point, ...Point[]]
        const long: Point[] = [start, [far[0], height], far]
        const stubs = near.map((end): Point[] => [[end[0], height], end])
        return [
          {
            paths: isOut ? [long, ...stubs] : [[...long].reverse(), ...stubs.map(stub => [...stub].reverse())],
            tails: isOut ? [start] : ends,
            heads: isOut
              ? ends.map((end): [Point, Point] => [end, [end[0], height]])
              : [[start, [far[0], height]] as [Point, Point]],
            cost: 12 + nth * 1.5 + level * 3,
            ...(isOut && !stubs.length && { hub: start }),
          },
        ]
      }),
    ),
  )
}

/** Routes in a U shape below two boxes at a similar height. */
function routeUnder([a, ...more]: readonly Endpoint[], [b, ...others]: readonly Endpoint[]): BareRoute[] {
  if (!a || !b || more.length || others.length || Math.abs(a.y + a.h - b.y - b.h) > 60) return []
  const height = Math.max(getBottom(a), getBottom(b)) + 46
  // A port at the corner leaves room for an incoming line, and for the label between close boxes.
  return [0.5, 0.32, 0.68, 0.94, 0.14, 0.86, 0.8].flatMap((one, nth) => {
    const [start, end] = [getPort(a, one, 'bottom'), getPort(b, 0.5, 'bottom')]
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

/** Like `getPort`, but starts at a node's wall. */
function getStartPort(end: Endpoint, share: number, side: 'top' | 'bottom'): Point {
  return end.hasWalls && side === 'top'
    ? [share < 0.5 ? end.x - 2 : end.x + end.w + 2, end.y]
    : getPort(end, share, side)
}

function getPort(end: Endpoint, share: number, side: 'top' | 'bottom'): Point {
  const w = end.w
  const x = end.x + Math.min(Math.max(w * share, inset), w - inset)
  return [x, side === 'top' ? getTop(end) : getBottom(end)]
}

function getTop(end: Endpoint): number {
  return end.y + (end.depth ?? 0)
}

function getBottom(end: Endpoint): number {
  return end.y + end.h
}

/** Positions within the overlap of two ranges, centre first. */
function sampleOverlap(a: number, b: number, c: number, d: number): number[] {
  const [low, high] = [Math.max(a, c), Math.min(b, d)]
  return high < low ? [] : [0.5, 0.25, 0.75, 0, 1].map(share => low + (high - low) * share)
}

/** Candidate label positions that leave at least `least` px of the line visible. */
function listLabelPositions(paths: BareRoute['paths'], width: number, least: number): { box: Box; cost: number }[] {
  const places = paths.flatMap((path, nth) =>
    path.slice(1).flatMap((end, at) => {
      const start = path[at]!
      const isHorizontal = start[1] === end[1]
      const length = Math.abs(isHorizontal ? end[0] - start[0] : end[1] - start[1])
      const room = length - (isHorizontal ? width : LABEL_HEIGHT)
      // If a segment is too short or crowded, the label can go beside it.
      const beside =
        isHorizontal || length <= 20
          ? []
          : [-1, 1].map(side => ({
              box: {
                x: start[0] + side * (width / 2 + 4) - width / 2,
                y: (start[1] + end[1]) / 2 - LABEL_HEIGHT / 2,
                w: width,
                h: LABEL_HEIGHT,
              },
              cost: (room < least ? 24 : 60) + nth * 4,
            }))
      const aside = isHorizontal && length * 0.3 - width / 2 < MIN_VISIBLE_LENGTH ? 0.04 : 0.2
      const on = (room < least ? [] : [0.5, 0.5 - aside, 0.5 + aside]).map((share, step) => {
        const x = start[0] + (end[0] - start[0]) * (isHorizontal ? share : 0.5)
        const y =
          start[1] + (end[1] - start[1]) * (isHorizontal ? 0.5 : 0.5 + (share - 0.5) / (length > long ? 1.5 : 4))
        return {
          box: { x: x - width / 2, y: y - LABEL_HEIGHT / 2, w: width, h: LABEL_HEIGHT },
          cost: step * 3 + nth * 4 + (isHorizontal ? 0 : 2 + Math.max(0, width - 90) / 2) + (room < 24 ? 6 : 0),
        }
      })
      return [...on, ...beside]
    }),
  )
  const [first = [0, 0] as Point, second = first] = paths[0] ?? []
  return places.length
    ? places
    : [
        {
          box: {
            x: (first[0] + second[0]) / 2 - width / 2,
            y: (first[1] + second[1]) / 2 - LABEL_HEIGHT / 2,
            w: width,
            h: LABEL_HEIGHT,
          },
          cost: 300,
        },
      ]
}

function getPathLength(path: readonly Point[]): number {
  return path.slice(1).reduce((sum, [x, y], at) => sum + Math.abs(x - path[at]![0]) + Math.abs(y - path[at]![1]), 0)
}

/** Each segment's bounding box, padded by `room` px. */
function getSegmentBoxes(paths: BareRoute['paths'], room: number): Box[] {
  return paths.flatMap(path =>
    path.slice(1).map(([x, y], at) => {
      const [px, py] = path[at]!
      return {
        x: Math.min(x, px) - room,
        y: Math.min(y, py) - room,
        w: Math.abs(x - px) + 2 * room,
        h: Math.abs(y - py) + 2 * room,
      }
    }),
  )
}

/** `room` is the required clearance from the line's centre, in px. */
function getCollisionCost(paths: BareRoute['paths'], obstacles: readonly Box[], room: number): number {
  return getSegmentBoxes(paths, room).reduce(
    (sum, piece) => sum + obstacles.filter(box => intersects(piece, box, 0)).length * 500,
    0,
  )
}

export function intersects(a: Box, b: Box, room: number): boolean {
  return a.x < b.x + b.w + room && b.x < a.x + a.w + room && a.y < b.y + b.h + room && b.y < a.y + a.h + room
}
