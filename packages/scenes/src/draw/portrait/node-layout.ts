import type { LocalizedFrame } from '../drawing-pieces.ts'
import type { Box } from '../shapes.ts'
import { width } from './drawing-helpers.ts'

const edge = 6
const gap = 8
const NODES_PER_ROW = 3
/** Room below a node for its name. */
const NAME_HEIGHT = 32
/** Gap above a second row of nodes. */
const between = 42

/** Nodes side by side, with their networking components, or sized by CPU in rows of three. */
export type NodeArrangement = 'plain' | 'proxies' | 'sizes'

export function getNodeArrangement(frames: readonly LocalizedFrame[]): NodeArrangement {
  const nodes = frames.flatMap(({ nodes = [] }) => nodes)
  return nodes.some(({ capacity }) => capacity)
    ? 'sizes'
    : nodes.some(({ kernel }) => kernel) && !frames.some(({ cloud }) => cloud)
      ? 'proxies'
      : 'plain'
}

/** How many nodes are drawn individually. */
export function getMaxNodes(frames: readonly LocalizedFrame[]): number {
  return { plain: 5, proxies: NODES_PER_ROW, sizes: 2 * NODES_PER_ROW }[getNodeArrangement(frames)]
}

export interface PortraitNodeLayout {
  nodes: Map<string, Box>
  /** px per CPU, if node heights show capacity. */
  unit?: number
  /** From one node to the next, px. */
  pitch: number
  /** Bottom of the nodes, including their names. */
  bottom: number
}

/** Places all nodes of a scene, with the tallest starting at `top`. */
export function layOutPortraitNodes(frames: readonly LocalizedFrame[], top: number): PortraitNodeLayout {
  const all = new Map(frames.flatMap(({ nodes = [] }) => nodes.map(node => [node.id, node] as const)))
  const kind = getNodeArrangement(frames)
  const count = Math.max(kind === 'plain' ? all.size : NODES_PER_ROW, NODES_PER_ROW)
  const pitch = (width - 2 * edge + gap) / count
  if (kind !== 'sizes') {
    const hasKernel = frames.some(({ nodes = [] }) => nodes.some(({ kernel }) => kernel))
    const [w, h] =
      kind === 'proxies'
        ? [pitch - gap, 172]
        : hasKernel
          ? [Math.min(pitch - gap - 4, 138), 116]
          : [Math.min(pitch - gap - 12, 106), 86]
    const nodes = new Map(
      [...all.keys()].map((id, at) => [id, { x: edge + at * pitch + (pitch - gap - w) / 2, y: top, w, h }] as const),
    )
    return { nodes, pitch, bottom: all.size ? top + h + NAME_HEIGHT : top }
  }
  const maxCpu = Math.max(...[...all.values()].map(({ capacity }) => capacity?.cpu ?? 0))
  const unit = Math.max(2, Math.floor(106 / maxCpu))
  const nodes = new Map<string, Box>()
  const ids = [...all.keys()]
  let y = top
  for (let at = 0; at < ids.length; at += NODES_PER_ROW) {
    const row = ids.slice(at, at + NODES_PER_ROW)
    const heights = row.map(id => (all.get(id)!.capacity?.cpu ?? 4) * unit)
    const floor = y + Math.max(...heights)
    row.forEach((id, nth) =>
      nodes.set(id, { x: edge + 16 + nth * pitch, y: floor - heights[nth]!, w: pitch - gap - 32, h: heights[nth]! }),
    )
    y = floor + NAME_HEIGHT + between
  }
  return { nodes, unit, pitch, bottom: ids.length ? y - between : top }
}
