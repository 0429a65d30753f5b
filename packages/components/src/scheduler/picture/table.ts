/** Draws the rows below the nodes. */
import type { ChartCanvas, LabelStyle } from '#scenes/charts'
import type { CandidateNode, SchedulingChart } from '#scenes/frames'
import type { Box, Shape } from '#scenes/shapes'
import type { Lane, Layout } from './layout.ts'
import type { Cell, Row } from './row-types.ts'
import type { Table } from './rows.ts'
import { centreLabel, createBox, createLabel, fadeIn, fillBox, LEAD, measureLabel, served } from '#scenes/charts'
import { createCross, createPath, createTick, faint, ink, paper, raised, red, round, soft } from '#scenes/shapes'
import { isBrief } from '../script/scheduler-plugins.ts'
import { drawFailure } from './failure.ts'
import { isScored } from './rows.ts'
import { clampLines, pickFittingText, pickLargeText, wrapAnywhere } from './text.ts'
import { ACCENT, CANVAS_MARGIN, DIVIDER_STYLE, FAILURE_TINT, LINE_HEIGHT, ON_ACCENT } from './theme.ts'
import { getRowTime } from './timing.ts'

const CELL = { marginX: 3, marginY: 3, padding: 1.5, radius: 6, baseline: 7 }
const ICON = { radius: 10, gap: 4, tickSize: 10 }
const ICON_WIDTH = 2 * ICON.radius + ICON.gap
const PILL_PADDING = 12
const REJECTION_PADDING = 8
const RE_AFTER_COMMA = /(?<=,) /
const SUM_STYLE = { size: 22, weight: 700 }
const SUM_LINE = { stroke: ink, width: 2 }
/** Light enough for the text on it, in both colour schemes. */
const DECIDING_BAR = `color-mix(in srgb, var(--score-mid) 50%, ${paper})`

export function drawTable(canvas: ChartCanvas, chart: SchedulingChart, table: Table, layout: Layout): void {
  const findNode = ({ name }: Lane) => chart.nodes.find(node => node.name === name)!
  const rejectedLanes = layout.lanes.filter(lane => isScored(chart) && !findNode(lane).score)
  const lanes = layout.lanes.filter(lane => !rejectedLanes.includes(lane))

  for (const [index, row] of table.rows.entries()) {
    drawHeading(canvas, chart, row, layout.getRowBox(layout.headings, table, index))

    const boxes = lanes.map(lane => insetCell(layout.getRowBox(lane.cells, table, index)))
    const cells = matchWording(
      lanes.map(lane => row.getCell(findNode(lane))),
      boxes[0]!.w,
    )

    for (const [at, cell] of cells.entries()) {
      const motion = fadeIn(getRowTime(chart, index))
      if (cell) canvas.add(`${lanes[at]!.name}/row/${row.id}`, boxes[at]!, createCell(row, cell, boxes[at]!), motion)
    }
  }

  if (canvas.isPortrait && table.rows.length > 0) drawLaneDividers(canvas, layout)

  for (const lane of rejectedLanes) {
    const verdict = table.getVerdict?.(findNode(lane))
    const getBox = (rowCount: number) => insetCell(layout.getRowBox(lane.cells, table, 0, rowCount))

    if (verdict) drawVerdict(canvas, lane, verdict, getBox(canvas.isPortrait ? table.rows.length : 1))
    else drawRejection(canvas, table, findNode(lane), getBox(table.rows.length))
  }

  const area = { x: CANVAS_MARGIN, y: layout.getBottom(table) + CELL.marginY, w: canvas.width - 2 * CANVAS_MARGIN }
  if (table.failure) drawFailure(canvas, table.failure, area)
}

