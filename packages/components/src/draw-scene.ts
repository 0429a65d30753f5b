import type { Translate } from '#client/translate'
import type { ChartRenderers, PortraitScene } from '#scenes/draw'
import type { SceneFrame } from '#scenes/frames'
import type { StepDrawing } from '#scenes/shapes'
import { BASE_RENDERERS, drawFrames, drawPortraitFrames } from '#scenes/draw'
import { SCHEDULING_RENDERER } from './scheduler/picture/index.ts'
import { describeWatchPanels, drawWatchPanels, selectWatchPages } from './watch/panels/index.ts'
import { WATCH_RENDERER } from './watch/picture/index.ts'

export const CHART_RENDERERS: ChartRenderers = {
  ...BASE_RENDERERS,
  'scheduling': SCHEDULING_RENDERER,
  'watch': WATCH_RENDERER,
  'watch-panels': {
    draw: (canvas, chart, { frames }) => drawWatchPanels(canvas, chart, frames),
    describe: (chart, { translate }) => describeWatchPanels(chart, translate),
    selectPrinted: ({ frames }) => selectWatchPages(frames),
  },
}

/** Draws any scene for a slide, including the charts of the two components. A lab needs `loadRenderers`. */
export function drawScene(
  frames: readonly SceneFrame[],
  translate: Translate,
  renderers = CHART_RENDERERS,
): StepDrawing[] {
  return drawFrames(frames, translate, renderers)
}

/** Like `drawScene`, for a portrait phone. */
export function drawPortraitScene(
  frames: readonly SceneFrame[],
  translate: Translate,
  renderers = CHART_RENDERERS,
): PortraitScene {
  return drawPortraitFrames(frames, translate, renderers)
}
