/** Finds tables without rules, which aren't cropped as figures. */
import type { Block, Line, TextBlock } from './types.ts'
import { createLine } from './build-lines.ts'
import { isText } from './text-blocks.ts'

/** In em. */
const MIN_CELL_GAP = 1
const MIN_ROWS = 3

export function splitCells({ runs, size, page }: Line): Line[] {
  const starts = [...runs.keys()].filter(
    index => index === 0 || runs[index]!.left - runs[index - 1]!.right > size * MIN_CELL_GAP,
  )

  return starts.map((start, index) => createLine(runs.slice(start, starts[index + 1]), page))
}

function isRow(block: Block | undefined): block is TextBlock {
  return isText(block) && !block.marker && block.lines.length === 1 && splitCells(block.lines[0]).length > 1
}

/** Whether each cell is in the column of the same cell above, and in no other. */
function isAligned(line: Line, above: Line): boolean {
  const cells = splitCells(line)
  const cellsAbove = splitCells(above)
  const isInColumn = (cell: Line, index: number) =>
    cell.left > (cellsAbove[index - 1]?.right ?? -Infinity) && cell.right < (cellsAbove[index + 1]?.left ?? Infinity)

  return line.isUncertain === above.isUncertain && cells.length === cellsAbove.length && cells.every(isInColumn)
}

export function findTables(blocks: Block[]): Block[] {
  const groups: Block[][] = []
  for (const [index, block] of blocks.entries()) {
    const above = blocks[index - 1]
    if (isRow(block) && isRow(above) && isAligned(block.lines[0], above.lines[0])) groups.at(-1)!.push(block)
    else groups.push([block])
  }

  return groups.flatMap((group): Block[] => {
    const [header, ...rows] = group.filter(isText).flatMap(block => block.lines)
    return header && group.length >= MIN_ROWS ? [{ type: 'table', lines: [header, ...rows] }] : group
  })
}
