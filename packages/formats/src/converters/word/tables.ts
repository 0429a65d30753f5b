import type { Element } from '@xmldom/xmldom'
import type { PhrasingContent, RootContent, Table } from 'mdast'
import type { WordContext } from './context.ts'
import type { WordBlock } from './paragraphs.ts'
import { createText, mergeTextNodes, toPlainText } from '#compiler/source'
import { WHITE } from '../colours.ts'
import { findChild, listContent, readToggle, readValue } from '../office/xml.ts'
import { isEdgeStyled, readShading } from './backgrounds.ts'

/** Word's own limit. */
const MAX_COLUMNS = 63
/** In characters. The compiler repeats a merged cell's text, so a longer one is split, and gets ditto marks. */
const MAX_REPEATED_LENGTH = 200
const DITTO = '″'
/** Stands for the shading of an empty cell. */
const SHADED = '■'

interface Cell {
  /** As read, so that the paragraphs of a layout table can join the document's outline. */
  source: WordBlock[]
  blocks: RootContent[]
  firstParagraph?: Element
  /** Its colour, unless that is white. */
  shading?: string
}

const readCount = (value: string | undefined) => Math.min(MAX_COLUMNS, Math.max(0, Number(value) || 0))

function join(parts: PhrasingContent[][], separator: PhrasingContent): PhrasingContent[] {
  return mergeTextNodes(parts.flatMap((part, index) => (index > 0 ? [separator, ...part] : part)))
}

/** A Markdown cell can't hold blocks, so each paragraph, list item or nested row becomes a line. */
function toLines(block: RootContent, onNestedTable: () => void): PhrasingContent[][] {
  switch (block.type) {
    case 'paragraph':
    case 'heading':
      return [block.children]
    case 'code':
      return block.value
        .split('\n')
        .filter(Boolean)
        .map(value => [{ type: 'inlineCode', value }])
    case 'list':
      return block.children.flatMap((item, index) => {
        const [first = [], ...rest] = toLines(item, onNestedTable)
        const bullet = item.data?.hasLabel ? '' : '• '
        return [[createText(block.ordered ? `${(block.start ?? 1) + index}. ` : bullet), ...first], ...rest]
      })
    case 'table':
      onNestedTable()
      return block.children
        .filter(row => row.children.some(cell => cell.children.length > 0))
        .map(row =>
          join(
            row.children.map(cell => cell.children),
            createText(' | '),
          ),
        )
    default:
      return 'children' in block ? block.children.flatMap(child => toLines(child, onNestedTable)) : []
  }
}

export function createTable(rows: PhrasingContent[][][]): Table {
  const width = rows.reduce((widest, row) => Math.max(widest, row.length), 0)
  return {
    type: 'table',
    children: rows.map(row => ({
      type: 'tableRow',
      children: Array.from({ length: width }, (_, column) => ({ type: 'tableCell', children: row[column] ?? [] })),
    })),
  }
}

function readCell(cell: Element, context: WordContext): Cell {
  const source = context.readContainer(cell)
  const shading = readShading([findChild(cell, 'w:tcPr')])
  return {
    source,
    blocks: context.convertBlocks(source),
    firstParagraph: listContent(cell, ['w:p'])[0],
    shading: shading?.toUpperCase() === WHITE ? undefined : shading?.toUpperCase(),
  }
}

/** Returns the cells by row and column. A merged cell is repeated, so that no place it covers looks empty. */
function readGrid(table: Element, context: WordContext): Cell[][] {
  const grid: Cell[][] = []
  for (const row of listContent(table, ['w:tr'])) {
    const cells = Array.from({ length: readCount(readValue(row, 'w:trPr', 'w:gridBefore')) }, (): Cell => ({
      source: [],
      blocks: [],
    }))
    for (const cell of listContent(row, ['w:tc'])) {
      const isContinued = (name: string) =>
        findChild(cell, 'w:tcPr', name) && readValue(cell, 'w:tcPr', name) !== 'restart'
      const origin = isContinued('w:vMerge') ? grid.at(-1)?.[cells.length] : isContinued('w:hMerge') && cells.at(-1)
      const content = origin || readCell(cell, context)
      const span = readCount(readValue(cell, 'w:tcPr', 'w:gridSpan')) || 1
      cells.push(...Array.from<Cell>({ length: span }).fill(content))
    }
    grid.push(cells)
  }
  return grid
}

function hasImage({ blocks }: Cell): boolean {
  return blocks.some(block => block.type === 'paragraph' && block.children.some(child => child.type === 'image'))
}

function isBold({ source }: Cell): boolean {
  return source.some(block => 'spans' in block && block.spans.some(span => span.marks.includes('strong')))
}

