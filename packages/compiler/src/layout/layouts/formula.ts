import type { Arrangement, SlideContent, SlideSpace } from './definition.ts'
import { columns } from '../../text/measure/geometry.ts'
import { getFigureHeight } from './measure.ts'

/** Browsers may need slightly more room than KaTeX's boxes report. */
const SAFETY = 1.08

export function arrangeFormula(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const { figure } = content
  if (figure?.type !== 'math') return undefined
  const { width, height } = figure.data
  const text = [56, 44, 38, 32, 28, 25].find(
    size => width * size * SAFETY <= columns.full && height * size * SAFETY <= getFigureHeight(content, space),
  )
  return text ? { sizes: { text } } : undefined
}
