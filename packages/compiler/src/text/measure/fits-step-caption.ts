import { countLines, toTextRuns } from './text-metrics.ts'

/** As `.step-caption` in the client's frame.css. */
const STEP_CAPTION = { width: 868, size: 24, weight: 500, tracking: -0.012, maxLines: 2 }

/** Cancels the measurement's safety margin, and allows for kerning, so that no caption that fits is reported. */
const TOLERANCE = 1.035

/** The table of widths lacks French's narrow space, which would count as a wide character. */
const NARROW_SPACE = '\u202F'

export const LONG_CAPTION_WARNING = 'the caption needs more than two lines. Shorten it'

/** Whether a caption fits below an illustration, a diagram or a scene. */
export function fitsStepCaption(text: string): boolean {
  const { width, size, weight, tracking, maxLines } = STEP_CAPTION
  const runs = toTextRuns([{ type: 'text', value: text.replaceAll(NARROW_SPACE, '') }], size, weight)
  // Like code, a name such as kube-proxy stays on one line.
  const styled = runs.map(run => ({ ...run, tracking, hasCodeWords: true }))

  return countLines(styled, width * TOLERANCE) <= maxLines
}
