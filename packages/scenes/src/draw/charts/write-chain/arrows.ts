/** The zigzag: a dotted watch event from the board down to a writer, and its solid write back. */
import type { Point } from '#base/geometry'
import type { Box, Shape } from '../../shapes.ts'
import type { ChainStep } from './step.ts'
import { getBoundingBox, getColour, ink, round } from '../../shapes.ts'
import { createBox, createLabel, drawArrow, getCentre, getSquare } from '../chart-builder.ts'
import { LEAD, wipe } from '../motion-presets.ts'
import { WATCH_DASH } from '../routes.ts'
import { getReplayStart, getWriteStart, LINKS, REPLAY_MS, ROWS } from './step.ts'

interface ChainArrow {
  id: string
  from: Point
  /** Includes the label. */
  box: Box
  shapes: Shape[]
  label: Shape
  direction: Parameters<typeof wipe>[0]
}

/** In px. A watch event keeps `clearance` from the writes above and below it. */
const SPACING = { clearance: 14, tip: 3, margin: 12, labelBaseline: 24, labelInset: 7 }
const LEGEND = { arrowLength: 56, gap: 10 }
const PAST_OPACITY = 0.25
const WATCH_COLOUR = getColour('kube-apiserver')

function drawSlantedArrow([x, y]: Point, [toX, toY]: Point, colour: string, dash?: string): Shape[] {
  const tip: Point = [round(x + Math.hypot(toX - x, toY - y)), y]
  const degrees = round((Math.atan2(toY - y, toX - x) * 180) / Math.PI)

  return drawArrow([[x, y], tip], colour, dash).map(shape => ({ ...shape, transform: `rotate(${degrees} ${x} ${y})` }))
}

/** A label below a row's write, next to its writer. */
function drawLabel({ canvas, layout }: ChainStep, row: number, key: 'watch' | 'write', fill: string): Shape {
  const writer = layout.writers[row]!
  const baseline = getCentre(writer)[1] + SPACING.labelBaseline

  return createLabel(writer.x - SPACING.labelInset, baseline, canvas.t(`chain.${key}`), {
    anchor: 'end',
    weight: 700,
    fill,
  })
}

function createWatch(step: ChainStep, row: number): ChainArrow {
  const { board, writers } = step.layout
  const from: Point = [board.x + board.w + 2 * SPACING.tip, getCentre(writers[row - 1]!)[1] + SPACING.clearance]
  const to: Point = [writers[row]!.x - 2 * SPACING.tip, getCentre(writers[row]!)[1] - SPACING.clearance + SPACING.tip]

  return {
    id: `watch/${row}`,
    from,
    box: getBoundingBox([from, to].map(point => getSquare(point, SPACING.margin))),
    shapes: drawSlantedArrow(from, to, WATCH_COLOUR, WATCH_DASH),
    label: drawLabel(step, row - 1, 'watch', WATCH_COLOUR),
    direction: step.canvas.isPortrait ? 'down' : 'right',
  }
}

function createWrite(step: ChainStep, row: number): ChainArrow {
  const { board, padding, writers } = step.layout
  const colour = getColour(LINKS[row]!.writer)
  const y = getCentre(writers[row]!)[1]
  const from: Point = [writers[row]!.x, y]
  const end = board.x + board.w - padding + SPACING.tip

  return {
    id: `write/${row}`,
    from,
    box: createBox(end, y - SPACING.margin, from[0] - end, 2 * SPACING.margin + SPACING.labelBaseline),
    shapes: drawArrow([from, [end, y]], colour),
    label: drawLabel(step, row, 'write', colour),
    direction: 'left',
  }
}

/** A row's arrows, in the order in which they travel. */
function listArrows(step: ChainStep, row: number): ChainArrow[] {
  return row === 0 ? [createWrite(step, row)] : [createWatch(step, row), createWrite(step, row)]
}

function addPastArrows(step: ChainStep, row: number): void {
  for (const { id, box, shapes } of listArrows(step, row)) {
    const faded = shapes.map(shape => ({ ...shape, opacity: PAST_OPACITY }))
    step.canvas.add(id, box, faded)
  }
}

function addReplay(step: ChainStep, row: number): void {
  // One labelled pair explains them all, and the last has the most room.
  const isLabelled = row === ROWS.status && !step.layout.legend

  for (const { id, box, shapes, label, direction } of listArrows(step, row)) {
    const start = getReplayStart(row) - (direction === 'left' ? 0 : REPLAY_MS)
    const motion = wipe(direction, start, REPLAY_MS, 'linear')
    step.canvas.add(`${id}/replay`, box, isLabelled ? [...shapes, label] : shapes, motion)
  }
}

function addMessages(step: ChainStep): void {
  const { canvas, layout, activeRow } = step

  for (const message of canvas.messages) {
    const isWrite = message.kind === 'writes'
    const { from, box, shapes, label, direction } = (isWrite ? createWrite : createWatch)(step, activeRow)
    const motion = wipe(direction, isWrite ? getWriteStart(activeRow) : LEAD)
    canvas.addMessage(message, box, { x: from[0] }, layout.legend ? shapes : [...shapes, label], motion)
  }
}

function addLegend({ canvas }: ChainStep, box: Box): void {
  const entries = [
    { key: 'watch', fill: WATCH_COLOUR, dash: WATCH_DASH },
    { key: 'write', fill: ink },
  ]
  const shapes = entries.flatMap(({ key, fill, dash }, index) => {
    const y = box.y + ((index + 0.5) * box.h) / entries.length
    const tip: Point = [box.x + LEGEND.arrowLength, y]
    const label = createLabel(tip[0] + LEGEND.gap, y + 7, canvas.t(`chain.${key}`), { weight: 700, fill })
    return [...drawArrow([[box.x, y], tip], fill, dash), label]
  })

  canvas.add('legend', box, shapes)
}

export function addArrows(step: ChainStep): void {
  const pastRows = [...LINKS.keys()].slice(0, step.activeRow)
  for (const row of pastRows) addPastArrows(step, row)

  if (step.chart.stage === 'summary') pastRows.forEach(row => addReplay(step, row))
  else addMessages(step)

  if (step.layout.legend) addLegend(step, step.layout.legend)
}
