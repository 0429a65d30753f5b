/** A watcher's panel: its title, and the rows that it has received. Lengths are in px. */
import type { ChartCanvas, LabelStyle } from '#scenes/charts'
import type { Box, Motion, Shape } from '#scenes/shapes'
import type { Panel, PanelLayout, Row } from './layout.ts'
import { createBox, createLabel, fillBox, HIGHLIGHT, measureLabel, pickFittingText } from '#scenes/charts'
import { apiServerFill, createPath, getColour, ink, paper, red, soft } from '#scenes/shapes'
import { drawWindow, getBaseline } from './draw-window.ts'
import { findCurrentRow } from './open-panel.ts'
import { PANEL_PADDING, TITLE_HEIGHT } from './sizes.ts'
import {
  COLUMN_GAP,
  countRowLines,
  formatCell,
  getSentenceLeft,
  HEADER_STYLE,
  INDENT,
  LABEL_STYLE,
  namesObjects,
} from './table-layout.ts'
import { drawFittedText, MIN_SIZE } from './text.ts'

export interface RowLayout {
  row: Row
  /** With its note. */
  box: Box
  firstLine: Box
}

const ROW_INSET = 3
const MARK = { padding: 5, h: 22, opacity: 0.3 }
/** Where rows are left out. */
const GAP_LINE = { stroke: soft, width: 1.5, dash: '0.1 6' }
const NAME_STYLE = { size: 20, weight: 700 }
const TEXT_STYLE = { size: MIN_SIZE }
/** Of a title's line, what long selectors leave to the name. */
const MIN_NAME_SHARE = 0.3
const RE_TRAILING_WORDS = /\D+$/
const RE_FAILURE = /^(?:Init:)?(?:\w*(?:Err|BackOff|Failed|Invalid)\w*|OOMKilled|Evicted|NotReady)$/

const showsHeaders = ({ headers }: Panel, { table }: PanelLayout) => headers.length > 0 && !table.isStacked

export function layOutRows(panel: Panel, layout: PanelLayout): RowLayout[] {
  const { box, titleHeight, lineHeight, table } = layout
  // The arrows of a closed panel's events end at its title.
  if (layout.isClosed) return panel.rows.map(row => ({ row, box, firstLine: box }))

  let y = box.y + titleHeight + PANEL_PADDING + (showsHeaders(panel, layout) ? lineHeight : 0)

  return panel.rows.map(row => {
    const { content, note } = countRowLines(row, table)
    const rowBox = createBox(box.x + ROW_INSET, y, box.w - 2 * ROW_INSET, (content + note) * lineHeight)

    y += (content + note) * lineHeight
    return { row, box: rowBox, firstLine: { ...rowBox, h: lineHeight } }
  })
}

/** `… 4 more`, or `… 4` if the title would be cut. */
function fitFold({ name, watches, fold }: Panel, width: number, isTall: boolean): string | undefined {
  const others =
    measureLabel(name, { ...NAME_STYLE, size: MIN_SIZE }) + (isTall ? 0 : measureLabel(watches, TEXT_STYLE))
  const fits = others + measureLabel(fold ?? '', TEXT_STYLE) + 2 * COLUMN_GAP <= width

  return fits ? fold : fold?.replace(RE_TRAILING_WORDS, '')
}

/** The watches are at the right, or below the name. A panel without headers also counts its folded rows there. */
function drawTitle(canvas: ChartCanvas, panel: Panel, layout: PanelLayout): Shape[] {
  const { box, titleHeight } = layout
  const fill = getColour(panel.program ?? 'kubectl', 'on')
  const left = box.x + INDENT
  const baseline = getBaseline({ ...box, h: TITLE_HEIGHT })
  const isTall = titleHeight > TITLE_HEIGHT

  const fold = showsHeaders(panel, layout) ? undefined : fitFold(panel, box.w - 2 * INDENT, isTall)
  const foldWidth = fold ? measureLabel(fold, TEXT_STYLE) + COLUMN_GAP : 0
  const width = box.w - 2 * INDENT - foldWidth
  const fullWatches = canvas.t('watch', { subject: panel.watches })
  const measureWatches = (text: string) => (isTall ? 0 : measureLabel(text, TEXT_STYLE) + COLUMN_GAP)
  const fullNameWidth = measureLabel(panel.name, NAME_STYLE)

  const hasRoom = isTall
    ? measureLabel(fullWatches, TEXT_STYLE) <= box.w - 2 * INDENT
    : fullNameWidth + measureWatches(fullWatches) <= width
  const watches = hasRoom ? fullWatches : panel.watches
  const nameWidth = Math.min(fullNameWidth, Math.max(width - measureWatches(watches), width * MIN_NAME_SHARE))

  const shapes = [createLabel(left, baseline, panel.name, { ...NAME_STYLE, fill, maxWidth: nameWidth })]
  if (fold) shapes.push(createLabel(left + nameWidth + COLUMN_GAP, baseline, fold, { ...TEXT_STYLE, fill }))

  if (isTall) {
    const below = createBox(left, box.y + TITLE_HEIGHT - PANEL_PADDING, box.w - 2 * INDENT, titleHeight - TITLE_HEIGHT)
    return [...shapes, ...drawFittedText(below, [{ text: watches, style: { ...TEXT_STYLE, fill } }])]
  }

  const style = { ...TEXT_STYLE, anchor: 'end', fill, maxWidth: width - nameWidth - COLUMN_GAP + 1 } as const
  return [...shapes, createLabel(box.x + box.w - INDENT, baseline, watches, style)]
}

