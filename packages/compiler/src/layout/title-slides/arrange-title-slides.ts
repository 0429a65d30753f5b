import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { getRole, isEnding } from '../layouts/registry.ts'
import { arrangeCover } from './cover.ts'
import { arrangeDivider } from './dividers.ts'
import { arrangeClosing } from './ending.ts'
import { stackEndLink } from './final-claim.ts'
import { listSections } from './list-sections.ts'

/**
 * Sizes the cover, the dividers and the closing slide, except those with an illustration. They name other slides, so the
 * deck must be final.
 */
export function arrangeTitleSlides(
  slides: Slide[],
  { article, structure: { sections }, options: { findImage } }: TransformContext,
): Slide[] {
  const end = slides.findIndex(isEnding)
  // The appendix has its own numbers, and isn't on the agenda.
  const [talk, appendix] = end < 0 ? [slides, []] : [slides.slice(0, end + 1), slides.slice(end + 1)]
  return [talk, appendix].flatMap(part =>
    part.map(slide => {
      if (slide.props.finalClaim) return stackEndLink(slide)
      if (slide.slots.length > 0) return slide
      if (getRole(slide) === 'cover') return arrangeCover(slide, article, listSections(talk, sections, []), findImage)
      if (getRole(slide) === 'divider') return arrangeDivider(slide, listSections(part, sections, slide.section))
      return slide.layout === 'end' ? arrangeClosing(slide, article) : slide
    }),
  )
}
