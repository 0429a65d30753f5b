/** Applies what was taken out of a deck by hand, and nothing that was added, which may repeat private text. */
import type { SlideVersions } from './match-slides.ts'
import type { SplitSlide } from './slide-parts.ts'
import { listPublicTexts } from './find-exposing-slides.ts'
import { listTerms } from './hidden-text.ts'
import { mergeSlide } from './merge-slide.ts'
import { pairSlides } from './pair-slides.ts'
import { addHideKey, joinDeck, NOTE, splitDeck } from './slide-parts.ts'

/** The audience reads none of their words. */
const UNSHOWN_PARTS = [NOTE, 'routeAlias', 'layout', 'class', 'transition', 'minutes', 'clicks', 'look']

function listShownTerms(slide: SplitSlide): string[] {
  const names = [...slide.parts.keys()].filter(name => !UNSHOWN_PARTS.includes(name))
  return listPublicTexts(slide, names).flatMap(listTerms)
}

/** Whether the article's version of a slide would show something that the edited deck doesn't. */
function isRemoved(slide: SlideVersions): boolean {
  const { merged } = mergeSlide(slide)
  if (!merged || slide.edited?.isHidden || slide.generated!.parts.has('hide')) return true

  const kept = new Set(listShownTerms(merged))
  return listShownTerms(slide.generated!).some(term => !kept.has(term))
}

/**
 * Hides the slides that were hidden or deleted by hand, or that lost words. Returns undefined if none is left.
 * @param deck what the article gives now
 * @param compact the same slides, as they are committed
 * @param saved the edited deck
 * @param file its name in messages
 * @throws {ArticleError} if the edited deck can't be read
 */
export function hideRemovedSlides(deck: string, compact: string, saved: string, file: string): string | undefined {
  const isShown = pairSlides(saved, compact, file).map(slide => slide.generated && !isRemoved(slide))
  if (!isShown.includes(true)) return undefined

  return joinDeck(splitDeck(deck).map((slide, index) => (isShown[index] ? slide : addHideKey(slide))))
}