/** A node without scores has an empty column, so on a slide its reason may continue on a second line. */
function drawVerdict(canvas: ChartCanvas, lane: Lane, { texts }: Cell, firstLine: Box): void {
  const style = getReasonStyle(firstLine)
  const fits = (line: string) => measureLabel(line, { ...style, size: 18 }) <= style.maxWidth!
  const lines = texts
    .flatMap(text => [[text], text.split(RE_AFTER_COMMA)])
    .find(candidate => candidate.length <= (canvas.isPortrait ? 1 : 2) && candidate.every(fits)) ?? [texts.at(-1)!]
  const box = { ...firstLine, h: firstLine.h + (lines.length - 1) * LINE_HEIGHT }
  const size = lines.length > 1 ? { size: 18 } : {}
  const labels = lines.map((line, row) =>
    centreLabel({ ...firstLine, y: firstLine.y + row * LINE_HEIGHT }, line, { ...style, ...size }),
  )

  // It has the ID of the filter's cell, so that it stays on screen.
  canvas.add(`${lane.name}/row/verdict`, box, labels, fadeIn(LEAD))
}

function drawLaneDividers(canvas: ChartCanvas, { lanes }: Layout): void {
  for (const { name, cells } of lanes) {
    const box = createBox(cells.x, cells.y + cells.h, cells.w, 0)
    canvas.add(`${name}/divider`, box, [createPath(`M${box.x} ${box.y}h${box.w}`, DIVIDER_STYLE)])
  }
}

/** If one cell of a row has no room for its fullest wording, none uses it. Reasons differ anyway. */
function matchWording(cells: readonly (Cell | undefined)[], width: number): (Cell | undefined)[] {
  const canShorten = ({ texts, state }: Cell) => state !== 'rejected' && texts.length > 1
  const isTooWide = ({ texts, state }: Cell) => {
    const iconWidth = state === 'passed' || state === 'failed' ? ICON_WIDTH : 0
    return measureLabel(texts[0]!, { weight: 650 }) > width - iconWidth - 2 * CELL.padding
  }
  if (!cells.some(cell => cell && canShorten(cell) && isTooWide(cell))) return [...cells]

  return cells.map(cell => (cell && canShorten(cell) ? { ...cell, texts: cell.texts.slice(1) } : cell))
}

function insetCell({ x, y, w, h }: Box): Box {
  return createBox(x + CELL.marginX, y + CELL.marginY, w - 2 * CELL.marginX, h - 2 * CELL.marginY)
}

/** On a slide, it has the line above its row, unless the chart is brief. On a phone, it wraps above its column. */
function drawHeading(
  canvas: ChartCanvas,
  chart: SchedulingChart,
  { id, labels, isDeciding, isQuiet, isSum }: Row,
  box: Box,
): void {
  const maxWidth = box.w - 2 * CELL.padding
  const plainFill = isQuiet ? soft : ink
  const style: LabelStyle = { weight: isDeciding || isSum ? 700 : 500, fill: isDeciding ? ACCENT : plainFill, maxWidth }

  if (canvas.isPortrait) {
    const maxLines = Math.floor(box.h / LINE_HEIGHT)
    const wrapped = labels.map(label => wrapAnywhere(label, maxWidth, { ...style, size: 18 }))
    const fitting = wrapped.filter(candidate => candidate.length <= maxLines)
    const withWholeWords = fitting.find(candidate => labels.includes(candidate.join(' ')))
    const lines = withWholeWords ?? fitting[0] ?? clampLines(wrapped.at(-1)!, maxLines)
    return canvas.add(`row/${id}`, box, createLines(box, lines, { ...style, size: 18 }), fadeIn(LEAD))
  }

  const rowBox = { ...box, w: canvas.width - 2 * CANVAS_MARGIN }
  const shapes = [
    isBrief(chart) ? [] : createPath(`M${box.x} ${box.y}h${rowBox.w}`, isSum ? SUM_LINE : DIVIDER_STYLE),
    createLabel(box.x, box.y + box.h / 2 + CELL.baseline, pickLargeText(labels, maxWidth, style), style),
  ]
  canvas.add(`row/${id}`, rowBox, shapes, fadeIn(LEAD))
}

function createLines(box: Box, lines: readonly string[], style: LabelStyle): Shape[] {
  const top = box.y + (box.h - lines.length * LINE_HEIGHT) / 2
  return lines.map((line, index) => centreLabel({ ...box, y: top + index * LINE_HEIGHT, h: LINE_HEIGHT }, line, style))
}

