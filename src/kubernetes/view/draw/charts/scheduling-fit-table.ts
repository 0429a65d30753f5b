/** How NodeResourcesFit arrives at its score: the mean of the percentages of CPU and memory that stay free. */
import type { CandidateNode, SchedulingChart } from '../../../scenes/chart-types.ts'
import type { Box, Shape } from '../shapes.ts'
import type { ChartCanvas, LabelStyle } from './chart-builder.ts'
import { getMaxPoints, getPoints, listFeasibleNodes, RESOURCES_FIT } from '../../../scenes/scheduler-plugins.ts'
import { createPath, soft } from '../shapes.ts'
import { createBox, createLabel, fillBox } from './chart-builder.ts'
import { fadeIn } from './motion-presets.ts'
import { ACCENT, ACCENT_TINT, DIVIDER_STYLE, getPanelBox, NODE_NAME_STYLE } from './scheduling-theme.ts'
import { getScoreTime, PANEL_AT } from './scheduling-timing.ts'

const LEGEND = { height: 48, indent: 26, titleBaseline: 20, subtitleBaseline: 43 }
const SWATCH = { top: 2, width: 18, height: 44 }
const HEADER = { top: 60, portraitTop: 44, height: 32, baseline: 22, dividerTop: 31, marginBottom: 5 }
const ROW = { height: 42, portraitHeight: 30, gap: 2, overhang: 6, baselineOffset: 8 }
const MAX_BODY_HEIGHT = 150
/** Where each column ends, measured from the table's right edge. */
const COLUMN_ENDS = { name: 246, cpu: 178, memory: 80, score: 8 }

const HEADER_STYLE: LabelStyle = { anchor: 'end', fill: soft }
const PERCENT_STYLE: LabelStyle = { anchor: 'end', size: 22 }
const SCORE_STYLE: LabelStyle = { anchor: 'end', size: 24, weight: 700, fill: ACCENT }

export function drawFitTable(canvas: ChartCanvas, chart: SchedulingChart): void {
  const panel = getPanelBox(canvas)
  const headerTop = panel.y + (canvas.isPortrait ? HEADER.portraitTop : HEADER.top)
  const header = createBox(panel.x, headerTop, panel.w, HEADER.height)

  drawLegend(canvas, chart, { ...panel, h: LEGEND.height })
  drawTableHeader(canvas, header)
  drawRows(canvas, listFeasibleNodes(chart.nodes), header)
}

function drawLegend(canvas: ChartCanvas, { plugins }: SchedulingChart, box: Box): void {
  const { name, weight } = plugins[0]!
  const title = canvas.t('plugin', { name })
  const subtitle = weight > 1 ? `${name} × ${weight}` : name
  const maxWidth = box.w - LEGEND.indent

  const shapes = [
    fillBox(createBox(box.x, box.y + SWATCH.top, SWATCH.width, SWATCH.height), { r: 3, fill: ACCENT }),
    createLabel(box.x + LEGEND.indent, box.y + LEGEND.titleBaseline, title, { size: 21, weight: 700, maxWidth }),
    createLabel(box.x + LEGEND.indent, box.y + LEGEND.subtitleBaseline, subtitle, { fill: soft, maxWidth }),
  ]
  canvas.add(`legend/${RESOURCES_FIT}`, box, shapes, fadeIn(PANEL_AT))
}

function drawTableHeader(canvas: ChartCanvas, box: Box): void {
  const right = box.x + box.w
  const baseline = box.y + HEADER.baseline

  const shapes = [
    createLabel(right - COLUMN_ENDS.cpu, baseline, 'CPU', HEADER_STYLE),
    createLabel(right - COLUMN_ENDS.memory, baseline, canvas.t('memory'), HEADER_STYLE),
    createLabel(right - COLUMN_ENDS.score, baseline, 'score', HEADER_STYLE),
    createPath(`M${box.x} ${box.y + HEADER.dividerTop}h${box.w}`, DIVIDER_STYLE),
  ]
  canvas.add('table', box, shapes, fadeIn(PANEL_AT))
}

function drawRows(canvas: ChartCanvas, nodes: readonly CandidateNode[], header: Box): void {
  const top = header.y + header.h + HEADER.marginBottom
  const height = Math.min(canvas.isPortrait ? ROW.portraitHeight : ROW.height, MAX_BODY_HEIGHT / nodes.length)
  const maxPoints = getMaxPoints(nodes, RESOURCES_FIT)

  for (const [index, node] of nodes.entries()) {
    const box = createBox(header.x - ROW.overhang, top + index * height, header.w + ROW.overhang, height - ROW.gap)
    const highlight = getPoints(node, RESOURCES_FIT) === maxPoints ? fillBox(box, { fill: ACCENT_TINT }) : []
    canvas.add(`table/${node.name}`, box, [highlight, createCells(canvas, node, box)], fadeIn(getScoreTime(index)))
  }
}

function createCells(canvas: ChartCanvas, node: CandidateNode, row: Box): Shape[] {
  const { freeCpu, freeMemory } = node.score!
  const left = row.x + ROW.overhang
  const right = row.x + row.w
  const baseline = row.y + row.h / 2 + ROW.baselineOffset

  return [
    createLabel(left, baseline, node.name, { ...NODE_NAME_STYLE, maxWidth: right - COLUMN_ENDS.name - left }),
    createLabel(right - COLUMN_ENDS.cpu, baseline, canvas.t('percent', { value: freeCpu }), PERCENT_STYLE),
    createLabel(right - COLUMN_ENDS.memory, baseline, canvas.t('percent', { value: freeMemory }), PERCENT_STYLE),
    createLabel(right - COLUMN_ENDS.score, baseline, String(getPoints(node, RESOURCES_FIT)), SCORE_STYLE),
  ]
}
