import { countLines, SAFETY, toTextRuns } from './text-metrics.ts'

/** As `.step-caption` in the client's frame.css. */
const STEP_CAPTION = { width: 868, size: 24, weight: 500, tracking: -0.012, maxLines: 2 }

export const LONG_CAPTION_WARNING = 'the caption needs more than two lines. Shorten it'

/** Whether a caption fits below an illustration, a diagram or a scene. */
export function fitsStepCaption(text: string): boolean {
  const { width, size, weight, tracking, maxLines } = STEP_CAPTION
  const runs = toTextRuns([{ type: 'text', value: text }], size, weight)
  // Like code, a name such as kube-proxy stays on one line.
  const styled = runs.map(run => ({ ...run, tracking, hasCodeWords: true }))

  // Without the safety margin, which would report captions that fit.
  return countLines(styled, width * SAFETY) <= maxLines
}
