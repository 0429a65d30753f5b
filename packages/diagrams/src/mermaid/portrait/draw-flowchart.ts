import type { Graph, Placement } from '../flowchart/types.ts'
import type { Rows } from '../rows/parse.ts'
import type { RenderedDiagram } from '../svg-utils.ts'
import { drawPlacement } from '../flowchart/draw.ts'
import { placeRows } from '../rows/place-rows.ts'
import { fitIntoColumn } from '../stage/fit-oversized.ts'
import { listAncestors } from '../stage/list-links.ts'
import { placeGrids } from '../stage/place-grid.ts'
import { addClasses } from '../svg-utils.ts'
import { centreInViewport } from './centre-in-viewport.ts'
import { drawGraphList } from './flowchart-list.ts'
import { MIN_PORTRAIT_FONT_SIZE, PORTRAIT_WIDTH } from './size.ts'

/** In px: what a small phone shows at full width, and the limit for rows that don't fit in it. */
const SCREEN_HEIGHT = 416
const MAX_HEIGHT = 700

const GRID_FONT_SIZES = [16, 14, 13]

/** Unlisted nodes are omitted, so one node can represent several. */
function keepListedNodes(graph: Graph, rows: Rows): Graph {
  const ids = new Set(rows.flat())
  const listed = graph.nodes.filter(({ id }) => ids.has(id))
  const groups = listed.flatMap(({ id }) => listAncestors(graph.nodes, id))

  return {
    ...graph,
    nodes: graph.nodes.filter(node => listed.includes(node) || groups.includes(node)),
    edges: graph.edges.filter(({ from, to }) => ids.has(from) && ids.has(to)),
  }
}

function drawPortraitRows(graph: Graph, rows: Rows, hash: string): RenderedDiagram {
  const shown = keepListedNodes(graph, rows)
  const place = (height: number): Placement => placeRows(shown, rows, { width: PORTRAIT_WIDTH, height }, true)
  const compact = place(SCREEN_HEIGHT)
  const isReadable = compact.nodes.every(({ fontSize = Infinity }) => fontSize >= MIN_PORTRAIT_FONT_SIZE)

  const drawing = drawPlacement(shown, isReadable ? compact : place(MAX_HEIGHT), { hash, steps: [] })
  // Hinting would widen small labels beyond their boxes.
  return { ...drawing, svg: drawing.svg.replace(' viewBox=', ' text-rendering="geometricPrecision" viewBox=') }
}

/** Rearranging a grid would change its meaning. */
function drawPortraitGrid(grid: Graph, hash: string): RenderedDiagram | undefined {
  const room = { width: PORTRAIT_WIDTH, height: 2000 }
  const [placement] = GRID_FONT_SIZES.flatMap(size => placeGrids([grid], size, room) ?? [])
  return placement && drawPlacement(grid, placement, { hash, steps: [] })
}

/** Draws a flowchart top-down, or as a list of its arrows if the text would be too small. */
export async function drawInColumn(graph: Graph, hash: string): Promise<RenderedDiagram> {
  const placement = await fitIntoColumn(graph, PORTRAIT_WIDTH, MIN_PORTRAIT_FONT_SIZE)
  if (!placement) return addClasses(drawGraphList(graph, hash), 'inked')

  const drawing = drawPlacement(graph, placement, { hash, steps: [] })
  return placement.scale === 1 ? { ...drawing, svg: centreInViewport(drawing.svg) } : drawing
}

/** Draws a flowchart for a phone, in `rows` if there are any. Returns undefined for a grid that is too wide. */
export async function drawPortraitGraph(graph: Graph, rows: Rows, hash: string): Promise<RenderedDiagram | undefined> {
  if (!graph.direction) return drawPortraitGrid(graph, hash)
  return rows.length > 0 ? drawPortraitRows(graph, rows, hash) : drawInColumn(graph, hash)
}
