/** Code with numbered notes beside it, each joined to its line. The lengths, in px, are those of code-callouts.css. */
import type { Code, List } from 'mdast'
import type { Arrangement, SlideContent, SlideSpace } from './definition.ts'
import type { Item } from './items.ts'
import { sum } from '../../model/sum.ts'
import {
  isCalloutList,
  listCalloutMarkers,
  listItemNumbers,
  removeCalloutMarkers,
} from '../../text/code/callout-markers.ts'
import { countGutterColumns } from '../../text/code/line-marks.ts'
import { columns, padding } from '../../text/measure/geometry.ts'
import { countCodeColumns, weights } from '../../text/measure/text-metrics.ts'
import { findRowHeight, getPanelRoom, PANEL, wrapsTitle } from './code.ts'
import { findFlatList, readNamedItems, writeItems } from './items.ts'
import { measureText } from './measure.ts'
import { stackNotes } from './stack-notes.ts'

/** What fits below a title of one line, if the notes are short. */
export const CALLOUT_LIMITS = { lines: 14, columns: 42, notes: 6 }

/** The font sizes to try, the best first. */
const SIZES = [
  { code: 25, name: 25, text: 22 },
  { code: 22, name: 22, text: 20 },
  { code: 20, name: 22, text: 20 },
  { code: 18, name: 22, text: 20 },
  { code: 20, name: 20, text: 18 },
  { code: 18, name: 20, text: 18 },
  { code: 16, name: 20, text: 18 },
]
/** The panel is as wide on every slide, unless its code or the notes need more room. */
const PANEL_WIDTHS = [544, 480, 400]
const MAX_PANEL_PADDING = 24
/** `indent` holds the bend of the joining line and the badge. `margin` is above the first note and below the last. */
const NOTE = { indent: 76, minWidth: 200, badge: 30, leading: 1.2, gap: 12, margin: 4 }
/** The space between the end of a line of code and its dots. */
const LINE_GAP = 10

type Sizes = (typeof SIZES)[number]

interface Panel {
  width: number
  height: number
  rowHeight: number
  noteHeights: number[]
}

/** Returns the figures if they are code and the list that its markers refer to. */
export function findCallouts({ figures }: SlideContent): { code: Code; list: List } | undefined {
  const [code, list, ...others] = figures
  return code?.type === 'code' && others.length === 0 && isCalloutList(list, code) ? { code, list } : undefined
}

function measureLines(code: Code, size: number): number[] {
  const gutter = countGutterColumns(code)
  return code.value.split('\n').map(line => (gutter + countCodeColumns(line)) * size * 0.6)
}

/** A note's first line is centred on its badge. */
function measureNote({ name, text }: Item, sizes: Sizes, width: number): number {
  const firstLine = (name.length > 0 ? sizes.name : sizes.text) * NOTE.leading
  const nameHeight = measureText(name, sizes.name, width, NOTE.leading, weights.strong)
  const textHeight = measureText(text, sizes.text, width, NOTE.leading)

  return Math.max(NOTE.badge, (NOTE.badge - firstLine) / 2 + nameHeight + textHeight)
}

function fitPanel(code: Code, notes: Item[], sizes: Sizes, room: number): Panel | undefined {
  const lineCount = code.value.split('\n').length
  const rowHeight = findRowHeight(lineCount, sizes.code, room)
  if (!rowHeight) return undefined

  const minWidth = Math.ceil(Math.max(...measureLines(code, sizes.code))) + 2 * padding.code.x
  const codeHeight = Math.min(Math.floor(room), lineCount * rowHeight + 2 * MAX_PANEL_PADDING)

  for (const width of PANEL_WIDTHS.map(preferred => Math.max(preferred, minWidth))) {
    const noteWidth = columns.full - width - NOTE.indent
    const noteHeights = notes.map(note => measureNote(note, sizes, noteWidth))
    const stackHeight = Math.ceil(sum(noteHeights) + (notes.length - 1) * NOTE.gap + 2 * NOTE.margin)
    if (noteWidth >= NOTE.minWidth && stackHeight <= room)
      return { width, height: Math.max(codeHeight, stackHeight), rowHeight, noteHeights }
  }
  return undefined
}

/** Returns each note's place, the points at which its lines of code end, and the clicks that highlight one of them. */
function placeNotes(code: Code, lineWidths: number[], list: List, { height, rowHeight, noteHeights }: Panel) {
  const markers = listCalloutMarkers(code)
  const highlights = code.data?.marks?.highlights ?? []
  const lines = listItemNumbers(list).map(number =>
    markers.flatMap(marker => (marker.number === number ? marker.line : [])),
  )

  const getCenter = (line: number) => height / 2 + (line + 0.5 - lineWidths.length / 2) * rowHeight
  const boxes = noteHeights.map((noteHeight, index) => ({
    top: getCenter(lines[index]![0]!) - NOTE.badge / 2,
    height: noteHeight,
  }))
  const tops = stackNotes(boxes, { start: 0, end: height - NOTE.margin, gap: NOTE.gap })

  return lines.map((marked, index) => ({
    top: Math.round(tops[index]!),
    ends: marked.map(line => [Math.round(padding.code.x + lineWidths[line]! + LINE_GAP), Math.round(getCenter(line))]),
    clicks: highlights.flatMap((step, click) => (marked.some(line => step.includes(line)) ? click : [])),
  }))
}

export function arrangeCodeCallouts(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const found = findCallouts(content)
  const flat = found && findFlatList({ ...content, figure: found.list }, 1, Infinity)
  if (!found || !flat) return undefined

  const code = { ...found.code, value: removeCalloutMarkers(found.code.value) }
  const label = code.data?.title
  if (label && wrapsTitle(label, columns.full)) return undefined

  const named = readNamedItems(flat)
  const notes = named ?? flat.rows.map(text => ({ name: [], text }))
  const list = named ? writeItems({ lead: [], figures: [], closing: [] }, flat, named) : [flat.list]
  const room = getPanelRoom(content, space) - (label ? PANEL.titleHeight : 0)

  for (const sizes of SIZES) {
    const panel = fitPanel(code, notes, sizes, room)
    if (!panel) continue

    const callouts = {
      width: panel.width,
      height: panel.height,
      hasNames: named !== undefined,
      clicks: Math.max(0, (code.data?.marks?.highlights.length ?? 0) - 1),
      notes: placeNotes(found.code, measureLines(code, sizes.code), flat.list, panel),
    }
    const body = [...content.lead, code, ...list, ...content.closing]
    return { sizes, body, props: { rowHeight: panel.rowHeight, callouts } }
  }
  return undefined
}
