import type { List, ListItem, Nodes, Paragraph, PhrasingContent, RootContent, Table } from 'mdast'
import type { InlineMath } from '../formulas/settle.ts'
import type { Type } from './geometry.ts'
import type { Run } from './measure.ts'
import { hangOf } from '../code/hang.ts'
import { code as codeType, comparison, gaps, indents, padding, table as tableType } from './geometry.ts'
import { codeColumns, countLines, extentOf, runsOf, weights } from './measure.ts'

/** Which of a type's sizes. */
export type Size = 'huge' | 'large' | 'medium' | 'normal' | 'small'

/** Size in px of a type. */
export function px(type: Type, size: Size): number {
  const large = type.large ?? type.size
  return { huge: type.huge ?? large, large, medium: type.medium ?? type.size, normal: type.size, small: type.small }[
    size
  ]
}

/** Height of a paragraph, in px. */
export function paragraphHeight(
  block: Paragraph | { children: Paragraph['children'] },
  width: number,
  type: Type,
  size: Size,
): number {
  const font = px(type, size)
  return wordsHeight(block.children, width, font, type.lineHeight)
}

/** Any formula makes its line so much higher, in em. */
const FORMULA = 0.12

/** Height of words, in px: a formula with a fraction or a sum makes its line higher. */
export function wordsHeight(children: PhrasingContent[], width: number, font: number, lineHeight: number): number {
  const formulas = formulasIn(children)
  const more = formulas.reduce((sum, { data }) => sum + Math.max(0, data.height - lineHeight), 0)
  const lines = countLines(runsOf(children, font), width)
  return lines * font * lineHeight + (more + Math.min(lines, formulas.length) * FORMULA) * font
}

function formulasIn(children: PhrasingContent[]): InlineMath[] {
  return children.flatMap(child =>
    child.type === 'inlineMath' ? [child] : 'children' in child ? formulasIn(child.children as PhrasingContent[]) : [])
}

/** Items in an item's list are set a little smaller, and so are those in theirs. */
const NESTED_SCALE = 0.91

/** Height of a list, in px. */
function listHeight(list: List, width: number, type: Type, size: Size, scale = 1): number {
  return list.children.reduce(
    (sum, item, i) => sum + (i > 0 ? itemGap(size) : 0) + itemHeight(item, width, type, size, scale),
    0,
  )
}

/** Space between two items, in px. */
export function itemGap(size: Size): number {
  return { huge: gaps.hugeItem, large: gaps.largeItem, medium: gaps.mediumItem, normal: gaps.item, small: gaps.item }[
    size
  ]
}

/** Space for the mark of an item, in px. */
function markWidth(size: Size): number {
  return {
    huge: indents.hugeList,
    large: indents.largeList,
    medium: indents.mediumList,
    normal: indents.list,
    small: indents.list,
  }[size]
}

/** Height of a list item with all that is in it, in px. */
export function itemHeight(item: ListItem, width: number, type: Type, size: Size, scale = 1): number {
  const inner = width - markWidth(size)
  const font = px(type, size) * scale
  return item.children.reduce((sum, child, i) => {
    const gap = i === 0 ? 0 : child.type === 'list' ? itemGap(size) : gaps.paragraph
    if (child.type === 'list')
      return sum + gap + listHeight(child, inner, type, size, NESTED_SCALE)
    const children = child.type === 'paragraph' || child.type === 'heading' ? child.children : []
    return sum + gap + wordsHeight(children, inner, font, type.lineHeight)
  }, 0)
}

/** Room in px of a line's number, up to four digits, and of the space after it. */
const NUMBERS = 52

/** Columns of code in a size in px on a line of a width; numbered lines leave room for their numbers. */
export function codeLineLength(width: number, size: number, numbered: boolean): number {
  const numbers = numbered ? NUMBERS : 0
  return Math.floor((width - 2 * padding.code.x - numbers) / (size * 0.6))
}

/**
 * Rows that a line of code takes when it is wrapped: at spaces and after slashes, and inside what is longer than a row.
 */
