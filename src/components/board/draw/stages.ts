import type { Frame } from './drawing.ts'

/** How the picture is divided, px from its top: what a scene shows decides which rows need height. */
export interface Stage {
  /** Signs: their top, height, and whether they sit on the board's edge for want of a row of their own. */
  sign: { top: number, height: 32 | 34 | 44 | 64, onEdge?: boolean }
  board: number
  /** Cards are low: kind and name in one line. */
  isFlat: boolean
  /**
   * Nodes: their open top and their floor, their width, and from one to the next;
   * without `pitch` they share the whole width.
   */
  node: { top: number, floor: number, width: number, pitch?: number }
  /** Each node shows its kube-proxy, beside the pod or above it. */
  hasProxies?: 'beside' | 'above'
}

const stages = {
  /** Cards tell the story; a pod's node is right below its card. */
  cards: {
    sign: { top: 22, height: 44 },
    board: 118,
    isFlat: false,
    node: { top: 258, floor: 336, width: 106, pitch: 124 },
  },
  /** Nodes are as high as their CPU. */
  sizes: { sign: { top: 20, height: 44 }, board: 118, isFlat: true, node: { top: 230, floor: 336, width: 126 } },
  /** The same with a verdict under each: what fits where is the story. */
  verdicts: {
    sign: { top: 9, height: 34, onEdge: true },
    board: 26,
    isFlat: true,
    node: { top: 112, floor: 298, width: 140 },
  },
  /** Visitors come in at the nodes' floors. */
  visitors: {
    sign: { top: 0, height: 32 },
    board: 72,
    isFlat: true,
    node: { top: 168, floor: 286, width: 272 },
    hasProxies: 'beside',
  },
  /** The same with the cloud above and its load balancer beside the nodes. */
  cloud: {
    sign: { top: 20, height: 44 },
    board: 108,
    isFlat: true,
    node: { top: 192, floor: 320, width: 122, pitch: 140 },
  },
} satisfies Record<string, Stage>

/** One division for all steps of a scene, so that nothing moves that doesn't change. */
export function stageOf(frames: readonly Frame[]): Stage {
  const nodes = frames.flatMap(({ nodes = [] }) => nodes)
  if (nodes.some(({ kernel }) => kernel))
    return frames.some(({ cloud }) => cloud) ? stages.cloud : stages.visitors
  if (nodes.some(({ capacity }) => capacity))
    return nodes.some(({ note }) => note) ? stages.verdicts : stages.sizes
  return stages.cards
}