/** The count of the folded rows is above the events' types. */
function drawHeaders({ headers, fold = '' }: Panel, line: Box, { columns }: PanelLayout['table']): Shape[] {
  const baseline = getBaseline(line)
  const count = fold ? [createLabel(line.x + INDENT, baseline, fold, { ...TEXT_STYLE, fill: soft })] : []
  const labels = headers.map((header, index) => {
    const { x, w } = columns[index]!
    return createLabel(line.x + x, baseline, header, { ...HEADER_STYLE, fill: soft, maxWidth: w })
  })

  return [...count, ...labels]
}

/** A changed cell is marked, most strongly in the row that the caption is about. */
function drawCell(text: string, cell: Box, style: LabelStyle, isChanged = false, isHighlighted = false): Shape[] {
  const isFailure = RE_FAILURE.test(text)
  const drawText = (paint: LabelStyle) =>
    createLabel(cell.x, getBaseline(cell, style.size), text, { ...style, maxWidth: cell.w, ...paint })
  if (!isChanged) return [drawText({ weight: 500, fill: isFailure ? red : style.fill })]

  const width = Math.min(measureLabel(text, style), cell.w) + 2 * MARK.padding
  const height = Math.min(MARK.h + style.size! - MIN_SIZE, cell.h - 1)
  const mark = createBox(cell.x - MARK.padding, cell.y + (cell.h - height) / 2, width, height)
  const drawMarked = (fill: string, textFill: string, opacity?: number) => [
    fillBox(mark, { r: 5, fill, opacity }),
    drawText({ fill: textFill, weight: measureLabel(text, style) > cell.w ? 500 : style.weight }),
  ]

  if (isFailure)
    return isHighlighted ? drawMarked(red, getColour('failure', 'on')) : drawMarked(getColour('failure', 'soft'), red)
  return isHighlighted ? drawMarked(HIGHLIGHT.fill, HIGHLIGHT.text) : drawMarked(HIGHLIGHT.fill, ink, MARK.opacity)
}

/** `right` is where a note beside the row starts. It replaces the cells that it would cover. */
function drawObject({ row, firstLine }: RowLayout, panel: Panel, layout: PanelLayout, right: number): Shape[] {
  const { box, table, lineHeight } = layout
  const [name, ...columns] = table.columns.map(({ x, w, line }) =>
    createBox(box.x + x, firstLine.y + line * lineHeight, w, lineHeight),
  )
  const style = { ...table.style, fill: row.kind === 'list' && !row.isHighlighted ? soft : ink }
  const nameStyle = { ...style, maxWidth: Math.min(row.kind === 'list' ? Infinity : name!.w, right - name!.x) }
  // A list's long names take the place of its cells.
  const spansRow = row.kind === 'list' && !table.isStacked && measureLabel(row.text, style) > name!.w + 1

  const cells = row.cells.flatMap((cell, index) => {
    const text = formatCell(cell, showsHeaders(panel, layout))
    const column = columns[index]!
    const isCovered = spansRow || column.x + Math.min(measureLabel(text, style), column.w) > right + 1
    return text && !isCovered ? drawCell(text, column, style, cell.isChanged, row.isHighlighted) : []
  })
  return [createLabel(name!.x, getBaseline(firstLine, style.size), row.text, nameStyle), ...cells]
}