function createCell(row: Row, { texts, state, share }: Cell, box: Box): Shape[] {
  if (state === 'passed' || state === 'failed') return createVerdict(box, texts, state === 'passed')
  if (state === 'rejected') return createReason(box, texts)

  const isBest = state === 'best'
  const style: LabelStyle = { ...(row.isSum && SUM_STYLE), ...(isBest && { weight: 700 }) }
  if (share !== undefined) style.weight = 650

  const text = pickLargeText(texts, box.w - 2 * CELL.padding, style)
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

function getReasonStyle({ w }: Box): LabelStyle {
  return { weight: 600, fill: red, maxWidth: w - 2 * CELL.padding }
}

function createReason(box: Box, texts: readonly string[]): Shape[] {
  const style = getReasonStyle(box)
  return [centreLabel(box, pickFittingText(texts, style.maxWidth!, style), style)]
}

/** A tick or a cross, and the value beside it. */
function createVerdict(box: Box, texts: readonly string[], isPassed: boolean): Shape[] {
  const maxWidth = box.w - ICON_WIDTH - 2 * CELL.padding
  const style: LabelStyle = isPassed ? { maxWidth, fill: served } : { maxWidth, weight: 650, fill: red }
  const text = pickLargeText(texts.length > 0 ? texts : [''], maxWidth, style)

  // A whole word says more than a cross beside half of it.
  const tint = fillBox(box, { r: CELL.radius, fill: FAILURE_TINT })
  const minWidth = measureLabel(text, { ...style, size: 18 })
  if (!isPassed && minWidth > maxWidth && minWidth <= maxWidth + ICON_WIDTH)
    return [tint, centreLabel(box, text, { ...style, maxWidth: maxWidth + ICON_WIDTH })]

  const width = text ? ICON_WIDTH + Math.min(maxWidth, measureLabel(text, style)) : 2 * ICON.radius
  const left = round(box.x + (box.w - width) / 2)
  const x = left + ICON.radius
  const y = box.y + box.h / 2
  const label = text ? [createLabel(left + ICON_WIDTH, y + CELL.baseline, text, style)] : []
  if (!isPassed) return [tint, ...createCross(x, y, ICON.radius + 1), ...label]

  const disc = createBox(left, y - ICON.radius, 2 * ICON.radius, 2 * ICON.radius)
  return [fillBox(disc, { r: ICON.radius, fill: served }), createTick(x, y, paper, ICON.tickSize), ...label]
}

/** Why a node has no scores: a cross, the reason and the node's value, as far as they fit. */
function drawRejection(canvas: ChartCanvas, table: Table, node: CandidateNode, box: Box): void {
  const { title, value } = table.explainRejection!(node)
  const id = `${node.name}/rejection`
  const maxWidth = box.w - 2 * CELL.padding
  const style = { fill: red, maxWidth }

  const isWordTooWide = title.split(' ').some(word => measureLabel(word) > maxWidth)
  const titleLines = wrapAnywhere(title, maxWidth, { size: isWordTooWide ? 18 : 20 })
  const maxLines = Math.floor((box.h - ICON_WIDTH - REJECTION_PADDING) / LINE_HEIGHT)
  if (maxLines < titleLines.length) {
    const texts = [...value.map(text => `${title} · ${text}`), title]
    return canvas.add(id, box, createVerdict(box, texts, false), fadeIn(LEAD))
  }

  const lines = [...titleLines, pickLargeText([...value, ''], maxWidth - REJECTION_PADDING)]
    .filter(Boolean)
    .slice(0, maxLines)
  const top = box.y + (box.h - ICON_WIDTH - lines.length * LINE_HEIGHT) / 2
  const shapes = [
    fillBox(box, { r: CELL.radius, fill: FAILURE_TINT }),
    createCross(round(box.x + box.w / 2), round(top + ICON_WIDTH / 2), ICON.radius + 1),
    createLines({ ...box, y: top + ICON_WIDTH, h: lines.length * LINE_HEIGHT }, lines, style),
  ]
  canvas.add(id, box, shapes, fadeIn(LEAD))
}
