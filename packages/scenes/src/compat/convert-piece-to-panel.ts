import type { ActorPiece, ListPiece, LogsPiece, Piece, ResourceBar, StagesPiece, TablePiece } from './legacy-pieces.ts'
/** Lays out the pieces of fae557f as panels, with that release's positions and sizes. */
import type { Panel, PanelCell } from './legacy-views.ts'
import { actors } from '../frames/actors.ts'
import { SceneInputError } from '../frames/scene.ts'

/** A piece's cells, relative to the corner below its title. */
interface Content {
  height: number
  cells: PanelCell[]
}

const HEIGHTS = { actor: 40, role: 20, title: 24, header: 24, row: 26, item: 23, text: 21, footnote: 22, member: 64 }
const STAGE_HEIGHT = 40
const PADDING = 6
const MEMBER_NAME_WIDTH = 130
/** Bars are labelled in cores and GiB. */
const UNIT_SIZES = { cpu: 1000, memory: 2 ** 30, count: 1 }

function convertActor({ id, actor, instance, place, role, mark }: ActorPiece): Panel {
  const centre = place ?? actors[actor].place
  const [w, h] = [instance ? 50 + instance.length * 9 : actors[actor].width, HEIGHTS.actor]
  const [x, y] = [centre.x - w / 2, centre.y - h / 2]
  const name = instance ?? actors[actor].name
  const cells: PanelCell[] = [{ id: 'name', box: { x: x + 26, y, w: w - 26, h }, text: name, tone: 'strong' }]
  if (role !== undefined || mark)
    cells.push({ id: 'role', box: { x, y: y + h + 1, w, h: HEIGHTS.role }, text: role, mark, align: 'center' })
  return { id, box: { x, y, w, h }, actor, isActor: true, cells }
}

function convertBar({ unit, allocatable, requested, adding, scale }: ResourceBar): Pick<PanelCell, 'text' | 'bar'> {
  const toUnit = (amount: number) => Math.round((amount / UNIT_SIZES[unit]) * 100) / 100
  const params = { requested: toUnit(requested), adding: toUnit(adding ?? 0), allocatable: toUnit(allocatable) }
  return {
    text: { key: adding ? 'scene.chart.amount-adding' : 'scene.chart.amount', params },
    bar: { total: allocatable / scale, used: requested / scale, added: (adding ?? 0) / scale },
  }
}

function layOutTable(table: TablePiece): Content {
  const { width, rows, rowHeight = HEIGHTS.row, headerHeight = HEIGHTS.header } = table
  const freeWidth = table.columns.reduce((rest, column) => rest - (column.width ?? 0), width)
  const sharedWidth = freeWidth / table.columns.filter(column => !column.width).length
  let right = 0
  const columns = table.columns.map(column => {
    const [x, w] = [right, column.width || sharedWidth]
    right += w
    return { ...column, x, w }
  })
  const cells = columns.map(({ id, x, w, text, align }): PanelCell => {
    return { id: `header/${id}`, box: { x, y: 0, w, h: headerHeight }, text, align, tone: 'quiet' }
  })
  for (const [index, row] of rows.entries()) {
    const [y, h] = [headerHeight + index * rowHeight, rowHeight]
    cells.push({ id: row.id, box: { x: 0, y, w: width, h }, border: 'top' })
    const shown = row.remark === undefined ? columns : columns.filter(({ id }) => row.cells[id])
    for (const [position, { id, x, w, align, mono }] of shown.entries()) {
      const { bar, mark = position === 0 ? row.mark : undefined, tone, ...text } = row.cells[id] ?? {}
      const style = { align, mono, mark, tone: row.faded ? ('quiet' as const) : tone }
      cells.push({ id: `${row.id}/${id}`, box: { x, y, w, h }, ...style, ...(bar ? convertBar(bar) : text) })
    }
    const x = Math.max(0, ...shown.map(column => column.x + column.w))
    if (row.remark !== undefined)
      cells.push({ id: `${row.id}/remark`, box: { x, y, w: width - x, h }, text: row.remark, tone: 'quiet' })
  }
  return { height: headerHeight + rows.length * rowHeight, cells }
}

