import type { Translate } from '#client/translate'
import type { LocalizedFrame, StepDrawing } from '../drawing-pieces.ts'
import type { ChartCanvas } from './chart-builder.ts'
import { VIEW_SIZE } from '../view-size.ts'
import { createCanvas } from './chart-builder.ts'
import { NODE_FAILURE_RENDERER } from './node-failure/index.ts'
import { describeRollout, drawRollout } from './rollout.ts'
import { describeServiceRules, drawServiceRules } from './service-rules.ts'
import { drawWorkloads } from './workloads.ts'
import { WRITE_CHAIN_RENDERER } from './write-chain/index.ts'

type LocalizedChart = NonNullable<LocalizedFrame['chart']>

export interface ChartContext {
  /** Some charts read all of the scene's frames, to keep their elements in place from step to step. */
  frames: readonly LocalizedFrame[]
  translate: Translate
  renderers: ChartRenderers
}

interface ChartRenderer<Chart = LocalizedChart> {
  draw: (canvas: ChartCanvas, chart: Chart, context: ChartContext) => void
  /** What a step shows, for screen readers. Defaults to its messages. */
  describe?: (chart: Chart, context: ChartContext) => string
  /** The frames that the PDF shows. Defaults to those that the script marks. */
  selectPrinted?: (context: ChartContext) => LocalizedFrame[]
}

export type ChartRenderers = {
  [Type in LocalizedChart['type']]?: ChartRenderer<Extract<LocalizedChart, { type: Type }>>
}

/** The `components` package adds the renderers of its own charts. */
export const BASE_RENDERERS: ChartRenderers = {
  'workloads': { draw: (canvas, _, { frames }) => drawWorkloads(canvas, frames) },
  'rollout': { draw: drawRollout, describe: (chart, { translate }) => describeRollout(chart, translate) },
  'service-rules': {
    draw: drawServiceRules,
    describe: (chart, { translate }) => describeServiceRules(chart, translate),
  },
  'node-failure': NODE_FAILURE_RENDERER,
  'write-chain': WRITE_CHAIN_RENDERER,
}

export function getRenderer({ type }: LocalizedChart, { renderers }: ChartContext): ChartRenderer {
  return renderers[type] as ChartRenderer
}

/** Draws a frame's chart for a slide, or for a portrait phone if `portraitWidth` is given in px. */
export function drawChart(
  frame: LocalizedFrame,
  context: ChartContext,
  portraitWidth?: number,
): Pick<StepDrawing, 'parts' | 'lines'> {
  const isPortrait = portraitWidth !== undefined
  const canvas = createCanvas(frame, context.translate, portraitWidth ?? VIEW_SIZE.width, isPortrait)

  const chart = frame.chart!
  getRenderer(chart, context).draw(canvas, chart, context)

  return { parts: canvas.parts, lines: canvas.lines }
}
