import type { Element } from '@xmldom/xmldom'
import type { Table, TableCell } from 'mdast'
import type { TextContext } from './convert-text.ts'
import type { SourceShape } from './types.ts'
import { removeMarks, toPhrasing } from '../office/spans-to-markdown.ts'
import { findChild, findChildren } from '../office/xml.ts'
import { joinLines, readLines } from './convert-text.ts'
import { findTable } from './read-frames.ts'
import { readParagraphs } from './read-paragraphs.ts'
import { readFlag } from './read-shapes.ts'

/** A merged cell is repeated in each place that it covers, with one `mergeId`. The first row is the header. */
export function convertTable(shape: SourceShape, context: TextContext): Table {
  const grid: TableCell[][] = []
  let mergeCount = 0

  function convertCell(cell: Element): TableCell {
    const paragraphs = readParagraphs(findChild(cell, 'a:txBody'), shape, context.slide)
    const spans = joinLines(readLines(paragraphs, context), { type: 'break' })
    const children = toPhrasing(grid.length === 0 ? removeMarks(spans, ['strong']) : spans)

    // A cell can't hold a display formula.
    for (const node of children) if (node.type === 'html') node.value = node.value.replace(/^\$(\$.*\$)\$$/s, '$1')
    return { type: 'tableCell', children }
  }

  for (const row of findChildren(findTable(shape), 'a:tr')) {
    const cells: TableCell[] = []
    for (const cell of findChildren(row, 'a:tc')) {
      const above = readFlag(cell, 'vMerge') ? grid.at(-1)?.[cells.length] : undefined
      const origin = above ?? (readFlag(cell, 'hMerge') ? cells.at(-1) : undefined)
      if (origin) origin.data ??= { mergeId: ++mergeCount }
      cells.push(origin ? { ...origin } : convertCell(cell))
    }
    grid.push(cells)
  }

  return { type: 'table', children: grid.map(children => ({ type: 'tableRow', children })) }
}
