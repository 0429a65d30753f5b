import type { PdfMetadata } from './finish-pdf.ts'
import type { PrintedSlide } from './read-printed-slides.ts'
import { findMissingContent } from './find-missing-content.ts'
import { readPdfText } from './read-pdf.ts'

/** Finishes the PDF that Chromium printed, and describes the pages and text that it lacks. */
export async function finishAndCheckPdf(
  printed: Uint8Array,
  slides: PrintedSlide[],
  metadata: PdfMetadata,
  onProgress?: (done: number, total: number) => void,
): Promise<{ bytes: Uint8Array; problems: string[] }> {
  // It imports pdf-lib, which a cached PDF and the other formats don't need.
  const { finishPdf } = await import('./finish-pdf.ts')
  const bytes = await finishPdf(printed, slides, metadata)

  return { bytes, problems: findMissingContent(slides, await readPdfText(bytes, onProgress)) }
}
