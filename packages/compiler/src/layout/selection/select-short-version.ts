import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { getRole } from '../layouts/registry.ts'

/** With `short`, keeps the slides marked so, their section slides, the cover and the closing slide. */
export function selectShortVersion(slides: Slide[], { options }: TransformContext): Slide[] {
  if (!options.short) return slides
  const isKept = (slide: Slide): boolean =>
    slide.config.short === true || getRole(slide) === 'cover' || getRole(slide) === 'ending'
  const isNeeded = (slide: Slide, i: number): boolean => {
    if (getRole(slide) !== 'divider') return false
    const depth = slide.section.length
    const end = slides.findIndex((next, at) => at > i && getRole(next) === 'divider' && next.section.length <= depth)
    return slides.slice(i + 1, end < 0 ? undefined : end).some(next => next.config.short === true)
  }
  return slides.filter((slide, i) => isKept(slide) || isNeeded(slide, i))
}
