import type { Canvas } from '@napi-rs/canvas'
import type { PDFPageProxy } from 'pdfjs-dist'
import type { PDFOperatorList } from 'pdfjs-dist/types/src/display/api.js'
import type { DrawOptions } from '../../../export/pdf/load-pdfjs.ts'
import type { Box } from './types.ts'
import { drawPdfPage, loadPdfjs } from '../../../export/pdf/load-pdfjs.ts'
import { getHeight, getWidth } from './boxes.ts'

/** An element of the argument of pdf.js's `showText`. The others are numbers, which move the pen. */
export interface ShownGlyph {
  unicode: string
  originalCharCode: number
  fontChar: string
  width: number
  isSpace: boolean
  isInFont: boolean
  operatorListId?: string
}

export interface PageView {
  page: PDFPageProxy
  /** In degrees, including the page's own. */
  rotation: number
  /** What to draw: `CONTENT_LAYER`, and the ids of annotations. */
  layers: Set<string>
  /** Areas that are marked for redaction, or that a comment hides. They are drawn blank. */
  covers: Box[]
}

export const CONTENT_LAYER = 'content'

/** It counts as a drawing, because people cover text with it. */
export const FULL_BLOCK = '█'

const FIRST_CLIPPING_MODE = 4
/** Keeps a glyph's advance, but draws nothing in any kind of font. */
const BLANK = { unicode: '', fontChar: '', accent: null, operatorListId: undefined }

/**
 * Draws a page with only some of its glyphs.
 * @param isDrawn gets a glyph's index among all those of the page
 */
export async function drawGlyphs(
  { page, rotation, layers, covers }: PageView,
  { scale, box, background }: DrawOptions,
  isDrawn: (index: number) => boolean,
): Promise<{ canvas: Canvas; operators: PDFOperatorList }> {
  const { AnnotationMode, OPS } = await loadPdfjs()
  const originals = new Map<number, [(ShownGlyph | number)[]]>()
  let operators: PDFOperatorList = { fnArray: [], argsArray: [] }
  let glyphCount = 0
  let layer = CONTENT_LAYER
  // pdf.js skips a glyph that isn't in its font, but text that clips would then clip nothing away.
  let hasTextClip = false

  function blankGlyph(glyph: ShownGlyph | number): ShownGlyph | number {
    if (typeof glyph === 'number') return glyph
    return isDrawn(glyphCount++) || glyph.unicode === FULL_BLOCK ? glyph : { ...glyph, ...BLANK, isInFont: hasTextClip }
  }

  // Skipping an operator would move the text after it, so its argument is replaced just before it runs.
  function operationsFilter(index: number, list: PDFOperatorList): boolean {
    operators = list
    hasTextClip ||= list.fnArray[index] === OPS.setTextRenderingMode && list.argsArray[index][0] >= FIRST_CLIPPING_MODE
    if (list.fnArray[index] === OPS.showText) {
      originals.set(index, list.argsArray[index])
      list.argsArray[index] = [list.argsArray[index][0].map(blankGlyph)]
    }

    // Annotations come after the page's content.
    if (list.fnArray[index] === OPS.beginAnnotation) layer = list.argsArray[index][0]
    return layers.has(layer)
  }

  const annotationMode = AnnotationMode.ENABLE
  const canvas = await drawPdfPage(page, { scale, box, background, rotation, annotationMode, operationsFilter })
  for (const [index, original] of originals) operators.argsArray[index] = original

  const context = canvas.getContext('2d')
  context.setTransform(scale, 0, 0, scale, -(box?.left ?? 0) * scale, -(box?.top ?? 0) * scale)
  context.fillStyle = 'white'
  for (const area of covers) context.fillRect(area.left, area.top, getWidth(area), getHeight(area))

  return { canvas, operators }
}
