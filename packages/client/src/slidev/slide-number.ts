import type { SlideRoute } from '@slidev/types'
import { getFrontmatter } from '../slide/frontmatter.ts'
import { getCountedLayout, getPageCounter } from '../slide/page-counter.ts'

/** Returns a slide's number as its footer shows it, such as `A3`. Slidev's own controls are patched to call this. */
export function getSlideNumber(slides: readonly SlideRoute[], no: number): ReturnType<typeof getPageCounter> {
  return getPageCounter(
    slides.map(slide => getCountedLayout(getFrontmatter(slide))),
    no,
  )
}
