import type { Arrangement, SlideContent, SlideSpace } from './definition.ts'
import { sum } from '../../model/sum.ts'
import { columns } from '../../text/measure/geometry.ts'
import { measureNamedColumns } from './cards.ts'
import { findFlatList, readBoldItems, readNamedItems, writeItems } from './items.ts'
import { findSideTitleSize, findSizes, getFigureHeight, getSideFigureHeight, measureText, SIDE } from './measure.ts'

/** A larger number doesn't fit in its circle. */
const MAX_START = 90
const COLUMN_GAP = 28
/** The circle, and the space below it and below the name. */
const STEP_HEAD = 68 + 24 + 10

/** Named steps, from left to right. */
export function arrangeSteps(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const flat = findFlatList(content, 2, 5)
  if (!flat || !(flat.list.ordered || space.isRequested) || (flat.list.start ?? 1) > MAX_START) return undefined
  const named = readNamedItems(flat)
  const items = named ?? (space.isRequested ? readBoldItems(flat) : undefined)
  const columnItems = items ?? (space.isRequested ? flat.rows.map(text => ({ name: [], text })) : undefined)
  if (!columnItems) return undefined
  const width = (columns.full + COLUMN_GAP) / columnItems.length - COLUMN_GAP
  const height = getFigureHeight(content, space) - STEP_HEAD
  const sizes = findSizes(
    [32, 28, 25, 22],
    [25, 22, 20],
    (name, text) => height - measureNamedColumns(columnItems, width, name, text),
  )
  return sizes && { sizes, body: items && writeItems(content, flat, items) }
}

const ROW = { circle: 44, indent: 68, gap: 14, leading: 1.25 }

/** Steps as sentences, from top to bottom. */
export function arrangeStepRows(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const flat = findFlatList(content, 2, 6)
  if (!flat || !(flat.list.ordered || space.isRequested) || (flat.list.start ?? 1) > MAX_START) return undefined
  const title = findSideTitleSize(content, space)
  const text = [28, 25, 22, 20].find(size => {
    // A row's first line is centred on its circle.
    const padding = ROW.circle - size * ROW.leading
    const heights = flat.rows.map(row => measureText(row, size, SIDE.body - ROW.indent, ROW.leading) + padding / 2)
    return (
      sum(heights.map(height => Math.max(height, ROW.circle) + ROW.gap)) - ROW.gap <=
      getSideFigureHeight(content, space)
    )
  })
  return title && text ? { sizes: { title, text } } : undefined
}
