import type { Graph, GraphNode, Placement, Size } from '../flowchart/types.ts'
import type { Rows } from './parse.ts'
import { MIN_FONT_SIZE } from '../svg-utils.ts'
import { FONT_WEIGHTS, measureLabel, wrapText } from '../text-metrics.ts'
import { FONT_SIZES } from './metrics.ts'
import { placeRows } from './place-rows.ts'

/** The widths at which labels wrap, in em, best first. */
const WRAP_WIDTHS = [14, 9]

function wrapLines(lines: string[], width: number): string[] {
  return wrapText(lines.join('\n'), FONT_SIZES.name, FONT_WEIGHTS.box, width)
}

function wrapNodeLabel({ shape, lines, isGroup }: GraphNode, width: number): string[] {
  if (isGroup) return lines
  if (shape !== 'diamond') return wrapLines(lines, width)

  // A diamond has little room for one long line.
  const text = lines.join(' ')
  return wrapLines([text], Math.sqrt(3 * FONT_SIZES.name * measureLabel(text, FONT_SIZES.name, FONT_WEIGHTS.box)))
}

function wrapLabels(graph: Graph, width: number): Graph {
  return {
    ...graph,
    nodes: graph.nodes.map(node => ({ ...node, lines: wrapNodeLabel(node, width) })),
    edges: graph.edges.map(edge => ({ ...edge, lines: wrapLines(edge.lines, width) })),
  }
}

function getSmallestText({ nodes, scale = 1 }: Placement): number {
  return Math.min(...nodes.flatMap(node => node.fontSize ?? [])) * scale
}

/** Places rows on a slide. An article's labels wrap as little as keeps them readable. */
export function fitRows(graph: Graph, rows: Rows, box: Size): Placement {
  const versions = graph.isBuiltIn ? [graph] : WRAP_WIDTHS.map(ems => wrapLabels(graph, ems * FONT_SIZES.name))
  const placements = versions
    .map(version => placeRows(version, rows, box))
    .map(placement => ({ ...placement, scale: Math.min(1, box.height / placement.height) }))

  const readable = placements.find(placement => getSmallestText(placement) >= MIN_FONT_SIZE)
  return readable ?? placements.sort((a, b) => getSmallestText(b) - getSmallestText(a))[0]!
}
