import type { Article } from './article/read-article.ts'
import type { CompileOptions } from './compile.ts'
import type { HiddenExtent } from './directives/hidden-extent.ts'
import type { ArticleStructure } from './sections/build-structure.ts'
import type { Slide } from './slide.ts'
import { inheritClocks } from './adaptation/adapt-article.ts'
import { mergeWithNextSlide } from './directives/single-slide-directives.ts'
import { applyLayouts } from './fit/apply-layouts.ts'
import { fitSlides } from './fit/fit-slides.ts'
import { insertCustomSlides } from './slides/custom-slides.ts'
import { addItemClicks } from './slides/incremental-list-clicks.ts'
import { addBlockClicks } from './slides/pauses.ts'
import { resolveLinks } from './slides/resolve-links.ts'
import { assignRouteAliases, createAnchorResolver } from './slides/route-aliases.ts'
import { selectShortVersion } from './slides/timing.ts'
import { arrangeTitleSlides } from './title-slides/arrange-title-slides.ts'
import { endWithTakeaways } from './title-slides/ending.ts'

export interface TransformContext {
  article: Article
  structure: ArticleStructure
  language: string
  options: CompileOptions
  /** What each `slide: this, hide` covers. */
  extents: HiddenExtent[]
  /** Receives the source ranges of the slides that `slide: this, hide` removes. */
  hidden: Slide['source'][]
}

type SlideTransform = (slides: Slide[], context: TransformContext) => Slide[]

/** The steps from draft slides to final slides, in order. */
export const SLIDE_TRANSFORMS: readonly SlideTransform[] = [
  endWithTakeaways,
  (slides, { article: { report, slideDirectives }, language }) =>
    mergeWithNextSlide(slides, slideDirectives, { language, report }),
  (slides, { article: { report, slideDirectives }, language, options: { minutes }, extents, hidden }) =>
    fitSlides(slides, { language, report, minutes, slideDirectives, extents, hidden }),
  (slides, { article: { report }, language }) => applyLayouts(slides, { language, report }),
  (slides, { article }) => addItemClicks(slides, article),
  slides => slides.map(addBlockClicks),
  (slides, { article }) => inheritClocks(slides, article),
  (slides, { article, options }) =>
    options.short ? selectShortVersion(slides) : insertCustomSlides(slides, article, options.findSlide),
  (slides, { options }) => (options.deckConfig?.bareHeadings === 'kicker' ? slides.map(addKicker) : slides),
  assignRouteAliases,
  (slides, { article, options }) => arrangeTitleSlides(slides, article, options.findImage),
  (slides, { article, structure, options }) =>
    resolveLinks(slides, createAnchorResolver(slides, structure), article, options.findLink),
]

/** Shows the section names above the title instead of in the footer. */
function addKicker(slide: Slide): Slide {
  return { ...slide, props: { ...slide.props, kicker: true } }
}
