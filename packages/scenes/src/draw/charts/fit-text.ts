/** Fits names and reasons, whose length the author and the cluster decide. */
import type { Box, Shape } from '../shapes.ts'
import type { LabelStyle } from './chart-builder.ts'
import { splitToFit, wrapPieces } from '#base/lines'
import { LABEL_SIZES } from '../text-metrics.ts'
import { centreLabel, measureLabel } from './chart-builder.ts'

/** In px. */
export const LINE_HEIGHT = 22

/** Where a line may break, best first. */
const BREAKS = [/(?<= )/, /(?<=[ \-./=]|.…)/, /(?<=.)/su]

/** The first text that fits at the smallest size, or else the last one. */
export function pickFittingText(texts: readonly string[], maxWidth: number, style: LabelStyle = {}): string {
  return texts.find(text => measureLabel(text, { ...style, size: LABEL_SIZES.small }) <= maxWidth) ?? texts.at(-1)!
}

/** Breaks at spaces, and inside a word only if it is too wide: after a separator, or else anywhere. */
export function wrapAnywhere(text: string, maxWidth: number, style: LabelStyle): string[] {
  const fits = (piece: string) => measureLabel(piece.trimEnd(), style) <= maxWidth
  return wrapPieces(splitToFit(text, BREAKS, fits), fits).map(line => line.trim())
}

/** Replaces the end of the last line that is kept with an ellipsis. */
export function clampLines(lines: readonly string[], maxLines: number): string[] {
  if (lines.length <= maxLines) return [...lines]
  return [...lines.slice(0, maxLines - 1), `${lines[maxLines - 1]!.slice(0, -2)}…`]
}

/** Wraps the first text that fits in so many lines of small type, preferring one whose words stay whole. A label may break after `=`. */
export function wrapFittingText(
  texts: readonly string[],
  maxWidth: number,
  maxLines: number,
  style: LabelStyle = {},
): string[] {
  const wrapped = texts.map(text => wrapAnywhere(text, maxWidth, { ...style, size: LABEL_SIZES.small }))
  const fitting = wrapped.filter(lines => lines.length <= maxLines)
  const isWhole = (lines: string[]) =>
    texts.some(text => text.replaceAll('= ', '=') === lines.join(' ').replaceAll('= ', '='))

  return fitting.find(isWhole) ?? fitting[0] ?? clampLines(wrapped.at(-1)!, maxLines)
}

/** The largest font size at which every line fits, up to the style's and no less than the smallest. */
export function fitFontSize(lines: readonly string[], maxWidth: number, style: LabelStyle): number {
  const size = style.size ?? LABEL_SIZES.large
  const widest = Math.max(1, ...lines.map(line => measureLabel(line, style)))

  return Math.max(LABEL_SIZES.small, Math.min(size, Math.floor((size * maxWidth) / widest)))
}

/** Lines of one size in the middle of a box. */
export function centreLines(box: Box, lines: readonly string[], style: LabelStyle = {}): Shape[] {
  const { maxWidth = box.w } = style
  const maxSize = lines.length > 1 ? LABEL_SIZES.large : Infinity
  const size = Math.min(maxSize, fitFontSize(lines, maxWidth, style))
  const top = box.y + (box.h - lines.length * LINE_HEIGHT) / 2

  return lines.map((line, row) =>
    centreLabel({ ...box, y: top + row * LINE_HEIGHT, h: LINE_HEIGHT }, line, { ...style, size, maxWidth }),
  )
}
