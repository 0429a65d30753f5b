import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { getStartLine } from '../../model/nodes.ts'

/** Of the smallest text size. */
const MIN_LEGIBLE_SCALE = 0.8

/** Reports the formulas that fit their slides only in very small type. */
export function reportSmallFormulas(slides: Slide[], { article, report }: TransformContext): void {
  for (const { body, props } of slides) {
    const scale = Number(props.formulaScale ?? 1)
    const formula = body.find(({ type }) => type === 'math')
    if (!formula || props.size !== 'small' || scale >= MIN_LEGIBLE_SCALE) continue

    const message = `a formula is shrunk to ${Math.round(scale * 100)}% to fit its slide. Split it into several formulas`
    report.notify(getStartLine(formula, article), message, 'formula-shrunk')
  }
}
