/** Where the parts of the watch chart are, in px. On a phone, the watchers are below the API server and etcd. */
import type { Point } from '#base/geometry'
import type { Box } from '#scenes/shapes'
import { createBox } from '#scenes/charts'

/** A horizontal stretch, in the direction in which its messages travel. */
export interface Lane {
  from: number
  to: number
  y: number
}

export interface WatchLayout {
  etcd: Box
  /** One for each of the pod's revisions. */
  revisions: readonly Box[]
  etcdPipe: Lane
  board: Box
  /** On a phone, the board reaches down to the pipes. */
  spine?: Box
  card: Box
  /** One for each watcher. */
  pipes: readonly Lane[]
  /** The x coordinate at which an envelope waits to enter its pipe. */
  entrance: number
  /** The controller that creates the pod. */
  creator: Box
  /** From each writer to the API server. */
  createRoute: readonly Point[]
  bindRoute: readonly Point[]
  /** From the API server to etcd. */
  storeLane: Lane
  /** The scheduler while it polls. */
  poller: Box
  /** The middle of the "what if?" label. */
  whatIf: Point
  /** An answer's x coordinate, and how far it is below its question's arrow. */
  answer: { x: number; drop: number }
  kubeletGrid: Box
}

const WATCHER = { w: 179, h: 60 }

export const LANDSCAPE: WatchLayout = {
  etcd: createBox(1, 104, 146, 202),
  revisions: [createBox(9, 162, 130, 64), createBox(9, 234, 130, 64)],
  etcdPipe: { from: 147, to: 253, y: 194 },
  board: createBox(255, 36, 192, 328),
  card: createBox(275, 112, 152, 172),
  pipes: [72, 194, 316].map(y => ({ from: 449, to: 688, y })),
  entrance: 409,
  creator: createBox(1, 32, 208, 60),
  createRoute: [
    [209, 62],
    [253, 62],
  ],
  bindRoute: [
    [778, 102],
    [778, 126],
    [430, 126],
  ],
  storeLane: { from: 273, to: 141, y: 266 },
  poller: createBox(688, 36, WATCHER.w, 328),
  whatIf: [778, 14],
  answer: { x: 351, drop: 0 },
  kubeletGrid: createBox(688, 66, WATCHER.w, 212),
}

export const PORTRAIT: WatchLayout = {
  etcd: createBox(302, 66, 127, 172),
  revisions: [createBox(307, 112, 117, 58), createBox(307, 175, 117, 58)],
  etcdPipe: { from: 302, to: 196, y: 141 },
  board: createBox(2, 36, 192, 200),
  spine: createBox(2, 220, 22, 362),
  card: createBox(22, 62, 152, 158),
  pipes: [318, 426, 534].map(y => ({ from: 26, to: 250, y })),
  entrance: 44,
  creator: createBox(221, 2, 208, 58),
  createRoute: [
    [221, 48],
    [196, 48],
  ],
  bindRoute: [
    [320, 288],
    [320, 254],
    [98, 254],
    [98, 223],
  ],
  storeLane: { from: 176, to: 305, y: 204 },
  poller: createBox(250, 274, WATCHER.w, 308),
  whatIf: [340, 258],
  answer: { x: 76, drop: 24 },
  kubeletGrid: createBox(250, 308, WATCHER.w, 188),
}

/** The watcher at the end of a pipe. */
export function getWatcherBox({ to, y }: Lane): Box {
  return createBox(to, y - WATCHER.h / 2, WATCHER.w, WATCHER.h)
}

export function getLaneBox({ from, to, y }: Lane, height: number): Box {
  return createBox(Math.min(from, to), y - height / 2, Math.abs(to - from), height)
}

export const getDirection = ({ from, to }: Lane) => (to > from ? 'right' : 'left')

export const listEnds = ({ from, to, y }: Lane): Point[] => [
  [from, y],
  [to, y],
]
