import type * as Pdfjs from 'pdfjs-dist'

/** The modern build needs `Math.sumPrecise`, which Node 26 lacks. */
export function loadPdfjs(): Promise<typeof Pdfjs> {
  return import('pdfjs-dist/legacy/build/pdf.mjs')
}

/** Opens a PDF for the duration of `read`. Throws if it is invalid. */
export async function withPdfDocument<T>(
  bytes: Uint8Array,
  read: (pdf: Pdfjs.PDFDocumentProxy) => Promise<T>,
): Promise<T> {
  const { getDocument } = await loadPdfjs()
  const task = getDocument({ data: new Uint8Array(bytes), verbosity: 0 })
  return task.promise.then(read).finally(() => task.destroy())
}
