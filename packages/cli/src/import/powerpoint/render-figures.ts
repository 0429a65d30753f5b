/** Turns a presentation's figures into images in one run of LibreOffice, or else into placeholders. */
import type { Paragraph } from 'mdast'
import type { ImportTarget } from '#formats/documents'
import type { Figure, Presentation } from '#formats/powerpoint'
import { createText } from '#compiler/source'
import { createFigureDeck } from '#formats/powerpoint'
import { canDrawPdf, withPdfDocument } from '../../export/pdf/load-pdfjs.ts'
import { yieldToProgress } from '../../log/progress.ts'
import { cropImage } from '../crop-image.ts'
import { drawFigure } from './draw-figure.ts'
import { convertToPdf, findLibreOffice } from './libreoffice.ts'

type RenderedFigures = Map<Figure, Paragraph[]>

const BASE_TIMEOUT_MS = 60_000
const TIMEOUT_PER_FIGURE_MS = 2000
const MAX_ALT_LENGTH = 300
const NO_CROP = { left: 0, top: 0, right: 0, bottom: 0 }

function describeFigure({ labels, slideNumber }: Figure): string {
  const characters = [...[...new Set(labels)].join('; ')]
  const ending = characters.length > MAX_ALT_LENGTH ? '…' : ''
  return characters.slice(0, MAX_ALT_LENGTH).join('') + ending || `Diagram from slide ${slideNumber}`
}

function createPlaceholder({ labels, slideNumber }: Figure): Paragraph {
  const notice = createText(`Missing diagram from slide ${slideNumber}`)
  const text = labels.length > 0 ? [createText(`: ${labels.join('; ')}`)] : []
  return { type: 'paragraph', children: [{ type: 'strong', children: [notice] }, ...text] }
}

/** Adds the figures that it can draw to `rendered`. Returns why any others are missing. */
async function addImages(
  rendered: RenderedFigures,
  presentation: Presentation,
  figures: Figure[],
  target: ImportTarget,
): Promise<string> {
  const program = findLibreOffice()
  if (!program) return 'diagram, which needs LibreOffice (install it from libreoffice.org, and import again)'
  if (!(await canDrawPdf())) return 'diagram, which needs the optional dependency @napi-rs/canvas'

  const deck = createFigureDeck(presentation, figures, bytes => cropImage(bytes, NO_CROP, 'image/png'))
  const timeout = AbortSignal.timeout(BASE_TIMEOUT_MS + TIMEOUT_PER_FIGURE_MS * figures.length)
  const pdf = await convertToPdf(program, deck.bytes, timeout).catch(() => undefined)
  if (!pdf) return timeout.aborted ? 'diagram, because LibreOffice timed out' : 'diagram, because LibreOffice failed'

  await withPdfDocument(pdf, async document => {
    // With a page missing, a figure would get the image of another slide, which may be hidden.
    if (document.numPages !== deck.pageCount) return

    for (const [index, pages] of deck.pages.entries()) {
      const { figure, lacksImage } = pages
      const png = await drawFigure(document, pages).catch(() => undefined)
      target.reportProgress(index + 1, figures.length)
      await yieldToProgress()
      if (!png) continue

      const url = target.saveImage(png, 'png')
      rendered.set(figure, [{ type: 'paragraph', children: [{ type: 'image', url, alt: describeFigure(figure) }] }])
      if (lacksImage) target.reportOmission('linked or unreadable picture in a diagram', figure.slideNumber)
    }
  })
  return "diagram that LibreOffice didn't draw"
}

export async function renderFigures(
  presentation: Presentation,
  figures: Figure[],
  target: ImportTarget,
): Promise<RenderedFigures> {
  const rendered: RenderedFigures = new Map()
  if (figures.length === 0) return rendered

  const omission = await addImages(rendered, presentation, figures, target)
  for (const figure of figures.filter(figure => !rendered.has(figure))) {
    rendered.set(figure, [createPlaceholder(figure)])
    target.reportOmission(omission, figure.slideNumber)
  }
  return rendered
}
