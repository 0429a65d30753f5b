/** Spreads the pages of slides over the images of one call. */
import type { SheetGrid, SheetTile } from '../../export/export-sheets.ts'
import { PAGES_PER_SHEET } from '../../export/export-sheets.ts'
import { MAX_SIZE } from './limits.ts'

export interface SlideTile extends SheetTile {
  number: number
  /** A first step that the PDF lacks. It never takes the room of another slide. */
  isOptional?: boolean
}

/** Two columns keep small labels legible, so figures are left out before a sheet gets more pages. */
const TWO_COLUMN_PAGES = 6
/** Shows a slide at its own size. */
export const ONE_COLUMN: SheetGrid = { columns: 1, width: 1012 }
const TWO_COLUMNS: SheetGrid = { columns: 2, width: MAX_SIZE.width }
/** Six rows, which a sheet of pairs has, stay within the height limit. */
const THREE_COLUMNS: SheetGrid = { columns: 3, width: 1560 }

function countRequired(tiles: SlideTile[]): number {
  return tiles.filter(({ isOptional }) => !isOptional).length
}

function groupBySlide(tiles: SlideTile[]): SlideTile[][] {
  return [...Map.groupBy(tiles, ({ number }) => number).values()]
}

function splitTiles(tiles: SlideTile[], size: number): SlideTile[][] {
  return [...Map.groupBy(tiles, (_, index) => Math.floor(index / size)).values()]
}

/** Small slides are better than none, and the figures keep one image if the slides can do without it. */
export function countSheets(tiles: SlideTile[], figureCount: number, maxImages: number): number {
  const fewest = Math.ceil(countRequired(tiles) / PAGES_PER_SHEET)
  const legible = Math.min(Math.ceil(tiles.length / TWO_COLUMN_PAGES), figureCount > 0 ? maxImages - 1 : maxImages)
  return Math.min(Math.max(fewest, legible, maxImages - figureCount), maxImages)
}

/** A group that exceeds the capacity gets a sheet of its own. */
function fillSheets(groups: SlideTile[][], capacity: number): SlideTile[][] {
  const sheets: SlideTile[][] = []
  for (const group of groups) {
    const last = sheets.at(-1)
    if (last && last.length + group.length <= capacity) last.push(...group)
    else sheets.push([...group])
  }
  return sheets
}

/** Keeps a slide's pages on one sheet, if there is room. Returns more than `count` sheets only if the PDF's pages need them. */
export function arrangeSheets(tiles: SlideTile[], count: number): SlideTile[][] {
  const groups = groupBySlide(tiles).flatMap(pages => splitTiles(pages, TWO_COLUMN_PAGES))
  for (let capacity = 1; capacity <= PAGES_PER_SHEET; capacity++) {
    const sheets = fillSheets(groups, capacity)
    if (sheets.length <= count) return sheets
  }

  const room = Math.max(0, count * PAGES_PER_SHEET - countRequired(tiles))
  const dropped = new Set(tiles.filter(({ isOptional }) => isOptional).slice(room))
  const kept = tiles.filter(tile => !dropped.has(tile))
  return splitTiles(kept, PAGES_PER_SHEET)
}

export function chooseGrid(tiles: SlideTile[]): SheetGrid {
  if (tiles.length <= 2 && groupBySlide(tiles).length === tiles.length) return ONE_COLUMN
  return tiles.length <= TWO_COLUMN_PAGES ? TWO_COLUMNS : THREE_COLUMNS
}

/** Starts a new row for a slide whose pages don't fit beside each other in the current one. */
export function alignRows(tiles: SlideTile[], { columns }: SheetGrid): SlideTile[] {
  let column = 0

  return groupBySlide(tiles).flatMap(pages => {
    const startsRow = column + pages.length > columns
    column = ((startsRow ? 0 : column) + pages.length) % columns
    return pages.with(0, { ...pages[0]!, startsRow })
  })
}
