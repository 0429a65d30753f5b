/** Fits the scheduling chart's names and reasons, whose length the author and the scheduler decide. */
import type { LabelStyle } from '../chart-builder.ts'
import { LABEL_SIZES } from '../../text-metrics.ts'
import { measureLabel } from '../chart-builder.ts'

const RE_AFTER_SEPARATOR = /(?<=[ \-./=]|.…)/

/** The first text that fits at the smallest size, or else the last one. */
export function pickFittingText(texts: readonly string[], maxWidth: number, style: LabelStyle = {}): string {
  return texts.find(text => measureLabel(text, { ...style, size: LABEL_SIZES.small }) <= maxWidth) ?? texts.at(-1)!
}

/** Breaks at spaces, and inside a word only if it is too wide: after a separator, or else anywhere. */
export function wrapAnywhere(text: string, maxWidth: number, style: LabelStyle): string[] {
  const fits = (piece: string) => measureLabel(piece.trimEnd(), style) <= maxWidth
  const pieces = text
    .split(/(?<= )/)
    .flatMap(word => (fits(word) ? word : word.split(RE_AFTER_SEPARATOR)))
    .flatMap(piece => (fits(piece) ? piece : [...piece]))

  const lines = ['']
  for (const piece of pieces) {
    if (fits(lines.at(-1) + piece)) lines[lines.length - 1] += piece
    else lines.push(piece)
  }

  return lines.map(line => line.trim())
}

/** Replaces the end of the last line that is kept with an ellipsis. */
export function clampLines(lines: readonly string[], maxLines: number): string[] {
  if (lines.length <= maxLines) return [...lines]
  return [...lines.slice(0, maxLines - 1), `${lines[maxLines - 1]!.slice(0, -2)}…`]
}
