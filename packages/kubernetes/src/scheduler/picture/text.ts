/** Fits the scheduling chart's names and reasons, whose length the author and the scheduler decide. */
import type { LabelStyle } from '../../view/draw/charts/chart-builder.ts'
import { measureLabel } from '../../view/draw/charts/chart-builder.ts'
import { LABEL_SIZES } from '../../view/draw/text-metrics.ts'

const RE_POD_SUFFIX = /\b…[a-z\d]{5}(?= |$)/
const RE_AFTER_SEPARATOR = /(?<=[ \-./=]|.…)/

/** The first text that fits at the smallest size, or else the last one. */
export function pickFittingText(texts: readonly string[], maxWidth: number, style: LabelStyle = {}): string {
  return texts.find(text => measureLabel(text, { ...style, size: LABEL_SIZES.small }) <= maxWidth) ?? texts.at(-1)!
}

/** Like `pickFittingText`, but prefers a shorter text to smaller type. */
export function pickLargeText(texts: readonly string[], maxWidth: number, style: LabelStyle = {}): string {
  return texts.find(text => text && measureLabel(text, style) <= maxWidth) ?? pickFittingText(texts, maxWidth, style)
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

/** All names, and then fewer and fewer with a count of the rest: `a, b, c`, `a, b +1`, `a +2`. */
export function listNameTexts(names: readonly string[]): string[] {
  const counts = [names.length, ...[2, 1].filter(count => count < names.length)]
  const texts = counts.map(
    count => names.slice(0, count).join(', ') + (count < names.length ? ` +${names.length - count}` : ''),
  )

  // A workload's name says more than a pod's random suffix.
  return [...new Set([...texts, texts.at(-1)!.replace(RE_POD_SUFFIX, '')])]
}
