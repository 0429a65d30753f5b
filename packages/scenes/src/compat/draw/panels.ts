/** The panel chart: boxes of text at fixed positions, with numbered arrows whose labels are listed below. */
import type { Position } from '#base/geometry'
import type { ChartCanvas, LabelStyle } from '../../draw/charts/chart-builder.ts'
import type { RenderedPart } from '../../draw/drawing-pieces.ts'
import type { Localized } from '../../draw/localize.ts'
import type { TimedMessage } from '../../draw/message-order.ts'
import type { Box, Shape } from '../../draw/shapes.ts'
import type { Panel, PanelCell, PanelChart, PanelMark } from '../legacy-views.ts'
import { wrapPieces } from '#base/lines'
import { createBox, fillBox, measureLabel } from '../../draw/charts/chart-builder.ts'
import { fadeIn, LEAD, TRIP } from '../../draw/charts/motion-presets.ts'
import {
  createCross,
  createPath,
  createSymbol,
  createText,
  createTick,
  edge,
  faint,
  getBoundingBox,
  getColour,
  ink,
  paper,
  raised,
  red,
  round,
  soft,
} from '../../draw/shapes.ts'
import { VIEW_SIZE } from '../../draw/view-size.ts'

const FONT_SIZES = [16, 15, 14, 13, 12, 11, 10]
const LINE_HEIGHT = 1.15
const PADDING = 6
const MARK_WIDTH = 20
const LEGEND = { y: 324, rowHeight: 21, rows: 2 }
/** Between the arrows of two messages that join the same boxes. */
const ARROW_PITCH = 14
/** After a space, or between the words of a name such as NodeResourcesFit. */
const RE_LINE_BREAK = /(?<= )|(?<=[a-z])(?=[A-Z][a-z])/

function wrapLines(text: string, width: number, style: LabelStyle): string[] {
  const lines = wrapPieces(text.split(RE_LINE_BREAK), line => measureLabel(line.trimEnd(), style) <= width)
  return lines.map(line => line.trimEnd())
}

/** Wraps a cell's text at the largest size that fits. Nothing is cut off. */
function fitText({ text = '', under, tone, mono }: Localized<PanelCell>, area: Box) {
  // Text widths are estimates.
  const [w, h] = [area.w * 0.97, area.h]
  const layouts = FONT_SIZES.map(size => {
    const style = { size, mono, weight: tone === 'strong' ? 700 : 500, fill: tone === 'quiet' ? soft : ink }
    const underStyle = { size: size - 1, fill: soft }
    return [
      ...(text ? wrapLines(text, w, style).map(line => ({ line, style })) : []),
      ...(under ? wrapLines(under, w, underStyle).map(line => ({ line, style: underStyle })) : []),
    ]
  })
  const fits = (lines: (typeof layouts)[number]) =>
    lines.every(({ line, style }) => measureLabel(line, style) <= w && lines.length * style.size * LINE_HEIGHT <= h)
  return layouts.find(fits) ?? layouts.at(-1)!
}

function drawMark(mark: PanelMark, x: number, y: number): Shape[] {
  if (mark === 'yes') return [createTick(x, y, ink, 12)]
  if (mark === 'no') return createCross(x, y, 8)
  if (mark === 'stopped') return [fillBox(createBox(x - 5, y - 5, 10, 10), { r: 1, fill: red })]
  if (mark === 'chosen') return [createText(x, y + 6, '★', { size: 16, anchor: 'middle', fill: ink })]
  return [createPath(`M${x} ${y - 6}a6 6 0 1 0 .01 0M${x} ${y - 3}v3l3 2`, { stroke: ink, width: 1.5 })]
}

function drawBar({ total, used, added }: NonNullable<PanelCell['bar']>, { x, y, w, h }: Box): Shape[] {
  const drawSegment = (from: number, to: number, fill: string) =>
    to > from ? [fillBox(createBox(x + from * w, y + h - 6, (Math.min(to, 1) - from) * w, 4), { r: 0, fill })] : []
  return [
    ...drawSegment(0, total, faint),
    ...drawSegment(0, used, soft),
    ...drawSegment(used, used + added, used + added > total ? red : getColour('kube-scheduler')),
  ]
}

