import type { FitStrategy } from '../layouts/definition.ts'
import type { Slide } from '../slide.ts'
import type { FitContext, Fitter } from './context.ts'
import { createReporter } from '../diagnostics.ts'
import { getPlacedBlocks, LAYOUTS } from '../layouts.ts'
import { toPlainText } from '../markdown/nodes.ts'
import { fitCode } from './fit-code.ts'
import { fitComparison } from './fit-comparison.ts'
import { fitQuote } from './fit-quote.ts'
import { fitStack } from './fit-stacked-blocks.ts'
import { fitTable } from './fit-table.ts'
import { fitList } from './list.ts'
import { fitText, setSlideSize } from './text.ts'
import { fitTitle } from './title.ts'

const FITTERS: Record<FitStrategy, Fitter> = {
  text: fitText,
  list: fitList,
  code: fitCode,
  table: fitTable,
  quote: fitQuote,
  comparison: fitComparison,
  stack: fitStack,
}

/** Returns the slides that a slide's content needs. */
export function fitSlide(input: Slide, context: FitContext): Slide[] {
  const slide = fitTitle(input, context)
  if (!slide.isVerbatim) return fitContent(slide, context)
  return [fitWhole(slide, context.language) ?? setSlideSize(slide, 'small')]
}

/** Whether a slide shows all its content without being split or shortened. */
export function fitsOnOneSlide(slide: Slide, language: string): boolean {
  return fitWhole(fitTitle(slide, { language, report: createReporter('') }), language) !== undefined
}

function fitWhole(slide: Slide, language: string): Slide | undefined {
  const [only, ...others] = fitContent(slide, { language, report: createReporter('') })
  const getText = (some: Slide) => toPlainText(getPlacedBlocks(some)).replaceAll(/\s/g, '')
  return only && others.length === 0 && getText(only) === getText(slide) ? only : undefined
}

function fitContent(slide: Slide, context: FitContext): Slide[] {
  return FITTERS[LAYOUTS[slide.layout].fit ?? 'stack'](slide, context)
}
