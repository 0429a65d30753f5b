import type { Math } from '../../model/mdast.ts'
import type { Arrangement, SlideContent, SlideSpace } from './definition.ts'
import { columns } from '../../text/measure/geometry.ts'
import { getFigureHeight } from './measure.ts'

/** Browsers may need slightly more room than KaTeX's boxes report. */
const SAFETY = 1.08
const SIZES = [56, 44, 38, 32, 28, 25]

export function findFormulaSize({ data }: Math, sizes: number[], height: number): number | undefined {
  return sizes.find(size => data.width * size * SAFETY <= columns.full && data.height * size * SAFETY <= height)
}

export function arrangeFormula(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const { figure } = content
  if (figure?.type !== 'math') return undefined

  // The parts of one formula look alike, however few rows the last one has.
  const sizes = figure.data.isPart ? SIZES.slice(-1) : SIZES
  const text = findFormulaSize(figure, sizes, getFigureHeight(content, space))
  return text ? { sizes: { text } } : undefined
}
