import type { Graphic } from '../pages/find-graphics.ts'
import type { ScannedPage } from '../pages/scan-page.ts'
import type { Box } from '../pages/types.ts'
import { findCommonest, roundSize } from '../text/typography.ts'

/** What only several pages together reveal. */
export interface DocumentStyle {
  /** The font size of most characters. */
  bodySize: number
  /** Whether it is a logo or a part of the template. */
  isDecoration: (graphic: Graphic, page: ScannedPage) => boolean
  /** Whether it is where many pages have a header, a footer or a slide's title. */
  isRunningLine: (line: Box & { baseline: number; size: number }, page: ScannedPage) => boolean
}

const isInMargin = (box: Box, { height }: ScannedPage): boolean => box.bottom < 0.17 * height || box.top > 0.88 * height
const getGraphicKey = ({ left, top, right, bottom, detail }: Graphic): string =>
  [left, top, right, bottom, Math.log2(detail) * 8].map(Math.round).join()
const getLineKey = ({ baseline, size }: { baseline: number; size: number }): string =>
  [baseline, size].map(Math.round).join()

function countPages(pages: ScannedPage[], listKeys: (page: ScannedPage) => string[]): Map<string, number> {
  const counts = new Map<string, number>()
  for (const page of pages) for (const key of new Set(listKeys(page))) counts.set(key, (counts.get(key) ?? 0) + 1)
  return counts
}

export function measureDocument(pages: ScannedPage[]): DocumentStyle {
  const runs = pages.flatMap(page => page.runs)
  const graphics = countPages(pages, page => page.graphics.map(getGraphicKey))
  const lines = countPages(pages, page => page.runs.map(getLineKey))
  const manyPages = Math.max(3, 0.4 * pages.length)

  return {
    bodySize: findCommonest(runs.map(run => [roundSize(run.size), run.text.length])) ?? 10,
    // Slides that build up repeat a figure too, but not on most pages.
    isDecoration: (graphic, page) =>
      graphics.get(getGraphicKey(graphic))! >= (isInMargin(graphic, page) ? 2 : Math.max(3, 0.6 * pages.length)),
    isRunningLine: (line, page) => isInMargin(line, page) && (lines.get(getLineKey(line)) ?? 0) >= manyPages,
  }
}
