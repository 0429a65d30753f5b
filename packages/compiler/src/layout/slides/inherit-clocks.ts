import type { Article } from '../../model/article.ts'
import type { Slide } from '../../model/slide.ts'

/** Gives each inserted slide the time at which the previous slide ends, so that the footer's timeline has no gap. */
export function inheritClocks(slides: Slide[], { article }: { article: Article }): Slide[] {
  const { file, locateLine } = article
  if (!locateLine) return slides
  let clock: string | undefined
  return slides.map(slide => {
    const isInserted = locateLine(slide.source.first).file === file
    if (isInserted && slide.config.clock === undefined)
      return clock === undefined ? slide : { ...slide, config: { ...slide.config, clock } }
    clock = [slide.config.clock].flat().at(-1)
    return slide
  })
}
