import type { DiagramSteps } from '../parse-highlight-steps.ts'
import type { RenderedDiagram } from '../svg-utils.ts'
import type { SequenceColumns } from './column-layout.ts'
import type { Sequence, SequenceRow } from './parse.ts'
import { escapeHtml } from '#base/html'
import { createSvgDocument, DIAGRAM_BOX, drawLines, formatNumber, STAGE } from '../svg-utils.ts'
import { FONT_WEIGHTS, measureLabel } from '../text-metrics.ts'
import { getRowHeight, head, layOutColumns, wrapRowText } from './column-layout.ts'
import { drawMessage, drawNote, drawParticipant } from './draw-rows.ts'
import { paginateRows } from './paginate.ts'
import { listBoxes } from './parse.ts'
import { spreadLifelines } from './spread-lifelines.ts'

/** Separates neighbouring boxes, within the 4 px that a column leaves beside its participant. */
const BOX_INSET = 2

/** Font sizes to try. The largest that gives the fewest pages wins. */
const FONT_SIZES = [17, 16, 15, 14] as const
/** Space in px below the last row. */
const BOTTOM_PADDING = 8

/** Draws a sequence diagram to fit a slide. A long one is split into pages that each show all participants. */
export function drawSequence(
  sequence: Sequence,
  hash: string,
  steps: DiagramSteps = [],
  createColumns = (size: number): SequenceColumns => layOutColumns(sequence, size),
): RenderedDiagram[] {
  const candidates = FONT_SIZES.map(size => createColumns(size))
  const getAvailableHeight = ({ top, headerHeight: headHeight }: SequenceColumns) =>
    DIAGRAM_BOX.height - top - headHeight - BOTTOM_PADDING
  const getRowsHeight = (columns: SequenceColumns) =>
    sequence.rows.reduce((sum, row) => sum + getRowHeight(row, columns), 0)
  const paginations = candidates.map(columns =>
    getRowsHeight(columns) <= getAvailableHeight(columns)
      ? [sequence.rows]
      : paginateRows(sequence.rows, row => getRowHeight(row, columns), getAvailableHeight(columns)),
  )
  const fewest = Math.min(...paginations.map(parts => parts.length))
  const at = paginations.findIndex(parts => parts.length === fewest)
  const columns = spreadLifelines(sequence.rows, candidates[at]!)
  return paginations[at]!.map(rows => drawSequencePage({ ...sequence, rows }, columns, hash, steps))
}

/** Space in px between the highlight and the messages inside and outside it. */
const FOCUS_PADDING = 12
const MAX_ROW_HEIGHT = 76
/** Font sizes with the height that they may take, best first. */
const STAGE_SIZES = [
  ...[24, 22, 20].map(size => [size, STAGE.height]),
  [20, STAGE.fullHeight],
  [18, STAGE.height],
  [18, STAGE.fullHeight],
] as [number, number][]

/** Whether each name fits its box, and each message its arrow in two lines. */
function fitsColumns({ rows }: Pick<Sequence, 'rows'>, columns: SequenceColumns): boolean {
  const { fontSize, edges, centres, headerLines } = columns
  const fits = (lines: string[], width: number, weight: number): boolean =>
    lines.length <= 2 && lines.every(line => measureLabel(line, fontSize, weight) <= width)
  return (
    headerLines.every((lines, i) => fits(lines, edges[i + 1]! - edges[i]! - 8 - head.padding, FONT_WEIGHTS.bold)) &&
    rows.every(row => {
      if (row.kind === 'note')
        return (
          fits(wrapRowText(row, columns).slice(0, 2), STAGE.width / centres.length, FONT_WEIGHTS.words) ||
          row.to > row.from
        )
      if (row.kind === 'opens' || row.kind === 'goes-on') return fits([row.text], STAGE.width - 120, FONT_WEIGHTS.box)
      const span = row.kind === 'message' && Math.abs(centres[row.from]! - centres[row.to]!)
      return !span || fits(wrapRowText(row, columns), span - 16, FONT_WEIGHTS.words)
    })
  )
}

