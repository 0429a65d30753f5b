import type { SlideInfo, SlideRoute } from '@slidev/types'

export function getFrontmatter(slide: SlideRoute): Record<string, unknown> {
  return (slide.meta.slide as SlideInfo | undefined)?.frontmatter ?? {}
}
