/** Turns a presentation's figures into images in one run of LibreOffice, or else into placeholders. */
import type { Paragraph } from 'mdast'
import type { PDFDocumentProxy } from 'pdfjs-dist'
import type { ImportTarget } from '#formats/documents'
import type { Figure, FigurePages, Presentation } from '#formats/powerpoint'
import { createText } from '#compiler/source'
import { createFigureDeck } from '#formats/powerpoint'
import { canDrawPdf, withPdfDocument } from '../../export/pdf/load-pdfjs.ts'
import { yieldToProgress } from '../../log/progress.ts'
import { cropImage } from '../crop-image.ts'
import { drawFigure } from './draw-figure.ts'
import { convertToPdf, findLibreOffice } from './libreoffice.ts'

const BASE_TIMEOUT_MS = 60_000
const TIMEOUT_PER_FIGURE_MS = 2000
const MAX_ALT_LENGTH = 300
/** In place of a URL. */
const BLANK = ''

function describeFigure({ labels, slideNumber }: Figure): string {
  const characters = [...[...new Set(labels)].join('; ')]
  const ending = characters.length > MAX_ALT_LENGTH ? '…' : ''
  return characters.slice(0, MAX_ALT_LENGTH).join('') + ending || `Diagram from slide ${slideNumber}`
}

function createPlaceholder({ labels, slideNumber }: Figure): Paragraph {
  const notice = createText(`Missing diagram from slide ${slideNumber}`)
  const text = labels.length > 0 ? [createText(` (${labels.join('; ')})`)] : []
  return { type: 'paragraph', children: [{ type: 'strong', children: [notice] }, ...text] }
}

async function saveImages(
  pdf: PDFDocumentProxy,
  pages: FigurePages[],
  target: ImportTarget,
): Promise<Map<Figure, string>> {
  const urls = new Map<Figure, string>()
  for (const [index, figurePages] of pages.entries()) {
    const { figure, lacksImage } = figurePages
    const png = await drawFigure(pdf, figurePages).catch(() => false as const)
    if (png === undefined && figure.isOnlyPictures) urls.set(figure, BLANK)
    if (png) urls.set(figure, target.saveImage(png, 'png'))
    if (png && lacksImage)
      target.reportOmission(
        "picture that is linked or can't be read or cropped, shown as a grey box",
        figure.slideNumber,
      )

    target.reportProgress(index + 1, pages.length)
    await yieldToProgress()
  }
  return urls
}

/** `omission` says why any figure has no URL. */
async function createImages(
  presentation: Presentation,
  figures: Figure[],
  target: ImportTarget,
): Promise<{ urls?: Map<Figure, string>; omission: string }> {
  const program = findLibreOffice()
  if (!program)
    return { omission: 'diagram, which needs LibreOffice (install it from libreoffice.org, and import again)' }
  if (!(await canDrawPdf())) return { omission: 'diagram, which needs the optional dependency @napi-rs/canvas' }

  const deck = createFigureDeck(presentation, figures, cropImage)
  const timeout = AbortSignal.timeout(BASE_TIMEOUT_MS + TIMEOUT_PER_FIGURE_MS * figures.length)
  const bytes = await convertToPdf(program, deck.bytes, timeout).catch(() => undefined)
  const pageCount = bytes && (await withPdfDocument(bytes, async pdf => pdf.numPages).catch(() => undefined))
  // With a page missing, a figure would get the image of another slide, which may be hidden.
  if (!bytes || pageCount !== deck.pageCount)
    return { omission: `diagram, because LibreOffice ${timeout.aborted ? 'timed out' : 'failed'}` }

  const urls = await withPdfDocument(bytes, pdf => saveImages(pdf, deck.pages, target))
  return { urls, omission: "diagram that LibreOffice didn't draw" }
}

export async function renderFigures(
  presentation: Presentation,
  figures: Figure[],
  target: ImportTarget,
): Promise<Map<Figure, Paragraph[]>> {
  if (figures.length === 0) return new Map()
  const { urls, omission } = await createImages(presentation, figures, target)

  function convertFigure(figure: Figure): Paragraph[] {
    const url = urls?.get(figure)
    if (url) return [{ type: 'paragraph', children: [{ type: 'image', url, alt: describeFigure(figure) }] }]

    target.reportOmission(url === BLANK ? 'blank picture' : omission, figure.slideNumber)
    return url === BLANK ? [] : [createPlaceholder(figure)]
  }

  return new Map(figures.map(figure => [figure, convertFigure(figure)]))
}
