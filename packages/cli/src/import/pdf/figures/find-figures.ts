import type { ImportTarget } from '#formats/documents'
import type { ScannedPage } from '../pages/scan-page.ts'
import type { Phrase, TextBlock } from './group-text.ts'
import type { DocumentStyle } from './measure-document.ts'
import type { FigureRegion, PageParts } from './page-parts.ts'
import { getArea, getHeight, getWidth, isMostlyIn, pad, unite } from '../pages/boxes.ts'
import { isSlide } from '../text/build-slides.ts'
import { isSameSize } from '../text/typography.ts'
import { addCaptioned, attachLeftoverCaption } from './add-captioned.ts'
import { addUncaptioned } from './add-uncaptioned.ts'
import { findEquations } from './find-equations.ts'
import { findSlideBody, hasComplexFormulas } from './formula-slides.ts'
import { groupText } from './group-text.ts'
import { getPhrases, isPicture } from './page-parts.ts'

const RE_LIST_ITEM = /^(?:[•◦▪■●○►▶‣–\uE000-\uF8FF]|\d{1,2}(?:\.\d{1,2})*[.)]? \p{Lu}\p{L})/u
/** One of these says as much as several letters. */
const RE_WIDE_CHARACTER = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}]/gu

function isProse(block: TextBlock, page: ScannedPage, { bodySize, isRunningLine }: DocumentStyle): boolean {
  const { phrases, size, text } = block
  if (block.captionOf || isRunningLine(phrases[0]!, page)) return true
  if (phrases[0]!.runs[0]!.isRotated) return false

  const longest = Math.max(...phrases.map(phrase => phrase.text.replace(RE_WIDE_CHARACTER, '__').length))
  if (size < 0.93 * bodySize) return longest > 45 && phrases.length > 2

  const isHeading = size > 1.15 * bodySize && longest > 15
  return longest > 40 || (longest > 25 && phrases.length > 2) || RE_LIST_ITEM.test(text) || isHeading
}

/** Such as the short last line of a widely spaced paragraph. */
function isSequel(block: TextBlock, above: TextBlock): boolean {
  const gap = block.top - above.bottom
  const isAligned = Math.abs(block.left - above.left) < 1 && Math.abs(block.size - above.size) < 0.1
  return isAligned && !above.captionOf && gap > 0 && gap < 1.5 * block.size
}

function findProse(blocks: TextBlock[], page: ScannedPage, style: DocumentStyle): Set<TextBlock> {
  const prose = new Set<TextBlock>()
  let above: TextBlock | undefined
  for (const block of blocks) {
    const isCertain = isProse(block, page, style)
    if (isCertain || (above && isSequel(block, above))) prose.add(block)
    above = isCertain ? block : undefined
  }
  return prose
}

/** Finds the figures, tables and display equations of a page. */
export function findFigures(page: ScannedPage, style: DocumentStyle, target: ImportTarget): FigureRegion[] {
  const { width, height } = page
  const blocks = groupText(page.runs.filter(run => !run.isUncertain))
  const content = page.graphics.filter(graphic => !style.isDecoration(graphic, page))
  const drawn = content.filter(graphic => getArea(graphic) < 0.85 * width * height)
  const graphics = new Set(drawn)

  // A scan, or a slide that is one photo. Its text stays text.
  const isOnePicture =
    blocks.length === 0 || content.some(graphic => graphic.kind === 'bitmap' && !graphics.has(graphic))
  if (isOnePicture && content.length > 0) return [{ ...unite(content), kind: 'figure', labels: [], caption: [] }]

  const em = Math.min(style.bodySize, Math.max(width, height) / 50)
  const prose = findProse(blocks, page, style)
  const parts: PageParts = { graphics, labels: new Set(blocks).difference(prose), prose, regions: [], em }
  const { regions } = parts
  const number = page.view.page.pageNumber

  for (const block of blocks) if (block.captionOf) addCaptioned(block, parts)
  addUncaptioned(parts)
  for (const block of blocks) if (block.captionOf) attachLeftoverCaption(block, parts)

  const remaining = blocks.filter(block => parts.labels.has(block) || (prose.has(block) && !block.captionOf))
  for (const labels of findEquations(getPhrases(remaining))) {
    const box = unite(labels)
    const strokes = [...graphics].filter(graphic => isMostlyIn(graphic, pad(box, em / 2)))
    regions.push({ ...unite([box, ...strokes]), kind: 'equation', labels, caption: [] })
  }

  if (isSlide(page, style.bodySize) && hasComplexFormulas(page, drawn, regions)) {
    target.reportOmission('the text of slides with many formulas, now images', number)
    return [findSlideBody(page, blocks, drawn, style)]
  }

  // A cell may have been taken for the first line of the paragraph below its table.
  for (const table of regions.filter(region => region.kind === 'table')) {
    const isCell = (phrase: Phrase): boolean => table.labels.some(cell => isSameSize(cell.size, phrase.size))
    table.labels.push(...getPhrases(remaining).filter(phrase => isMostlyIn(phrase, table) && isCell(phrase)))
  }

  // A cover's logo would get a slide of its own.
  const isLogo = (region: FigureRegion): boolean =>
    number === 1 &&
    isSlide(page, style.bodySize) &&
    region.labels.length === 0 &&
    getArea(region) < 0.04 * width * height
  const figures = regions.filter(region => !isLogo(region))

  const pictures = page.graphics.filter(
    graphic => isPicture(graphic) && Math.min(getWidth(graphic), getHeight(graphic)) > em,
  )
  if (pictures.some(picture => !figures.some(region => isMostlyIn(picture, region))))
    target.reportOmission('logos, backgrounds and small drawings', number)

  return figures
}
