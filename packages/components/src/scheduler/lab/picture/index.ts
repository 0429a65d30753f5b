/**
 * The lab's chart: the command, a card that lists the pods, the nodes as jars, and below them a decision's table.
 * In all its files, lengths are in px, and times (`…_AT`) in ms from the click.
 */
import type { ChartCanvas } from '#scenes/charts'
import type { ChartRenderers } from '#scenes/draw'
import type { LabChart, LabContext } from './lab-context.ts'
import { centreLabel, fadeIn, fillBox, LEAD } from '#scenes/charts'
import { getBoundingBox, soft } from '#scenes/shapes'
import { drawTable } from '../../picture/table.ts'
import { listNameTexts, pickFittingText } from '../../picture/text.ts'
import { ACCENT_TINT } from '../../picture/theme.ts'
import { drawCommand } from './command-line.ts'
import { describeChart } from './describe-chart.ts'
import { createLabContext, createLabTranslator } from './lab-context.ts'
import { drawNode } from './nodes.ts'
import { drawPodList } from './pod-list-card.ts'

export const LAB_RENDERER: ChartRenderers['scheduling-lab'] = {
  draw: (canvas, chart, { frames, translate }) => drawLab(createLabContext(canvas, chart, frames, translate)),
  describe: (chart, { translate }) => describeChart(chart, createLabTranslator(translate)),
  selectPrinted: ({ frames }) => frames.filter(({ chart }) => isPrinted(chart as LabChart, frames.length === 1)),
}

/** An opening without pods shows nothing that the next page doesn't. */
function isPrinted({ isOutcome, command, pods }: LabChart, isOnlyStep: boolean): boolean {
  return isOutcome && (isOnlyStep || command !== undefined || pods.length > 0)
}

function drawLab(context: LabContext): void {
  const { canvas, chart, layout, table } = context
  const lanes = layout.lanes.filter(lane => chart.nodes.some(({ name }) => name === lane.name))

  drawCommand(context)
  drawRemark(context)
  drawWinner(context)
  const rows = drawPodList(context)

  if (chart.decision && table) {
    const checked = lanes.filter(lane => chart.decision!.nodes.some(({ name }) => name === lane.name))
    drawTable(canvas, chart.decision, table, { ...layout, lanes: checked })
  }
  for (const lane of lanes) drawNode(context, lane, rows)
}

function listRemarks({ t }: ChartCanvas, { ignored, hiddenNodeCount: count }: LabChart): string[] {
  const hidden = count > 0 ? [t('more-nodes', { count })] : []
  if (ignored.length === 0) return hidden

  return listNameTexts(ignored).map(names => [t('ignored', { names }), ...hidden].join(' · '))
}

/** Names the input that isn't simulated, and counts the nodes that aren't drawn. */
function drawRemark({ canvas, chart, layout: { note } }: LabContext): void {
  const texts = listRemarks(canvas, chart)
  if (!note || texts.length === 0) return

  canvas.add('remark', note, [centreLabel(note, pickFittingText(texts, note.w), { size: 18, fill: soft })])
}

/** Tints the chosen node's column, or on a phone its rows. */
function drawWinner({ canvas, chart, layout, table }: LabContext): void {
  const lane = layout.lanes.find(({ name }) => name === chart.decision?.chosen)
  if (!lane || !table) return

  const box = getBoundingBox([lane.area, layout.getRowBox(lane.cells, table, 0, table.rows.length)])
  canvas.add(`${lane.name}/chosen`, box, [fillBox(box, { r: 10, fill: ACCENT_TINT })], fadeIn(LEAD))
}
