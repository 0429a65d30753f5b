/** The colours, text styles and areas that the scheduling chart's stages share. */
import type { ChartCanvas } from '../chart-builder.ts'
import { edge, faint, getColour, paper, soft } from '../../shapes.ts'

export const ACCENT = getColour('kube-scheduler')
export const ACCENT_TINT = getColour('kube-scheduler', 'soft')
/** For text on `ACCENT`. */
export const ON_ACCENT = getColour('kube-scheduler', 'on')

export const NODE_NAME_STYLE = { size: 22, weight: 700 }
export const DETAIL_STYLE = { size: 18, fill: soft }
export const CARD_STYLE = { fill: paper, stroke: edge, width: 1.5 }
export const DIVIDER_STYLE = { stroke: faint, width: 1.5 }
export const CROSS_RADIUS = 13
/** Keeps a border inside the canvas. */
export const CANVAS_MARGIN = 1

/** Where the header ends and a stage's content starts. */
export function getContentTop({ isPortrait }: ChartCanvas): number {
  return isPortrait ? 166 : 106
}
