/** The colours and text styles that the parts of the scheduling chart share. */
import { faint, getColour } from '#scenes/shapes'

export const ACCENT = getColour('kube-scheduler')
/** For text on `ACCENT`. */
export const ON_ACCENT = getColour('kube-scheduler', 'on')
export const FAILURE_TINT = getColour('failure', 'soft')

export const DIVIDER_STYLE = { stroke: faint, width: 1.5 }
/** Keeps a border inside the canvas. */
export const CANVAS_MARGIN = 1
