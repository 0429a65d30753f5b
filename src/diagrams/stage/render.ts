import type { Page } from 'playwright-core'
import type { RenderedDiagram } from '../svg-utils.ts'
import type { Graph } from './types.ts'
import { parseCaptions, parseSteps } from '../parse-highlight-steps.ts'
import { addClasses } from '../svg-utils.ts'
import { drawPlacement } from './draw.ts'
import { fitGraphs } from './fit-graphs.ts'
import { readGraph } from './read-graph.ts'

/** Whether one layout can serve both: any two grids, or flowcharts with the same nodes in the same groups. */
function canShareLayout(a: Graph, b: Graph): boolean {
  const describe = ({ nodes, direction }: Graph): string =>
    direction ? JSON.stringify([direction, nodes.map(({ id, parent }) => [id, parent]).sort()]) : 'grid'
  return describe(a) === describe(b)
}

/**
 * Draws a flowchart or grid as large as the stage allows.
 * @param page prepared by `preparePage`
 * @param source Mermaid source
 * @param series the sources that keep one size and position, including this one
 * @returns undefined if it doesn't fit, or can't be drawn faithfully
 */
export async function drawOnStage(
  page: Page,
  source: string,
  series: string[],
  options: { hash: string; isOutline?: boolean; canTurn: boolean },
): Promise<RenderedDiagram | undefined> {
  const { hash, isOutline = false, canTurn } = options
  const graph = await readGraph(page, source, isOutline)
  if (!graph) return undefined
  const graphs: Graph[] = []
  for (const other of series) {
    // An invalid neighbour reports its own error.
    const parsed = other === source ? graph : await readGraph(page, other, isOutline).catch(() => undefined)
    if (parsed && canShareLayout(graph, parsed)) graphs.push(parsed)
  }
  const shared = graphs.length > 1 ? (await fitGraphs(graphs, canTurn))?.[graphs.indexOf(graph)] : undefined
  const placement = shared ?? (await fitGraphs([graph], canTurn))?.[0]
  if (!placement) return undefined
  const names = graph.nodes.map(({ id, classes, lines }) => ({ id, classes, label: { lines } }))
  const drawing = drawPlacement(graph, placement, {
    hash,
    steps: parseSteps(source),
    captions: parseCaptions(source, names),
  })
  return addClasses(drawing, shared ? 'inked staged repeated' : 'inked staged')
}