export function codeRows(line: string, columns: number): number {
  if (codeColumns(line) <= columns)
    return 1
  const hang = hangOf(line)
  const inner = Math.max(1, columns - hang)
  let rows = 1
  let used = 0
  for (const word of line.match(/\s+|[^\s/]+\/?|\/+/g) ?? []) {
    const width = codeColumns(word)
    if (word.trim() === '') {
      used = Math.min(columns, used + width)
      continue
    }
    if (used > 0 && used + width > columns) {
      rows++
      used = hang
    }
    const more = Math.max(0, Math.ceil((used + width - columns) / inner))
    rows += more
    used += width - more * inner
  }
  return rows
}

/** Height of so many rows of code in a size, with the box's padding, in px. */
export function codeHeight(rows: number, size: number): number {
  return rows * size * codeType.lineHeight + 2 * padding.code.y
}

/** Natural and least widths of a table's columns, in px. */
export function columnExtents(table: Table, size: Size): { min: number, max: number }[] {
  const font = px(tableType, size)
  const count = Math.max(...table.children.map(row => row.children.length), 1)
  return Array.from({ length: count }, (_, column) => {
    const cells = table.children.map((row, i) => cellRuns(row.children[column], font, i === 0, column === 0))
    const extents = cells.map(extentOf)
    const room = 2 * padding.cell.x
    return {
      min: Math.max(...extents.map(({ min }) => min)) + room,
      max: Math.max(...extents.map(({ max }) => max)) + room,
    }
  })
}

/** Runs of a table's cell: a column's head and the first column are set heavier. */
function cellRuns(cell: Nodes | undefined, font: number, head: boolean, first: boolean): Run[] {
  if (!cell || cell.type !== 'tableCell')
    return []
  return runsOf(cell.children, font, head ? weights.strong : first ? 560 : weights.text)
}

/**
 * Column widths as a browser shares them out: the natural ones where they fit, else least plus a share of what is left.
 */
export function columnWidths(extents: { min: number, max: number }[], width: number): number[] {
  const min = extents.reduce((sum, extent) => sum + extent.min, 0)
  const max = extents.reduce((sum, extent) => sum + extent.max, 0)
  if (max <= width)
    return extents.map(extent => extent.max + (width - max) * (max > 0 ? extent.max / max : 1 / extents.length))
  if (min >= width)
    return extents.map(extent => extent.min * width / min)
  return extents.map(extent => extent.min + (width - min) * (extent.max - extent.min) / (max - min))
}

/** Heights of a table's rows, the header first, in px. */
export function rowHeights(table: Table, widths: number[], size: Size): number[] {
  const font = px(tableType, size)
  return table.children.map((row, i) => {
    const lines = row.children.map((cell, column) =>
      countLines(
        cellRuns(cell, font, i === 0, column === 0),
        Math.max((widths[column] ?? 0) - 2 * padding.cell.x, font),
      ))
    return Math.max(1, ...lines) * font * tableType.lineHeight
      + 2 * (size === 'large' || size === 'huge' ? padding.cell.largeY : padding.cell.y)
      + 1
  })
}

/** Height of the blocks that a text column may hold, gaps included, in px. */
export function blocksHeight(blocks: RootContent[], width: number, type: Type, size: Size): number {
  return blocks.reduce((sum, block, i) => {
    const gap
      = i === 0 ? 0 : block.type === 'paragraph' && blocks[i - 1]!.type === 'paragraph' ? gaps.paragraph : gaps.block
    return sum + gap + blockHeight(block, width, type, size)
  }, 0)
}

function blockHeight(block: RootContent, width: number, type: Type, size: Size): number {
  switch (block.type) {
    case 'paragraph':
      return paragraphHeight(block, width, type, size)
    case 'list':
      return listHeight(block, width, type, size)
    case 'heading': {
      // The names of two sides stand in a size of their own.
      const font = type === comparison ? 20 : px(type, size)
      return countLines(runsOf(block.children, font, weights.strong), width) * font * 1.3 + 10
    }
    case 'blockquote':
      return blocksHeight(block.children, width - indents.quote, type, size)
    case 'table':
      return rowHeights(block, columnWidths(columnExtents(block, size), width), size).reduce(
        (sum, height) => sum + height,
        0,
      )
    case 'math':
      return block.data.height * px(type, size)
    case 'code': {
      const columns = codeLineLength(width, px(codeType, size), false)
      return codeHeight(
        block.value.split('\n').reduce((sum, line) => sum + codeRows(line, columns), 0),
        px(codeType, size),
      )
    }
    default:
      return 0
  }
}
