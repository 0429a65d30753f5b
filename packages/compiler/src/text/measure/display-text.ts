import type { PhrasingContent } from 'mdast'
import type { TextRun } from './text-metrics.ts'
import { getAuthorFont } from './author-font.ts'
import { getFontVariant } from './font-metrics.ts'
import { countLines, measureContentWidths, toTextRuns } from './text-metrics.ts'

/** `--title-weight` or `--light-weight`. */
export type DisplayWeight = 'title' | 'light'

/** `--title-tracking`, in em. */
const TITLE_TRACKING = -0.02

/** The themes' title fonts, as in packages/client/src/shared/themes.ts. Night's is a lighter, and so narrower, Inter. */
const TITLE_FONTS = [
  // Its tracking is ignored, which leaves room for the author's own font.
  { family: 'sans', title: 640, light: 500, scale: 1, tracking: 0 },
  { family: 'serif', title: 460, light: 400, scale: 1.08, tracking: TITLE_TRACKING },
] as const

/** The title font has this optical size at every font size. */
const OPTICAL_SIZE = 32

function toRunsByFont(children: PhrasingContent[], size: number, weight: DisplayWeight): TextRun[][] {
  // The author's font replaces every theme's.
  return TITLE_FONTS.slice(0, getAuthorFont() ? 1 : undefined).map(font => {
    const face = getFontVariant(font.family, font[weight], OPTICAL_SIZE)
    return toTextRuns(children, size * font.scale).map(run =>
      run.face.family === 'mono' ? run : { ...run, face, tracking: font.tracking },
    )
  })
}

/** Counts the lines of text in the title font. The widest theme decides, so changing the theme never moves content. */
export function countDisplayLines(
  children: PhrasingContent[],
  size: number,
  width: number,
  weight: DisplayWeight = 'title',
): number {
  return Math.max(...toRunsByFont(children, size, weight).map(runs => countLines(runs, width)))
}

/** Like `countDisplayLines`, without the margin for a custom font. A picture can shrink to fit a second line. */
export function countTrackedLines(children: PhrasingContent[], size: number, width: number): number {
  const track = (run: TextRun) => (run.face.family === 'mono' ? run : { ...run, tracking: TITLE_TRACKING })
  return Math.max(...toRunsByFont(children, size, 'title').map(runs => countLines(runs.map(track), width)))
}

/** Returns the width in px of the longest word (`min`) and of the unwrapped text (`max`), in the widest theme. */
export function measureDisplayWidths(
  children: PhrasingContent[],
  size: number,
  weight: DisplayWeight = 'title',
): { min: number; max: number } {
  const widths = toRunsByFont(children, size, weight).map(measureContentWidths)
  return { min: Math.max(...widths.map(({ min }) => min)), max: Math.max(...widths.map(({ max }) => max)) }
}
