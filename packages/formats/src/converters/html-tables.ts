import type { Element } from 'hast'
import type { State } from 'hast-util-to-mdast'
import type { Nodes, PhrasingContent, RootContent, TableCell, TableRow } from 'mdast'
import { createText } from '#compiler/source'

const MAX_COLUMN_SPAN = 50
const BLOCK_TYPES = ['paragraph', 'heading', 'list', 'listItem', 'blockquote']

function listChildren({ children }: Element, ...tags: string[]): Element[] {
  return children.filter((child): child is Element => child.type === 'element' && tags.includes(child.tagName))
}

/** Puts blocks on lines of their own, for a place that takes only phrasing. */
export function flattenBlocks(nodes: Nodes[]): PhrasingContent[] {
  return nodes.flatMap((node, index): PhrasingContent[] => {
    if (!BLOCK_TYPES.includes(node.type) || !('children' in node)) return [node as PhrasingContent]
    return [...(index > 0 ? [{ type: 'break' } as const] : []), ...flattenBlocks(node.children)]
  })
}

/** Gives each position that a merged cell covers a copy of it. */
function createGrid(state: State, rows: Element[], canMerge: boolean): TableCell[][] {
  const grid: TableCell[][] = rows.map(() => [])
  let mergeCount = 0

  for (const [top, row] of rows.entries()) {
    let left = 0
    for (const element of listChildren(row, 'td', 'th')) {
      const width = Math.min(Number(element.properties.colSpan) || 1, MAX_COLUMN_SPAN)
      const height = Number(element.properties.rowSpan) || 1
      const mergeId = canMerge && width * height > 1 ? ++mergeCount : undefined
      const children = flattenBlocks(state.toFlow(state.all(element)))

      while (grid[top]![left]) left++
      for (const cells of grid.slice(top, top + Math.max(height, 1))) {
        for (let column = 0; column < Math.max(width, 1); column++)
          cells[left + column] = { type: 'tableCell', children, data: { mergeId } }
      }
    }
  }
  return grid
}

/** Unlike the default handler, keeps merged cells, the caption, and the line breaks between a cell's blocks. */
export function convertTable(state: State, table: Element): RootContent[] {
  const sections = ['thead', 'tbody', 'tfoot'].flatMap(tag => listChildren(table, tag))
  const rows = sections.flatMap(section => listChildren(section, 'tr'))
  if (rows.length === 0) return []

  state.inTable = true
  // Merged cells need HTML, in which footnotes don't work.
  const grid = createGrid(state, rows, !JSON.stringify(rows).includes('"note-sign"'))
  state.inTable = false

  const hasHeader =
    sections[0]!.tagName === 'thead' || listChildren(rows[0]!, 'td').every(cell => cell.children.length === 0)
  const length = grid.reduce((longest, cells) => Math.max(longest, cells.length), 1)
  const children = (hasHeader ? grid : [[], ...grid]).map((cells): TableRow => ({
    type: 'tableRow',
    children: Array.from({ length }, (_, left) => cells[left] ?? { type: 'tableCell', children: [] }),
  }))

  const captions = listChildren(table, 'caption').map((caption): RootContent => ({
    type: 'paragraph',
    children: [createText('Table: '), ...flattenBlocks(state.all(caption))],
  }))
  return [{ type: 'table', children }, ...captions]
}
