import type { Deck } from '../model/deck.ts'
import type { OutlineDeck, SlideCitation } from './compile-outline.ts'
import { getPlacedBlocks } from '../layout/layouts/registry.ts'
import { toPlainText } from '../model/nodes.ts'
import { countSlideWords, listSlideLines } from './slide-lines.ts'

/** A slide as `podium check` lists it. Only the slides of an outline have a citation. */
export interface SlideSummary extends Partial<SlideCitation> {
  title: string
  /** Set for a slide of the talk that the article extends. */
  file?: string
  line: number
  layout: string
  /** With the title, and without code, diagrams, tables and formulas. */
  words: number
}

export function listSlides(deck: Deck | OutlineDeck): SlideSummary[] {
  return deck.slides.map((slide, at) => ({
    title: toPlainText(slide.title),
    ...(slide.source.file !== undefined && { file: slide.source.file }),
    line: slide.source.first,
    layout: slide.layout,
    words: countSlideWords(
      listSlideLines([{ type: 'paragraph', children: slide.title }, ...getPlacedBlocks(slide)], 1),
    ),
    ...('citations' in deck && deck.citations[at]),
  }))
}
