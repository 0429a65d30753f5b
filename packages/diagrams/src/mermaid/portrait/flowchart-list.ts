import type { Graph } from '../flowchart/types.ts'
import type { Participant, SequenceRow } from '../sequence/parse.ts'
import type { RenderedDiagram } from '../svg-utils.ts'
import { drawSequenceList } from '../sequence/draw-list.ts'
import { findSymbol } from '../shapes.ts'
import { listAncestors } from '../stage/list-links.ts'
import { PORTRAIT_WIDTH } from './size.ts'

/** Draws a flowchart that is too wide for a phone as a list of its edges. Each node is shown with its outermost group. */
export function drawGraphList(graph: Graph, hash: string): RenderedDiagram {
  const { title, description, hasDescriptions, nodes } = graph
  const edges = graph.edges.filter(edge => !edge.isInvisible)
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
