import type { LocalizedFrame } from './drawing-pieces.ts'

/** Vertical division of the view, in px from its top. */
export interface LayoutPreset {
  /** Component badges. */
  badge: { top: number; height: 32 | 44 | 50 | 64 }
  apiServer: number
  /** Cards show kind and name on one line. */
  isFlat: boolean
  /** Node geometry. Without `pitch`, nodes share the full width. */
  node: { top: number; floor: number; width: number; pitch?: number }
  /** Where each node shows kube-proxy relative to its pod. */
  hasProxies?: 'beside' | 'above'
}

const PRESETS = {
  /** Focus on objects. A pod's node is directly below its card. */
  cards: {
    badge: { top: 26, height: 50 },
    apiServer: 126,
    isFlat: false,
    node: { top: 260, floor: 336, width: 106, pitch: 124 },
  },
  /** Node heights show CPU capacity. */
  sizes: { badge: { top: 26, height: 50 }, apiServer: 126, isFlat: true, node: { top: 208, floor: 336, width: 126 } },
  /** Visitor traffic enters at the bottom of the nodes. */
  visitors: {
    badge: { top: 0, height: 32 },
    apiServer: 72,
    isFlat: true,
    node: { top: 168, floor: 286, width: 272 },
    hasProxies: 'beside',
  },
  /** Like `visitors`, with the cloud above and a load balancer beside the nodes. */
  cloud: {
    badge: { top: 8, height: 50 },
    apiServer: 108,
    isFlat: true,
    node: { top: 200, floor: 336, width: 122, pitch: 140 },
  },
} satisfies Record<string, LayoutPreset>

/** Picks one preset for the whole scene, so that unchanged elements don't move. */
export function selectLayoutPreset(frames: readonly LocalizedFrame[]): LayoutPreset {
  const nodes = frames.flatMap(({ nodes = [] }) => nodes)
  if (nodes.some(({ kernel }) => kernel)) return frames.some(({ cloud }) => cloud) ? PRESETS.cloud : PRESETS.visitors
  if (nodes.some(({ capacity }) => capacity)) return PRESETS.sizes
  return PRESETS.cards
}
