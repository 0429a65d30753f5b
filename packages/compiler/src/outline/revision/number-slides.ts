import type { Deck } from '../../model/deck.ts'
import type { Draft, FormattedDraft, SlideNumbers } from './draft.ts'
import { isClosingSlide } from '../build-outline-slides.ts'
import { findSectionIndex } from './draft.ts'

export function isDivider(publicText: string): boolean {
  return publicText.startsWith('# ')
}

/** Numbers a draft's sections. `deck` is compiled from `formatted`. Without it, each `##` section counts as one slide. */
export function numberSlides({ sections }: Draft, formatted: FormattedDraft, deck?: Deck): SlideNumbers {
  const bySection = sections.map((_, index) => (index === 0 ? [1] : []))
  for (const [index, slide] of deck?.slides.entries() ?? []) {
    const section = findSectionIndex(formatted, slide.source.first)
    if (index > 0 && !isClosingSlide(slide) && sections[section]?.publicText) bySection[section]!.push(index + 1)
  }

  // A section with `slide: end` can be the closing slide. Any other needs a number too, or an answer couldn't keep it.
  let total = deck?.slides.length ?? 1
  const closing = deck?.slides.flatMap((slide, index) => (isClosingSlide(slide) ? index + 1 : [])) ?? []
  for (const [index, { publicText }] of sections.entries()) {
    const numbers = bySection[index]!
    if (numbers.length === 0 && publicText && !isDivider(publicText)) numbers.push(closing.pop() ?? ++total)
  }
  return { bySection, total }
}
