import type { PDFPageProxy } from 'pdfjs-dist'
import type { ImportTarget } from '#formats/documents'
import type { PageView } from './draw-glyphs.ts'
import type { EdgeMap, Graphic } from './find-graphics.ts'
import type { InkedRun } from './join-glyphs.ts'
import type { Pixels } from './pixels.ts'
import type { Glyph } from './place-glyphs.ts'
import type { Box } from './types.ts'
import { UserError } from '#base/errors'
import { getArea, intersect, pad, transformRect } from './boxes.ts'
import { CONTENT_LAYER, drawGlyphs, FULL_BLOCK } from './draw-glyphs.ts'
import { findCovers } from './find-covers.ts'
import { countEdges, findEdges, findShapes } from './find-graphics.ts'
import { findVisibleGlyphs } from './find-visible-glyphs.ts'
import { joinGlyphs } from './join-glyphs.ts'
import { markUnnamedGlyphs } from './mark-unnamed-glyphs.ts'
import { isBlack, readPixels } from './pixels.ts'
import { traceOperators } from './trace-operators.ts'

/** What a page shows, before its figures are told from its text. */
export interface ScannedPage {
  view: PageView
  width: number
  height: number
  runs: InkedRun[]
  graphics: Graphic[]
  /** The indexes of the glyphs that a crop must leave out, since enlarging it could reveal them. */
  hiddenGlyphs: Set<number>
}

interface Annotation {
  id: string
  subtype: string
  rect: number[]
  url?: string
}

/** In points: the limits of the PDF standard. */
const MIN_SIDE = 3
const MAX_SIDE = 14_400
/** It gives A4 about 125 dpi. A poster gets more pixels. */
const USUAL_PIXELS = 1_500_000
const MAX_PIXELS = 12_000_000
const RE_WEB_URL = /^(?:https?|mailto):/i

const listIds = (annotations: Annotation[]): Set<string> => new Set(annotations.map(({ id }) => id))

function isOnAny(box: Box, areas: Box[]): boolean {
  return areas.reduce((sum, area) => sum + getArea(intersect(box, area)), 0) > getArea(box) / 2
}

function chooseScale(width: number, height: number, number: number): number {
  if (!(Math.min(width, height) >= MIN_SIDE && Math.max(width, height) <= MAX_SIDE)) {
    const size = `${Math.round(width)} × ${Math.round(height)} pt`
    throw new UserError(
      `page ${number} measures ${size}, and a side must have ${MIN_SIDE} to 14,400 pt. Print it to a new PDF`,
    )
  }

  const fit = (pixels: number): number => Math.sqrt(pixels / (width * height))
  return Math.min(Math.max(fit(USUAL_PIXELS), 1), fit(MAX_PIXELS))
}

/** By how many degrees most of the text is turned, in quarter turns. */
function getTextRotation(glyphs: Glyph[]): number {
  const byAngle = Map.groupBy(glyphs, glyph => ((Math.round(glyph.angle / 90) + 4) % 4) * 90)
  return [...byAngle].find(([, turned]) => turned.length > 0.8 * glyphs.length)?.[0] ?? 0
}

/** A scan's recognized text is unpainted, or lies under the picture of the page. Only a reader can compare the two. */
function findRecognizedGlyphs(unseen: Glyph[], bitmaps: Box[], edges: EdgeMap, background: Pixels): Set<Glyph> {
  const pageArea = background.colors.length / background.scale ** 2
  const isScan = bitmaps.reduce((sum, bitmap) => sum + getArea(bitmap), 0) > 0.7 * pageArea

  function isRecognized(glyph: Glyph): boolean {
    if (!isScan && !glyph.isUnpainted) return false

    // A scan may be stored in strips, and its recognized text may be a line away from the printed one.
    const box = getEmBox(glyph)
    return isOnAny(box, bitmaps) && countEdges(edges, pad(box, 1.5 * glyph.size)) > 0 && !isBlack(background, box)
  }
  return new Set(unseen.filter(isRecognized))
}

/** The fonts of recognized text often have no outlines. */
function getEmBox({ x, y, width, size }: Glyph): Box {
  return { left: x, top: y - 0.7 * size, right: x + width, bottom: y }
}

export async function scanPage(page: PDFPageProxy, target: ImportTarget, turn?: number): Promise<ScannedPage> {
  const rotation = (page.rotate + 360 - (turn ?? 0)) % 360
  const viewport = page.getViewport({ scale: 1, rotation })
  const { width, height } = viewport
  const scale = chooseScale(width, height, page.pageNumber)

  const annotations: Annotation[] = await page.getAnnotations()
  const locate = ({ rect }: Annotation): Box => transformRect(rect, viewport.transform)
  const redactions = annotations.filter(({ subtype }) => subtype === 'Redact').map(locate)
  const comments = annotations.filter(({ subtype }) => subtype !== 'Link' && subtype !== 'Widget')

  // Of all annotations, only a form's fields are part of the document.
  const fields = annotations.filter(({ subtype }) => subtype === 'Widget')
  const view: PageView = { page, rotation, layers: listIds(fields).add(CONTENT_LAYER), covers: [] }
  if (comments.length > 0)
    view.covers = [...redactions, ...(await findCovers(view, listIds(comments), Math.min(scale, 1)))]

  const { canvas, operators } = await drawGlyphs(view, { scale }, () => false)
  const { glyphs, bitmaps } = await traceOperators(operators, page, viewport)
  const textRotation = getTextRotation(glyphs)
  if (turn === undefined && textRotation !== 0) return scanPage(page, target, textRotation)

  markUnnamedGlyphs(glyphs)
  const printed = glyphs.filter(
    ({ text, annotationId = CONTENT_LAYER }) => text.trim() && text !== FULL_BLOCK && view.layers.has(annotationId),
  )

  const background = readPixels(canvas, scale)
  const edges = findEdges(background)
  const { legible, painted } = await findVisibleGlyphs(view, printed, background)
  const unseen = printed.filter(glyph => !legible.has(glyph))
  const unredacted = unseen.filter(glyph => !isOnAny(getEmBox(glyph), view.covers))
  const uncertain = findRecognizedGlyphs(unredacted, bitmaps, edges, background)

  // TeX's drawing packages leave invisible full stops behind.
  if (unseen.some(glyph => !uncertain.has(glyph) && getArea(glyph.ink) > 0 && glyph.text !== '.'))
    target.reportOmission("text that the page doesn't show", page.pageNumber)
  if (comments.length > 0) target.reportOmission('comments and other annotations', page.pageNumber)

  const links = annotations
    .filter(({ url = '' }) => RE_WEB_URL.test(url))
    .map(link => ({ ...locate(link), url: link.url! }))
  const spaces = new Set(glyphs.filter(({ text }) => !text.trim()).map(({ index }) => index))
  const kept = printed.filter(glyph => legible.has(glyph) || uncertain.has(glyph))
  const pictures = bitmaps.map((box): Graphic => ({ ...box, kind: 'bitmap', detail: countEdges(edges, box) }))

  return {
    view,
    width,
    height,
    runs: joinGlyphs(kept, spaces, uncertain, links),
    graphics: [...pictures.filter(({ detail }) => detail > 0), ...findShapes(edges)],
    hiddenGlyphs: new Set(
      glyphs.filter(glyph => !painted.has(glyph) && !spaces.has(glyph.index)).map(({ index }) => index),
    ),
  }
}