/** Finds the first size that fits, and gives the spare height to the messages. */
function fitOnStage(
  { rows }: Sequence,
  sizes: [number, number][],
  createColumns: (size: number) => SequenceColumns,
): SequenceColumns | undefined {
  const messages = rows.filter(row => row.kind === 'message')

  for (const [size, height] of sizes) {
    const columns = createColumns(size)
    const padding = BOTTOM_PADDING + size * 0.2 + (messages.some(row => row.isFocused) ? 2 * FOCUS_PADDING : 0)
    const used = rows.reduce((sum, row) => sum + getRowHeight(row, columns), columns.top + columns.headerHeight)
    const spacing = Math.min((height - used - padding) / (messages.length || 1), MAX_ROW_HEIGHT - size * 1.8)
    if (spacing >= 0 && fitsColumns({ rows }, columns)) return { ...columns, spacing }
  }
  return undefined
}

/** Draws a sequence diagram across the stage, with the largest text that fits, and within `maxHeight` if it can. */
export function drawStagedSequence(
  sequence: Sequence,
  hash: string,
  steps: DiagramSteps,
  maxHeight?: number,
): RenderedDiagram[] {
  const createColumns = (size: number) => ({ ...layOutColumns(sequence, size, STAGE.width, Infinity), spacing: 0 })
  const createSpreadColumns = (size: number) => spreadLifelines(sequence.rows, createColumns(size))

  const lower = maxHeight ? STAGE_SIZES.map(([size]): [number, number] => [size, maxHeight]) : []
  const columns =
    fitOnStage(sequence, [...lower, ...STAGE_SIZES], createSpreadColumns) ??
    fitOnStage(sequence, STAGE_SIZES, createColumns)

  if (!columns) return drawSequence(sequence, hash, steps, createColumns)
  return [drawSequencePage(sequence, columns, hash, steps)]
}

/** Draws one page of a sequence diagram. */
export function drawSequencePage(
  sequence: Sequence,
  columns: SequenceColumns,
  hash: string,
  steps: DiagramSteps = [],
): RenderedDiagram {
  const { participants, rows } = sequence
  const { fontSize: type, centres: middles, width, top, headerHeight: headHeight } = columns
  const ids = participants.map(({ id }) => id)
  const above: string[] = []
  const frames: { row: SequenceRow & { kind: 'opens' }; y: number; lines: string[] }[] = []
  const drawnFrames: string[] = []
  const activations: { who: number; y: number }[] = []
  const bars: string[] = []
  let y = top + headHeight + type * 0.2
  const focused = rows.filter(row => row.kind === 'message').filter(row => row.isFocused)
  let focusTop = 0
  for (const row of rows) {
    const height = getRowHeight(row, columns)
    const lines = wrapRowText(row, columns)
    if (row.kind === 'message') {
      if (row === focused[0]) {
        focusTop = y + (columns.spacing ?? 0) + FOCUS_PADDING / 2
        y += FOCUS_PADDING
      }
      above.push(drawMessage(row, lines, ids, columns, y + height - type * 0.2))
      if (row === focused.at(-1)) {
        y += FOCUS_PADDING
        bars.push(drawFocus(focused, columns, focusTop, y + height))
      }
    } else if (row.kind === 'note') {
      above.push(drawNote(row, lines, columns, y, height))
    } else if (row.kind === 'opens') {
      frames.push({
        row,
        y: y + type * 0.4,
        lines: [drawFrameLabel(row.name, row.text, type, y + type * 0.4, frames.length)],
      })
    } else if (row.kind === 'goes-on') {
      frames.at(-1)?.lines.push(drawCondition(row.text, type, y + type * 0.4, frames.length - 1, width))
    } else if (row.kind === 'ends') {
      drawnFrames.unshift(drawFrame(frames.pop(), frames.length, y + type * 0.35, width))
    } else if (row.kind === 'busy') {
      activations.push({ who: row.who, y: y - type * 0.2 })
    } else {
      bars.push(
        drawBar(
          activations.splice(
            activations.findLastIndex(({ who }) => who === row.who),
            1,
          )[0],
          activations.filter(({ who }) => who === row.who).length,
          middles,
          y,
        ),
      )
    }
    y += height
  }
  const bottom = y + BOTTOM_PADDING
  bars.push(
    ...activations.map((bar, i) =>
      drawBar(bar, activations.slice(0, i).filter(({ who }) => who === bar.who).length, middles, y),
    ),
  )
  const parts = [
    ...drawParticipantBoxes(sequence, columns, bottom),
    ...participants.map((participant, index) => drawParticipant(participant, index, columns, bottom)),
    ...drawnFrames,
    ...bars,
    ...above,
  ]
  return {
    svg: createSvgDocument(sequence, { width, height: bottom, type }, { hash, steps }, parts),
    minFontSize: type,
  }
}

