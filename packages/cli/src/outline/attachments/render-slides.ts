import type { CompiledSources } from '../../deck/compile-sources.ts'
import type { SheetGrid, SheetTile } from '../../export/export-sheets.ts'
import type { Attachment, AttachmentList, RenderedSlides } from './types.ts'
import { basename, dirname, join, relative } from 'node:path'
import { shareBrowser, withPage } from '../../browser/shared-browser.ts'
import { collectAssets } from '../../deck/compile-sources.ts'
import { createRootStubs } from '../../deck/create-stubs.ts'
import { writeDecks } from '../../deck/write-decks.ts'
import { capturePages } from '../../export/export-png.ts'
import { PAGES_PER_SHEET, renderSheet } from '../../export/export-sheets.ts'
import { withTemporaryFolder } from '../../safe-write/temporary-folder.ts'
import { describeLimit, MAX_SIZE } from './limits.ts'

interface SlideTile extends SheetTile {
  number: number
}

/** Two columns keep small labels legible, so figures are left out before a sheet gets more pages. */
const TWO_COLUMN_PAGES = 6
/** Shows a slide at its own size. */
const ONE_COLUMN: SheetGrid = { columns: 1, width: 1012 }

/** Writes a deck beside the folder that it was compiled for, because it imports Podium by a relative path. */
function withWrittenDeck<T>(compiled: CompiledSources, work: (entry: string) => Promise<T>): Promise<T> {
  const outDir = dirname(compiled.entry)

  return withTemporaryFolder(dirname(outDir), async folder => {
    const relocate = (path: string) => join(folder, relative(outDir, path))
    const entry = relocate(compiled.entry)
    const assets = new Map(Array.from(collectAssets(compiled), ([path, content]) => [relocate(path), content]))
    const { stubs } = createRootStubs(compiled.lookups.customSlides.roots, folder)

    await writeDecks([{ path: entry, text: compiled.deck.text, assets, stubs, inputs: [] }])
    return work(entry)
  })
}

/** As in the PDF, a slide has several pages if its last click doesn't show everything. */
async function captureTiles(entry: string, { compiled, numbers }: RenderedSlides): Promise<SlideTile[]> {
  const options = {
    entry,
    out: basename(compiled.sources.path),
    range: Array.from(numbers.keys(), index => index + 1).join(','),
    isOffline: true,
    onWarning: () => {},
    onMissingFont: () => {},
  }

  const tiles: SlideTile[] = []
  await capturePages(options, async (name, image) => {
    const [slide, page] = name.match(/\d+/g)!.map(Number)
    const number = numbers.get(slide! - 1)!
    tiles.push({ number, image, label: page ? `Slide ${number}, page ${page}` : `Slide ${number}` })
  })
  return tiles
}

function chooseGrid(tileCount: number): SheetGrid {
  if (tileCount <= 2) return ONE_COLUMN
  return { columns: tileCount <= TWO_COLUMN_PAGES ? 2 : 3, width: MAX_SIZE.width }
}

function describeTiles(tiles: SlideTile[]): string {
  const numbers = new Set(tiles.map(({ number }) => String(number)))
  return `${numbers.size === 1 ? 'slide' : 'slides'} ${new Intl.ListFormat('en-GB').format(numbers)}`
}

/** Small slides are better than none, and the figures keep one image if the slides can do without it. */
function countSheets(tileCount: number, figureCount: number, maxImages: number): number {
  const fewest = Math.ceil(tileCount / PAGES_PER_SHEET)
  const legible = Math.min(Math.ceil(tileCount / TWO_COLUMN_PAGES), figureCount > 0 ? maxImages - 1 : maxImages)
  return Math.min(Math.max(fewest, legible, maxImages - figureCount), maxImages, tileCount)
}

function renderSheets(tiles: SlideTile[], figureCount: number, maxImages: number): Promise<AttachmentList> {
  const sheetCount = countSheets(tiles.length, figureCount, maxImages)

  return withPage({ offline: true }, async page => {
    const remaining = [...tiles]
    const attachments: Attachment[] = []
    for (let index = 0; index < sheetCount; index++) {
      const share = Math.ceil(remaining.length / (sheetCount - index))
      const sheet = remaining.splice(0, Math.min(share, PAGES_PER_SHEET))
      const data = await renderSheet(page, sheet, chooseGrid(sheet.length))
      attachments.push({ name: `slides-${index + 1}.png`, data, description: describeTiles(sheet) })
    }

    const omitted = remaining.length > 0 ? [`${describeTiles(remaining)} (${describeLimit(maxImages)})`] : []
    return { attachments, omitted, omittedSlides: remaining.map(({ number }) => number) }
  })
}

/** Renders slides on the images that the figures leave free, or on more if they would be hard to read. */
export function renderSlides(slides: RenderedSlides, figureCount: number, maxImages: number): Promise<AttachmentList> {
  return withWrittenDeck(slides.compiled, entry =>
    shareBrowser(async () => renderSheets(await captureTiles(entry, slides), figureCount, maxImages)),
  )
}
