import type * as Pdfjs from 'pdfjs-dist'

const RE_CANVAS_WARNING = /^Warning: Cannot (?:load "@napi-rs\/canvas"|polyfill)/

let loading: Promise<typeof Pdfjs> | undefined

/** Without its optional canvas, pdf.js warns on import, before `verbosity` can be set. Only drawing needs the canvas. */
async function importWithoutWarnings(): Promise<typeof Pdfjs> {
  const { warn } = console
  console.warn = (...parts) => {
    if (!RE_CANVAS_WARNING.test(String(parts[0]))) warn(...parts)
  }

  try {
    // The modern build needs `Math.sumPrecise`, which Node 26 lacks.
    return await import('pdfjs-dist/legacy/build/pdf.mjs')
  } finally {
    console.warn = warn
  }
}

export function loadPdfjs(): Promise<typeof Pdfjs> {
  return (loading ??= importWithoutWarnings())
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
