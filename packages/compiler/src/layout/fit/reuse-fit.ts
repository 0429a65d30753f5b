import type { Slide } from '../../model/slide.ts'
import type { FitContext } from './context.ts'
import { reuseResult } from '../section-cache.ts'

/** Runs a step only if the slide differs from the previous compilation's. */
export function reuseFit<T>(
  name: string,
  fit: (slide: Slide, context: FitContext) => T,
  slide: Slide,
  context: FitContext,
): T {
  const { first, last } = slide.source
  const own = {
    language: context.language,
    slideDirectives: context.slideDirectives?.filter(({ line }) => line >= first && line <= last),
  } satisfies Record<Exclude<keyof FitContext, 'report'>, unknown>
  return reuseResult(`${name} ${slide.id}`, [slide, own], report => fit(slide, { ...own, report }), context.report)
}
