import type { Math } from '../../model/mdast.ts'
import type { Arrangement, SlideContent, SlideSpace } from './definition.ts'
import { columns } from '../../text/measure/geometry.ts'
import { getFigureHeight } from './measure.ts'

/** Browsers may need slightly more room than KaTeX's boxes report. */
const SAFETY = 1.08

export function findFormulaSize({ data }: Math, sizes: number[], height: number): number | undefined {
  return sizes.find(size => data.width * size * SAFETY <= columns.full && data.height * size * SAFETY <= height)
}

export function arrangeFormula(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const { figure } = content
  if (figure?.type !== 'math') return undefined

  const text = findFormulaSize(figure, [56, 44, 38, 32, 28, 25], getFigureHeight(content, space))
  return text ? { sizes: { text } } : undefined
}
