import type { PhrasingContent } from 'mdast'
import type { TypeScale } from '../../text/measure/geometry.ts'
import { createText, toPlainText } from '../../model/nodes.ts'
import { countDisplayLines, measureDisplayWidths } from '../../text/measure/display-text.ts'
import { countLines, toTextRuns } from '../../text/measure/text-metrics.ts'
import { truncateInline } from '../../text/prose/truncate-inline.ts'

/** The text below the title of a divider or an ending. */
export const NOTE_TYPE: TypeScale = { size: 25, small: 25, lineHeight: 1.3 }

/** Scripts whose lines would touch at the tight leading of a large Latin title. */
const RE_TALL_SCRIPT = /(?![\p{Script=Latin}\p{Script=Greek}\p{Script=Cyrillic}\p{Script=Common}])\p{L}/u

/** Returns a large title's line height, as a multiple of its size. */
function getTitleLeading(title: PhrasingContent[], size: number): number {
  const hasFormula = title.some(({ type }) => type === 'inlineMath')
  if (hasFormula || RE_TALL_SCRIPT.test(toPlainText(title))) return 1.3
  return Math.round((0.94 + 8 / size) * 100) / 100
}

/** Returns a large title's height in px, or Infinity if it has too many lines or a word would break. */
export function measureTitle(title: PhrasingContent[], size: number, width: number, maxLines: number): number {
  const lines = countDisplayLines(title, size, width)
  const fits = lines <= maxLines && measureDisplayWidths(title, size).min <= width
  return fits ? lines * size * getTitleLeading(title, size) : Infinity
}

/** Returns the frontmatter that sets a large title's size. */
export function createTitleProps(title: PhrasingContent[], size: number): { titleSize: number; titleLeading: number } {
  return { titleSize: size, titleLeading: getTitleLeading(title, size) }
}

export function countTextLines(text: string, size: number, width: number, weight?: number): number {
  return countLines(toTextRuns([createText(text)], size, weight), width)
}

/** Cuts text with an ellipsis until it fits. */
export function truncateToFit(text: string, fits: (text: string) => boolean): string {
  let cut = text
  for (let cap = text.length; cap > 4 && !fits(cut); cap = Math.floor(cap * 0.93))
    cut = toPlainText(truncateInline([createText(text)], cap))
  return cut
}
