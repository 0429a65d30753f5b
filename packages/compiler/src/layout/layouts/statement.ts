import type { Paragraph } from 'mdast'
import type { Arrangement, SlideContent, SlideSpace } from './definition.ts'
import { toPlainText } from '../../model/nodes.ts'
import { hasNode } from '../../model/tree.ts'
import { columns } from '../../text/measure/geometry.ts'
import { listSentences } from '../../text/prose/list-sentences.ts'
import { countWords } from '../../text/prose/terms.ts'
import { getFullHeight, measureDisplay, measureLabel } from './measure.ts'

/** The sizes at which a paragraph reads as one statement, in `MAX_LINES`. */
const POSTER_SIZES = [88, 72, 56, 44]
const TEXT_SIZES = [32, 28, 25, 22]
const MAX_LINES = 5
const MAX_POSTER_WORDS = 20

/** Lines of display text get closer as they get larger, as `calc(var(--size) + 8px)` in the styles. */
export function getDisplayLeading(size: number): number {
  return 1 + 8 / size
}

function findStatementSize({ children }: Paragraph, space: SlideSpace, sizes: number[]): number | undefined {
  const height = getFullHeight(space) - measureLabel(space, columns.full)
  return sizes.find(
    size =>
      measureDisplay(children, size, columns.full, {
        weight: 'light',
        leading: getDisplayLeading(size),
        maxLines: size > 72 ? 3 : size > 56 ? 4 : POSTER_SIZES.includes(size) ? MAX_LINES : Infinity,
        canBreakWords: size <= 28,
      }) <= height,
  )
}

/** Whether the author marked a paragraph, or it is one short thought. The rest of a passage is neither. */
export function deservesPoster(block: Paragraph, { isRequested, isVerbatim, language }: SlideSpace): boolean {
  const { isPinned, isFragment } = block.data ?? {}
  if (isRequested || isVerbatim) return true
  if (isFragment || isPinned) return !isFragment

  const words = countWords(toPlainText(block))
  if (listSentences(block, language).length > 1) return words <= MAX_POSTER_WORDS / 2

  return words <= MAX_POSTER_WORDS || hasNode(block, ({ type }) => type === 'strong')
}

export function isPoster(block: Paragraph, space: SlideSpace): boolean {
  return deservesPoster(block, space) && findStatementSize(block, space, POSTER_SIZES) !== undefined
}

export function arrangeStatement({ lead, figures }: SlideContent, space: SlideSpace): Arrangement | undefined {
  const [only, ...others] = lead
  if (!only || others.length + figures.length > 0) return undefined

  const sizes = deservesPoster(only, space) ? [...POSTER_SIZES, 38, ...TEXT_SIZES] : TEXT_SIZES
  const text = findStatementSize(only, space, sizes)
  return text ? { sizes: { text } } : undefined
}
