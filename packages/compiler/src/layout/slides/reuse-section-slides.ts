import type { Section } from '../../model/section.ts'
import type { Slide } from '../../model/slide.ts'
import type { SlideContext } from './create-slide.ts'
import { getIllustrationKey } from '../../model/illustration-types.ts'
import { getEndLine, getStartLine } from '../../model/nodes.ts'
import { overlaps } from '../../model/slide.ts'
import { reuseResult } from '../section-cache.ts'

/**
 * Builds a section's slides, unless the previous compilation did. `build` gets only the part of the context that
 * concerns the section, so that changes elsewhere don't invalidate the result.
 * `shared` is anything else that `build` reads, as plain data.
 */
export function reuseSectionSlides(
  section: Section,
  { article, language, deckConfig, illustrations, rules, hiddenLines = [] }: SlideContext,
  shared: unknown,
  build: (context: SlideContext) => Slide[],
): Slide[] {
  // A footnote may be defined outside the section.
  const lines = section.blocks.reduce(
    ({ first, last }, block) => ({
      first: Math.min(first, getStartLine(block, article)),
      last: Math.max(last, getEndLine(block, article)),
    }),
    { first: section.firstLine, last: section.lastLine },
  )
  const requested = getIllustrationKey(section.config)
  const isOwn = ([key]: [string, unknown]) =>
    key === requested || key === section.id || key.startsWith(`${section.id}/`)
  const { title, description, density } = article.meta
  const own = {
    meta: { title, description, density },
    bodyLine: article.bodyLine,
    slideDirectives: article.slideDirectives.filter(({ line }) => line >= lines.first && line <= lines.last),
  }
  const config = deckConfig && {
    bareHeadings: deckConfig.bareHeadings,
    slides: Object.fromEntries(Object.entries(deckConfig.slides ?? {}).filter(isOwn)),
  }
  const shown = [...illustrations].filter(isOwn)
  const hidden = hiddenLines.filter(range => overlaps(range, lines))
  return reuseResult(
    `build ${section.id}`,
    { section, own, language, config, shown, rules, hidden: hidden.map(source => ({ source })), shared },
    report =>
      build({
        article: { ...own, report },
        language,
        deckConfig: config,
        illustrations: new Map(shown),
        rules,
        hiddenLines: hidden,
      }),
    article.report,
  )
}
