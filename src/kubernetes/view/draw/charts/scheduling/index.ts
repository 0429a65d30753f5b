/**
 * The scheduling chart: a header with the pod and the scheduler, and below it the explanation of the current stage.
 * In all its files, lengths are in px, and times (`…_AT`) in ms from the click.
 */
import type { SchedulingChart } from '../../../../scenes/chart-types.ts'
import type { LocalizedFrame } from '../../drawing-pieces.ts'
import type { ChartCanvas } from '../chart-builder.ts'
import { drawFailure } from './failure.ts'
import { drawHeader } from './header.ts'
import { drawJars } from './jars.ts'
import { drawLabelStage } from './labels.ts'
import { drawTable } from './table.ts'

type StageRenderer = (canvas: ChartCanvas, chart: SchedulingChart, allCharts: readonly SchedulingChart[]) => void

const STAGE_RENDERERS: Record<SchedulingChart['stage'], StageRenderer> = {
  pending: drawJars,
  required: drawLabelStage,
  filter: drawJars,
  preempt: drawJars,
  unschedulable: drawFailure,
  score: drawTable,
  preferred: drawLabelStage,
  total: drawTable,
  bind: drawTable,
  next: drawTable,
}

export function drawScheduling(canvas: ChartCanvas, chart: SchedulingChart, frames: readonly LocalizedFrame[]): void {
  const allCharts = frames.flatMap(frame => (frame.chart?.type === 'scheduling' ? [frame.chart] : []))

  drawHeader(canvas, chart)
  STAGE_RENDERERS[chart.stage](canvas, chart, allCharts)
}
