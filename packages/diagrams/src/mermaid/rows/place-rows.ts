import type { Graph, GraphNode, PlacedNode, Placement, Size } from '../flowchart/types.ts'
import type { Rows } from './parse.ts'
import type { NodeInRow, PlacedGroup } from './place-nodes.ts'
import { isActor } from '../../symbols.ts'
import { getSymbolWidth } from '../stage/measure.ts'
import { routeEdges } from './edge-routing.ts'
import { createTextBlock } from './measure.ts'
import { FONT_SIZES } from './metrics.ts'
import { validateRows } from './parse.ts'
import { placeEdgeLabel } from './place-edge-label.ts'
import { placeNodes } from './place-nodes.ts'
import { addSideLanes } from './side-lanes.ts'

/** From a group's top left corner to the start and the middle of its name, in px. */
const NAME_OFFSET = { x: 12.6, y: 15.1 }

/** On a map, the people outside the cluster have no box. */
function markMapNode(node: GraphNode): GraphNode {
  const { classes } = node
  if (!classes.includes('job-and-name')) return node

  const isPerson = classes.includes('kubectl') || classes.includes('user')
  return { ...node, isOnMap: true, classes: isPerson ? [...classes, 'plain'] : classes }
}

function toPlacedGroup(group: PlacedGroup): PlacedNode {
  const { x, y, width, height, text } = group
  const name = { ...text, x: x + NAME_OFFSET.x + text.width / 2, y: y + NAME_OFFSET.y }
  return { ...group, x: x + width / 2, y: y + height / 2, text: name }
}

function findComponent({ classes, parent }: GraphNode): string | undefined {
  return parent ? classes.find(isActor) : undefined
}

/** Lists the nodes in reading order, and numbers the components inside groups. Instances of one share a number. */
function listPlacedNodes(nodes: NodeInRow[]): PlacedNode[] {
  const inOrder = nodes.toSorted((a, b) => a.row - b.row || a.x - b.x)
  const components = [...new Set(inOrder.flatMap(node => findComponent(node) ?? []))]

  return inOrder.map(node => {
    const { lines, fontSize, labelWidth } = node
    const text = createTextBlock(lines, fontSize, labelWidth * fontSize)
    const component = findComponent(node)
    return {
      ...node,
      text: { ...text, isLeftAligned: getSymbolWidth(node, fontSize) > 0 },
      number: component ? components.indexOf(component) + 1 : undefined,
    }
  })
}

/**
 * Places a flowchart in the rows that its author chose. It fills the width, and may exceed the height.
 * @param graph a flowchart
 * @param rows must name each node
 * @param box in px
 * @param isNarrow a map has no room for its own layout there, and edges may need lanes beside the rows
 * @throws Error if the rows name an unknown node, or a node twice
 */
export function placeRows(graph: Graph, rows: Rows, box: Size, isNarrow = false): Placement {
  validateRows(rows, graph)
  const nodes = isNarrow ? graph.nodes : graph.nodes.map(markMapNode)
  const edges = graph.edges.filter(edge => !edge.isInvisible)

  const place = (width: number) => placeNodes({ ...graph, nodes, edges }, rows, { ...box, width })
  const plain = place(box.width)
  const direct = { layout: plain, routes: routeEdges(edges, plain) }
  const { layout, routes } = isNarrow ? addSideLanes(edges, direct, place) : direct

  return {
    look: nodes.some(node => node.isOnMap) ? 'map' : 'rows',
    fontSize: FONT_SIZES.name,
    width: layout.width,
    height: layout.height,
    nodes: [...layout.groups.map(toPlacedGroup), ...listPlacedNodes(layout.nodes)],
    edges: edges.map((edge, index) => ({
      ...edge,
      points: routes[index]!,
      text: edge.lines.length > 0 ? placeEdgeLabel(edge, routes[index]!, routes, layout) : undefined,
    })),
  }
}
