import type { Frame } from '../drawing.ts'
import type { Box } from '../shapes.ts'
import { width } from './uprightParts.ts'

const edge = 6
const gap = 8
const inRow = 3
/** Below a node's floor: its name, and a verdict under it. */
const foot = { name: 32, note: 56 }
/** Above a second row of nodes, which is where something may lie on a lid. */
const between = 42

/**
 * How nodes stand: beside each other; with all that a visitor meets in them; or as high as their CPU, three in a row.
 */
export type Kind = 'plain' | 'proxies' | 'sizes'

export function kindOf(frames: readonly Frame[]): Kind {
  const nodes = frames.flatMap(({ nodes = [] }) => nodes)
  return nodes.some(({ capacity }) => capacity)
    ? 'sizes'
    : nodes.some(({ kernel }) => kernel) && !frames.some(({ cloud }) => cloud)
      ? 'proxies'
      : 'plain'
}

/** So many nodes have a place of their own. */
export function mostNodes(frames: readonly Frame[]): number {
  return { plain: 5, proxies: inRow, sizes: 2 * inRow }[kindOf(frames)]
}

export interface Machines {
  nodes: Map<string, Box>
  /** px of one CPU, where nodes are as high as theirs. */
  unit?: number
  /** From one node to the next, px. */
  pitch: number
  /** Below all nodes with their names. */
  bottom: number
}

/** Places for all nodes of a scene, the highest from `top` on. */
export function machinesOf(frames: readonly Frame[], top: number): Machines {
  const all = new Map(frames.flatMap(({ nodes = [] }) => nodes.map(node => [node.id, node] as const)))
  const kind = kindOf(frames)
  const count = Math.max(kind === 'plain' ? all.size : inRow, inRow)
  const pitch = (width - 2 * edge + gap) / count
  if (kind !== 'sizes') {
    const hasKernel = frames.some(({ nodes = [] }) => nodes.some(({ kernel }) => kernel))
    const [w, h] = kind === 'proxies'
      ? [pitch - gap, 172]
      : hasKernel
        ? [Math.min(pitch - gap - 4, 138), 116]
        : [Math.min(pitch - gap - 12, 106), 86]
    const nodes = new Map(
      [...all.keys()].map((id, at) => [id, { x: edge + at * pitch + (pitch - gap - w) / 2, y: top, w, h }] as const),
    )
    return { nodes, pitch, bottom: all.size ? top + h + foot.name : top }
  }
  const most = Math.max(...[...all.values()].map(({ capacity }) => capacity?.cpu ?? 0))
  const unit = Math.max(2, Math.floor(106 / most))
  const hasNotes = frames.some(({ nodes = [] }) => nodes.some(({ note, capacity }) => note || capacity?.shows))
  const hasMemory = frames.some(({ nodes = [] }) => nodes.some(({ capacity }) => capacity?.shows))
  const nodes = new Map<string, Box>()
  const ids = [...all.keys()]
  let y = top
  for (let at = 0; at < ids.length; at += inRow) {
    const row = ids.slice(at, at + inRow)
    const heights = row.map(id => (all.get(id)!.capacity?.cpu ?? 4) * unit)
    const floor = y + Math.max(...heights)
    // Memory opens at the right of a node, and needs its room from the beginning.
    row.forEach((id, nth) =>
      nodes.set(
        id,
        hasMemory
          ? { x: 26 + nth * 147, y: floor - heights[nth]!, w: 84, h: heights[nth]! }
          : { x: edge + 16 + nth * pitch, y: floor - heights[nth]!, w: pitch - gap - 32, h: heights[nth]! },
      ))
    y = floor + (hasNotes ? foot.note : foot.name) + between
  }
  return { nodes, unit, pitch, bottom: ids.length ? y - between : top }
}
