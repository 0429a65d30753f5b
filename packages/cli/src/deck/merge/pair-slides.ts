import type { SlideVersions } from './match-slides.ts'
import { hideSplitSlide } from '../../migrations/hide-split-slide.ts'
import { normalizeDeck } from '../../slidev/checksum-block.ts'
import { matchSlides } from './match-slides.ts'
import { readMergeBase } from './merge-base.ts'
import { createMergeBase } from './merge-decks.ts'
import { splitDeck } from './slide-parts.ts'
import { splitEditedDeck } from './split-edited-deck.ts'

/**
 * Matches the slides of an edited deck with the article's, which come first, in their order.
 * @param saved the edited deck. Without checksums, every difference counts as an edit
 * @param generated what the article gives now
 * @param file the deck's name in messages
 * @throws {ArticleError} if the edited deck can't be read
 */
export function pairSlides(saved: string, generated: string, file: string): SlideVersions[] {
  const base = readMergeBase(saved) ?? createMergeBase({ text: generated, hidden: [] })
  return hideSplitSlide(matchSlides(splitEditedDeck(normalizeDeck(saved), file), splitDeck(generated), base))
}

/** Lists the slides that the edited deck shows, in its order. */
export function listShownSlides(slides: SlideVersions[]): SlideVersions[] {
  return slides
    .filter(({ edited }) => edited && !edited.isHidden && edited.parts.size > 0)
    .sort((a, b) => a.edited!.line - b.edited!.line)
}