/** Draws the highlight behind messages. It takes the full width if a label may be beside its arrow. */
function drawFocus(
  rows: (SequenceRow & { kind: 'message' })[],
  columns: SequenceColumns,
  top: number,
  bottom: number,
): string {
  const xs = rows.flatMap(({ from, to }) => [columns.centres[from]!, columns.centres[to]!])
  const isNarrow = rows.every(row => row.from !== row.to) && fitsColumns({ rows }, columns)
  const [left, right] = isNarrow ? [Math.min(...xs) - 28, Math.max(...xs) + 28] : [0, columns.width]
  const [y, height] = [top, bottom - top].map(formatNumber)
  const lifelines = columns.centres.filter(x => x > left && x < right).map(x => `M${formatNumber(x)} ${y}v${height}`)
  return (
    `<g class="highlight"><rect x="${formatNumber(left)}" y="${y}" width="${formatNumber(right - left)}" ` +
    `height="${height}" rx="12"/><path d="${lifelines.join('')}"/></g>`
  )
}

/** Inset of a nested frame, in px. */
const inset = 6

function drawFrameLabel(name: string, condition: string, type: number, y: number, depth: number): string {
  const x = 1 + depth * inset
  const wide = measureLabel(name, type * 0.9, FONT_WEIGHTS.box) + 16
  return (
    `<g class="frame-name" font-size="${formatNumber(type * 0.9)}"><path class="tab" d="M${x} ` +
    `${formatNumber(y)}h${formatNumber(wide)}v${formatNumber(type)}l-6 ${formatNumber(type * 0.4)}h${formatNumber(6 - wide)}z"/>` +
    `${drawLines([name], x + 8, y + type * 0.7, type * 0.9, 'start')}<g class="words">` +
    `${drawLines([condition], x + wide + 10, y + type * 0.75, type * 0.9, 'start')}</g></g>`
  )
}

function drawCondition(condition: string, type: number, y: number, depth: number, width: number): string {
  const x = 1 + depth * inset
  return (
    `<g class="frame-name" font-size="${formatNumber(type * 0.9)}">` +
    `<path class="rule" d="M${x} ${formatNumber(y)}H${formatNumber(width - x)}"/>` +
    `<g class="words">${drawLines([condition], x + 10, y + type * 0.75, type * 0.9, 'start')}</g></g>`
  )
}

function drawFrame(
  open: { row: SequenceRow & { kind: 'opens' }; y: number; lines: string[] } | undefined,
  depth: number,
  bottom: number,
  width: number,
): string {
  const x = 1 + depth * inset
  return open
    ? `<rect class="frame" x="${x}" y="${formatNumber(open.y)}" width="${formatNumber(width - 2 * x)}" ` +
        `height="${formatNumber(bottom - open.y)}" rx="4"/>${open.lines.join('')}`
    : ''
}

/** Draws an activation bar. Nested bars are offset. */
function drawBar(bar: { who: number; y: number } | undefined, before: number, middles: number[], y: number): string {
  return bar && y > bar.y
    ? `<rect class="bar" x="${formatNumber(middles[bar.who]! - 4 + before * 4)}" ` +
        `y="${formatNumber(bar.y)}" width="8" height="${formatNumber(y - bar.y)}"/>`
    : ''
}

/** Boxes around neighbouring participants, with their names above. */
function drawParticipantBoxes(
  { participants }: Sequence,
  { fontSize: type, edges, top }: SequenceColumns,
  bottom: number,
): string[] {
  return listBoxes(participants).map(({ name, members }) => {
    const left = edges[participants.indexOf(members[0]!)]! + BOX_INSET
    const right = edges[participants.indexOf(members.at(-1)!) + 1]! - BOX_INSET
    return (
      `<g class="group" data-node="${escapeHtml(name)}"><rect class="area" x="${formatNumber(left)}" ` +
      `y="0" width="${formatNumber(right - left)}" height="${formatNumber(bottom)}" rx="6"/>` +
      `</g><g class="group-name" font-size="${formatNumber(type * 0.9)}">` +
      `${drawLines([name], (left + right) / 2, top / 2, type * 0.9, 'middle')}</g>`
    )
  })
}
