/** The drawing functions as released in 0.11.0, when they knew every chart and took no renderers. */
import type { Translate } from '#client/translate'
import type { LocalizedFrame } from '#scenes/shapes'
import { CHART_RENDERERS } from '#components/draw'
import { describeFrame as describeInContext, drawChart as drawInContext } from '#scenes/draw'

export { drawPortraitScene, drawScene } from '#components/draw'
export type { PortraitScene } from '#scenes/draw'
export { dedupeVerbLabels, describeMessages } from '#scenes/draw'

export function drawChart(
  frame: LocalizedFrame,
  frames: readonly LocalizedFrame[],
  translate: Translate,
  portraitWidth?: number,
) {
  return drawInContext(frame, { frames, translate, renderers: CHART_RENDERERS }, portraitWidth)
}

export function describeFrame(frame: LocalizedFrame, frames: readonly LocalizedFrame[], translate: Translate): string {
  return describeInContext(frame, { frames, translate, renderers: CHART_RENDERERS })
}
