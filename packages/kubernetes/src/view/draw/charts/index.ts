import type { Translate } from '#client/translate'
import type { LocalizedFrame, StepDrawing } from '../drawing-pieces.ts'
import type { ChartCanvas } from './chart-builder.ts'
import { drawPanels } from '../../../compat/index.ts'
import { drawScheduling } from '../../../scheduler/picture/index.ts'
import { drawWatchStreams } from '../../../watch/picture/streams.ts'
import { drawTimeline } from '../../../watch/timeline/index.ts'
import { VIEW_SIZE } from '../view-size.ts'
import { createCanvas } from './chart-builder.ts'
import { drawNodeTimeline } from './node-failure-chart.ts'
import { drawWorkloads } from './workloads.ts'

/** Draws a frame's chart for a slide, or for a portrait phone if `portraitWidth` is given in px. */
export function drawChart(
  frame: LocalizedFrame,
  frames: readonly LocalizedFrame[],
  translate: Translate,
  portraitWidth?: number,
): Pick<StepDrawing, 'parts' | 'lines'> {
  const isPortrait = portraitWidth !== undefined
  const canvas = createCanvas(frame, translate, portraitWidth ?? VIEW_SIZE.width, isPortrait)

  drawByType(canvas, frames, translate)

  return { parts: canvas.parts, lines: canvas.lines }
}

/** Some charts read all of the scene's frames, to keep their elements in place from step to step. */
function drawByType(canvas: ChartCanvas, frames: readonly LocalizedFrame[], translate: Translate): void {
  const chart = canvas.frame.chart!

  switch (chart.type) {
    case 'watch':
    case 'command-watch':
      return drawWatchStreams(canvas, frames)
    case 'watch-timeline':
      return drawTimeline(canvas, { chart, translate }, frames)
    case 'scheduling':
      return drawScheduling(canvas, chart, frames)
    case 'workloads':
      return drawWorkloads(canvas, frames)
    case 'panels':
      return drawPanels(canvas, chart)
    case 'node-failure':
    default:
      return drawNodeTimeline(canvas, chart)
  }
}
