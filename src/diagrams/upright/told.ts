import type { Layout } from '../laid.ts'
import type { Participant, Row } from '../sequence/read.ts'
import type { Drawing } from '../svg.ts'
import { symbolOf } from '../fit.ts'
import { boxesOf } from '../rows/read.ts'
import { drawTold } from '../sequence/told.ts'
import { width } from './size.ts'

/** Draws a flowchart that can't be as narrow as a phone as one tells it: line by line, from what to what. */
export function drawToldFlowchart(layout: Layout, hash: string): Drawing {
  const boxes = boxesOf(layout)
  const parts = [
    ...layout.nodes,
    ...layout.groups.filter(({ id }) => layout.edges.some(({ from, to }) => from === id || to === id)),
  ]
  const participants = parts.map(({ id, classes, label }): Participant => {
    const [symbol, box] = [symbolOf(classes), boxes.find(({ nodes }) => nodes.has(id))?.group.label.lines.join(' ')]
    return { id, text: label.lines.join('<br>'), ...symbol && { symbol }, ...box && { box } }
  })
  const indexOf = (id: string) => parts.findIndex(part => part.id === id)
  const rows = layout.edges.map(({ from, to, heads, dashed, label }): Row => ({
    kind: 'message',
    from: indexOf(from),
    to: indexOf(to),
    text: label?.lines.join(' ') ?? '',
    heads,
    dashed,
  }))
  const alone = layout.nodes.filter(({ id }) => !layout.edges.some(({ from, to }) => from === id || to === id))
  const { title, description } = layout
  return drawTold(
    {
      title,
      description,
      participants,
      rows: [
        ...rows,
        ...alone.map(({ id }): Row => ({ kind: 'note', from: indexOf(id), to: indexOf(id), side: 'over', text: '' })),
      ],
    },
    hash,
    width,
  )
}
