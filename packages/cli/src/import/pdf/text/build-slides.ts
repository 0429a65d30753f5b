/** Turns each page of a presentation into one slide. */
import type { ImportTarget } from '#formats/documents'
import type { Block, TextBlock, TextPage, Typography } from './types.ts'
import { getLines } from './build-lines.ts'
import { arrangeCover, findLargest } from './find-cover.ts'
import { canBeHeading, markHeading } from './find-headings.ts'
import { groupBlocks } from './group-blocks.ts'
import { isText } from './text-blocks.ts'

/** A landscape handout has room for more lines. */
const MAX_LINES_PER_SLIDE = 45
/** The share of the page's height in which a title starts. */
const TITLE_AREA = 0.25
const MAX_DIVIDER_BLOCKS = 3

export function isPresentation(pages: TextPage[], bodySize: number): boolean {
  const slides = pages.filter(({ width, height }) => width > height * 1.2 && height < bodySize * MAX_LINES_PER_SLIDE)
  return slides.length > pages.length * 0.8
}

const listContent = ({ items }: TextPage) =>
  items.map(item => (item.type === 'line' ? `${item.isUncertain} ${item.text}` : item.url))

/** Removes each page that the next one repeats in full, as the steps of an overlay do. */
export function removeOverlays(pages: TextPage[], target: ImportTarget): TextPage[] {
  return pages.filter((page, index) => {
    const next = pages[index + 1]
    const nextContent = next ? listContent(next) : []
    // Faded text is uncertain until its step.
    const isOnNext = (text: string) => nextContent.includes(text) || nextContent.includes(text.replace('true', 'false'))
    if (page.items.length === 0 || !listContent(page).every(isOnNext) || isDivider(page, next!)) return true

    target.reportOmission('steps that the next page repeats', page.number)
    return false
  })
}

/** A divider may have the title of the slide after it, in another place. */
function isDivider({ items: [only, ...others] }: TextPage, next: TextPage): boolean {
  if (others.length > 0 || only?.type !== 'line') return false

  return !next.items.some(item => item.type === 'line' && Math.abs(item.baseline - only.baseline) < 1)
}

function findTitle(blocks: Block[], page: TextPage, isFirst: boolean, bodySize: number): TextBlock | undefined {
  const candidates = blocks.filter(isText).filter(block => canBeHeading(block) && !block.lines[0].isUncertain)
  const atTop = candidates.filter(({ lines: [line] }) => line.baseline - line.size < page.height * TITLE_AREA)
  const largest = findLargest(
    isFirst || (blocks.length <= MAX_DIVIDER_BLOCKS && atTop.length === 0) ? candidates : atTop,
  )
  const line = largest?.lines[0]

  return line && (isFirst || line.size > bodySize * 1.05 || (line.isBold && !largest.marker)) ? largest : undefined
}

/** A slide's content stream has the order in which its shapes were stacked, so a figure goes above the text below it. */
function placeFigures(page: TextPage): TextPage['items'] {
  const lines = getLines(page)
  const figures = page.items.filter(item => item.type === 'figure').toSorted((a, b) => a.top - b.top)
  const figuresAbove = Map.groupBy(figures, ({ right, bottom }) =>
    lines.find(line => line.baseline > bottom && line.left < right),
  )

  return [...lines.flatMap(line => [...(figuresAbove.get(line) ?? []), line]), ...(figuresAbove.get(undefined) ?? [])]
}

/** @returns each slide's blocks, with its title first */
export function buildSlides(pages: TextPage[], typography: Typography): { slides: Block[][]; author?: string } {
  let author: string | undefined

  const slides = pages.map((page, index) => {
    const blocks = groupBlocks(placeFigures(page), typography)
    const title = findTitle(blocks, page, index === 0, typography.bodySize)
    if (!title) return blocks

    // A first slide with a list or a paragraph is no cover.
    const texts = blocks.filter(isText)
    const isCover = index === 0 && texts.every(canBeHeading)
    const arranged = arrangeCover(blocks, { title, blocks: isCover ? texts : [] })
    if (isCover) author = arranged.author

    markHeading(title, isCover ? 1 : 2)
    return arranged.blocks
  })

  return { slides: slides.filter(blocks => blocks.length > 0), author }
}
