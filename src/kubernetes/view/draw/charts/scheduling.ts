/**
 * The scheduling chart: a header with the pod and the scheduler, and below it the explanation of the current stage.
 * In all its files, lengths are in px, and times (`…_AT`) in ms from the click.
 */
import type { SchedulingChart } from '../../../scenes/chart-types.ts'
import type { ChartCanvas } from './chart-builder.ts'
import { drawFilterStage, drawPendingStage } from './scheduling-filter.ts'
import { drawFitTable } from './scheduling-fit-table.ts'
import { drawHeader } from './scheduling-header.ts'
import { drawLabelStage } from './scheduling-labels.ts'
import { drawBinding, drawFailure } from './scheduling-outcome.ts'
import { drawFitScores } from './scheduling-scores.ts'
import { drawTotals } from './scheduling-totals.ts'

const STAGE_RENDERERS: Record<SchedulingChart['stage'], (canvas: ChartCanvas, chart: SchedulingChart) => void> = {
  pending: drawPendingStage,
  required: drawLabelStage,
  filter: drawFilterStage,
  unschedulable: drawFailure,
  score: drawScoreStage,
  preferred: drawLabelStage,
  total: drawTotals,
  bind: drawBindStage,
  next: drawTotals,
}

export function drawScheduling(canvas: ChartCanvas, chart: SchedulingChart): void {
  drawHeader(canvas, chart)
  STAGE_RENDERERS[chart.stage](canvas, chart)
}

function drawScoreStage(canvas: ChartCanvas, chart: SchedulingChart): void {
  drawFitScores(canvas, chart)
  drawFitTable(canvas, chart)
}

/** Keeps the previous step's scores on screen. */
function drawBindStage(canvas: ChartCanvas, chart: SchedulingChart): void {
  const showsTotals = chart.plugins.length > 1
  if (showsTotals) return drawTotals(canvas, chart)

  drawFitScores(canvas, chart)
  drawBinding(canvas, chart)
}
