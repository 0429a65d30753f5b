import { setTimeout } from 'node:timers/promises'
import { loadPdfjs } from './load-pdfjs.ts'

/** Loading blocks the thread, so Playwright first gets this long to send its command. */
const DELAY_MS = 20

/** pdf.js loads its parser with its first worker. */
async function loadPdfjsParser(): Promise<void> {
  const { PDFWorker } = await loadPdfjs()
  const worker = new PDFWorker()
  await worker.promise
  worker.destroy()
}

/**
 * Loads pdf-lib and pdf.js while Chromium prints, when Node has nothing else to do. Call it just before `page.pdf`.
 * A library that fails to load fails again where it is used.
 */
export function preloadPdfLibraries(): void {
  // Importing pdf-lib itself would put all of it in the bundle.
  void setTimeout(DELAY_MS).then(() => Promise.allSettled([import('./finish-pdf.ts'), loadPdfjsParser()]))
}