function layOutList({ items, empty, mono, width, lines = 1 }: Omit<ListPiece, 'kind'>): Content {
  const shown = items.length > 0 || empty === undefined ? items : [{ id: 'empty', text: empty, faded: true }]
  const cells = shown.flatMap(({ id, text, revision, mark, faded }, index): PanelCell[] => {
    const box = { x: 0, y: PADDING + index * HEIGHTS.item, w: width, h: HEIGHTS.item }
    const indent = revision === undefined ? 0 : 12 + 9 * String(revision).length
    return [
      { id, box },
      ...(indent ? [{ id: `${id}/revision`, box: { ...box, w: indent + 4 }, text: String(revision), mono: true }] : []),
      {
        id: `${id}/text`,
        box: { ...box, x: indent, w: width - indent },
        text,
        mark,
        mono,
        tone: faded ? 'quiet' : undefined,
      },
    ]
  })
  return { height: 2 * PADDING + Math.max(shown.length, lines) * HEIGHTS.item, cells }
}

function layOutLogs({ members, from, slots, width, memberHeight = HEIGHTS.member }: LogsPiece): Content {
  const slotWidth = (width - MEMBER_NAME_WIDTH) / slots
  const cells = members.flatMap(({ id, name, role, mark, leader, entries }, row): PanelCell[] => {
    const box = { x: 0, y: row * memberHeight, w: width, h: memberHeight }
    const tone = leader ? 'strong' : undefined
    return [
      { id, box, border: row > 0 ? 'top' : undefined },
      { id: `${id}/name`, box: { ...box, w: MEMBER_NAME_WIDTH }, text: name, under: role, mark, tone },
      ...entries
        .filter(({ index }) => index >= from && index < from + slots)
        .map(({ index, term, text, committed }): PanelCell => ({
          id: `${id}/${index}`,
          box: { x: MEMBER_NAME_WIDTH + (index - from) * slotWidth, y: box.y + 6, w: slotWidth - 4, h: box.h - 12 },
          text,
          under: `${index} · t${term}`,
          mark: committed ? 'yes' : undefined,
          border: 'all',
        })),
    ]
  })
  return { height: members.length * memberHeight, cells }
}

const STAGE_STYLES = {
  ahead: { tone: 'quiet' },
  now: { tone: 'strong', mark: 'wait' },
  passed: { mark: 'yes' },
  refused: { tone: 'strong', mark: 'no' },
} as const

function layOutStages({ steps, width }: StagesPiece): Content {
  const cells = steps.map(({ id, text, state, detail }, index): PanelCell => {
    const box = { x: 0, y: index * STAGE_HEIGHT, w: width, h: STAGE_HEIGHT }
    return { id, box, text, under: detail, border: index > 0 ? 'top' : undefined, ...STAGE_STYLES[state] }
  })
  return { height: steps.length * STAGE_HEIGHT, cells }
}

function layOutContent(piece: Exclude<Piece, ActorPiece>): Content {
  switch (piece.kind) {
    case 'table':
      return layOutTable(piece)
    case 'list':
      return layOutList(piece)
    case 'stream':
      return layOutList({ ...piece, items: piece.events.slice(-piece.lines) })
    case 'logs':
      return layOutLogs(piece)
    case 'stages':
      return layOutStages(piece)
    case 'text': {
      const box = { x: 0, y: 0, w: piece.width, h: 2 * PADDING + piece.lines * HEIGHTS.text }
      return { height: box.h, cells: [{ id: 'text', box, text: piece.text, mark: piece.mark }] }
    }
    default: {
      const { id, kind } = piece as { id: string; kind: string }
      throw new SceneInputError(
        `piece "${id}" has the unknown kind "${kind}". Use actor, table, list, stream, text, logs or stages`,
      )
    }
  }
}

/** @throws SceneInputError for a kind of piece that fae557f didn't have */
export function convertPieceToPanel(piece: Piece): Panel {
  if (piece.kind === 'actor') return convertActor(piece)
  const { height, cells } = layOutContent(piece)
  const { id, at, width: w, title, footnote, actor } = piece
  if (title !== undefined)
    cells.push({ id: 'title', box: { x: 0, y: -HEIGHTS.title, w, h: HEIGHTS.title }, text: title, tone: 'strong' })
  if (footnote !== undefined)
    cells.push({ id: 'footnote', box: { x: 0, y: height, w, h: HEIGHTS.footnote }, text: footnote, tone: 'quiet' })
  const top = at.y + (title === undefined ? 0 : HEIGHTS.title)
  return {
    id,
    box: { x: at.x, y: top, w, h: height + (footnote === undefined ? 0 : HEIGHTS.footnote) },
    actor,
    cells: cells.map(cell => ({ ...cell, box: { ...cell.box, x: cell.box.x + at.x, y: cell.box.y + top } })),
  }
}
