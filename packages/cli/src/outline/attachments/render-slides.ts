import type { SlideTile } from './arrange-sheets.ts'
import type { Attachment, AttachmentList, RenderedSlides } from './types.ts'
import { countSlideClicks } from '#compiler/outline'
import { shareBrowser, withPage } from '../../browser/shared-browser.ts'
import { renderSheet } from '../../export/export-sheets.ts'
import { alignRows, arrangeSheets, chooseGrid, countSheets } from './arrange-sheets.ts'
import { captureSlides } from './capture-slides.ts'
import { describeLimit } from './limits.ts'

/** Only a slide with several pages has their number in its images' names. */
function isFirstOfSeveral(name: string): boolean {
  return name.endsWith('-01.png')
}

function formatLabel(number: number, position: number, count: number): string {
  if (count === 1) return `Slide ${number}`
  if (position === 0) return `Slide ${number}, first step`
  return `Slide ${number}, ${position === count - 1 ? 'last' : 'later'} step`
}

/** A slide has its first step, and then its pages of the PDF: one before each removal or move, and its last step. */
async function captureTiles({ compiled, numbers }: RenderedSlides): Promise<SlideTile[]> {
  const printed = await captureSlides(compiled, [...numbers.keys()])
  const hasUnprintedSteps = (index: number) =>
    (countSlideClicks(compiled.deck.slides[index]!) ?? Infinity) >= printed.get(index)!.length
  const incomplete = [...printed.keys()].filter(hasUnprintedSteps)
  const firstSteps = await captureSlides(compiled, incomplete, { withClicks: true, isWanted: isFirstOfSeveral })

  return [...printed].flatMap(([index, pages]) => {
    const number = numbers.get(index)!
    const added = firstSteps.get(index)?.filter(image => !image.equals(pages[0]!)) ?? []
    const images = [...added, ...pages]

    return images.map((image, position) => ({
      number,
      image,
      label: formatLabel(number, position, images.length),
      isOptional: position < added.length,
    }))
  })
}

function describeTiles(tiles: SlideTile[]): string {
  const numbers = new Set(tiles.map(({ number }) => String(number)))
  return `${numbers.size === 1 ? 'slide' : 'slides'} ${new Intl.ListFormat('en-GB').format(numbers)}`
}

function renderSheets(tiles: SlideTile[], figureCount: number, maxImages: number): Promise<AttachmentList> {
  const count = countSheets(tiles, figureCount, maxImages)
  const sheets = arrangeSheets(tiles, count)
  const remaining = sheets.slice(count).flat()

  return withPage({ offline: true }, async page => {
    const attachments: Attachment[] = []
    for (const [index, sheet] of sheets.slice(0, count).entries()) {
      const grid = chooseGrid(sheet)
      const data = await renderSheet(page, alignRows(sheet, grid), grid)
      attachments.push({ name: `slides-${index + 1}.png`, data, description: describeTiles(sheet) })
    }

    const omitted = remaining.length > 0 ? [`${describeTiles(remaining)} (${describeLimit(maxImages)})`] : []
    return { attachments, omitted, omittedSlides: remaining.map(({ number }) => number) }
  })
}

/** Renders slides on the images that the figures leave free, or on more if they would be hard to read. */
export function renderSlides(slides: RenderedSlides, figureCount: number, maxImages: number): Promise<AttachmentList> {
  return shareBrowser(async () => renderSheets(await captureTiles(slides), figureCount, maxImages))
}
