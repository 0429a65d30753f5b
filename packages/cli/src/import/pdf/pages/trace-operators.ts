import type { PageViewport, PDFPageProxy } from 'pdfjs-dist'
import type { PDFOperatorList } from 'pdfjs-dist/types/src/display/api.js'
import type { Glyph, TextState } from './place-glyphs.ts'
import type { Box } from './types.ts'
import { loadPdfjs } from '../../../export/pdf/load-pdfjs.ts'
import { getArea, intersect, transformRect } from './boxes.ts'
import { placeGlyphs } from './place-glyphs.ts'

interface GraphicsState extends TextState {
  matrix: number[]
  lineMatrix: number[]
  leading: number
  clip: Box
}

const IDENTITY = [1, 0, 0, 1, 0, 0]
const UNIT_SQUARE = [0, 0, 1, 1]
const MIN_SATURATION = 50

/** @param color such as `#1f4e79` */
function isSaturated(color: string): boolean {
  const channels = Uint8Array.fromHex(color.slice(1))
  return Math.max(...channels) - Math.min(...channels) >= MIN_SATURATION
}

function createState({ transform, width, height }: PageViewport): GraphicsState {
  const clip = { left: 0, top: 0, right: width, bottom: height }
  const text = { fontSize: 0, charSpacing: 0, wordSpacing: 0, horizontalScale: 1, rise: 0, renderingMode: 0 }
  return { ...text, isColored: false, matrix: transform, lineMatrix: IDENTITY, advance: 0, leading: 0, clip }
}

/**
 * Finds where each glyph and bitmap is drawn. `getTextContent` would join a hidden word with its visible neighbours,
 * and doesn't say where a word is.
 */
export async function traceOperators(
  { fnArray, argsArray }: PDFOperatorList,
  page: PDFPageProxy,
  viewport: PageViewport,
): Promise<{ glyphs: Glyph[]; bitmaps: Box[] }> {
  const { OPS, Util } = await loadPdfjs()
  const glyphs: Glyph[] = []
  const bitmaps: Box[] = []
  const stack: GraphicsState[] = []
  let state = createState(viewport)
  let annotationId: string | undefined
  let isClipPending = false

  const set = (change: Partial<GraphicsState>): unknown => Object.assign(state, change)
  const save = (): unknown => stack.push({ ...state })
  const restore = (): unknown => set(stack.pop() ?? {})
  const transform = (matrix: number[]): unknown => set({ matrix: Util.transform(state.matrix, matrix) })
  const clipTo = (rect: number[]): unknown => set({ clip: intersect(state.clip, transformRect(rect, state.matrix)) })
  const startLine = (lineMatrix: number[]): unknown => set({ lineMatrix, advance: 0 })
  const moveLine = (x: number, y: number): unknown => startLine(Util.transform(state.lineMatrix, [1, 0, 0, 1, x, y]))
  const setFont = (id: string, fontSize: number): unknown => set({ font: page.commonObjs.get(id), fontSize })

  function addBitmap(): void {
    const box = intersect(state.clip, transformRect(UNIT_SQUARE, state.matrix))
    if (getArea(box) > 0 && !annotationId) bitmaps.push(box)
  }

  const handlers: Record<number, (...args: never[]) => unknown> = {
    [OPS.save]: save,
    [OPS.restore]: restore,
    [OPS.beginGroup]: save,
    [OPS.endGroup]: restore,
    [OPS.transform]: (...matrix: number[]) => transform(matrix),
    [OPS.paintFormXObjectBegin](matrix: number[] | null, bounds: number[] | null) {
      save()
      transform(matrix ?? IDENTITY)
      if (bounds) clipTo(bounds)
    },
    [OPS.paintFormXObjectEnd]: restore,
    [OPS.beginAnnotation](id: string, _rect: number[], placement: number[], matrix: number[]) {
      annotationId = id
      state = createState(viewport)
      transform(Util.transform(placement, matrix))
    },

    [OPS.clip]: () => (isClipPending = true),
    [OPS.eoClip]: () => (isClipPending = true),
    [OPS.constructPath](_paint: number, _path: unknown, bounds: number[] | null) {
      if (isClipPending && bounds) clipTo(bounds)
      isClipPending = false
    },
    [OPS.paintImageXObject]: addBitmap,
    [OPS.paintInlineImageXObject]: addBitmap,
    [OPS.paintImageMaskXObject]: addBitmap,

    [OPS.setFillRGBColor]: (color: string) => set({ isColored: isSaturated(color) }),
    [OPS.setFont]: setFont,
    [OPS.setGState](entries: [string, [string, number]][]) {
      for (const [key, value] of entries) if (key === 'Font') setFont(...value)
    },
    [OPS.setCharSpacing]: (charSpacing: number) => set({ charSpacing }),
    [OPS.setWordSpacing]: (wordSpacing: number) => set({ wordSpacing }),
    [OPS.setHScale]: (percent: number) => set({ horizontalScale: percent / 100 }),
    [OPS.setLeading]: (leading: number) => set({ leading }),
    [OPS.setTextRise]: (rise: number) => set({ rise }),
    [OPS.setTextRenderingMode]: (renderingMode: number) => set({ renderingMode }),
    [OPS.beginText]: () => startLine(IDENTITY),
    [OPS.setTextMatrix]: startLine,
    [OPS.moveText]: moveLine,
    [OPS.nextLine]: () => moveLine(0, -state.leading),
    [OPS.setLeadingMoveText](x: number, y: number) {
      set({ leading: -y })
      moveLine(x, y)
    },
    [OPS.showText](shown: Parameters<typeof placeGlyphs>[0]) {
      const placed = placeGlyphs(shown, state, Util.transform(state.matrix, state.lineMatrix), page)
      for (const glyph of placed) glyphs.push(Object.assign(glyph, { index: glyphs.length, annotationId }))
    },
  }

  fnArray.forEach((operator, index) => handlers[operator]?.(...((argsArray[index] ?? []) as never[])))
  return { glyphs, bitmaps }
}
