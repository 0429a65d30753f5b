/** Draws the table of all scores. */
import type { ChartCanvas, LabelStyle } from '#scenes/charts'
import type { CandidateNode, SchedulingChart } from '#scenes/frames'
import type { Box, Shape } from '#scenes/shapes'
import type { Cell, Row } from './row-types.ts'
import type { Table } from './rows.ts'
import type { Lane, TableLayout } from './table-layout.ts'
import {
  centreLabel,
  centreLines,
  createBox,
  createLabel,
  fadeIn,
  fillBox,
  LEAD,
  LINE_HEIGHT,
  measureLabel,
  pickFittingText,
  wrapFittingText,
} from '#scenes/charts'
import { drawInlineVerdict } from '#scenes/jars'
import { createPath, faint, ink, paper, raised, red, round, soft } from '#scenes/shapes'
import { findRejectionCause, stripPrefix } from '../script/scheduler-filters.ts'
import { drawFailure } from './failure.ts'
import { isScored } from './rows.ts'
import { ACCENT, CANVAS_MARGIN, DIVIDER_STYLE, FAILURE_TINT, ON_ACCENT } from './theme.ts'
import { getRowTime } from './timing.ts'

const CELL = { marginX: 3, marginY: 2, padding: 1.5, radius: 6, baseline: 7 }
const PILL_PADDING = 12
const SUM_STYLE = { size: 22, weight: 700 }
const SUM_LINE = { stroke: ink, width: 2 }
/** Light enough for the text on it, in both colour schemes. */
const DECIDING_BAR = `color-mix(in srgb, var(--score-mid) 50%, ${paper})`

export function drawTable(canvas: ChartCanvas, chart: SchedulingChart, table: Table, layout: TableLayout): void {
  const findNode = ({ name }: Lane) => chart.nodes.find(node => node.name === name)!
  const rejectedLanes = layout.lanes.filter(lane => isScored(chart) && !findNode(lane).score)
  const lanes = layout.lanes.filter(lane => !rejectedLanes.includes(lane))

  for (const [index, row] of table.rows.entries()) {
    drawHeading(canvas, row, layout.getRowBox(layout.headings, table, index))

    for (const lane of lanes) {
      const cell = row.getCell(findNode(lane))
      const box = insetCell(layout.getRowBox(lane.cells, table, index))
      if (cell)
        canvas.add(`${lane.name}/row/${row.id}`, box, createCell(row, cell, box), fadeIn(getRowTime(chart, index)))
    }
  }

  if (table.rows.length > 0) for (const lane of layout.lanes) drawLaneLabel(canvas, findNode(lane), lane)

  for (const lane of rejectedLanes)
    drawRejection(canvas, chart, findNode(lane), insetCell(layout.getRowBox(lane.cells, table, 0, table.rows.length)))

  const area = { x: CANVAS_MARGIN, y: layout.getBottom(table) + CELL.marginY, w: canvas.width - 2 * CANVAS_MARGIN }
  if (table.failure) drawFailure(canvas, table.failure, area)
}

function drawLaneLabel(canvas: ChartCanvas, node: CandidateNode, { name, label }: Lane): void {
  if (!label) return

  canvas.add(`${name}/row-name`, label, [
    createPath(`M0 ${label.y}h${canvas.width}`, DIVIDER_STYLE),
    createLabel(label.x, label.y + label.h / 2 + CELL.baseline, node.label, {
      size: 18,
      weight: 700,
      maxWidth: label.w,
    }),
  ])
}

function insetCell({ x, y, w, h }: Box): Box {
  return createBox(x + CELL.marginX, y + CELL.marginY, w - 2 * CELL.marginX, h - 2 * CELL.marginY)
}

/** On a slide, it has the line above its row. On a phone, it wraps above its column. */
function drawHeading(canvas: ChartCanvas, { id, labels, isDeciding, isQuiet, isSum }: Row, box: Box): void {
  const maxWidth = box.w - 2 * CELL.padding
  const plainFill = isQuiet ? soft : ink
  const style: LabelStyle = { weight: isDeciding || isSum ? 700 : 500, fill: isDeciding ? ACCENT : plainFill, maxWidth }

  if (canvas.isPortrait) {
    const lines = wrapFittingText(labels, maxWidth, Math.floor(box.h / LINE_HEIGHT), style)
    return canvas.add(`row/${id}`, box, centreLines(box, lines, style), fadeIn(LEAD))
  }

  const rowBox = { ...box, w: canvas.width - 2 * CANVAS_MARGIN }
  const shapes = [
    createPath(`M${box.x} ${box.y}h${rowBox.w}`, isSum ? SUM_LINE : DIVIDER_STYLE),
    createLabel(box.x, box.y + box.h / 2 + CELL.baseline, pickFittingText(labels, maxWidth, style), style),
  ]
  canvas.add(`row/${id}`, rowBox, shapes, fadeIn(LEAD))
}

function createCell(row: Row, { texts, state, share }: Cell, box: Box): Shape[] {
  if (state === 'passed') return drawInlineVerdict(state, texts, box)
  if (state === 'failed')
    return [fillBox(box, { r: CELL.radius, fill: FAILURE_TINT }), ...drawInlineVerdict(state, texts, box)]

  const isBest = state === 'best'
  const style: LabelStyle = { ...(row.isSum && SUM_STYLE), ...(isBest && { weight: 700 }) }
  if (share !== undefined) style.weight = 650

  const text = pickFittingText(texts, box.w - 2 * CELL.padding, style)
  if (isBest) {
    const width = Math.min(box.w, measureLabel(text, style) + 2 * PILL_PADDING)
    const pill = createBox(box.x + (box.w - width) / 2, box.y, width, box.h)
    return [fillBox(pill, { r: CELL.radius, fill: ACCENT }), centreLabel(box, text, { ...style, fill: ON_ACCENT })]
  }

  if (share === undefined) return [centreLabel(box, text, { ...style, fill: state === 'muted' ? soft : ink })]

  const bar = fillBox(
    { ...box, w: round(box.w * share) },
    { r: CELL.radius, fill: row.isDeciding ? DECIDING_BAR : faint },
  )
  return [
    fillBox(box, { r: CELL.radius, fill: raised, stroke: faint, width: 1 }),
    ...(share > 0 ? [bar] : []),
    centreLabel(box, text, style),
  ]
}

/** Why a node has no scores, in the scheduler's terms. */
function drawRejection(canvas: ChartCanvas, chart: SchedulingChart, node: CandidateNode, box: Box): void {
  const { plugin, rule, resource = '' } = findRejectionCause(chart, node)!
  const text = canvas.t('rejected', { cause: rule?.kind ?? plugin, resource: stripPrefix(resource) })
  const style = { fill: red, maxWidth: box.w - 2 * CELL.padding }
  const lines = wrapFittingText([text], style.maxWidth, Math.max(1, Math.floor(box.h / LINE_HEIGHT)), style)

  const shapes = [fillBox(box, { r: CELL.radius, fill: FAILURE_TINT }), centreLines(box, lines, style)]
  canvas.add(`${node.name}/rejection`, box, shapes, fadeIn(LEAD))
}
