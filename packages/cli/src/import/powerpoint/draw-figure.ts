/** Cuts a figure out of its page. It keeps the slide's background, so it is legible on light and dark slides. */
import type { PDFDocumentProxy } from 'pdfjs-dist'
import type { FigurePages } from '#formats/powerpoint'
import { LONGEST_SIDE } from '../../deck/pdf-figure.ts'
import { drawPdfPage } from '../../export/pdf/load-pdfjs.ts'

interface Edges {
  left: number
  top: number
  right: number
  bottom: number
}

/** In pixels along the slide's longer side. That is enough to find a hairline. */
const PREVIEW_SIZE = 720
/** In pixels of the preview. */
const PADDING = 5
/** Per channel. */
const MIN_DIFFERENCE = 4

/** Compares two RGBA images of one size. Returns undefined if they look the same. */
function findDifference(a: Uint8Array, b: Uint8Array, width: number): Edges | undefined {
  const edges = { left: width, top: Infinity, right: 0, bottom: 0 }
  for (let offset = 0; offset < a.length; offset++) {
    if (Math.abs(a[offset]! - b[offset]!) < MIN_DIFFERENCE) continue

    const x = (offset >> 2) % width
    const y = Math.floor(offset / 4 / width)
    edges.left = Math.min(edges.left, x)
    edges.top = Math.min(edges.top, y)
    edges.right = Math.max(edges.right, x + 1)
    edges.bottom = y + 1
  }
  return edges.right > 0 ? edges : undefined
}

/** Returns a PNG, or undefined if nothing of the figure shows. */
export async function drawFigure(pdf: PDFDocumentProxy, pages: FigurePages): Promise<Uint8Array | undefined> {
  const page = await pdf.getPage(pages.page)
  const backdrop = await pdf.getPage(pages.backdrop)
  const { width, height } = page.getViewport({ scale: 1 })
  const { region } = pages.figure
  const limits = { left: region.x, top: region.y, right: region.x + region.width, bottom: region.y + region.height }

  try {
    const scale = PREVIEW_SIZE / Math.max(width, height)
    const withFigure = await drawPdfPage(page, { scale, box: limits })
    const withoutFigure = await drawPdfPage(backdrop, { scale, box: limits })
    const ink = findDifference(withFigure.data(), withoutFigure.data(), withFigure.width)
    if (!ink) return undefined

    const box = {
      left: region.x + Math.max(0, ink.left - PADDING) / scale,
      top: region.y + Math.max(0, ink.top - PADDING) / scale,
      right: region.x + Math.min(withFigure.width, ink.right + PADDING) / scale,
      bottom: region.y + Math.min(withFigure.height, ink.bottom + PADDING) / scale,
    }
    const canvas = await drawPdfPage(page, { scale: LONGEST_SIDE / Math.max(width, height), box })
    return await canvas.encode('png')
  } finally {
    page.cleanup()
    backdrop.cleanup()
  }
}
