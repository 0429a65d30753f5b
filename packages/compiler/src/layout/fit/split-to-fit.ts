import type { PhrasingContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import type { FitContext } from './context.ts'
import { createReporter } from '../../model/diagnostics.ts'
import { continuesParagraph } from '../../model/slide.ts'
import { title as titleType } from '../../text/measure/geometry.ts'
import { replayDiagnostics } from '../section-cache.ts'
import { shortenCaption } from '../selection/shorten-caption.ts'
import { disambiguateTitles } from '../titles/disambiguate-titles.ts'
import { getPartKey } from '../titles/number-parts.ts'
import { countTitleLines } from './fit-title.ts'
import { fitWithPinnedText } from './keep-pinned-text.ts'
import { reuseFit } from './reuse-fit.ts'

/** A slide that is split is fitted again, because only then does its title need room for a part number. */
function fitAsParts(slide: Slide, context: FitContext): Slide[] {
  const report = createReporter('')
  const { isPart: wasPart = false } = slide
  const parts = fitWithPinnedText({ ...slide, isPart: wasPart }, { ...context, report })
  if (parts.length > 1 !== wasPart) return fitWithPinnedText({ ...slide, isPart: !wasPart }, context)
  replayDiagnostics(report, context.report)
  return parts
}

function hasShortTitle(slide: Slide, title: PhrasingContent[]): boolean {
  return countTitleLines({ ...slide, title }) <= titleType.maxLines
}

/** Fits every slide, and splits those that need it. */
export function splitToFit(slides: Slide[], { article, language, report }: TransformContext): Slide[] {
  const context: FitContext = { language, report, slideDirectives: article.slideDirectives }

  const shortened = slides.map(slide => reuseFit('caption', shortenCaption, slide, context))
  const keyed = shortened.map(slide => ({ ...slide, originalKey: getPartKey(slide) }))
  const fitted: Slide[] = []

  for (const slide of disambiguateTitles(keyed, hasShortTitle, false)) {
    const parts = reuseFit('fit', fitAsParts, slide, context)
    const previous = fitted.at(-1)
    // No directive fits inside a paragraph, so `slide: this 2` must be able to target its second slide.
    const continued = previous && continuesParagraph(previous, slide) ? previous.split : undefined
    const { nth, line } = continued ?? { nth: 0, line: parts[0]!.source.first }
    for (const [index, part] of parts.entries()) fitted.push({ ...part, split: { nth: nth + index + 1, line } })
  }

  return fitted
}
