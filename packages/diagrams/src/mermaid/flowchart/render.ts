import type { Page } from 'playwright-core'
import type { DiagramMetadata, RenderedDiagram } from '../svg-utils.ts'
import type { GraphOptions } from './read-graph.ts'
import type { Graph, Placement } from './types.ts'
import { hasFixedDirection } from '#unfold/mermaid'
import { checkSize } from '../check-size.ts'
import { parseCaptions, parseSteps, usesSlideCaptions } from '../parse-highlight-steps.ts'
import { completeRows } from '../rows/complete-rows.ts'
import { fitRows } from '../rows/fit-rows.ts'
import { parseRows } from '../rows/parse.ts'
import { fitGraphs } from '../stage/fit-graphs.ts'
import { fitOversized, listArrangements } from '../stage/fit-oversized.ts'
import { groupByLayout } from '../stage/group-by-layout.ts'
import { DIAGRAM_BOX } from '../svg-utils.ts'
import { drawPlacement } from './draw.ts'
import { normalizeChartSource } from './normalize-source.ts'
import { readGraph } from './read-graph.ts'

const RE_KEEP_DIRECTION = /^[ \t]*%% keep direction[ \t]*$/m

export interface FlowchartRequest extends GraphOptions {
  /** Identifies the result. */
  hash: string
  /** The sources that may keep one size and position, including this one. */
  series?: string[]
  /** A height in px to try before the stage's. */
  maxHeight?: number
}

/** A neighbour that is invalid or too large reports its own error. */
function readNeighbour(page: Page, source: string, options: GraphOptions): Promise<Graph | undefined> {
  const chart = normalizeChartSource(source)
  return checkSize(page, chart)
    .then(() => readGraph(page, chart, options))
    .catch(() => undefined)
}

/** Lists the graphs that can share this one's layout, including itself. */
async function readSeries(page: Page, source: string, graph: Graph, request: FlowchartRequest): Promise<Graph[]> {
  const graphs: Graph[] = []
  for (const other of request.series ?? []) {
    const parsed = other === source ? graph : await readNeighbour(page, other, request)
    if (parsed) graphs.push(parsed)
  }
  return (await groupByLayout(graphs)).find(group => group.includes(graph)) ?? [graph]
}

/** Large text matters more than a layout that the series shares. */
async function placeOnStage(
  source: string,
  graph: Graph,
  series: Graph[],
  maxHeight?: number,
): Promise<Placement | undefined> {
  const canTurn = !hasFixedDirection(source)
  // A state diagram needs a `direction` statement to be horizontal, and rows keep that direction.
  const isHorizontal = graph.direction === 'LR' || graph.direction === 'RL'
  const canWrap = canTurn || (isHorizontal && !RE_KEEP_DIRECTION.test(source))
  const fitters = [
    (graphs: Graph[]) => fitGraphs(graphs, canTurn, maxHeight),
    (graphs: Graph[]) => fitOversized(listArrangements(graphs, canTurn), canWrap, maxHeight),
  ]

  for (const fit of fitters) {
    const shared = series.length > 1 ? await fit(series) : undefined
    if (shared) return { ...shared[series.indexOf(graph)]!, isShared: true }

    const [alone] = (await fit([graph])) ?? []
    if (alone) return alone
  }
  return undefined
}

/** Draws a flowchart in its `%% rows`. */
export function drawInRows(graph: Graph, source: string, metadata: DiagramMetadata): RenderedDiagram {
  const { rows, notice } = completeRows(source, graph)
  // An article's diagram may have text above it, unless its slide has the captions.
  const isOnlyCaptioned = graph.isBuiltIn ? metadata.captions !== undefined : usesSlideCaptions(source)
  const height = isOnlyCaptioned ? DIAGRAM_BOX.captionedHeight : DIAGRAM_BOX.rowsHeight

  return { ...drawPlacement(graph, fitRows(graph, rows, { width: DIAGRAM_BOX.width, height }), metadata), notice }
}

/**
 * Draws a flowchart, state diagram or grid for a slide: in its `%% rows`, or else as large as the stage allows.
 * @param page prepared by `preparePage`
 * @param source Mermaid source with our comment directives
 * @param request how to draw it
 * @returns undefined if no placer can show it
 * @throws Error with Mermaid's message if the source is invalid
 */
export async function drawFlowchart(
  page: Page,
  source: string,
  request: FlowchartRequest,
): Promise<RenderedDiagram | undefined> {
  const chart = normalizeChartSource(source)
  const graph = await readGraph(page, chart, request)
  if (!graph) return undefined

  const metadata = { hash: request.hash, steps: parseSteps(chart), captions: parseCaptions(chart, graph.nodes) }
  if (graph.direction && parseRows(chart).length > 0) return drawInRows(graph, chart, metadata)

  const series = await readSeries(page, source, graph, request)
  const placement = await placeOnStage(source, graph, series, request.maxHeight)
  return placement && drawPlacement(graph, placement, metadata)
}
