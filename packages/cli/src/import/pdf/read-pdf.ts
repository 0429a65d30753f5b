import type { ImportTarget } from '#formats/documents'
import { UserError } from '#base/errors'
import { readPages, withImportedPdf } from './pages/read-pages.ts'
import { readHints } from './read-hints.ts'
import { convertPages } from './text/convert-pages.ts'

/** Converts what a PDF shows to Markdown. */
export function readPdf(bytes: Uint8Array, target: ImportTarget): Promise<string> {
  return withImportedPdf(bytes, async pdf => {
    const pages = await readPages(pdf, target)
    const hasText = pages.some(({ runs, figures }) => runs.length > 0 || figures.length > 0)
    if (!hasText) {
      throw new UserError(
        'this PDF has no text, so it is probably a scan. Run text recognition (OCR) on it, or import the original document',
      )
    }

    return convertPages(pages, await readHints(pdf), target)
  })
}
