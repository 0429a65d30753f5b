import type { NodeDetailLayout } from '../internals/node-detail.ts'
import type { Box } from '../shapes.ts'
import { getBadgeWidth } from '../component-badges.ts'
import { LABEL_SIZES } from '../text-metrics.ts'
import { width } from './drawing-helpers.ts'

const middle = 172
const runtimeRow = { y: 222, h: 44 }
const centreBox = (box: Omit<Box, 'x'>): Box => ({ ...box, x: middle - box.w / 2 })

/** From top to bottom: the object, the kubelet, the runtime and the pod. */
export const PORTRAIT_NODE_LAYOUT: NodeDetailLayout = {
  width,
  fontSize: LABEL_SIZES.small,
  cardOffset: 54,
  walls: { x: 4, y: 106, w: 316, h: 330 },
  placeKubelet: lines => centreBox({ y: 122, w: getBadgeWidth(lines), h: 40 }),
  // Leave room for the image size label between the runtime and the registry.
  placeRuntime: lines => centreBox({ ...runtimeRow, w: getBadgeWidth(lines) - 6 }),
  pod: { x: middle, y: 356 },
  registry: {
    box: { ...runtimeRow, x: width - 104, w: 104, sides: true },
    inset: 1,
    symbol: { x: 11, y: 13 },
    label: { x: 34, y: 28 },
  },
}
