import type { LoadedArticle } from '../../deck/cited-article.ts'
import type { RenderedFigure } from './render-figures.ts'
import type { AttachmentList, RenderedSlides } from './types.ts'
import { describeLimit, MAX_ATTACHMENTS } from './limits.ts'
import { FIGURES_PER_SHEET, packFigures } from './pack-figures.ts'
import { renderClasses } from './render-classes.ts'
import { renderFigures } from './render-figures.ts'
import { renderSlides } from './render-slides.ts'

export type { Attachment, RenderedSlides } from './types.ts'

interface AttachmentOptions {
  maxImages?: number
  /** Adds an image of the classes of drawings, if the others leave room. */
  withClasses?: boolean
}

const figureCache = new WeakMap<LoadedArticle, RenderedFigure[]>()

/**
 * Creates the images for one call of a model: the article's public images, and then the slides.
 * @throws UserError if Chromium is missing, or a slide fails to render
 */
export async function createAttachments(
  article: LoadedArticle,
  slides?: RenderedSlides,
  { maxImages = MAX_ATTACHMENTS, withClasses }: AttachmentOptions = {},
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

  const attachments = [...(await packFigures(shown, freeCount)), ...sheets.attachments]
  if (withClasses && attachments.length < maxImages) attachments.push(await renderClasses(article))

  return {
    attachments,
    omitted: [...omitted, ...sheets.omitted],
    omittedSlides: sheets.omittedSlides,
  }
}
