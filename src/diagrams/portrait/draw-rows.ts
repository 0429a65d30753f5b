import type { DiagramLayout } from '../layout-types.ts'
import type { RenderedDiagram } from '../svg-utils.ts'
import { drawRowLayout } from '../rows/draw.ts'
import { parseRows, validateRows } from '../rows/parse.ts'
import { placeWithLanes } from './place-with-lanes.ts'
import { PORTRAIT_WIDTH } from './size.ts'

/** Maximum height in px. */
const height = 700

/** Draws a flowchart in its `%% portrait …` rows. Unlisted nodes are omitted, so one node can represent several. */
export function drawPortraitRows(layout: DiagramLayout, source: string, hash: string): RenderedDiagram {
  const rows = parseRows(source, 'portrait')
  const named = new Set(rows.flat())
  const nodes = layout.nodes.filter(({ id }) => named.has(id))
  const groups = layout.groups.filter(({ x, y, width, height }) =>
    nodes.some(node => node.x > x && node.x < x + width && node.y > y && node.y < y + height),
  )
  const edges = layout.edges.filter(({ from, to }) => named.has(from) && named.has(to))
  const shown = { ...layout, nodes, groups, edges }
  validateRows(rows, shown)
  return drawRowLayout(
    shown,
    rows,
    { hash, steps: [] },
    { ...placeWithLanes(shown, rows, { width: PORTRAIT_WIDTH, height }), height },
  )
}
