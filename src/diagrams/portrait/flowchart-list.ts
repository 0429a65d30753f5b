import type { DiagramLayout } from '../layout-types.ts'
import type { Participant, SequenceRow } from '../sequence/parse.ts'
import type { RenderedDiagram } from '../svg-utils.ts'
import { buildGroupTrees } from '../rows/parse.ts'
import { findSymbol } from '../scale.ts'
import { drawSequenceList } from '../sequence/draw-list.ts'
import { PORTRAIT_WIDTH } from './size.ts'

/** Draws a flowchart that is too wide for a phone as a list of its edges. */
export function drawFlowchartList(layout: DiagramLayout, hash: string): RenderedDiagram {
  const boxes = buildGroupTrees(layout)
  const parts = [
    ...layout.nodes,
    ...layout.groups.filter(({ id }) => layout.edges.some(({ from, to }) => from === id || to === id)),
  ]
  const participants = parts.map(({ id, classes, label }): Participant => {
    const index = boxes.findIndex(({ nodes }) => nodes.has(id))
    const name = boxes[index]?.group.label.lines.join(' ')
    return { id, text: label.lines.join('<br>'), symbol: findSymbol(classes), box: name ? { index, name } : undefined }
  })
  const findIndex = (id: string) => parts.findIndex(part => part.id === id)
  const rows = layout.edges.map(({ from, to, heads, dashed, label }): SequenceRow => ({
    kind: 'message',
    from: findIndex(from),
    to: findIndex(to),
    text: label?.lines.join(' ') ?? '',
    heads,
    dashed,
  }))
  const isolated = layout.nodes.filter(({ id }) => !layout.edges.some(({ from, to }) => from === id || to === id))
  const { title, description } = layout
  return drawSequenceList(
    {
      title,
      description,
      participants,
      rows: [
        ...rows,
        ...isolated.map(({ id }): SequenceRow => ({
          kind: 'note',
          from: findIndex(id),
          to: findIndex(id),
          side: 'over',
          text: '',
        })),
      ],
    },
    hash,
    PORTRAIT_WIDTH,
  )
}
