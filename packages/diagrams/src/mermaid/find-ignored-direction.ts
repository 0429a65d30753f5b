/** Mermaid's rules for a group's `direction` depend on its layout engine, so the finished drawing is measured instead. */
import type { Page } from 'playwright-core'
import type { Box, Direction, GraphNode } from './flowchart/types.ts'
import type { DiagramNotice, RenderedDiagram } from './svg-utils.ts'
import { getDiagramType } from '#unfold/mermaid'
import { parseGraph } from './flowchart/read-graph.ts'
import { parseRows } from './rows/parse.ts'
import { chainMembers, findDirectingGroup } from './stage/list-links.ts'
import { isMermaidDrawing } from './svg-utils.ts'

interface DirectionStatement {
  line: number
  text: string
  /** The statement that opens its group. */
  head: string
}

const EXPLANATIONS = {
  rows: ', because %% rows places the nodes. Remove one of the two',
  mermaid:
    ': Mermaid lays out this diagram, and applies it only to a group with arrows inside and none across its border',
  size: ', because no readable layout with it fits the slide. Use fewer nodes or arrows, or split the diagram',
}

const RE_CHART_TYPE = /^(?:flowchart|graph|stateDiagram)$/
const RE_GROUP_START = /^(?:subgraph\b|state\b.*\{$)/
const RE_GROUP_END = /^(?:end|\})$/
const RE_DIRECTION = /^direction\s+(?:TB|TD|BT|LR|RL)$/
const RE_TITLE = /"[^"]*"|\[.*/g
const RE_WORD = /[\p{L}\p{N}_.-]+/gu

/** Lists the `direction` statements inside groups. */
function listDirectionStatements(source: string): DirectionStatement[] {
  const found: DirectionStatement[] = []
  const open: string[] = []

  for (const [line, statements] of source.split('\n').entries()) {
    for (const text of statements.split(';').map(statement => statement.trim())) {
      if (RE_GROUP_START.test(text)) open.push(text)
      else if (RE_GROUP_END.test(text)) open.pop()
      else if (RE_DIRECTION.test(text) && open.length > 0) found.push({ line, text, head: open.at(-1)! })
    }
  }
  return found
}

function isStatementOf({ id, lines, parent, direction }: GraphNode, { text, head }: DirectionStatement): boolean {
  if (!text.replace('TD', 'TB').endsWith(direction!)) return false

  // Mermaid generates the ID of a subgraph that has only a title, and of a state's concurrent region.
  if (/^subGraph\d+$/.test(id)) return head.includes(lines[0] ?? '')
  const name = /^(?:divider|id)-/.test(id) && parent ? parent : id
  return head.replace(RE_TITLE, '').match(RE_WORD)!.includes(name) || head === `subgraph "${name}"`
}

/** Measures the nodes and groups of our drawing or of Mermaid's, by their IDs in the source. */
async function measureNodes(page: Page, svg: string): Promise<Map<string, Box>> {
  const entries = await page.evaluate(markup => {
    const main = document.querySelector('main')!
    main.innerHTML = markup

    const nodes = main.querySelectorAll<SVGElement>('.node, .group, .cluster, .statediagram-cluster')
    return Array.from(nodes, (node): [string, Box] => {
      const { x, y, width, height } = node.getBoundingClientRect()
      const id = node.dataset.node ?? node.id.replace(/^\{id\}\w+-(?:(?:flowchart|state)-(.+)-\d+$)?/, '$1')
      return [id, { x: x + width / 2, y: y + height / 2, width, height }]
    })
  }, svg)
  return new Map(entries)
}

/** 1 if an arrow runs in the direction, -1 if it runs against it, and 0 if its ends are level. */
function compareEnds(from: Box, to: Box, direction: Direction): number {
  const [axis, size] = direction.includes('L') ? (['x', 'width'] as const) : (['y', 'height'] as const)
  const distance = (to[axis] - from[axis]) * (direction === 'LR' || direction === 'TB' ? 1 : -1)
  return Math.abs(distance) < (from[size] + to[size]) / 2 ? 0 : Math.sign(distance)
}

function getExplanation(source: string, drawing: RenderedDiagram): string {
  if (isMermaidDrawing(drawing)) return EXPLANATIONS.mermaid
  return parseRows(source).length > 0 ? EXPLANATIONS.rows : EXPLANATIONS.size
}

/**
 * Finds the first group whose arrows don't follow its `direction`, and says why.
 * @param page prepared by `preparePage`
 * @param source the Mermaid source that was drawn
 * @param drawing the result
 */
export async function findIgnoredDirection(
  page: Page,
  source: string,
  drawing: RenderedDiagram,
): Promise<DiagramNotice | undefined> {
  const statements = RE_CHART_TYPE.test(getDiagramType(source)) ? listDirectionStatements(source) : []
  if (statements.length === 0) return undefined

  const graph = await parseGraph(page, source)
  const { nodes, edges } = graph
  // Authors often repeat the chart's direction in a group without arrows, and expect nothing of it.
  const turned = nodes.filter(node => node.direction && node.direction !== graph.direction)
  const chains = turned.flatMap(group => chainMembers(group, graph))

  const boxes = await measureNodes(page, drawing.svg)
  const arrows = [...edges, ...chains].filter(({ from, to }) => from !== to && boxes.has(from) && boxes.has(to))

  function isIgnored(group: GraphNode): boolean {
    const signs = arrows
      .filter(arrow => findDirectingGroup(nodes, arrow) === group)
      .map(({ from, to }) => compareEnds(boxes.get(from)!, boxes.get(to)!, group.direction!))
    // Some arrows of a cycle must run backwards.
    return signs.length > 0 && (signs.includes(0) || !signs.includes(1))
  }

  const ignored = nodes.filter(isIgnored)
  const found = statements.find(statement => ignored.some(group => isStatementOf(group, statement)))
  return found && { line: found.line, message: `"${found.text}" has no effect${getExplanation(source, drawing)}` }
}
