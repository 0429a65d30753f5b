/** Draws what a lane knows: pods as hexagons in their state, and other objects by name. */
import type { Box, Shape } from '#scenes/shapes'
import type { CacheLayout } from './cache-layout.ts'
import { drawGroupPod, fillBox } from '#scenes/charts'
import { edge, getColour, ink, paper, red, soft } from '#scenes/shapes'
import { fitsInPod, POD_WIDTH, TOKEN_GAP } from './cache-layout.ts'
import { drawText, TEXT_PADDING } from './text-block.ts'

export const PANEL_FILL = getColour('kubectl', 'soft')

/** In px. */
const POD_RADIUS = { named: 16, plain: 12 }
const CHIP_HEIGHT = 24

export function drawCachePanel(box: Box): Shape {
  return fillBox(box, { r: 7, fill: PANEL_FILL })
}

function drawToken(token: CacheLayout['tokens'][number]): Shape[] {
  const { item, x, y, h } = token
  if (!item) return drawText({ ...token, x: x + TOKEN_GAP - TEXT_PADDING }, { fill: soft })

  const { name, appearance, isUncounted } = item
  if (!appearance) {
    const chip = { ...token, y: y + (h - CHIP_HEIGHT) / 2, h: CHIP_HEIGHT }
    const box = fillBox(chip, { r: 5, fill: paper, stroke: edge, width: 1.5 })
    return [box, ...drawText(chip, { fill: ink, isCentred: true })]
  }

  // As in a scene block, a pod that belongs to no workload has no colour.
  const pod = { appearance, colour: isUncounted ? undefined : 0 }
  const centre = [x + POD_WIDTH / 2, y + h / 2] as const
  if (fitsInPod(name)) return drawGroupPod({ ...pod, label: name }, centre, POD_RADIUS.named)

  const label = drawText({ ...token, x: x + POD_WIDTH - TEXT_PADDING }, { fill: ink })
  return [...drawGroupPod(pod, centre, POD_RADIUS.plain), ...label]
}

export function drawCache({ tokens, status }: CacheLayout): Shape[] {
  const statusLine = status ? drawText(status, { fill: status.isAlert ? red : ink, isCentred: true }) : []
  return [...tokens.flatMap(drawToken), ...statusLine]
}
