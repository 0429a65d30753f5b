import type { ImportTarget } from '#formats/documents'
import type { InkedRun } from '../pages/join-glyphs.ts'
import type { ScannedPage } from '../pages/scan-page.ts'
import type { Box, PageFigure, PdfPage, TextRun } from '../pages/types.ts'
import type { Phrase } from './group-text.ts'
import type { FigureRegion } from './page-parts.ts'
import { getArea, getHeight, getWidth, intersect, isMostlyIn, pad, sharesColumn } from '../pages/boxes.ts'
import { drawGlyphs } from '../pages/draw-glyphs.ts'
import { isMath } from './find-equations.ts'
import { toRows } from './group-text.ts'
import { addBullets, hasInlineDrawing } from './inline-graphics.ts'

/** In px. */
const MAX_WIDTH = 1600
const MAX_HEIGHT = 2000
/** In px. It limits the scale, so that a short equation isn't enlarged more than a long one. */
const MAX_PAGE_WIDTH = 2800
/** In points. */
const MARGIN = 2
/** A larger PNG is probably a photo. */
const MAX_PNG_BYTES = 600_000

async function saveCrop(page: ScannedPage, region: Box, prose: InkedRun[], target: ImportTarget): Promise<string> {
  const box = intersect(pad(region, MARGIN), { left: 0, top: 0, right: page.width, bottom: page.height })
  const scale = Math.min(MAX_WIDTH / getWidth(box), MAX_HEIGHT / getHeight(box), MAX_PAGE_WIDTH / page.width)

  // The edge of the crop would cut through the lines next to it.
  const outside = prose.filter(({ ink }) => getArea(intersect(ink, box)) < 0.99 * getArea(ink))
  const blanked = new Set(outside.flatMap(run => run.glyphIndexes)).union(page.hiddenGlyphs)
  const { canvas } = await drawGlyphs(page.view, { scale, box }, index => !blanked.has(index))

  const png = await canvas.encode('png')
  return png.length > MAX_PNG_BYTES
    ? target.saveImage(await canvas.encode('jpeg', 90), 'jpg')
    : target.saveImage(png, 'png')
}

/** After the nearest text above it, since a figure's place in the content stream is often arbitrary. */
function findRunIndex(region: Box, runs: TextRun[]): number {
  const above = runs.filter(run => run.baseline < region.top + run.size / 2 && !run.isRotated)
  const inColumn = above.filter(run => sharesColumn(run, region))
  const nearest = (inColumn.length > 0 ? inColumn : above).toSorted((a, b) => a.baseline - b.baseline).at(-1)
  const firstInColumn = runs.findIndex(run => sharesColumn(run, region))
  if (!nearest) return Math.max(0, firstInColumn)

  // A short last line may end to the left of a centred figure.
  const isLeftAbove = (run?: TextRun): boolean =>
    run !== undefined && run.baseline > nearest.baseline - nearest.size && run.baseline < region.top + run.size / 2
  let index = runs.indexOf(nearest) + 1
  while (isLeftAbove(runs[index])) index++
  return index
}

/** Marks exponents, since 10⁴ would otherwise read 104. */
function formatCell({ runs }: Phrase): string {
  const parts = runs.map((run, index) => {
    const before = runs[index - 1]
    const isRaised = before && run.size < 0.9 * before.size && run.baseline < before.baseline - 0.15 * before.size
    return isRaised ? `^${run.text}` : run.text
  })
  return parts.join('').trim()
}

function listRows({ kind, labels, caption }: FigureRegion): string[][] {
  if (kind === 'table') return toRows(labels).map(row => row.map(formatCell))
  if (kind === 'equation' || caption.length > 0) return []

  // Formulas would be wrong as text, and the numbers of an axis say nothing.
  const worded = labels.filter(({ runs }) => runs.some(run => !isMath(run) && /\p{L}{2}/u.test(run.text)))
  const texts = worded.map(({ runs }) => runs.map(run => (isMath(run) ? '… ' : run.text)).join(''))
  return texts.map(text => [text.replaceAll(/(?:… )+/g, '… ').trim()])
}

/** Saves each region as an image, and takes its text out of the page. */
export async function saveFigures(page: ScannedPage, regions: FigureRegion[], target: ImportTarget): Promise<PdfPage> {
  const taken = new Set(
    regions.flatMap(({ labels, caption }) => [...labels, ...caption]).flatMap(phrase => phrase.runs),
  )
  const prose = page.runs.filter(run => !taken.has(run))
  const leftOver = page.graphics.filter(graphic => !regions.some(region => isMostlyIn(graphic, region)))
  const runs = addBullets(prose, leftOver)
  const number = page.view.page.pageNumber
  if (hasInlineDrawing(runs, leftOver)) target.reportOmission('formulas or icons that are drawn within a line', number)

  const figures: PageFigure[] = []
  for (const source of regions) {
    const { labels: _, caption, ...region } = source
    figures.push({
      ...region,
      url: await saveCrop(page, region, prose, target),
      caption: toRows(caption).map(row => row.flatMap(phrase => phrase.runs)),
      rows: listRows(source),
      runIndex: findRunIndex(region, runs),
    })
  }

  figures.sort((a, b) => a.runIndex - b.runIndex || a.top - b.top)
  return { number, width: page.width, height: page.height, runs, figures }
}
