import type { LoadedArticle } from '../../deck/cited-article.ts'
import type { RenderedFigure } from './render-figures.ts'
import type { Attachment, AttachmentList, RenderedSlides } from './types.ts'
import { MAX_ATTACHMENTS, OVER_LIMIT } from './limits.ts'
import { renderFigures } from './render-figures.ts'
import { renderSlides } from './render-slides.ts'

export type { Attachment, RenderedSlides } from './types.ts'

const figureCache = new WeakMap<LoadedArticle, RenderedFigure[]>()

/**
 * Creates the images for one call of a model: the article's public images, and then the slides.
 * @throws UserError if Chromium is missing, or a slide fails to render
 */
export async function createAttachments(article: LoadedArticle, slides?: RenderedSlides): Promise<AttachmentList> {
  const figures = figureCache.get(article) ?? (await renderFigures(article))
  figureCache.set(article, figures)

  const freeCount = MAX_ATTACHMENTS - figures.filter(({ image }) => image).length
  const sheets = slides?.numbers.size ? await renderSlides(slides, freeCount) : { attachments: [], omitted: [] }

  const attachments: Attachment[] = []
  const omitted: string[] = []
  for (const { path, image, problem = OVER_LIMIT } of figures) {
    if (image && attachments.length + sheets.attachments.length < MAX_ATTACHMENTS) {
      const name = `figure-${attachments.length + 1}.${image.extension}`
      attachments.push({ name, data: image.data, description: `the article's image ${path}` })
    } else {
      omitted.push(`${path} (${problem})`)
    }
  }

  return { attachments: [...attachments, ...sheets.attachments], omitted: [...omitted, ...sheets.omitted] }
}
