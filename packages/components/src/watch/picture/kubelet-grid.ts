import type { ChartCanvas } from '#scenes/charts'
/** The last step of the talk's watch chart: watches fan out to a grid of kubelets, and only one gets the event. */
import type { Box } from '#scenes/shapes'
import type { WatchContext } from './context.ts'
import type { Watcher } from './read-chart.ts'
import {
  CHANGE,
  count,
  createBox,
  createLabel,
  fadeIn,
  fillBox,
  LEAD,
  popIn,
  slideIn,
  TRIP,
  wipe,
} from '#scenes/charts'
import { createPath, createSymbol, getColour, paper, round } from '#scenes/shapes'
import { drawClient } from './clients.ts'
import { drawEventToken, drawHorizontalArrow, TOKEN } from './tokens.ts'

interface GridLayout {
  area: Box
  grid: Box
  /** The y coordinate of each row of squares. */
  rowCentres: number[]
  /** Where the watches and the event leave the API server. */
  originY: number
}

/** In ms: how long the grid takes to fill, when it is full, and when the event leaves. */
const FILL_DURATION = 1300
const FILLED = LEAD + FILL_DURATION
const SENT = FILLED + CHANGE

const GRID = { columns: 25, maxRows: 40, top: 40, w: 196, squareSize: 5.8 }
const CURVES = { originY: 290, pitch: 3.2, gap: 3 }
const COUNTER = { left: 14, w: 200, h: 84, baseline: 46, unitIndent: 2, unitBaseline: 78 }
/** The counter starts with the kubelets of the previous steps. */
const INITIAL_COUNT = 2
const HEADING = { h: 30, symbolTop: 2, symbolSize: 26, indent: 33, baseline: 23 }
const RECIPIENT = { left: 26, w: 144, h: 72 }
const ARROW = { length: 50, tailInset: 8, gap: 2 }
const TOKEN_SLIDE_DISTANCE = 200

function layOutGrid(area: Box, kubeletCount: number): GridLayout {
  const grid = createBox(area.x + area.w - GRID.w, area.y + GRID.top, GRID.w, area.h - GRID.top)

  const rowCount = Math.min(Math.ceil(kubeletCount / GRID.columns), GRID.maxRows)
  const rowCentres = Array.from({ length: rowCount }, (_, row) => round(grid.y + ((row + 0.5) * grid.h) / rowCount))

  return { area, grid, rowCentres, originY: area.y + CURVES.originY }
}

/** One curve per row of squares. */
function drawCurves(canvas: ChartCanvas, { area, grid, rowCentres, originY }: GridLayout): void {
  const controlX = round((area.x + grid.x) / 2)
  const curves = rowCentres.map((endY, row) => {
    const startY = round(originY + (row - rowCentres.length / 2) * CURVES.pitch)
    return `M${area.x} ${startY}C${controlX} ${startY} ${controlX} ${endY} ${grid.x - CURVES.gap} ${endY}`
  })
  const path = createPath(curves.join(''), { stroke: getColour('kube-apiserver'), width: 1.3, opacity: 0.5 })

  const box = createBox(area.x, grid.y, grid.x - area.x, grid.h)
  const matching = createPath(`M${area.x} ${originY}H${grid.x}`, {
    stroke: getColour('kube-apiserver'),
    width: 6,
    cap: 'butt',
  })
  canvas.add('fan', box, [path, matching], wipe('up', LEAD, FILL_DURATION, 'linear'))
}

/** One square per kubelet. They are the dashes of one path, which avoids a thousand elements. */
function drawSquares(canvas: ChartCanvas, { grid, rowCentres }: GridLayout): void {
  const gap = GRID.w / GRID.columns - GRID.squareSize
  const rows = rowCentres.map(y => `M${grid.x} ${y}h${grid.w}`)
  const path = createPath(rows.join(''), {
    stroke: getColour('kubelet'),
    width: GRID.squareSize,
    dash: `${GRID.squareSize} ${gap.toFixed(2)}`,
    cap: 'butt',
    opacity: 0.45,
  })

  canvas.add('kubelets', grid, [path], wipe('up', LEAD, FILL_DURATION, 'linear'))
}

function drawWatchCounter(canvas: ChartCanvas, { area }: GridLayout, total: number): void {
  const box = createBox(area.x + COUNTER.left, area.y, COUNTER.w, COUNTER.h)
  const style = { weight: 700, fill: getColour('kube-apiserver') }
  const drawValue = (value: number) => [
    createLabel(box.x, box.y + COUNTER.baseline, canvas.t('number', { value }), { ...style, size: 58 }),
    createLabel(box.x + COUNTER.unitIndent, box.y + COUNTER.unitBaseline, canvas.t('watches'), { ...style, size: 21 }),
  ]

  canvas.add('fan/count', box, drawValue(total), count(box, drawValue, [INITIAL_COUNT, total], LEAD, FILL_DURATION))
}

function drawHeading(canvas: ChartCanvas, { area, grid }: GridLayout, kubeletCount: number): void {
  const fill = getColour('kubelet')
  const text = canvas.t('kubelets', { count: kubeletCount })
  const shapes = [
    createSymbol('kubelet', grid.x, area.y + HEADING.symbolTop, HEADING.symbolSize, fill),
    createLabel(grid.x + HEADING.indent, area.y + HEADING.baseline, text, { size: 21, weight: 700, fill }),
  ]

  canvas.add('kubelets/count', createBox(grid.x, area.y, grid.w, HEADING.h), shapes, fadeIn(FILLED))
}

/** The one kubelet whose selector matches, and its event. */
function drawRecipient(canvas: ChartCanvas, { area, grid, originY }: GridLayout, watcher: Watcher): void {
  const box = createBox(grid.x + RECIPIENT.left, originY - RECIPIENT.h / 2, RECIPIENT.w, RECIPIENT.h)
  const halo = fillBox(box, { r: 10, stroke: paper, width: 10 })
  const client = drawClient(canvas, watcher, box, { isActive: true })
  canvas.add(watcher.id, box, [halo, client], popIn(SENT + TRIP))

  const token = createBox(box.x - ARROW.length - TOKEN.w, originY - TOKEN.h / 2, TOKEN.w, TOKEN.h)
  const arrow = { from: token.x + ARROW.tailInset, to: box.x - ARROW.gap, y: originY }
  const shapes = [drawHorizontalArrow(arrow, getColour('kube-apiserver')), drawEventToken(token, watcher.event!)]

  const motion = slideIn(canvas.isPortrait ? area.x - token.x : -TOKEN_SLIDE_DISTANCE, 0, SENT, TRIP)
  canvas.addMessage(canvas.messages[0]!, { ...token, w: box.x - token.x }, { x: area.x }, shapes, motion)
}

export function drawKubeletGrid({ canvas, step, layout: { area } }: WatchContext, kubeletCount: number): void {
  const layout = layOutGrid(area, kubeletCount)

  drawCurves(canvas, layout)
  drawSquares(canvas, layout)
  drawWatchCounter(canvas, layout, kubeletCount)
  drawHeading(canvas, layout, kubeletCount)
  drawRecipient(canvas, layout, step.watchers[0]!)
}
