/** Fits the scheduling chart's names and reasons, whose length the author and the scheduler decide. */
import type { ChartCanvas, LabelStyle } from '#scenes/charts'
import { splitToFit, wrapPieces } from '#base/lines'
import { measureLabel } from '#scenes/charts'
import { LABEL_SIZES } from '#scenes/shapes'
import { dropHash } from '../script/label-pods.ts'

/** Where a line may break, best first. */
const BREAKS = [/(?<= )/, /(?<=[ \-./=]|.…)/, /(?<=.)/su]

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
  return wrapPieces(splitToFit(text, BREAKS, fits), fits).map(line => line.trim())
}

/** Replaces the end of the last line that is kept with an ellipsis. */
export function clampLines(lines: readonly string[], maxLines: number): string[] {
  if (lines.length <= maxLines) return [...lines]
  return [...lines.slice(0, maxLines - 1), `${lines[maxLines - 1]!.slice(0, -2)}…`]
}

/** A fraction of a CPU is in millicores, as in a manifest. `isBare` leaves out any other unit. */
export function formatAmount(t: ChartCanvas['t'], unit: string, count: number, isBare = false): string {
  if (unit === 'cpu' && !Number.isInteger(count)) return `${Math.round(count * 1000)}m`
  return isBare ? t('number', { value: count }) : t('quantity', { unit, count })
}

/** All names, and then fewer and fewer with a count of the rest: `a, b, c`, `a, b +1`, `a +2`. */
export function listNameTexts(names: readonly string[]): string[] {
  const format = (shown: readonly string[]) =>
    shown.join(', ') + (shown.length < names.length ? ` +${names.length - shown.length}` : '')
  const lists = [names, names.slice(0, 2), names.slice(0, 1)]
  const texts = new Set(lists.flatMap(list => [format(list), format(list.map(dropHash))]))

  // A label cuts the last text if none fits, so that one must be whole.
  const last = format(lists.at(-1)!)
  return [...texts].at(-1) === last ? [...texts] : [...texts, last]
}
