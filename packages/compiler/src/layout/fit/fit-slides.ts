import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import type { FitContext } from './context.ts'
import { createReporter } from '../../model/diagnostics.ts'
import { toPlainText } from '../../model/nodes.ts'
import { title as titleType } from '../../text/measure/geometry.ts'
import { replayDiagnostics } from '../section-cache.ts'
import { getTotalMinutes } from '../slides/timing.ts'
import { disambiguateTitles } from '../titles/disambiguate-titles.ts'
import { finalizeSlide } from '../slides/finalize-slide.ts'
import { fitWithPinnedText } from './keep-pinned-text.ts'
import { reuseFit } from './reuse-fit.ts'
import { shortenCaption } from '../selection/shorten-caption.ts'
import { applySlideDirectives, removeExcludedSlides } from '../slides/single-slide-directives.ts'
import { appendToTitle, countTitleLines } from './fit-title.ts'
import { trimToDuration } from '../selection/trim-to-duration.ts'

/** A slide that is split is fitted again, because only then does its title need room for a part number. */
function fitAsParts(slide: Slide, context: FitContext): Slide[] {
  const report = createReporter('')
  const { isPart: wasPart = false } = slide
  const parts = fitWithPinnedText({ ...slide, isPart: wasPart }, { ...context, report })
  if (parts.length > 1 !== wasPart) return fitWithPinnedText({ ...slide, isPart: !wasPart }, context)
  replayDiagnostics(report, context.report)
  return parts
}

/** Fits every slide, and splits those that need it. */
export function splitToFit(input: Slide[], { article, language, report }: TransformContext): Slide[] {
  const context: FitContext = { language, report, slideDirectives: article.slideDirectives }
  const slides = disambiguateTitles(
    input.map((slide): Slide => ({
      ...reuseFit('caption', shortenCaption, slide, context),
      originalKey: getPartKey(slide),
    })),
    (slide, title) => countTitleLines({ ...slide, title }) <= titleType.maxLines,
  )
  return slides.flatMap(slide =>
    reuseFit('fit', fitAsParts, slide, context).map((part, i, [first]) => ({
      ...part,
      split: { nth: i + 1, line: first!.source.first },
    })),
  )
}

/** Removes the slides that directives or `--minutes` exclude, and numbers the parts of one that is split. */
export function finalizeSlides(fitted: Slide[], { article, language, report, options }: TransformContext): Slide[] {
  const { slideDirectives } = article
  const context: FitContext = { language, report, slideDirectives }
  const numbered = numberParts(
    options.minutes === undefined
      ? fitted
      : trimToDuration(fitted, options.minutes, some => getTotalMinutes(removeExcludedSlides(some)), report),
  )
  if (slideDirectives.length === 0) return numbered.map(finalizeSlide)
  // A longer title leaves less room, so the slide is fitted again.
  return applySlideDirectives(numbered, language)
    .flatMap((slide, i) =>
      countTitleLines(slide) > countTitleLines(numbered[i]!)
        ? fitWithPinnedText({ ...slide, isPart: false }, context)
        : [slide],
    )
    .map(finalizeSlide)
}

/** Slides with the same section and title are parts of one slide. */
function getPartKey({ id, title }: Slide): string {
  return `${id}\n${toPlainText(title)}`
}

/** Only the parts of one list, table or code block are numbered: the audience must know that it continues. */
function getCounterKey(slide: Slide): string | undefined {
  const isFigure = slide.body.some(block => block.position && ['list', 'table', 'code'].includes(block.type))
  return isFigure ? `${slide.split?.line}\n${getPartKey(slide)}` : undefined
}

function countParts(slides: Slide[]): Map<string | undefined, number> {
  const totals = new Map<string | undefined, number>()
  for (const name of slides.map(getCounterKey)) totals.set(name, (totals.get(name) ?? 0) + 1)
  return totals
}

/** Gives slides with the same title distinct titles, or part numbers if none can be derived. */
function numberParts(slides: Slide[]): Slide[] {
  const disambiguated = removeExcludedSlides(
    disambiguateTitles(
      numberAliases(slides),
      (slide, title) => countTitleLines({ ...slide, title, isPart: false }) <= countTitleLines(slide),
    ),
  )
  const totals = countParts(disambiguated)
  const seen = new Map<string, number>()
  return disambiguated.map(slide => {
    const name = getCounterKey(slide)
    const total = totals.get(name) ?? 1
    if (total === 1 || name === undefined) return slide
    const number = (seen.get(name) ?? 0) + 1
    seen.set(name, number)
    const part = `${number}/${total}`
    return { ...slide, title: appendToTitle(slide.title, ` (${part})`), props: { ...slide.props, part } }
  })
}

/**
 * Numbers the route aliases of a section's parts, whatever their titles. Only the first part keeps the question and
 * notes.
 */
function numberAliases(slides: Slide[]): Slide[] {
  const seen = new Map<string, number>()
  return slides.map(slide => {
    const name = slide.originalKey ?? getPartKey(slide)
    const number = (seen.get(name) ?? 0) + 1
    seen.set(name, number)
    if (number === 1) return slide
    const { ask, notes, ...config } = slide.config
    return { ...slide, config, alias: `${slide.alias}-${number}` }
  })
}
