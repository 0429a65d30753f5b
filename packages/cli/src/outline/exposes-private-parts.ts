import type { Deck } from '#compiler'
import type { CheckedDraft } from './check-answer.ts'
import type { OutlineTarget } from './outline-target.ts'
import { findSectionIndex, isPlaceholder, listSlideDrawings } from '#compiler/outline'

/**
 * Whether a revision, once saved, would draw something that neither the model nor the audience has seen. The saved
 * version has all of a shared drawing, and a slide could show that whole, or give an invisible label a colour.
 */
export function exposesPrivateParts({ draft, shown, saved }: CheckedDraft, { original }: OutlineTarget): boolean {
  if (!original || !shown.compiled || !saved.compiled) return false

  const decks: Deck[] = [original.deck, shown.compiled.deck]
  const known = listSlideDrawings(decks.flatMap(({ slides }) => slides))
  const names = new Set(known.map(({ name }) => name))
  const texts = new Set(known.flatMap(({ labels }) => labels.map(({ text }) => text)))

  return saved.compiled.deck.slides.some(slide => {
    const section = draft.sections[findSectionIndex(saved, slide.source.first)]
    // A slide that the model doesn't see gets its corrections too, so that picture is in neither deck.
    return listSlideDrawings([slide]).some(({ name, labels }) =>
      section && isPlaceholder(section) ? labels.some(({ text }) => !texts.has(text)) : !names.has(name),
    )
  })
}
