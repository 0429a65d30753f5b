import type { Graph, GraphEdge, GraphNode } from '../../src/mermaid/flowchart/types.ts'

export function createNode(id: string, more: Partial<GraphNode> = {}): GraphNode {
  return { id, lines: [id], shape: 'box', classes: [], ...more }
}

export function createEdge(from: string, to: string, label?: string): GraphEdge {
  const lines = label ? label.split('<br>') : []
  return { from, to, lines, heads: ['none', 'arrow'], dashed: false, thick: false, isInvisible: false }
}

export function createGraph(direction: Graph['direction'], nodes: GraphNode[], edges: GraphEdge[] = []): Graph {
  return { title: '', description: '', hasSubtitles: true, direction, nodes, edges }
}
