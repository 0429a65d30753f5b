/** The columns of etcd and the API server. */
import type { ChartCanvas } from '#scenes/charts'
import type { Writer } from '#scenes/frames'
import type { Box, Shape } from '#scenes/shapes'
import { createBox, createLabel, drawComponentBox, drawStackedName, measureLabel } from '#scenes/charts'
import { createPath, createSymbol, getActorId, getColour, round } from '#scenes/shapes'

/** Room for the outer half of a box's border. */
export const MARGIN = 1
export const CONNECTOR_WIDTH = 8
export const HEADER_HEIGHT = 74

const COMPACT_HEADER_HEIGHT = 36
/** How far below the API server the connector turns left. */
const CONNECTOR_DROP = 12

const RADIUS = 10
const COMPACT_SYMBOL = { top: 7, size: 22 }
const COMPACT_NAME = { indent: 28, baseline: 25 }
const COMPACT_HEADING_BASELINE = 58

/** Path data for a column's top edge with its two rounded corners, from left to right. */
function getRoundedTop(width: number): string {
  return `q0-${RADIUS} ${RADIUS}-${RADIUS}h${width - 2 * RADIUS}q${RADIUS} 0 ${RADIUS} ${RADIUS}`
}

/** A column with its symbol above its name. */
export function drawColumn(program: Writer, box: Box): Shape[] {
  const side = HEADER_HEIGHT - RADIUS
  const header = `M${box.x} ${box.y + HEADER_HEIGHT}v-${side}${getRoundedTop(box.w)}v${side}z`

  return [
    drawComponentBox(program, box, false).shape,
    createPath(header, { fill: getColour(program) }),
    ...drawStackedName(program, { ...box, h: HEADER_HEIGHT }, getColour(program, 'on')),
  ]
}

/** A column with its symbol and name on one line, above a heading. */
function drawCompactColumn(program: Writer, box: Box, heading: string): Shape[] {
  const { x, y, w } = box
  const colour = getColour(program)
  const headerBottom = y + COMPACT_HEADER_HEIGHT
  const header = `M${x} ${headerBottom}V${y + RADIUS}${getRoundedTop(w)}V${headerBottom}z`

  const nameStyle = { size: 19, weight: 700, fill: getColour(program, 'on') }
  const left = round(x + (w - COMPACT_NAME.indent - measureLabel(program, nameStyle)) / 2)

  return [
    drawComponentBox(program, box, false).shape,
    createPath(header, { fill: colour }),
    createSymbol(getActorId(program), left, y + COMPACT_SYMBOL.top, COMPACT_SYMBOL.size, nameStyle.fill),
    createLabel(left + COMPACT_NAME.indent, y + COMPACT_NAME.baseline, program, nameStyle),
    createLabel(x + w / 2, y + COMPACT_HEADING_BASELINE, heading, { anchor: 'middle', weight: 700, fill: colour }),
  ]
}

export function drawCompactColumns(canvas: ChartCanvas, etcd: Box, apiServer: Box): void {
  canvas.add('etcd', etcd, drawCompactColumn('etcd', etcd, canvas.t('revisions')))
  canvas.add('api', apiServer, drawCompactColumn('kube-apiserver', apiServer, canvas.t('watch-cache')))
}

/** Joins the API server to the streams below it, down to `bottom`. */
export function drawPortraitConnector(canvas: ChartCanvas, apiServer: Box, bottom: number): void {
  const top = apiServer.y + apiServer.h
  const pathData = `M${apiServer.x + apiServer.w / 2} ${top}v${CONNECTOR_DROP}H${CONNECTOR_WIDTH / 2}V${bottom}`
  const line = createPath(pathData, { stroke: getColour('kube-apiserver'), width: CONNECTOR_WIDTH, cap: 'butt' })

  canvas.add('api/wall', createBox(0, top, canvas.width, bottom - top), [line])
}
