import type { Deck } from '../model/deck.ts'
import type { OutlineDeck, SlideCitation } from './compile-outline.ts'
import { getPlacedBlocks, isEnding } from '../layout/layouts/registry.ts'
import { getSlideMinutes } from '../layout/slides/timing.ts'
import { toPlainText } from '../model/nodes.ts'
import { countSlideWords, listSlideLines } from './slide-lines.ts'

/** A slide as `podium check` and `podium slides` list it. Only the slides of an outline have a citation. */
export interface SlideSummary extends Partial<SlideCitation> {
  /** The end of its URL. */
  id: string
  chapter?: string
  title: string
  /** Set for a slide of the talk that the article extends. */
  file?: string
  line: number
  layout: string
  /** With the title, and without code, diagrams, tables and formulas. */
  words: number
  minutes: number
  /** The slides after it are the appendix. */
  isEnding?: true
}

export function listSlides(deck: Deck | OutlineDeck): SlideSummary[] {
  return deck.slides.map((slide, at) => ({
    id: slide.alias,
    chapter: slide.chapter,
    title: toPlainText(slide.title),
    ...(slide.source.file !== undefined && { file: slide.source.file }),
    line: slide.source.first,
    layout: slide.layout,
    words: countSlideWords(
      listSlideLines([{ type: 'paragraph', children: slide.title }, ...getPlacedBlocks(slide)], 1),
    ),
    minutes: getSlideMinutes(slide),
    isEnding: isEnding(slide) || undefined,
    ...('citations' in deck && deck.citations[at]),
  }))
}
