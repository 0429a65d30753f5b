/** The house that opens and closes the story: seven loops live in it, and so do you. */
import type { Box, Point, Shape, SymbolName } from '#kubernetes/drawing'
import type { IconName } from './icons.ts'
import {
  createPath,
  createRect,
  drawRobot,
  edge,
  HIGHLIGHT,
  ink,
  paper,
  raised,
  round,
  soft,
} from '#kubernetes/drawing'
import { drawBold } from './shapes.ts'

export interface NightLoop {
  /** Its key under `illustrations.street.actors`. */
  id: string
  window: number
  /** When it acted, as in the scenes of the node's failure. */
  at: string
  /** A program shows its symbol. The controllers share one program, so each shows its job. */
  face: { program: SymbolName } | { job: IconName }
}

/** In the order in which they acted. */
export const NIGHT_LOOPS: NightLoop[] = [
  { id: 'node-controller', window: 0, at: '3:07:50', face: { job: 'search' } },
  { id: 'endpointslice', window: 1, at: '3:07:50', face: { job: 'checklist' } },
  { id: 'kube-proxy', window: 2, at: '3:07:50', face: { program: 'kube-proxy' } },
  { id: 'eviction', window: 4, at: '3:12:50', face: { job: 'stopwatch' } },
  { id: 'replicaset', window: 5, at: '3:12:50', face: { job: 'plus' } },
  { id: 'scheduler', window: 6, at: '3:12:50', face: { program: 'kube-scheduler' } },
  { id: 'kubelet', window: 7, at: '3:12:52', face: { program: 'kubelet' } },
]

export const YOUR_WINDOW = 3
export const WINDOWS_PER_FLOOR = 4
export const ROOF_HEIGHT = 32

/** How far the roof extends beyond the walls, and how far each of its slopes runs. */
const ROOF = { overhang: 14, slope: 44 }

/** With `width`, only the roof above that much of the walls, from the left. */
export function drawRoof({ x, y, w }: Box, fill: string, width: number = w): Shape {
  const { overhang, slope } = ROOF
  const right = width < w ? `H${x + width}V${y}` : `H${x + w + overhang - slope}l${slope} ${ROOF_HEIGHT}`

  return createPath(`M${x - overhang} ${y}l${slope} ${-ROOF_HEIGHT}${right}z`, { fill })
}

export function drawHouse(walls: Box): Shape[] {
  const { x, y, w, h } = walls
  return [createRect(x, y, w, h, { r: 0, fill: raised, stroke: edge, width: 2 }), drawRoof(walls, edge)]
}

export function drawDarkWindow({ x, y, w, h }: Box): Shape {
  return createRect(x, y, w, h, { r: 6, fill: paper, stroke: edge, width: 1.5 })
}

export function drawLitWindow({ x, y, w, h }: Box): Shape {
  return createRect(x, y, w, h, { r: 6, fill: HIGHLIGHT.fill })
}

/** A lit window with a loop that has no name yet, and the question mark on its face. */
export function drawStranger(box: Box, size: number): { silhouette: Shape[]; mark: Shape[] } {
  const { shapes, face } = drawRobot([box.x + box.w / 2, box.y + box.h], size, HIGHLIGHT.text)

  return {
    silhouette: [drawLitWindow(box), ...shapes],
    mark: drawBold(face.x + face.w / 2, face.y + face.h / 2, '?', round(1.05 * face.h), HIGHLIGHT.fill),
  }
}

/** Draws you in a bed whose bottom centre is at the point, 86 px wide at scale 1. */
export function drawBed([x, y]: Point, scale = 1): Shape[] {
  const shapes = [
    createRect(-37, -24, 14, 14, { r: 7, fill: ink }),
    createPath('M-20 -11v-5q0 -8 9 -8h32q17 0 18 13z', { fill: soft }),
    createPath('M-43 -29V0m0 -7h86m0 -9V0', { stroke: ink, width: 3 }),
  ]
  return shapes.map(shape => ({ ...shape, transform: `translate(${x} ${y}) scale(${scale})` }))
}
