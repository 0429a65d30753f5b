import type { Shape } from '#kubernetes/drawing'
import type { StrandLabels } from './labels.ts'
import { createPath, createText, edge, getColour, ink, red } from '#kubernetes/drawing'

const POD = { x: 742, y: 226, r: 140 }
const LIFELINE_Y = 400
const STARS = [
  [110, 36],
  [310, 52],
  [470, 40],
  [590, 84],
  [668, 34],
  [770, 40],
  [900, 190],
  [940, 300],
]

/** Draws the left (-1) or right (1) half of the pod's hexagon. */
function drawPodHalf(side: -1 | 1, style: Parameters<typeof createPath>[1]): Shape {
  const { x, y, r } = POD
  const across = side * Math.round(r * Math.cos(Math.PI / 6))
  return createPath(`M${x} ${y - r}l${across} ${r / 2}v${r}L${x} ${y + r}`, { width: 4, ...style })
}

/** The cover: pod B, half alive and half dead, above a heartbeat that stops at 3:07. */
export function drawCover({ born, died }: StrandLabels): Shape[] {
  const alive = getColour('kubelet')
  const beats = [140, 256, 372, 488, 604].map(x => `H${x}l9 -10l9 10h8l9 -44l12 68l9 -24`).join('')
  return [
    createPath(STARS.map(([x, y]) => `M${x} ${y}h0.1`).join(''), { stroke: edge, width: 3 }),
    createPath('M891 36a30 30 0 1 0 33 42a28 28 0 0 1 -33 -42z', { fill: 'var(--moon)' }),
    drawPodHalf(-1, { fill: alive, opacity: 0.5 }),
    drawPodHalf(-1, { stroke: alive }),
    drawPodHalf(1, { fill: getColour('failure', 'soft'), stroke: red, dash: '12 9', cap: 'butt' }),
    createText(POD.x, POD.y + 57, 'B', { size: 156, weight: 720, fill: ink, anchor: 'middle' }),
    createPath(`M0 ${LIFELINE_Y}${beats}H${POD.x}`, { stroke: alive, width: 3.5 }),
    createPath(`M${POD.x} ${LIFELINE_Y}H980`, { stroke: red, width: 3.5 }),
    createPath(`M${POD.x} ${LIFELINE_Y}h0.1`, { stroke: red, width: 16 }),
    createText(56, LIFELINE_Y - 16, born, { size: 22, weight: 650, fill: alive }),
    createText(POD.x, LIFELINE_Y + 52, died, { size: 40, weight: 720, fill: red, anchor: 'middle' }),
  ]
}
