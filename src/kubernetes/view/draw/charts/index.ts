import type { Translate } from '../../../../locales/translate.ts'
import type { LocalizedFrame, StepDrawing } from '../drawing-pieces.ts'
import { drawPanels } from '../../../compat/index.ts'
import { VIEW_SIZE } from '../view-size.ts'
import { createCanvas } from './chart-builder.ts'
import { drawNodeTimeline } from './node-failure-chart.ts'
import { drawScheduling } from './scheduling.ts'
import { drawCommandWatch } from './watch-command.ts'
import { drawWatchStreams } from './watch-streams.ts'
import { drawWorkloads } from './workloads.ts'

/** Draws a frame's chart for a slide, or for a portrait phone if `portraitWidth` is given in px. */
export function drawChart(
  frame: LocalizedFrame,
  frames: readonly LocalizedFrame[],
  translate: Translate,
  portraitWidth?: number,
): Pick<StepDrawing, 'parts' | 'lines'> {
  const canvas = createCanvas(frame, translate, portraitWidth ?? VIEW_SIZE.width, portraitWidth !== undefined)
  const chart = frame.chart!
  if (chart.type === 'watch') drawWatchStreams(canvas, chart)
  else if (chart.type === 'command-watch') drawCommandWatch(canvas, chart, frames)
  else if (chart.type === 'scheduling') drawScheduling(canvas, chart)
  else if (chart.type === 'workloads') drawWorkloads(canvas, frames)
  else if (chart.type === 'panels') drawPanels(canvas, chart)
  else drawNodeTimeline(canvas, chart)
  return { parts: canvas.parts, lines: canvas.lines }
}