/** Whether the first column starts as it continues: with times or numbered weeks, bullets, or labels that end in a colon. */
function startsWithData(grid: Cell[][]): boolean {
  const [first, second] = grid.slice(0, 2).map(([cell]) => {
    const text = toPlainText(cell?.blocks ?? [])
    if (cell?.blocks[0]?.type === 'list') return '•'
    return /\d/.test(text) ? text.replaceAll(/[^\p{L}\d]/gu, '').replaceAll(/\d+/g, '0') : /:$/.exec(text)?.[0]
  })
  return first !== undefined && first === second && grid[0]?.[0] !== grid[1]?.[0]
}

/** "Header Row" is on by default, so the first row is the header unless it is off or the row reads like the next. */
function hasHeaderRow(table: Element, grid: Cell[][]): boolean {
  const [first = []] = grid
  const isRepeated = readToggle(findChild(listContent(table, ['w:tr'])[0], 'w:trPr', 'w:tblHeader'))
  const isSetApart = (cell: Cell) => cell.shading !== undefined || isBold(cell)
  return (
    isRepeated ||
    (isEdgeStyled(table, 'firstRow') !== false && !startsWithData(grid)) ||
    first.filter(({ blocks }) => blocks.length > 0).every(isSetApart) ||
    grid.flat().some(hasImage)
  )
}

/** Shading says something about a cell, unless it fills a column, or is one of several shaded rows. */
function findMarkedCells(body: Cell[][]): Set<Cell> {
  const isBand = (row: Cell[]) => row.every(({ shading }) => shading && shading === row[0]?.shading)
  const bands = body.filter(isBand)
  const isEmphasis = (row: Cell[]) => bands.length === 1 && body.length > 3 && new Set(row).size > 1
  const rows = body.filter(row => !isBand(row) || isEmphasis(row))
  const isColumn = (rows[0] ?? []).map(({ shading }, at) => rows.every(row => row[at]?.shading === shading))
  return new Set(
    rows.flatMap(row => row.filter((cell, at) => cell.shading && !(isColumn[at] && cell.blocks.length > 0))),
  )
}

const hasFootnote = (node: PhrasingContent): boolean =>
  node.type === 'footnoteReference' || ('children' in node && node.children.some(hasFootnote))

export function convertTable(table: Element, context: WordContext): WordBlock[] {
  const grid = readGrid(table, context)
  const [first = [], second = []] = grid
  const cells = [...new Set(grid.flat())]
  // A box around text, or an image beside its text, is page layout and not data.
  const isLayout = grid.length === 1 && (cells.length === 1 || (first.some(hasImage) && !first.every(hasImage)))
  if (isLayout) return cells.flatMap(({ source }) => source)
  if (cells.every(({ blocks }) => blocks.length === 0)) return []
  // The compiler expects the captions of images in the header row.
  if (grid.length === 2 && first.every(hasImage) && !second.some(hasImage)) grid.reverse()
  const hasHeader = hasHeaderRow(table, grid)
  const marked = findMarkedCells(grid.slice(Number(hasHeader)))
  const shades = new Set(Array.from(marked, ({ shading }) => shading))
  if (shades.size > 1) context.warnings.add('simplified-colour', [...marked][0]?.firstParagraph)
  function convertCell(cell: Cell): PhrasingContent[] {
    const onNestedTable = () => context.warnings.add('nested-table', cell.firstParagraph)
    const content = join(
      cell.blocks.flatMap(block => toLines(block, onNestedTable)),
      { type: 'break' },
    )
    if (!marked.has(cell) || hasImage(cell)) return content
    return content.length > 0
      ? [{ type: 'emphasis', children: content, data: { hName: 'mark' } }]
      : [createText(SHADED)]
  }
  const contents = new Map(cells.map(cell => [cell, convertCell(cell)]))
  // Merged cells need HTML, in which footnotes don't work.
  const canMerge = ![...contents.values()].flat().some(hasFootnote)
  const mergeIds = new Map<Cell, number>()
  const seen = new Set<Cell>()
  const rows = grid.map(row =>
    row.map(cell => {
      const content = contents.get(cell) ?? []
      if (!seen.has(cell)) return seen.add(cell) && content
      const isLong = toPlainText(content).length > MAX_REPEATED_LENGTH
      if (canMerge && !isLong) mergeIds.set(cell, mergeIds.get(cell) ?? mergeIds.size + 1)
      else if (content.length > 0) context.warnings.add('merged-cells', cell.firstParagraph)
      return isLong ? [createText(DITTO)] : content
    }),
  )
  // Empty cells alone aren't worth HTML.
  if (![...mergeIds.keys()].some(cell => contents.get(cell)?.length)) mergeIds.clear()
  const result = createTable(hasHeader ? rows : [[], ...rows])
  result.children
    .slice(Number(!hasHeader))
    .forEach((row, y) =>
      row.children.forEach((cell, x) => (cell.data = { mergeId: grid[y]?.[x] && mergeIds.get(grid[y][x]) })),
    )
  return [result]
}
