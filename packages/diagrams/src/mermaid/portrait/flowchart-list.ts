import type { DiagramLayout } from '../layout-types.ts'
import type { Participant, SequenceRow } from '../sequence/parse.ts'
import type { Graph, GraphEdge, GraphNode } from '../stage/types.ts'
import type { RenderedDiagram } from '../svg-utils.ts'
import { buildGroupTrees } from '../rows/parse.ts'
import { findSymbol } from '../scale.ts'
import { drawSequenceList } from '../sequence/draw-list.ts'
import { listAncestors } from '../stage/list-links.ts'
import { PORTRAIT_WIDTH } from './size.ts'

type ListedGraph = Pick<Graph, 'title' | 'description' | 'hasDescriptions'> & {
  nodes: Omit<GraphNode, 'shape'>[]
  edges: Pick<GraphEdge, 'from' | 'to' | 'lines' | 'heads' | 'dashed'>[]
}

/** Draws a flowchart that is too wide for a phone as a list of its edges. */
export function drawFlowchartList(layout: DiagramLayout, hash: string): RenderedDiagram {
  const { nodes, groups, edges } = layout
  const boxes = buildGroupTrees(layout)
  const findParent = (id: string): string | undefined => boxes.find(box => box.nodes.has(id))?.group.id
  const parts = [
    ...nodes.map(node => ({ ...node, lines: node.label.lines, parent: findParent(node.id) })),
    ...groups.map(group => ({ ...group, lines: group.label.lines, isGroup: true })),
  ]

  return drawGraphList(
    { ...layout, nodes: parts, edges: edges.map(edge => ({ ...edge, lines: edge.label?.lines ?? [] })) },
    hash,
  )
}

/** Each node is shown with its outermost group. */
export function drawGraphList(
  { title, description, hasDescriptions, nodes, edges }: ListedGraph,
  hash: string,
): RenderedDiagram {
  const hasEdge = (id: string): boolean => edges.some(({ from, to }) => from === id || to === id)
  const parts = nodes.filter(({ id, isGroup }) => !isGroup || hasEdge(id))
  const participants = parts.map(({ id, classes, lines }): Participant => {
    const [group] = listAncestors(nodes, id)
    const name = group?.lines.join(' ')
    return {
      id,
      text: hasDescriptions ? (lines[0] ?? '') : lines.join('<br>'),
      symbol: findSymbol(classes),
      box: name ? { index: nodes.indexOf(group!), name } : undefined,
    }
  })
  const findIndex = (id: string) => parts.findIndex(part => part.id === id)
  const rows = edges.map(({ from, to, heads, dashed, lines }): SequenceRow => ({
    kind: 'message',
    from: findIndex(from),
    to: findIndex(to),
    text: lines.join(' '),
    heads,
    dashed,
  }))
  // A description is listed once, and not at each arrow.
  const notes = parts.flatMap(({ id, lines }, index): SequenceRow[] => {
    const text = hasDescriptions ? lines.slice(1).join(' ') : ''
    return text || !hasEdge(id) ? [{ kind: 'note', from: index, to: index, side: 'over', text }] : []
  })

  return drawSequenceList({ title, description, participants, rows: [...rows, ...notes] }, hash, PORTRAIT_WIDTH)
}
