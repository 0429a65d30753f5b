import type { PDFDocumentProxy } from 'pdfjs-dist'
import type { ImportTarget } from '#formats/documents'
import type { ScannedPage } from './scan-page.ts'
import type { PdfPage } from './types.ts'
import { UserError } from '#base/errors'
import { canDrawPdf, withPdfDocument } from '../../../export/pdf/load-pdfjs.ts'
import { yieldToProgress } from '../../../log/progress.ts'
import { findFigures } from '../figures/find-figures.ts'
import { measureDocument } from '../figures/measure-document.ts'
import { saveFigures } from '../figures/save-figures.ts'
import { scanPage } from './scan-page.ts'

const MAX_PAGES = 2000
/** The names of pdf.js's errors for a file that it can't parse. */
const PARSE_ERRORS = new Set(['InvalidPDFException', 'UnknownErrorException', 'FormatError'])

/** Opens a PDF for the duration of `read`, or says why it can't be imported. */
export async function withImportedPdf<T>(bytes: Uint8Array, read: (pdf: PDFDocumentProxy) => Promise<T>): Promise<T> {
  if (!(await canDrawPdf()))
    throw new UserError('importing a PDF needs the optional dependency @napi-rs/canvas. Install it, and try again')

  try {
    return await withPdfDocument(bytes, async pdf => {
      if (pdf.numPages > MAX_PAGES)
        throw new UserError(
          `the PDF has ${pdf.numPages.toLocaleString('en')} pages, and the limit is 2,000. Split it into parts`,
        )
      return read(pdf)
    })
  } catch (error) {
    const name = error instanceof Error ? error.name : ''
    if (name === 'PasswordException')
      throw new UserError('the PDF has a password. Save a copy without it, and import that')
    if (PARSE_ERRORS.has(name)) throw new UserError("the file is damaged, or isn't a PDF. Download or export it again")
    throw error
  }
}

/** Reads the text that each page shows, and saves its figures. */
export async function readPages(pdf: PDFDocumentProxy, target: ImportTarget): Promise<PdfPage[]> {
  const scans: ScannedPage[] = []
  for (let number = 1; number <= pdf.numPages; number++) {
    const page = await pdf.getPage(number)
    scans.push(await scanPage(page, target))
    page.cleanup()

    target.reportProgress(number, pdf.numPages)
    await yieldToProgress()
  }

  // The caller refuses a scan without text, so its pages aren't saved.
  const hasText = scans.some(scan => scan.runs.length > 0)
  const style = measureDocument(scans)
  const pages: PdfPage[] = []
  for (const scan of scans) {
    pages.push(await saveFigures(scan, hasText ? findFigures(scan, style, target) : [], target))
    scan.view.page.cleanup()

    target.reportProgress(pages.length, scans.length, 'pages searched for figures')
    await yieldToProgress()
  }
  return pages
}
