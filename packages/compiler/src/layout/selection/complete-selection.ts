import type { Slide } from '../../model/slide.ts'
import { getRole } from '../layouts/registry.ts'

/** Whether a slide is from the section with this ID, or from an item of its list. */
export function isFromSection({ id, mergedIds = [] }: Slide, sectionId: string): boolean {
  return [id, ...mergedIds].some(own => own === sectionId || own.startsWith(`${sectionId}/`))
}

/** Returns the chosen slides and those that they need, directly or not. */
export function includeNeeds(chosen: Slide[], slides: Slide[]): Set<Slide> {
  const included = new Set(chosen)

  // The loop also visits the slides that it adds.
  for (const { config } of included) {
    const needed = slides.filter(slide => config.needs?.some(id => isFromSection(slide, id)))
    for (const slide of needed) included.add(slide)
  }

  return included
}

/** Lists the slides that a divider opens. Any other slide opens none. */
function listChapter(slides: Slide[], index: number): Slide[] {
  const divider = slides[index]!
  if (getRole(divider) !== 'divider') return []

  // A heading that was added to another author's talk opens only its subsections.
  const isBoundary = (next: Slide) => getRole(next) === 'divider' || divider.config.isOwn
  const following = slides.slice(index + 1)
  const end = following.findIndex(next => isBoundary(next) && next.section.length <= divider.section.length)
  return end < 0 ? following : following.slice(0, end)
}

/** Returns the chosen slides in the deck's order, with those that they need, their dividers, the cover and the ending. */
export function completeSelection(chosen: Slide[], slides: Slide[]): Slide[] {
  const included = includeNeeds(chosen, slides)

  return slides.filter(
    (slide, index) =>
      included.has(slide) ||
      ['cover', 'ending'].includes(getRole(slide)) ||
      listChapter(slides, index).some(next => included.has(next)),
  )
}
