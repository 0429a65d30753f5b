import type { Box, Shape } from '../shapes.ts'
import { getColour } from '../shapes.ts'
import { centreLabel, fillBox } from './chart-builder.ts'
import { centreLines, wrapAnywhere } from './fit-text.ts'

const HUE = 'cloud-controller-manager'
/** In px. */
const LABEL = { size: 20, largeSize: 24, padding: 6, lineHeight: 25 }

/** The cloud's load balancer. Without an address, its name wraps, so that the box can be as small as 104 × 52 px. */
export function drawLoadBalancer(box: Box, name: string, address?: string): Shape[] {
  const panel = fillBox(box, { r: 10, fill: getColour(HUE) })
  const style = { size: LABEL.size, weight: 700, fill: getColour(HUE, 'on'), maxWidth: box.w - 2 * LABEL.padding }
  if (!address) return [panel, ...centreLines(box, wrapAnywhere(name, style.maxWidth, style), style)]

  const shift = LABEL.lineHeight / 2
  return [
    panel,
    centreLabel({ ...box, y: box.y - shift }, name, { ...style, size: LABEL.largeSize }),
    centreLabel({ ...box, y: box.y + shift }, address, { ...style, weight: 600 }),
  ]
}
