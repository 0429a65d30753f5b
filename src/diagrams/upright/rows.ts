import type { Layout } from '../laid.ts'
import type { Drawing } from '../svg.ts'
import { drawPlaced } from '../rows/draw.ts'
import { checkRows, readRows } from '../rows/read.ts'
import { placeWithLanes } from './lanes.ts'
import { width } from './size.ts'

/** px that such a drawing may be high. */
const height = 700

/**
 * Draws a flowchart for a phone held upright, in the rows of `%% upright …`. Parts that these don't name are left out:
 * one node may stand for all.
 */
export function drawUprightRows(layout: Layout, source: string, hash: string): Drawing {
  const rows = readRows(source, 'upright')
  const named = new Set(rows.flat())
  const nodes = layout.nodes.filter(({ id }) => named.has(id))
  const groups = layout.groups.filter(({ x, y, width, height }) =>
    nodes.some(node => node.x > x && node.x < x + width && node.y > y && node.y < y + height))
  const edges = layout.edges.filter(({ from, to }) => named.has(from) && named.has(to))
  const shown = { ...layout, nodes, groups, edges }
  checkRows(rows, shown)
  return drawPlaced(shown, rows, { hash, steps: [] }, { ...placeWithLanes(shown, rows, { width, height }), height })
}