function drawCell(cell: Localized<PanelCell>): Shape[] {
  const { box, mark, bar, align, border, isChanged } = cell
  const indent = mark ? MARK_WIDTH : 0
  const area = createBox(box.x + PADDING + indent, box.y, box.w - 2 * PADDING - indent, box.h - (bar ? 6 : 0))
  const lines = fitText(isChanged && cell.tone !== 'quiet' ? { ...cell, tone: 'strong' } : cell, area)
  const width = Math.max(0, ...lines.map(({ line, style }) => measureLabel(line, style)))
  const left = round(area.x + (area.w - width) * { start: 0, center: 0.5, end: 1 }[align ?? 'start'])
  const [middle, pitch] = [area.y + area.h / 2, (lines[0]?.style.size ?? 0) * LINE_HEIGHT]
  return [
    ...(border === 'top' ? [createPath(`M${box.x} ${box.y}h${box.w}`, { stroke: faint, width: 1 })] : []),
    ...(border === 'all' ? [fillBox(box, { r: 6, fill: paper, stroke: edge, width: 1.5 })] : []),
    ...(bar ? drawBar(bar, { ...area, h: box.h }) : []),
    ...(mark ? drawMark(mark, left - 12, round(middle)) : []),
    ...lines.map(({ line, style }, row) =>
      createText(left, round(middle + (row - (lines.length - 1) / 2) * pitch + style.size * 0.36), line, style),
    ),
  ]
}

function drawPanel(canvas: ChartCanvas, { id, box, actor, isActor, cells }: Localized<Panel>): void {
  const stroke = actor ? getColour(actor) : edge
  canvas.add(id, getBoundingBox([box, ...cells.map(cell => cell.box)]), [
    fillBox(box, { fill: actor && isActor ? getColour(actor, 'soft') : raised, stroke, width: 1.5 }),
    actor && isActor ? createSymbol(actor, box.x + 7, box.y + 9, 22, stroke) : [],
    ...cells.map(drawCell),
  ])
}

/** Finds a panel, and its box or that of one of its rows. */
function findEnd({ panels }: Localized<PanelChart>, id: string): { panel: Localized<Panel>; box: Box } {
  const panel = panels.find(panel => panel.id === id) ?? panels.find(panel => id.startsWith(`${panel.id}/`))!
  return { panel, box: panel.cells.find(cell => `${panel.id}/${cell.id}` === id)?.box ?? panel.box }
}

/** Returns the nearest positions in two ranges, or the same position in both if they overlap. */
function findNearest(start: number, size: number, otherStart: number, otherSize: number, shift: number): number[] {
  const [low, high] = [Math.max(start, otherStart), Math.min(start + size, otherStart + otherSize)]
  const middle = (low + high) / 2 + shift
  if (low < high) return [middle, middle]
  return start < otherStart ? [high, low] : [low, high]
}

function drawNumber({ x, y }: Position, { turn, failed }: TimedMessage): Shape[] {
  return [
    fillBox(createBox(x - 9, y - 9, 18, 18), { r: 9, fill: failed ? red : ink }),
    createText(round(x), round(y + 4.5), String(turn), { size: 13, weight: 700, anchor: 'middle', fill: paper }),
  ]
}

/** An arrow's corners, and where its number goes. */
interface Route {
  points: Position[]
  badge: Position
}

/** `lane` separates the messages between the same two boxes. It is 0 for a single one. */
function routeBetween(from: Box, to: Box, lane: number): Route {
  const shift = lane * ARROW_PITCH
  const [x1, x2] = findNearest(from.x, from.w, to.x, to.w, shift) as [number, number]
  const [y1, y2] = findNearest(from.y, from.h, to.y, to.h, shift) as [number, number]
  const drop = x1 !== x2 && y1 !== y2 ? shift : 0
  const along = 0.5 + Math.max(-0.3, Math.min(0.3, lane * 0.25)) * (x2 + y2 < x1 + y1 ? -1 : 1)
  return {
    points: [
      { x: x1, y: y1 + drop },
      { x: x2, y: y2 + drop },
    ],
    badge: { x: x1 + (x2 - x1) * along, y: y1 + drop + (y2 - y1) * along },
  }
}