function drawRow(rowLayout: RowLayout, panel: Panel, layout: PanelLayout, eventColour: string): Shape[] {
  const { row, firstLine } = rowLayout
  const { box, table, lineHeight } = layout
  const lines = countRowLines(row, table)
  const baseline = getBaseline(firstLine)
  const end = box.x + box.w - INDENT

  const fill = { event: eventColour, error: red, list: soft, notice: soft, fold: soft }[row.kind]
  const weight = row.kind === 'list' || row.kind === 'fold' ? 500 : LABEL_STYLE.weight
  const shapes = row.label ? [createLabel(box.x + INDENT, baseline, row.label, { ...LABEL_STYLE, weight, fill })] : []

  if (row.precedesGap)
    shapes.push(createPath(`M${box.x + INDENT} ${rowLayout.box.y + rowLayout.box.h}H${end}`, GAP_LINE))

  // Beside its row, a note replaces a sentence.
  const sideNote = lines.note === 0 ? row.note : undefined
  const noteStyle = { ...TEXT_STYLE, weight: 600, fill: ink }
  if (namesObjects(row)) {
    const noteWidth = sideNote ? Math.min(measureLabel(sideNote, noteStyle), box.w / 2) : -COLUMN_GAP
    shapes.push(...drawObject(rowLayout, panel, layout, end - noteWidth - COLUMN_GAP))
    if (sideNote)
      shapes.push(createLabel(end, baseline, sideNote, { ...noteStyle, anchor: 'end', maxWidth: noteWidth }))
  } else if (row.text) {
    const text = sideNote ?? row.text
    const left = box.x + getSentenceLeft({ ...row, text }, table)
    const style = row.kind === 'error' || row.isHighlighted ? noteStyle : { ...TEXT_STYLE, fill: soft }
    shapes.push(
      ...drawFittedText(createBox(left, firstLine.y, end - left, lines.content * lineHeight), [{ text, style }]),
    )
  }

  if (lines.note === 0) return shapes

  const left = box.x + getSentenceLeft({ ...row, label: '', text: row.note! }, table)
  const noteBox = createBox(left, firstLine.y + lines.content * lineHeight, end - left, lines.note * lineHeight)
  return [...shapes, ...drawFittedText(noteBox, [{ text: row.note!, style: { ...TEXT_STYLE, fill: ink } }])]
}

/** Only the title bar, which says what the watcher gets in this step. */
function drawClosedPanel(canvas: ChartCanvas, panel: Panel, box: Box, { id, getMotion }: PanelOptions): void {
  const program = panel.program ?? 'kubectl'
  const fill = getColour(program, 'on')
  const baseline = getBaseline(box)
  const row = findCurrentRow(panel)

  const width = box.w - 2 * INDENT
  const nameStyle = { ...NAME_STYLE, size: MIN_SIZE, fill }
  const labelStyle = { ...LABEL_STYLE, anchor: 'end', fill } as const
  const texts = row ? [namesObjects(row) ? `${row.label} ${row.text}` : row.label, row.label] : ['']
  const news = pickFittingText(texts, width - measureLabel(panel.name, nameStyle) - COLUMN_GAP, labelStyle)
  const maxWidth = width - measureLabel(news, labelStyle) - COLUMN_GAP

  canvas.add(`${id}/closed`, box, [
    fillBox(box, { r: 8, fill: getColour(program) }),
    createLabel(box.x + INDENT, baseline, panel.name, { ...nameStyle, maxWidth }),
  ])
  if (row)
    canvas.add(
      `${id}/news/${row.id}`,
      box,
      [createLabel(box.x + box.w - INDENT, baseline, news, labelStyle)],
      getMotion(row),
    )
}

interface PanelOptions {
  /** The prefix of its parts' IDs. */
  id: string
  eventColour: string
  getMotion: (row: Row) => Motion
  getHighlightMotion: (row: Row) => Motion
}

export function drawPanel(canvas: ChartCanvas, panel: Panel, layout: PanelLayout, options: PanelOptions): void {
  const { id, eventColour, getMotion, getHighlightMotion } = options
  const { box, titleHeight, lineHeight, table } = layout
  if (layout.isClosed) return drawClosedPanel(canvas, panel, box, options)

  const frame = { fill: paper, dash: panel.isOffline ? '7 5' : undefined }

  canvas.add(id, box, drawWindow(box, titleHeight, panel.program ?? 'kubectl', frame))
  canvas.add(`${id}/title`, { ...box, h: titleHeight }, drawTitle(canvas, panel, layout))

  if (showsHeaders(panel, layout)) {
    const line = createBox(box.x, box.y + titleHeight + PANEL_PADDING, box.w, lineHeight)
    canvas.add(`${id}/headers`, line, drawHeaders(panel, line, table))
  }

  for (const rowLayout of layOutRows(panel, layout)) {
    const { row, box: rowBox } = rowLayout
    const highlight = fillBox(rowBox, { r: 5, fill: apiServerFill })

    if (row.isHighlighted) canvas.add(`${id}/highlight/${row.id}`, rowBox, [highlight], getHighlightMotion(row))
    canvas.add(`${id}/row/${row.id}`, rowBox, drawRow(rowLayout, panel, layout, eventColour), getMotion(row))
  }
}
