import type { Graph, GraphEdge, GraphNode, TextBlock } from '../flowchart/types.ts'
import type { RowNode } from './measure.ts'
import type { RowMetrics } from './metrics.ts'
import type { Rows } from './parse.ts'
import { listMembers } from '../stage/list-links.ts'
import { measureGroupName, measureRowNode } from './measure.ts'

export interface RowGroup extends GraphNode {
  text: TextBlock
}

/** A group with its subgroups, and the nodes at any depth. */
export interface GroupTree {
  group: RowGroup
  nodes: Set<string>
  boxes: GroupTree[]
}

/** A group, or the whole diagram. */
export type NodeContainer = Pick<GroupTree, 'nodes' | 'boxes'>

/** A diagram, indexed by row. */
export interface RowGraph {
  metrics: RowMetrics
  rows: Rows
  edges: GraphEdge[]
  root: NodeContainer
  /** All groups, each before its subgroups. */
  groups: GroupTree[]
  nodeById: ReadonlyMap<string, RowNode>
  /** Also has each group's first row, because an edge can end on a group. */
  rowById: ReadonlyMap<string, number>
}

function buildContainer(nodes: GraphNode[], parent?: string): NodeContainer {
  const members = listMembers(nodes, parent)
  const boxes = members
    .filter(member => member.isGroup)
    .map(group => ({ group: { ...group, text: measureGroupName(group) }, ...buildContainer(nodes, group.id) }))
  const ownIds = members.filter(member => !member.isGroup).map(({ id }) => id)

  return { boxes, nodes: new Set([...ownIds, ...boxes.flatMap(box => [...box.nodes])]) }
}

function flattenGroups({ boxes }: NodeContainer): GroupTree[] {
  return boxes.flatMap(box => [box, ...flattenGroups(box)])
}

export function getFirstRow({ rowById }: RowGraph, { nodes }: GroupTree): number {
  return Math.min(...[...nodes].map(id => rowById.get(id)!))
}

export function getLastRow({ rowById }: RowGraph, { nodes }: GroupTree): number {
  return Math.max(...[...nodes].map(id => rowById.get(id)!))
}

export function buildRowGraph({ nodes, edges }: Graph, rows: Rows, metrics: RowMetrics): RowGraph {
  const nodeById = new Map(nodes.filter(node => !node.isGroup).map(node => [node.id, measureRowNode(node)]))
  const rowById = new Map(rows.flatMap((ids, row) => ids.map(id => [id, row] as const)))
  const root = buildContainer(nodes)
  const graph: RowGraph = { metrics, rows, edges, root, groups: flattenGroups(root), nodeById, rowById }

  for (const box of graph.groups) rowById.set(box.group.id, getFirstRow(graph, box))
  return graph
}
