import type { Steps } from '../steps.ts'
import type { Drawing } from '../svg.ts'
import type { Columns } from './columns.ts'
import type { Row, Sequence } from './read.ts'
import { drawing, drawLines, escape, frame, number } from '../svg.ts'
import { weights, widthOf } from '../words.ts'
import { columnsOf, heightOf, linesOf } from './columns.ts'
import { partsOf } from './parts.ts'
import { drawMessage, drawNote, drawParticipant } from './rows.ts'

/** Sizes of type to try: the largest is taken with which there are as few drawings as can be. */
const types = [17, 16, 15, 14] as const
/** Space in px below the last row. */
const foot = 8

/**
 * Draws a sequence as SVG that fits a slide: a column for each participant, a row for each message.
 * A long one becomes several drawings, each with all participants.
 */
export function drawSequence(sequence: Sequence, hash: string, steps: Steps = []): Drawing[] {
  const tried = types.map(type => columnsOf(sequence, type))
  const room = ({ top, headHeight }: Columns) => frame.height - top - headHeight - foot
  const rowsHeight = (columns: Columns) => sequence.rows.reduce((sum, row) => sum + heightOf(row, columns), 0)
  const dealt = tried.map(columns =>
    rowsHeight(columns) <= room(columns)
      ? [sequence.rows]
      : partsOf(sequence.rows, row => heightOf(row, columns), room(columns)))
  const fewest = Math.min(...dealt.map(parts => parts.length))
  const at = dealt.findIndex(parts => parts.length === fewest)
  const [columns, parts] = [tried[at]!, dealt[at]!]
  return parts.map(rows => drawPart({ ...sequence, rows }, columns, hash, steps))
}

/** One drawing of a sequence, in columns that are as wide as they may be. */
export function drawPart(sequence: Sequence, columns: Columns, hash: string, steps: Steps = []): Drawing {
  const { participants, rows } = sequence
  const { type, middles, width, top, headHeight } = columns
  const ids = participants.map(({ id }) => id)
  const above: string[] = []
  const frames: { row: Row & { kind: 'opens' }, y: number, lines: string[] }[] = []
  const drawnFrames: string[] = []
  const busy: { who: number, y: number }[] = []
  const bars: string[] = []
  let y = top + headHeight + type * 0.2
  for (const row of rows) {
    const height = heightOf(row, columns)
    const lines = linesOf(row, columns)
    if (row.kind === 'message') {
      above.push(drawMessage(row, lines, ids, columns, y + height - type * 0.2))
    }
    else if (row.kind === 'note') {
      above.push(drawNote(row, lines, columns, y, height))
    }
    else if (row.kind === 'opens') {
      frames.push({
        row,
        y: y + type * 0.4,
        lines: [nameOfFrame(row.name, row.text, type, y + type * 0.4, frames.length)],
      })
    }
    else if (row.kind === 'goes-on') {
      frames.at(-1)?.lines.push(drawCondition(row.text, type, y + type * 0.4, frames.length - 1, width))
    }
    else if (row.kind === 'ends') {
      drawnFrames.unshift(drawFrame(frames.pop(), frames.length, y + type * 0.35, width))
    }
    else if (row.kind === 'busy') {
      busy.push({ who: row.who, y: y - type * 0.2 })
    }
    else {
      bars.push(
        drawBar(
          busy.splice(
            busy.findLastIndex(({ who }) => who === row.who),
            1,
          )[0],
          busy.filter(({ who }) => who === row.who).length,
          middles,
          y,
        ),
      )
    }
    y += height
  }
  const bottom = y + foot
  bars.push(
    ...busy.map((bar, i) => drawBar(bar, busy.slice(0, i).filter(({ who }) => who === bar.who).length, middles, y)),
  )
  const parts = [
    ...boxesOf(sequence, columns, bottom),
    ...drawnFrames,
    ...participants.map((participant, index) => drawParticipant(participant, index, columns, bottom)),
    ...bars,
    ...above,
  ]
  return { svg: drawing(sequence, { width, height: bottom, type }, { hash, steps }, parts), type }
}

/** Space in px by which a frame stands within the one around it. */
const inset = 6

function nameOfFrame(name: string, condition: string, type: number, y: number, depth: number): string {
  const x = 1 + depth * inset
  const wide = widthOf(name, type * 0.9, weights.box) + 16
  return `<g class="frame-name" font-size="${number(type * 0.9)}"><path class="tab" d="M${x} `
    + `${number(y)}h${number(wide)}v${number(type)}l-6 ${number(type * 0.4)}h${number(6 - wide)}z"/>`
    + `${drawLines([name], x + 8, y + type * 0.7, type * 0.9, 'start')}<g class="words">`
    + `${drawLines([condition], x + wide + 10, y + type * 0.75, type * 0.9, 'start')}</g></g>`
}

function drawCondition(condition: string, type: number, y: number, depth: number, width: number): string {
  const x = 1 + depth * inset
  return `<g class="frame-name" font-size="${number(type * 0.9)}">`
    + `<path class="rule" d="M${x} ${number(y)}H${number(width - x)}"/>`
    + `<g class="words">${drawLines([condition], x + 10, y + type * 0.75, type * 0.9, 'start')}</g></g>`
}

function drawFrame(
  open: { row: Row & { kind: 'opens' }, y: number, lines: string[] } | undefined,
  depth: number,
  bottom: number,
  width: number,
): string {
  const x = 1 + depth * inset
  return open
    ? `<rect class="frame" x="${x}" y="${number(open.y)}" width="${number(width - 2 * x)}" `
    + `height="${number(bottom - open.y)}" rx="4"/>${open.lines.join('')}`
    : ''
}

/** Who is at work has a bar on its line; several stand beside one another. */
function drawBar(bar: { who: number, y: number } | undefined, before: number, middles: number[], y: number): string {
  return bar && y > bar.y
    ? `<rect class="bar" x="${number(middles[bar.who]! - 4 + before * 4)}" `
    + `y="${number(bar.y)}" width="8" height="${number(y - bar.y)}"/>`
    : ''
}

/** Boxes around neighbouring participants, with their names above. */
function boxesOf({ participants }: Sequence, { type, edges, top }: Columns, bottom: number): string[] {
  const names = [...new Set(participants.flatMap(({ box }) => box === undefined ? [] : [box]))]
  return names.map((name) => {
    const [first, last] = [
      participants.findIndex(({ box }) => box === name),
      participants.findLastIndex(({ box }) => box === name),
    ]
    const [left, right] = [edges[first]!, edges[last + 1]!]
    return `<g class="group" data-node="${escape(name)}"><rect class="area" x="${number(left)}" `
      + `y="0" width="${number(right - left)}" height="${number(bottom)}" rx="6"/>`
      + `</g><g class="group-name" font-size="${number(type * 0.9)}">`
      + `${drawLines([name], (left + right) / 2, top / 2, type * 0.9, 'middle')}</g>`
  })
}
