import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { getRole } from '../layouts/registry.ts'

/** Marks the slides that a file with `extends:` adds to the talk. A reworded stock slide isn't one. */
export function markOwnSlides(slides: Slide[], { article }: TransformContext): Slide[] {
  return slides.map(slide => {
    const isOwn = article.isAddedLine?.(slide.source.first) && !['cover', 'ending'].includes(getRole(slide))
    return isOwn ? { ...slide, config: { ...slide.config, isOwn: true } } : slide
  })
}
