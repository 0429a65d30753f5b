import type { Graphic } from '../pages/find-graphics.ts'
import type { ScannedPage } from '../pages/scan-page.ts'
import type { Box } from '../pages/types.ts'
import type { TextBlock } from './group-text.ts'
import type { DocumentStyle } from './measure-document.ts'
import type { FigureRegion } from './page-parts.ts'
import { isMostlyIn, unite } from '../pages/boxes.ts'
import { TITLE_AREA } from '../text/build-slides.ts'
import { isMath } from './find-equations.ts'
import { hasInlineDrawing } from './inline-graphics.ts'
import { getPhrases } from './page-parts.ts'

/** Whether a slide's formulas would be wrong as text, or would be scattered over several slides as images. */
export function hasComplexFormulas({ runs }: ScannedPage, graphics: Graphic[], regions: FigureRegion[]): boolean {
  if (regions.length > 1 && regions.some(region => region.kind === 'equation')) return true

  const isUncropped = (part: Box): boolean => !regions.some(region => isMostlyIn(part, region))
  const formulas = runs.filter(run => isMath(run) && isUncropped(run))
  return formulas.some(run => run.text.includes('\uFFFD')) || hasInlineDrawing(formulas, graphics.filter(isUncropped))
}

/** Returns all of a slide but its title, header and footer. */
export function findSlideBody(
  page: ScannedPage,
  blocks: TextBlock[],
  graphics: Graphic[],
  { bodySize, isRunningLine }: DocumentStyle,
): FigureRegion {
  const [title] = blocks
    .filter(block => block.size > 1.05 * bodySize && block.top < TITLE_AREA * page.height)
    .sort((a, b) => a.top - b.top)
  const isRunning = (block: TextBlock): boolean => block.size < 0.9 * bodySize && isRunningLine(block.phrases[0]!, page)
  const body = blocks.filter(block => block !== title && !isRunning(block))

  return { ...unite([...body, ...graphics]), kind: 'slide', bodySize, labels: getPhrases(body), caption: [] }
}
