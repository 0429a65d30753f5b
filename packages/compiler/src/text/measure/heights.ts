import type { Code, List, ListItem, Nodes, PhrasingContent, RootContent, Table, TableCell } from 'mdast'
import type { InlineMath } from '../../model/mdast.ts'
import type { TypeScale } from './geometry.ts'
import type { TextRun } from './text-metrics.ts'
import { isSpanningRow } from '../../model/merged-cells.ts'
import { findNodes, isParent } from '../../model/tree.ts'
import { findCodeLabel } from '../code/code-label.ts'
import { countGutterColumns } from '../code/line-marks.ts'
import { getHangingIndent } from '../code/line-start.ts'
import { measureFormulaHeight } from '../math/wrap-formula.ts'
import { countDisplayLines } from './display-text.ts'
import {
  code as codeType,
  comparison,
  comparisonHeading,
  denseSpacing,
  gaps,
  indents,
  padding,
  table as tableType,
} from './geometry.ts'
import { splitLongWords } from './split-long-words.ts'
import {
  countCodeColumns,
  countLines,
  measureContentWidths,
  measureLongestPhrase,
  RUBY_SCALE,
  toTextRuns,
  weights,
} from './text-metrics.ts'

/** A step of a type scale. */
export type SizeName = 'huge' | 'large' | 'medium' | 'normal' | 'small' | 'dense'

/** Returns the font size in px for a size name, such as `large`. */
export function getFontSize(type: TypeScale, size: SizeName): number {
  if (size === 'dense') return type.dense ?? type.small
  const large = type.large ?? type.size
  return { huge: type.huge ?? large, large, medium: type.medium ?? type.size, normal: type.size, small: type.small }[
    size
  ]
}

/** Extra height of any line with a formula, in em. */
const FORMULA_EXTRA_HEIGHT = 0.12

/** Height of inline content, in px. Fractions and sums make their line taller. */
export function measureInlineHeight(
  children: PhrasingContent[],
  width: number,
  font: number,
  lineHeight: number,
): number {
  const lines = countLines(toTextRuns(children, font), width)
  return (lines * lineHeight + measureExtraHeight(children, lines, lineHeight)) * font
}

/** Height that formulas and ruby readings add to their lines, in em. */
export function measureExtraHeight(children: PhrasingContent[], lines: number, lineHeight: number): number {
  const formulas = findFormulas(children)
  const more = formulas.reduce((sum, { data }) => sum + Math.max(0, data.height - lineHeight), 0)
  return more + Math.min(lines, formulas.length) * FORMULA_EXTRA_HEIGHT + measureReadings(children, lines)
}

/** Height that ruby readings add to their lines, in em. */
function measureReadings(children: PhrasingContent[], lines: number): number {
  return Math.min(lines, countReadings(children)) * RUBY_SCALE
}

function countReadings(nodes: Nodes[]): number {
  return nodes.reduce(
    (sum, node) => sum + (node.type === 'ruby' ? 1 : isParent(node) ? countReadings(node.children) : 0),
    0,
  )
}

function findFormulas(children: PhrasingContent[]): InlineMath[] {
  return children.flatMap(child =>
    child.type === 'inlineMath' ? [child] : isParent(child) ? findFormulas(child.children as PhrasingContent[]) : [],
  )
}

/** Nested list items are slightly smaller. */
const NESTED_SCALE = 0.91

/** Height of a list, in px. */
function measureList(list: List, width: number, type: TypeScale, size: SizeName, scale = 1): number {
  return list.children.reduce(
    (sum, item, i) => sum + (i > 0 ? getItemGap(size) : 0) + measureListItem(item, width, type, size, scale),
    0,
  )
}

/** Space between two items, in px. */
export function getItemGap(size: SizeName): number {
  if (size === 'dense') return gaps.item
  return { huge: gaps.hugeItem, large: gaps.largeItem, medium: gaps.mediumItem, normal: gaps.item, small: gaps.item }[
    size
  ]
}

/** Space for a bullet, in px. */
function getBulletWidth(size: SizeName): number {
  return {
    huge: indents.hugeList,
    large: indents.largeList,
    medium: indents.mediumList,
    normal: indents.list,
    small: indents.list,
    dense: indents.list,
  }[size]
}

