/**
 * The scheduling chart: a strip with the stages and the pod, the nodes as jars, and on request a table of all scores.
 * In all its files, lengths are in px, and times (`…_AT`) in ms from the click.
 */
import type { ChartCanvas } from '#scenes/charts'
import type { ChartRenderers } from '#scenes/draw'
import type { SchedulingChart } from '#scenes/frames'
import type { LocalizedFrame } from '#scenes/shapes'
import { drawJar } from '#scenes/jars'
import { describeChart } from './describe-chart.ts'
import { drawDomains, drawNotes } from './notes.ts'
import { listCharts, planScene } from './plan-scene.ts'
import { drawPodCard } from './pod-card.ts'
import { drawStages } from './stages.ts'
import { drawTable } from './table.ts'
import { getJarMotion } from './timing.ts'

function drawScheduling(canvas: ChartCanvas, chart: SchedulingChart, frames: readonly LocalizedFrame[]): void {
  const { steps, areas, jarLayout, tableLayout } = planScene(canvas, frames)
  const { jars, card, table } = steps.get(chart)!

  drawStages(canvas, chart, areas.stages, areas.card)
  drawPodCard(canvas, chart, card, areas.card)
  drawNotes(canvas, chart, areas.notes)
  drawDomains(canvas, chart, jarLayout)

  for (const part of jars.flatMap(jar => drawJar(jar, jarLayout)))
    canvas.add(part.id, part.box, part.shapes, getJarMotion(chart, part, areas.card))

  if (table) drawTable(canvas, chart, table, tableLayout)
}

export const SCHEDULING_RENDERER: ChartRenderers['scheduling'] = {
  draw: (canvas, chart, { frames }) => drawScheduling(canvas, chart, frames),
  describe: (chart, { frames, translate }) =>
    describeChart((key, params) => translate({ key: `scene.chart.${key}`, params }), chart, listCharts(frames)),
  selectPrinted: ({ frames }) => frames.filter(({ isPrinted }) => isPrinted),
}