/** Rows of one panel touch, so their arrows run to its right, each further out than the last. */
function routeBeside(panel: Box, from: Box, to: Box, index: number): Route {
  const x = Math.min(panel.x + panel.w + 24 + index * 22, VIEW_SIZE.width - 10)
  const side = Math.min(panel.x + panel.w, x - 24)
  const [y1, y2] = [from, to].map(({ y, h }) => y + h / 2 + Math.min(index * 8 - h / 4, h / 2)) as [number, number]
  return {
    points: [
      { x: side, y: y1 },
      { x, y: y1 },
      { x, y: y2 },
      { x: side, y: y2 },
    ],
    badge: { x, y: (y1 + y2) / 2 },
  }
}

function drawArrow(message: TimedMessage, { points, badge }: Route): { box: Box; shapes: Shape[] } {
  const [from, to] = points.slice(-2) as [Position, Position]
  const angle = Math.atan2(to.y - from.y, to.x - from.x)
  const getBarb = (turn: number) => ({ x: to.x - 10 * Math.cos(angle + turn), y: to.y - 10 * Math.sin(angle + turn) })
  const toPathData = (corners: Position[]) => `M${corners.map(({ x, y }) => `${round(x)} ${round(y)}`).join('L')}`
  const style = { stroke: message.failed ? red : ink, width: 2.2 }
  return {
    box: getBoundingBox(points.map(({ x, y }) => createBox(x - 10, y - 10, 20, 20))),
    shapes: [
      createPath(toPathData(points), { ...style, ...(message.failed && { dash: '5 5' }) }),
      createPath(toPathData([getBarb(0.45), to, getBarb(-0.45)]), style),
      ...drawNumber(badge, message),
    ],
  }
}

function drawMessages(canvas: ChartCanvas, chart: Localized<PanelChart>): void {
  const { messages } = canvas
  const getPair = ({ from, to }: TimedMessage) => [from, to].sort().join()
  const columns = Math.ceil(messages.length / LEGEND.rows)
  for (const [index, message] of messages.entries()) {
    const parallel = messages.filter(other => getPair(other) === getPair(message))
    const lane = parallel.indexOf(message) - (parallel.length - 1) / 2
    const [from, to] = [findEnd(chart, String(message.from)), findEnd(chart, String(message.to))]
    const route =
      from.panel === to.panel
        ? routeBeside(from.panel.box, from.box, to.box, index)
        : routeBetween(from.box, to.box, lane)
    const arrow = drawArrow(message, route)
    const width = VIEW_SIZE.width / columns
    const [x, y] = [(index % columns) * width, LEGEND.y + Math.floor(index / columns) * LEGEND.rowHeight]
    const box = createBox(x + 18, y, width - 18, LEGEND.rowHeight)
    const label = drawCell({ id: message.id, box, text: message.word, mark: message.failed ? 'no' : undefined })
    const shapes = [arrow.shapes, drawNumber({ x: x + 10, y: y + LEGEND.rowHeight / 2 }, message), label]
    const bounds = getBoundingBox([arrow.box, { ...box, x, w: width }])
    canvas.addMessage(message, bounds, { x: bounds.x }, shapes, fadeIn(LEAD + index * TRIP))
  }
}

function scalePart(part: RenderedPart, scale: number): void {
  const box = createBox(part.x * scale, part.y * scale, part.w * scale, part.h * scale)
  Object.assign(part, box, { marks: `<g transform="scale(${scale})">${part.marks}</g>` })
}

export function drawPanels(canvas: ChartCanvas, chart: Localized<PanelChart>): void {
  chart.panels.forEach(panel => drawPanel(canvas, panel))
  drawMessages(canvas, chart)
  if (!canvas.isPortrait) return
  // The positions are the script's, so a phone gets the same drawing, smaller.
  canvas.add('stage', createBox(0, 0, VIEW_SIZE.width, VIEW_SIZE.height), [])
  for (const part of [...canvas.parts, ...canvas.lines]) scalePart(part, canvas.width / VIEW_SIZE.width)
}
