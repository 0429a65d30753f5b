import type { Sequence } from '../sequence/read.ts'
import type { Drawing } from '../svg.ts'
import { columnsOf } from '../sequence/columns.ts'
import { drawPart } from '../sequence/draw.ts'
import { drawTold } from '../sequence/told.ts'
import { inLines, weights, widthOf } from '../words.ts'
import { width } from './size.ts'

const type = 14
/** px that a column needs, so that a message has room on its arrow. */
const leastColumn = 100

/** Draws a sequence for a phone held upright: in columns where few take part, else as one tells it. */
export function drawUprightSequence(sequence: Sequence, hash: string): Drawing {
  const { participants, rows } = sequence
  const columns = columnsOf(sequence, type, width)
  const isWide = participants.every(({ text }, at) => {
    const own = columns.edges[at + 1]! - columns.edges[at]!
    return own >= leastColumn
      && inLines(text, type, weights.box, 0).every(piece => widthOf(piece, type, weights.box) < own - 26)
  })
  const hasNotesBeside = rows.some(row => row.kind === 'note' && row.side !== 'over')
  return isWide && !hasNotesBeside ? drawPart(sequence, columns, hash) : drawTold(sequence, hash, width)
}
