import type { DiagramLayout } from '../layout-types.ts'
import type { RenderedDiagram } from '../svg-utils.ts'
import { drawRowLayout } from '../rows/draw.ts'
import { parseRows, validateRows } from '../rows/parse.ts'
import { placeWithLanes } from './place-with-lanes.ts'
import { MIN_PORTRAIT_FONT_SIZE, PORTRAIT_WIDTH } from './size.ts'

/** In px: what a small phone shows at full width, and the limit for rows that don't fit in it. */
const SCREEN_HEIGHT = 416
const MAX_HEIGHT = 700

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

  function draw(height: number): RenderedDiagram {
    const placement = placeWithLanes(shown, rows, { width: PORTRAIT_WIDTH, height })
    const drawing = drawRowLayout(shown, rows, { hash, steps: [] }, { ...placement, height })
    // Hinting would widen small labels beyond their boxes.
    return { ...drawing, svg: drawing.svg.replace(' viewBox=', ' text-rendering="geometricPrecision" viewBox=') }
  }

  const compact = draw(SCREEN_HEIGHT)
  return compact.minFontSize >= MIN_PORTRAIT_FONT_SIZE ? compact : draw(MAX_HEIGHT)
}
