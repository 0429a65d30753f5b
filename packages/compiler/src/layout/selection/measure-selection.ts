/** Times the deck that the later transforms make of some slides, and reports one that is too long. */
import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { createReporter } from '../../model/diagnostics.ts'
import { toPlainText } from '../../model/nodes.ts'
import { sum } from '../../model/sum.ts'
import { addDividers } from '../slides/add-dividers.ts'
import { insertCustomSlides } from '../slides/custom-slides.ts'
import { applyLeadIns } from '../slides/lead-ins.ts'
import { formatDuration } from '../slides/running-times.ts'
import { moveTextSlidesToNotes, resolveSlideConfig } from '../slides/single-slide-directives.ts'
import { getSlideMinutes, isInAppendix } from '../slides/timing.ts'
import { selectShortVersion } from './select-short-version.ts'

/** The later transforms that change the duration. */
const TIMED_TRANSFORMS = [addDividers, selectShortVersion, insertCustomSlides, applyLeadIns]

const MAX_NAMED_SLIDES = 3

/** Lists the slides that count towards the duration. */
function previewTalk(slides: Slide[], context: TransformContext): Slide[] {
  const silent = { ...context, report: createReporter('') }
  const shown = moveTextSlidesToNotes(slides).map((slide): Slide => ({ ...slide, config: resolveSlideConfig(slide) }))
  const deck = TIMED_TRANSFORMS.reduce((current, transform) => transform(current, silent), shown)

  return deck.filter((_, index) => !isInAppendix(deck, index))
}

/** Presenter mode counts each slide in whole seconds. */
function getSeconds(slide: Slide): number {
  return Math.round(getSlideMinutes(slide) * 60)
}

export function measureSeconds(slides: Slide[], context: TransformContext): number {
  return sum(previewTalk(slides, context).map(getSeconds))
}

/** Gives the time of the slides that must stay, and names the longest. */
export function describeExcess(slides: Slide[], context: TransformContext): string {
  const seconds = measureSeconds(slides, context)
  const longest = previewTalk(slides, context)
    .toSorted((a, b) => getSeconds(b) - getSeconds(a))
    .slice(0, MAX_NAMED_SLIDES)
    .map(slide => `"${toPlainText(slide.title)}" (#${slide.id}, ${formatDuration(getSeconds(slide))})`)

  return (
    `the slides that must stay take ${formatDuration(seconds)}, more than ${context.options.minutes} min. ` +
    `Use --minutes ${Math.ceil(seconds / 60)}, or shorten or hide the longest: ${longest.join(', ')}`
  )
}
