import type { Paragraph } from 'mdast'
import type { Arrangement, SlideContent, SlideSpace } from './definition.ts'
import { columns } from '../../text/measure/geometry.ts'
import { getFullHeight, measureDisplay, measureLabel } from './measure.ts'

const SIZES = [88, 72, 56, 44, 38, 32, 28, 25, 22]
/** The smallest size at which a paragraph still reads as one statement, in `MAX_LINES`. */
const MIN_SHORT_SIZE = 44
const MAX_LINES = 5

/** Lines of display text get closer as they get larger, as `calc(var(--size) + 8px)` in the styles. */
export function getDisplayLeading(size: number): number {
  return 1 + 8 / size
}

function findStatementSize({ children }: Paragraph, space: SlideSpace, sizes = SIZES): number | undefined {
  const height = getFullHeight(space) - measureLabel(space, columns.full)
  return sizes.find(
    size =>
      measureDisplay(children, size, columns.full, {
        weight: 'light',
        leading: getDisplayLeading(size),
        maxLines: size > 72 ? 3 : size > 56 ? 4 : size >= MIN_SHORT_SIZE ? MAX_LINES : Infinity,
        canBreakWords: size <= 28,
      }) <= height,
  )
}

export function isShortStatement(block: Paragraph, space: SlideSpace): boolean {
  return (
    findStatementSize(
      block,
      space,
      SIZES.filter(size => size >= MIN_SHORT_SIZE),
    ) !== undefined
  )
}

export function arrangeStatement({ lead, figures }: SlideContent, space: SlideSpace): Arrangement | undefined {
  const [only, ...others] = lead
  const text = only && others.length + figures.length === 0 ? findStatementSize(only, space) : undefined
  return text ? { sizes: { text } } : undefined
}
