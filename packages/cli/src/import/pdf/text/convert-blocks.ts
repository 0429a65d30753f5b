/** Converts blocks to mdast, nesting list items by their indentation. */
import type { BlockContent, Heading, List, ListItem, Paragraph, RootContent, Table, TableRow } from 'mdast'
import type { Dehyphenator } from './convert-lines.ts'
import type { Block, Figure, Line, ListMarker, TextBlock } from './types.ts'
import { toPlainText } from '#compiler/source'
import { groupAdjacent } from '#formats/mdast'
import { createLine } from './build-lines.ts'
import { convertCode, convertInline } from './convert-lines.ts'
import { splitCells } from './find-tables.ts'
import { isBelow } from './group-blocks.ts'

interface OpenList {
  list: List
  marker: ListMarker
  /** The first line of its last item. */
  line: Line
}

const RE_NUMBER = /^(0|[1-9]\d*)[.)]$/

/** Cells and labels become the alt text, so that a screen reader or an outline can use them. */
function convertFigure({ url, caption, rows }: Figure, dehyphenate: Dehyphenator): Paragraph[] {
  const lines = caption.filter(runs => runs.length > 0).map(runs => createLine(runs, 0))
  const children = convertInline(lines, dehyphenate, { isHeading: true })
  const cells = rows.map(row => row.join(', ')).join('; ')
  const alt = cells || toPlainText(children)

  const image: Paragraph = { type: 'paragraph', children: [{ type: 'image', url, alt }] }
  return children.length > 0 ? [image, { type: 'paragraph', children: [{ type: 'emphasis', children }] }] : [image]
}

function convertTable({ lines }: TextBlock, dehyphenate: Dehyphenator): Table {
  const rows = lines.map((line, index): TableRow => ({
    type: 'tableRow',
    children: splitCells(line).map(cell => ({
      type: 'tableCell',
      children: convertInline([cell], dehyphenate, { isHeading: index === 0 }),
    })),
  }))

  return { type: 'table', children: rows }
}

function convertBlock(block: Block, dehyphenate: Dehyphenator): BlockContent[] {
  if (block.type === 'figure') return convertFigure(block, dehyphenate)
  if (block.type === 'code') return [convertCode(block.lines)]
  if (block.type === 'table') return [convertTable(block, dehyphenate)]

  // Markdown counts only in digits, so any other label stays in the item's text.
  const { lines, marker, depth } = block
  const skipped = marker && (!marker.label || RE_NUMBER.test(marker.label)) ? marker.length : 0
  const children = convertInline(lines, dehyphenate, { skipped, isHeading: depth !== undefined })

  return [depth ? { type: 'heading', depth: depth as Heading['depth'], children } : { type: 'paragraph', children }]
}

/** Counts the open lists whose last item contains a block. */
function countParents(open: OpenList[], { lines: [line], marker }: TextBlock): number {
  const isInColumn = (list: OpenList) => isBelow(line, list.line)
  const isIndented = (list: OpenList) => line.left > list.line.left + line.size * 0.6

  // Positions in different columns can't be compared.
  const sibling = open.findLastIndex(list => list.marker.style === marker?.style)
  if (sibling >= 0 && !isInColumn(open[sibling]!)) return sibling
  if (marker) return open.findLastIndex(list => isIndented(list) || !isInColumn(list)) + 1

  return (
    open.findLastIndex(
      list => isIndented(list) && (isInColumn(list) || line.left < list.marker.textLeft + line.size * 4),
    ) + 1
  )
}

function nestBlocks(blocks: Block[], dehyphenate: Dehyphenator): RootContent[] {
  const result: BlockContent[] = []
  const open: OpenList[] = []

  for (const block of blocks) {
    const children = convertBlock(block, dehyphenate)
    const depth = block.type === 'text' || block.type === 'code' ? countParents(open, block) : 0
    const [sibling] = open.splice(depth)
    const parent = open.at(-1)?.list.children.at(-1)
    const siblings = parent?.children ?? result

    if (block.type === 'figure' || !block.marker) {
      siblings.push(...children)
      if (parent) parent.spread = true
      continue
    }

    const number = RE_NUMBER.exec(block.marker.label)?.[1]
    const next = sibling?.list.ordered ? String(sibling.list.start! + sibling.list.children.length) : undefined
    const item: ListItem = { type: 'listItem', spread: false, children }
    const list: List =
      sibling && next === number
        ? sibling.list
        : { type: 'list', ordered: number !== undefined, start: Number(number ?? 1), spread: false, children: [] }

    if (list !== sibling?.list) siblings.push(list)
    list.children.push(item)
    open.push({ list, marker: block.marker, line: block.lines[0] })
  }

  return result
}

export const createDirective = (name: string): RootContent => ({ type: 'html', value: `<!-- slide: ${name} -->` })

export function convertBlocks(blocks: Block[], dehyphenate: Dehyphenator): RootContent[] {
  const isUncertain = (block: Block) => block.type !== 'figure' && block.lines[0].isUncertain

  return groupAdjacent(blocks, isUncertain).flatMap(({ key, items }) => {
    const nodes = nestBlocks(items, dehyphenate)
    return key ? [createDirective('hide start'), ...nodes, createDirective('hide end')] : nodes
  })
}
