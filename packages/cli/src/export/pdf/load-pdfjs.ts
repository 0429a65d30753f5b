import type { Canvas } from '@napi-rs/canvas'
import type * as Pdfjs from 'pdfjs-dist'
import { createRequire } from 'node:module'
import { dirname } from 'node:path'

type RenderOptions = Parameters<Pdfjs.PDFPageProxy['render']>[0]

export interface DrawOptions extends Pick<RenderOptions, 'annotationMode' | 'background' | 'operationsFilter'> {
  /** Pixels per point. */
  scale: number
  /** In degrees, in place of the page's own. */
  rotation?: number
  /** The part to draw, in points from the top left corner of the page as it is shown. */
  box?: { left: number; top: number; right: number; bottom: number }
}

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
  const folder = dirname(createRequire(import.meta.url).resolve('pdfjs-dist/package.json'))
  const task = getDocument({
    data: new Uint8Array(bytes),
    verbosity: 0,
    // Import needs the names of fonts.
    fontExtraProperties: true,
    cMapUrl: `${folder}/cmaps/`,
    iccUrl: `${folder}/iccs/`,
    standardFontDataUrl: `${folder}/standard_fonts/`,
    wasmUrl: `${folder}/wasm/`,
  })

  return task.promise.then(read).finally(() => task.destroy())
}

/** Whether the optional dependency that `drawPdfPage` needs is installed. */
export function canDrawPdf(): Promise<boolean> {
  return import('@napi-rs/canvas').then(
    () => true,
    () => false,
  )
}

/** Draws a page on white. By default it leaves out annotations, which are often a reviewer's comments. */
export async function drawPdfPage(
  page: Pdfjs.PDFPageProxy,
  { scale, rotation, box, ...options }: DrawOptions,
): Promise<Canvas> {
  const { createCanvas } = await import('@napi-rs/canvas')
  const { AnnotationMode } = await loadPdfjs()

  const { width, height } = page.getViewport({ scale: 1, rotation })
  const { left, top, right, bottom } = box ?? { left: 0, top: 0, right: width, bottom: height }
  const toPixels = (points: number): number => Math.max(1, Math.round(points * scale))
  const canvas = createCanvas(toPixels(right - left), toPixels(bottom - top))

  await page.render({
    canvas: canvas as unknown as HTMLCanvasElement,
    viewport: page.getViewport({ scale, rotation, offsetX: -left * scale, offsetY: -top * scale }),
    annotationMode: AnnotationMode.DISABLE,
    ...options,
  }).promise
  return canvas
}
