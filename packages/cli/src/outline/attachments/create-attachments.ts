import type { LoadedArticle } from '../../deck/cited-article.ts'
import type { RenderedFigure } from './render-figures.ts'
import type { AttachmentList, RenderedSlides } from './types.ts'
import { describeLimit, MAX_ATTACHMENTS } from './limits.ts'
import { FIGURES_PER_SHEET, packFigures } from './pack-figures.ts'
import { renderFigures } from './render-figures.ts'
import { renderSlides } from './render-slides.ts'

export type { Attachment, RenderedSlides } from './types.ts'

const figureCache = new WeakMap<LoadedArticle, RenderedFigure[]>()

/**
 * Creates the images for one call of a model: the article's public images, and then the slides.
 * @throws UserError if Chromium is missing, or a slide fails to render
 */
export async function createAttachments(
  article: LoadedArticle,
  slides?: RenderedSlides,
  maxImages: number = MAX_ATTACHMENTS,
): Promise<AttachmentList> {
  const figures = figureCache.get(article) ?? (await renderFigures(article))
  figureCache.set(article, figures)

  const usable = figures.flatMap(({ path, image }) => (image ? { path, image } : []))
  const sheets: AttachmentList = slides?.numbers.size
    ? await renderSlides(slides, usable.length, maxImages)
    : { attachments: [], omitted: [] }

  const freeCount = maxImages - sheets.attachments.length
  const shown = usable.slice(0, Math.min(freeCount * FIGURES_PER_SHEET, MAX_ATTACHMENTS - sheets.attachments.length))
  const omitted = figures
    .filter(figure => !shown.some(({ image }) => image === figure.image))
    .map(({ path, problem = describeLimit(maxImages) }) => `${path} (${problem})`)

  return {
    attachments: [...(await packFigures(shown, freeCount)), ...sheets.attachments],
    omitted: [...omitted, ...sheets.omitted],
    omittedSlides: sheets.omittedSlides,
  }
}
