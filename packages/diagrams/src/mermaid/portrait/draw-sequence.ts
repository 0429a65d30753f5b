import type { Sequence } from '../sequence/parse.ts'
import type { RenderedDiagram } from '../svg-utils.ts'
import { layOutColumns } from '../sequence/column-layout.ts'
import { drawSequenceList } from '../sequence/draw-list.ts'
import { drawSequencePage } from '../sequence/draw.ts'
import { FONT_WEIGHTS, measureLabel, wrapText } from '../text-metrics.ts'
import { PORTRAIT_WIDTH } from './size.ts'

const FONT_SIZE = 14
/** In px. A narrower column has no room for a message label. */
const MIN_COLUMN_WIDTH = 100

/** Draws a sequence for a portrait phone: in columns if there are few participants, or else as a list. */
export function drawPortraitSequence(sequence: Sequence, hash: string): RenderedDiagram {
  const { participants, rows } = sequence
  const columns = layOutColumns(sequence, FONT_SIZE, PORTRAIT_WIDTH)
  const isWide = participants.every(({ text }, at) => {
    const columnWidth = columns.edges[at + 1]! - columns.edges[at]!
    return (
      columnWidth >= MIN_COLUMN_WIDTH &&
      wrapText(text, FONT_SIZE, FONT_WEIGHTS.box, 0).every(
        piece => measureLabel(piece, FONT_SIZE, FONT_WEIGHTS.box) < columnWidth - 26,
      )
    )
  })
  const hasNotesBeside = rows.some(row => row.kind === 'note' && row.side !== 'over')
  return isWide && !hasNotesBeside
    ? drawSequencePage(sequence, columns, hash)
    : drawSequenceList(sequence, hash, PORTRAIT_WIDTH)
}
