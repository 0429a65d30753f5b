import type { Arrangement, SlideContent, SlideSpace } from './definition.ts'
import type { Item } from './items.ts'
import { findFlatList, readBoldItems, readNamedItems, writeItems } from './items.ts'
import { findSizes, getFigureHeight, measureDisplay, measureText } from './measure.ts'

/** A card's text width, the height that isn't text, and the number of rows that share the figure's height. */
interface CardGrid {
  width: number
  padding: number
  rows: number
  names: number[]
  texts: number[]
}

const SMALL_CARDS = { padding: 42, rows: 2, names: [32, 28, 25, 22], texts: [25, 22, 20] }
/** By number of cards. */
const GRIDS: Record<number, CardGrid> = {
  2: { width: 378, padding: 42, rows: 1, names: [72, 56, 44, 38, 32, 28], texts: [32, 28, 25, 22, 20] },
  3: { width: 230, padding: 68, rows: 1, names: [56, 44, 38, 32, 28, 25], texts: [25, 22, 20] },
  4: { ...SMALL_CARDS, width: 374 },
  5: { ...SMALL_CARDS, width: 226 },
  6: { ...SMALL_CARDS, width: 226 },
}
const ROW_GAP = 20

/** Height of the tallest name and the tallest text, which line up across columns. Large names take one line. */
export function measureNamedColumns(items: Item[], width: number, name: number, text: number): number {
  const maxLines = name > 38 ? 1 : 2
  return (
    Math.max(...items.map(item => measureDisplay(item.name, name, width, { maxLines }))) +
    Math.max(...items.map(item => measureText(item.text, text, width, 1.28)))
  )
}

export function arrangeCards(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const flat = findFlatList(content, 2, 6)
  // Cards have no numbers.
  if (!flat || (flat.list.ordered && !space.isRequested)) return undefined
  const items = readNamedItems(flat) ?? (space.isRequested ? readBoldItems(flat) : undefined)
  const grid = GRIDS[flat.rows.length]
  if (!items || !grid) return undefined
  const height = (getFigureHeight(content, space) + ROW_GAP) / grid.rows - ROW_GAP - grid.padding
  const sizes = findSizes(
    grid.names,
    grid.texts,
    (name, text) => height - measureNamedColumns(items, grid.width, name, text),
  )
  return sizes && { sizes, body: writeItems(content, flat, items) }
}
