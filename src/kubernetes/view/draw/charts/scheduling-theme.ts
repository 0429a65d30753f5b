/** The colours, text styles and areas that the scheduling chart's stages share. */
import type { Box } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import { edge, faint, getColour, paper } from '../shapes.ts'
import { createBox } from './chart-builder.ts'

export const ACCENT = getColour('kube-scheduler')
export const ACCENT_TINT = getColour('kube-scheduler', 'soft')
/** For text on `ACCENT`. */
export const ON_ACCENT = getColour('kube-scheduler', 'on')

export const NODE_NAME_STYLE = { size: 22, weight: 700 }
export const CARD_STYLE = { fill: paper, stroke: edge, width: 1.5 }
export const DIVIDER_STYLE = { stroke: faint, width: 1.5 }
export const CROSS_RADIUS = 13
/** Keeps a border inside the canvas. */
export const CANVAS_MARGIN = 1

/** The band below the header in which the nodes are drawn. */
export interface NodeArea {
  top: number
  bottom: number
}

export function getNodeArea({ isPortrait }: ChartCanvas): NodeArea {
  return isPortrait ? { top: 166, bottom: 294 } : { top: 106, bottom: 336 }
}

/** The area for details: to the right of the nodes, or below them on a phone. */
export function getPanelBox({ isPortrait }: ChartCanvas): Box {
  return isPortrait ? createBox(8, 326, 414, 228) : createBox(514, 112, 353, 228)
}
