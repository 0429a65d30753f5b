import type { Illustration } from '../illustration-types.ts'
import type { Slide } from '../slide.ts'
import { getRole } from '../layouts.ts'

/**
 * Adds the cover illustration to section slides, with their part highlighted, and to the closing slide. Slides that
 * already have an illustration keep it.
 */
export function addSectionArt(slides: Slide[], cover: Illustration | undefined): Slide[] {
  const { ofPart, markup: whole = '' } = cover ?? {}
  if (!ofPart) return slides
  const parts = slides.filter(slide => getRole(slide) === 'divider')
  return slides.map(slide => {
    const at = parts.indexOf(slide)
    if ((at < 0 && getRole(slide) !== 'ending') || slide.slots.length > 0) return slide
    const last = (parts[at + 1]?.source.first ?? Infinity) - 1
    const markup = at < 0 ? whole : ofPart({ number: at + 1, of: parts.length, first: slide.source.first, last })
    return { ...slide, slots: [{ name: 'picture', nodes: [], markup }], props: { ...slide.props, art: true } }
  })
}
