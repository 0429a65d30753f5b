import type { Article } from '../model/article.ts'
import type { Slide } from '../model/slide.ts'
import { getPlacedBlocks, getRole } from '../layout/layouts/registry.ts'
import { findNodes } from '../model/tree.ts'

/** Checks the outline's own `image:`, which only the final cover has. */
export function checkCoverImage(slides: Slide[], { meta, report }: Article, checkSlide: (slide: Slide) => void): void {
  const cover = slides.find(slide => getRole(slide) === 'cover')
  if (!cover || !meta.image) return

  const [image] = getPlacedBlocks(cover).flatMap(block => findNodes(block, 'image'))
  if (image?.data?.svgDrawing) checkSlide(cover)
  if (image) return

  const message = `the cover doesn't show ${meta.image}. Check that the file exists, or shorten title: and description:`
  report.notify(1, message, 'figure-unused')
}
