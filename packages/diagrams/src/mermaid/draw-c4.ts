/** Mermaid puts a C4 diagram's boxes in rows whatever their arrows, so the labels land on other text. */
import type { Page } from 'playwright-core'
import type { Direction, Graph, GraphNode, Placement } from './flowchart/types.ts'
import type { PageGlobals } from './page/index.ts'
import type { C4Diagram } from './page/read-c4.ts'
import type { DiagramNotice, RenderedDiagram } from './svg-utils.ts'
import { splitDiagramContext } from '#compiler/utils'
import { getDiagramType } from '#unfold/mermaid'
import { drawPlacement } from './flowchart/draw.ts'
import { canDrawGraph } from './flowchart/read-graph.ts'
import { drawWithMermaid } from './mermaid-fallback.ts'
import { drawInColumn } from './portrait/draw-flowchart.ts'
import { PORTRAIT_WIDTH } from './portrait/size.ts'
import { fitGraphs, isTooLargeForStage } from './stage/fit-graphs.ts'
import { fitOversized } from './stage/fit-oversized.ts'
import { findTurnedGroups } from './stage/list-links.ts'
import { addClasses } from './svg-utils.ts'
import { addTitle, layOutTitle, splitTitle } from './title.ts'

/** Settings in front matter or in an init directive are for Mermaid's own drawing. */
const RE_SETTINGS = /^\s*---|%%\{/
const RE_LAYOUT_HINT =
  /^\s*(?:UpdateLayoutConfig|Rel_(?:[UDLR]|Up|Down|Left|Right)\b|UpdateRelStyle.*(?:\$offset|,\s*"-?\d+"\s*\)))/

function reachesRoot({ id, parent }: GraphNode, nodes: GraphNode[]): boolean {
  const others = nodes.filter(node => node.id !== id)
  return parent === undefined || others.some(node => node.id === parent && reachesRoot(node, others))
}

/** Returns undefined for another type, and for a diagram that is left to Mermaid. */
async function parseC4(page: Page, source: string): Promise<C4Diagram | undefined> {
  const { title, body } = splitTitle(source)
  if (!getDiagramType(body).startsWith('C4') || RE_SETTINGS.test(body)) return undefined

  const diagram = await page.evaluate(code => (globalThis as unknown as PageGlobals).readC4(code), body)
  const { nodes } = diagram.graph
  // Mermaid accepts a boundary with the alias of a box, or of a boundary around it.
  const hasUniqueIds =
    new Set(nodes.map(({ id }) => id)).size === nodes.length && nodes.every(node => reachesRoot(node, nodes))
  return hasUniqueIds && canDrawGraph(diagram.graph) ? { ...diagram, heading: diagram.heading || title } : undefined
}

function findLayoutHint(source: string): DiagramNotice | undefined {
  const line = source.split('\n').findIndex(text => RE_LAYOUT_HINT.test(text))
  const message =
    "Podium places a C4 diagram's boxes and labels itself, so rows, offsets and arrow directions have no effect"
  return line < 0 ? undefined : { line, message }
}

async function paintC4(page: Page, diagram: C4Diagram, drawing: RenderedDiagram): Promise<RenderedDiagram> {
  const { nodeStyles, edgeStyles } = diagram
  const styles = [...nodeStyles.map(([, style]) => style), ...edgeStyles.map(({ style }) => style)]
  if (styles.every(style => Object.keys(style).length === 0)) return drawing

  const svg = await page.evaluate(
    ({ markup, nodes, edges }) =>
      (globalThis as unknown as PageGlobals).paintStyles(markup, { nodes: new Map(nodes), edges }),
    { markup: drawing.svg, nodes: nodeStyles, edges: edgeStyles },
  )
  return addClasses({ ...drawing, svg }, 'painted')
}

/** Lists the chart in both directions, also with the contents of its outermost boundaries running the other way. */
function listArrangements(graph: Graph): Graph[][] {
  const turnBoundaries = (direction: Direction): GraphNode[] =>
    graph.nodes.map(node => (node.isGroup && !node.parent ? { ...node, direction } : node))
  const turned: Graph[] = [
    { ...graph, direction: 'LR', nodes: turnBoundaries('TB') },
    { ...graph, direction: 'TB', nodes: turnBoundaries('LR') },
  ]

  const plain: Graph[] = [graph, { ...graph, direction: 'TB' }]
  return [...plain, ...turned.filter(other => findTurnedGroups([other]).size > 0)].map(other => [other])
}

/**
 * Draws a C4 diagram like a flowchart, unless Mermaid's drawing is both larger and readable.
 * @param page prepared by `preparePage`
 * @param text Mermaid source, with the compiler's context
 * @param hash identifies the result
 * @returns undefined for another type, or if the diagram has settings for Mermaid
 */
export async function drawC4(page: Page, text: string, hash: string): Promise<RenderedDiagram | undefined> {
  const { source, maxHeight: room } = splitDiagramContext(text)
  const diagram = await parseC4(page, source)
  if (!diagram) return undefined

  const heading = layOutTitle(diagram.heading)
  const maxHeight = room && room - heading.height
  const { graph } = diagram
  const draw = (placement: Placement): RenderedDiagram => drawPlacement(graph, placement, { hash, steps: [] })
  let [drawing] = (await fitGraphs([graph], true, maxHeight))?.map(draw) ?? []
  if (!drawing) {
    const native = await drawWithMermaid(page, text, hash)
    if (isTooLargeForStage(graph)) return native

    drawing = (await fitOversized(listArrangements(graph), true, maxHeight))?.map(draw)[0]
    if (!drawing || (!native.warning && native.minFontSize >= drawing.minFontSize)) return native
  }

  return { ...addTitle(await paintC4(page, diagram, drawing), heading), notice: findLayoutHint(source) }
}

/** Like `drawC4`, but top-down for a phone, or else as a list of its arrows. */
export async function drawPortraitC4(page: Page, text: string, hash: string): Promise<RenderedDiagram | undefined> {
  const diagram = await parseC4(page, splitDiagramContext(text).source)
  if (!diagram) return undefined

  const drawing = await paintC4(page, diagram, await drawInColumn(diagram.graph, hash))
  return addTitle(drawing, layOutTitle(diagram.heading, 16, PORTRAIT_WIDTH))
}
