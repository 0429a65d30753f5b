import type { Layout } from './laid.ts'
import type { Drawing } from './svg.ts'
import { draw } from './draw.ts'
import { drawRows } from './rows/draw.ts'
import { readRows } from './rows/read.ts'
import { readSteps, readTellings } from './steps.ts'
import { frame } from './svg.ts'

/**
 * Draws a flowchart as its source asks: in the rows that it names, else as Mermaid has laid it out.
 * @param layout what Mermaid has made of it
 * @param source in Mermaid's language, with our comments
 * @param hash identifies the drawing
 * @param hasWordsAbove whether an article's words may stand on the slide as well
 */
export function drawFlowchart(layout: Layout, source: string, hash: string, hasWordsAbove = false): Drawing {
  const told = { hash, steps: readSteps(source), tellings: readTellings(source, layout.nodes) }
  const rows = readRows(source)
  return rows.length
    ? drawRows(layout, rows, told, told.tellings && !hasWordsAbove ? frame.toldHeight : frame.rowsHeight)
    : draw(layout, told)
}