/** Height of a list item including its sublists, in px. */
export function measureListItem(item: ListItem, width: number, type: TypeScale, size: SizeName, scale = 1): number {
  const inner = width - getBulletWidth(size)
  const font = getFontSize(type, size) * scale
  return item.children.reduce((sum, child, i) => {
    const gap = i === 0 ? 0 : child.type === 'list' ? getItemGap(size) : gaps.paragraph
    if (child.type === 'list') return sum + gap + measureList(child, inner, type, size, NESTED_SCALE)
    const children = child.type === 'paragraph' || child.type === 'heading' ? child.children : []
    return sum + gap + measureInlineHeight(children, inner, font, type.lineHeight)
  }, 0)
}

/** Returns how many characters of code fit in a width at a font size, beside the columns of a gutter. */
export function getCodeLineLength(width: number, size: number, gutter: number): number {
  return Math.floor((width - 2 * padding.code.x) / (size * 0.6)) - gutter
}

/** Whether no line of a code block wraps. */
export function fitsWithoutWrapping(code: Code, width: number, size: number): boolean {
  const columns = getCodeLineLength(width, size, countGutterColumns(code))
  return code.value.split('\n').every(line => countCodeRows(line, columns) === 1)
}

/** Counts the rows of a code line that wraps at spaces, after slashes, and inside words longer than a row. */
export function countCodeRows(line: string, columns: number): number {
  if (countCodeColumns(line) <= columns) return 1
  const hang = getHangingIndent(line)
  const inner = Math.max(1, columns - hang)
  let rows = 1
  let used = 0
  for (const word of line.match(/\s+|[^\s/]+\/?|\/+/g) ?? []) {
    const width = countCodeColumns(word)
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

/** Height of a code block including its padding, in px. */
export function getCodeHeight(rows: number, size: number, paddingY: number = padding.code.y): number {
  return rows * size * codeType.lineHeight + 2 * paddingY
}

/** Minimum and maximum content widths of a table's columns, in px. */
export function measureColumns(table: Table, size: SizeName): { min: number; max: number }[] {
  const font = getFontSize(tableType, size)
  const count = Math.max(...table.children.map(row => row.children.length), 1)
  return Array.from({ length: count }, (_, column) => {
    const cells = table.children.map((row, i) =>
      isSpanningRow(row) ? [] : getCellRuns(row.children[column], font, i === 0, column === 0),
    )
    const extents = cells.map(measureContentWidths)
    const cellPadding = 2 * padding.cell.x
    return {
      min: Math.max(...extents.map(({ min }) => min)) + cellPadding,
      max: Math.max(...extents.map(({ max }) => max)) + cellPadding,
    }
  })
}

/** The header doesn't shrink in a dense stack. */
function getHeaderSize(font: number): number {
  return Math.max(font, tableType.small)
}

/** The header and the first column use a heavier weight. */
function getCellRuns(cell: Nodes | undefined, font: number, head: boolean, first: boolean): TextRun[] {
  if (!cell || cell.type !== 'tableCell') return []
  const runs = head
    ? toTextRuns(cell.children, getHeaderSize(font), 500)
    : toTextRuns(cell.children, font, first ? 560 : weights.text)
  return runs.flatMap(splitRun)
}

function splitRun(run: TextRun): TextRun[] {
  return splitLongWords(run.text).map((text, i) =>
    i === 0 ? { ...run, text } : { ...run, text, pad: 0, startsWord: true },
  )
}

/** The width in px that a table needs to keep its words and Japanese phrases whole. */
function measureMinTableWidth(table: Table, size: SizeName): number {
  const font = getFontSize(tableType, size)
  const widths: number[] = []

  for (const [i, row] of table.children.entries()) {
    for (const [column, cell] of row.children.entries())
      widths[column] = Math.max(
        widths[column] ?? 0,
        measureLongestPhrase(getCellRuns(cell, font, i === 0, column === 0)),
      )
  }
  // The outer cells have no outer padding.
  return widths.reduce((sum, width) => sum + width, 0) + (widths.length - 1) * 2 * padding.cell.x
}

/** Whether the blocks contain a table that fits `width` px only if words break. */
export function hasCrowdedTable(blocks: RootContent[], width: number, size: SizeName): boolean {
  return blocks.some(block => {
    if (block.type === 'table') return measureMinTableWidth(block, size) > width
    return isParent(block) && hasCrowdedTable(block.children, width - indents.quote, size)
  })
}

/**
 * Distributes width as a browser does: the maximum content widths if they fit, otherwise the minimum plus a share of
 * the rest.
 */
export function distributeColumnWidths(extents: { min: number; max: number }[], width: number): number[] {
  const min = extents.reduce((sum, extent) => sum + extent.min, 0)
  const max = extents.reduce((sum, extent) => sum + extent.max, 0)
  if (max <= width)
    return extents.map(extent => extent.max + (width - max) * (max > 0 ? extent.max / max : 1 / extents.length))
  if (min >= width) return extents.map(extent => (extent.min * width) / min)
  return extents.map(extent => extent.min + ((width - min) * (extent.max - extent.min)) / (max - min))
}

/** Heights of a table's rows, the header first, in px. */
export function measureRowHeights(table: Table, widths: number[], size: SizeName): number[] {
  const font = getFontSize(tableType, size)
  const spacious = size === 'large' || size === 'huge' ? padding.cell.largeY : padding.cell.y
  const paddingY = size === 'dense' ? denseSpacing.cell : spacious
  const fullWidth = widths.reduce((sum, width) => sum + width, 0)

  return table.children.map((row, i) => {
    const spanWidth = isSpanningRow(row) ? fullWidth : undefined
    const lines = row.children.map((cell, column) =>
      countLines(
        getCellRuns(cell, font, i === 0, column === 0),
        Math.max((spanWidth ?? widths[column] ?? 0) - 2 * padding.cell.x, font),
      ),
    )
    const heights = row.children.map((cell, column) => measureCellLines(cell, lines[column]!))
    const readings = row.children.map((cell, column) => measureReadings(cell.children, lines[column]!))
    return (
      Math.max(tableType.lineHeight, ...heights) * (i === 0 ? getHeaderSize(font) : font) +
      Math.max(0, ...readings) * font +
      2 * paddingY +
      1
    )
  })
}

/** Height of a cell's lines, in em. Each may hold one of its tallest images. */
function measureCellLines(cell: TableCell, lines: number): number {
  const { lineHeight } = tableType
  const heights = findNodes(cell, 'image').map(({ data }) => data?.cellSize?.height ?? 0)
  const tallest = heights.sort((a, b) => b - a).slice(0, lines)
  return tallest.reduce((total, height) => total + Math.max(0, height - lineHeight), lines * lineHeight)
}

const CODE_LABEL_HEIGHT = 30

/** Height of stacked blocks including gaps, in px. */
export function measureBlocks(blocks: RootContent[], width: number, type: TypeScale, size: SizeName): number {
  return blocks.reduce((sum, block, i) => {
    const spacious = block.type === 'paragraph' && blocks[i - 1]?.type === 'paragraph' ? gaps.paragraph : gaps.block
    const gap = i === 0 ? 0 : size === 'dense' ? denseSpacing.block : spacious
    const label = findCodeLabel(block, blocks[i - 1]) ? CODE_LABEL_HEIGHT : 0
    return sum + gap + label + measureBlock(block, width, type, size)
  }, 0)
}

function measureBlock(block: RootContent, width: number, type: TypeScale, size: SizeName): number {
  switch (block.type) {
    case 'paragraph':
      return measureInlineHeight(block.children, width, getFontSize(type, size), type.lineHeight)
    case 'list':
      return measureList(block, width, type, size)
    case 'heading': {
      const { size: px, below } = comparisonHeading
      if (type === comparison) return countDisplayLines(block.children, px, width - 34) * px * 1.1 + below - gaps.block
      const font = getFontSize(type, size)
      return countLines(toTextRuns(block.children, font, weights.strong), width) * font * 1.3 + 10
    }
    case 'blockquote':
      return measureBlocks(block.children, width - indents.quote, type, size)
    case 'table':
      return measureRowHeights(block, distributeColumnWidths(measureColumns(block, size), width), size).reduce(
        (sum, height) => sum + height,
        0,
      )
    case 'math':
      return measureFormulaHeight(block.data, width / getFontSize(type, size)) * getFontSize(type, size)
    case 'code': {
      const columns = getCodeLineLength(width, getFontSize(codeType, size), countGutterColumns(block))
      return getCodeHeight(
        block.value.split('\n').reduce((sum, line) => sum + countCodeRows(line, columns), 0),
        getFontSize(codeType, size),
        size === 'dense' ? denseSpacing.code : padding.code.y,
      )
    }
    default:
      return 0
  }
}
