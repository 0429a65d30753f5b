/** Turns each page of a presentation into one slide. */
import type { ImportTarget } from '#formats/documents'
import type { Block, CoverFields, Figure, Line, TextBlock, TextPage, Typography } from './types.ts'
import { getLines } from './build-lines.ts'
import { arrangeCover, findLargest } from './find-cover.ts'
import { canBeHeading, markHeading } from './find-headings.ts'
import { groupBlocks } from './group-blocks.ts'
import { findListMarker } from './list-markers.ts'
import { getBlockText, isText } from './text-blocks.ts'

/** A landscape handout has room for more lines. */
const MAX_LINES_PER_SLIDE = 45
/** The share of the page's height in which a title starts. */
export const TITLE_AREA = 0.25
const MAX_DIVIDER_BLOCKS = 3
const MAX_COVER_LINES = 3

export function isSlide({ width, height }: Pick<TextPage, 'width' | 'height'>, bodySize: number): boolean {
  return width > height * 1.2 && height < bodySize * MAX_LINES_PER_SLIDE
}

export function isPresentation(pages: TextPage[], bodySize: number): boolean {
  return pages.filter(page => isSlide(page, bodySize)).length > pages.length * 0.8
}

/** Text that is faded until its step is uncertain, but visible text must not be replaced by that. */
function repeats(later: Line | Figure, item: Line | Figure): boolean {
  if (item.type === 'figure') return later.type === 'figure' && later.url === item.url

  return later.type === 'line' && later.text === item.text && (item.isUncertain || !later.isUncertain)
}

/** Removes each page that the next one repeats in full, as the steps of an overlay do. */
export function removeOverlays(pages: TextPage[], target: ImportTarget): TextPage[] {
  return pages.filter((page, index) => {
    const next = pages[index + 1]
    if (!next || page.items.length === 0 || isDivider(page, next)) return true

    const isStep = page.items.every(item => next.items.some(later => repeats(later, item)))
    if (isStep) target.reportOmission('steps that the next page repeats', page.number)
    return !isStep
  })
}

/** A divider may have the title of the slide after it, in another place. */
function isDivider({ items: [only, ...others] }: TextPage, next: TextPage): boolean {
  if (others.length > 0 || only?.type !== 'line') return false

  return !next.items.some(item => item.type === 'line' && Math.abs(item.baseline - only.baseline) < 1)
}

function findTitle(blocks: Block[], page: TextPage, isFirst: boolean, bodySize: number): TextBlock | undefined {
  const candidates = blocks.filter(isText).filter(block => canBeHeading(block) && !block.lines[0].isUncertain)
  if (isFirst) return findLargest(candidates)

  const large = candidates.filter(
    ({ lines: [line], marker }) => line.size > bodySize * 1.05 || (line.isBold && !marker),
  )
  const atTop = large
    .filter(({ lines: [line] }) => line.baseline - line.size < page.height * TITLE_AREA)
    .toSorted((a, b) => a.lines[0].baseline - b.lines[0].baseline)

  return atTop[0] ?? (blocks.length <= MAX_DIVIDER_BLOCKS ? findLargest(large) : undefined)
}

/** A slide's content stream has the order in which its shapes were stacked, so figures are placed by position. */
function placeFigures(page: TextPage): TextPage['items'] {
  const lines = getLines(page)
  const isSideBySide = (a: Figure, b: Figure): boolean => a.top < b.bottom && b.top < a.bottom
  const figures = page.items
    .filter(item => item.type === 'figure')
    .toSorted((a, b) => (isSideBySide(a, b) ? a.left - b.left : a.top - b.top))
  // One that is beside a list comes last, so that it doesn't split the list.
  const figuresAbove = Map.groupBy(figures, ({ top, bottom }) => {
    const isBeside = lines.some(
      line => line.baseline > top + line.size && line.baseline < bottom && findListMarker(line),
    )
    return isBeside ? undefined : lines.find(line => line.baseline > bottom)
  })

  return [...lines.flatMap(line => [...(figuresAbove.get(line) ?? []), line]), ...(figuresAbove.get(undefined) ?? [])]
}

const isPlainText = (block: Block): block is TextBlock =>
  isText(block) && block.lines.every(line => line.runs.every(run => !run.isUncertain && !run.script && !run.url))

/** Moves a cover's text to the front matter, because it would get a slide of its own. */
function buildCover(content: Block[], title: TextBlock): { blocks: Block[]; fields: CoverFields } {
  markHeading(title, 1)
  const { blocks, author } = arrangeCover(content, { title, blocks: [title, ...content.filter(isText)] })
  const subtitle = blocks.filter(isPlainText).map(getBlockText).join(' · ')

  return { blocks: blocks.filter(block => !isPlainText(block)), fields: { subtitle, author } }
}

/** @returns each slide's blocks, with its title first */
export function buildSlides(pages: TextPage[], typography: Typography): { slides: Block[][]; fields?: CoverFields } {
  let fields: CoverFields | undefined

  const slides = pages.map((page, index) => {
    const blocks = groupBlocks(placeFigures(page), typography)
    const title = findTitle(blocks, page, index === 0, typography.bodySize)
    if (!title) return blocks

    // A first slide with a list or a paragraph is no cover.
    if (index === 0 && blocks.filter(isText).every(block => !block.marker && block.lines.length <= MAX_COVER_LINES)) {
      const cover = buildCover(blocks, title)
      fields = cover.fields
      return cover.blocks
    }

    markHeading(title, 2)
    return [title, ...blocks.filter(block => block !== title)]
  })

  return { slides: slides.filter(blocks => blocks.length > 0), fields }
}
