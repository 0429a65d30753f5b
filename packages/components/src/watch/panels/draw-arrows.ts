/** The way of a write to its card, and of an event to its rows. Those of the caption's revision stay. Lengths are in px. */
import type { Point } from '#base/geometry'
import type { ChartCanvas } from '#scenes/charts'
import type { Box, Hue } from '#scenes/shapes'
import type { CardLayout } from './draw-etcd.ts'
import type { RowLayout } from './draw-panel.ts'
import type { PanelsChart, PanelsLayout } from './layout.ts'
import type { Beat, Stage } from './timing.ts'
import { createBox, createOverlay, drawArrow, fillBox, wipe } from '#scenes/charts'
import { createCross, getBoundingBox, getColour } from '#scenes/shapes'
import { findBeat } from './timing.ts'

export interface ArrowContext {
  canvas: ChartCanvas
  chart: PanelsChart
  layout: PanelsLayout
  cards: readonly CardLayout[]
  /** By panel. */
  rows: readonly RowLayout[][]
  beats: readonly Beat[]
}

interface Arrow {
  id: string
  stage: Stage
  hue: Hue
  route: Point[]
  /** Its start has a dot, and its end a cross. */
  isFromPanel?: boolean
  isRefused?: boolean
}

/** The API server's title, below which a write without a panel starts. */
export const API_TITLE_HEIGHT = 38

const ARROW = { shaftWidth: 3.5, headLength: 9, headHalfWidth: 6.5 }
const DOT_RADIUS = 4.5
const CROSS_RADIUS = 9
/** Where the two vertical lanes are in the API server's width. */
const LANES = { near: 0.32, far: 0.68 }
const PHONE_LANE = 8
/** From a card's bottom to the arrow of its event, and from there to that of its write. */
const CARD_OFFSETS = { event: 22, write: 14 }
/** A write leaves its panel just below the rows. */
const WRITE_OFFSET = { rows: 8, bottom: 4 }
const FADE_DURATION = 150

const getRight = ({ x, w }: Box) => x + w
const getBottom = ({ y, h }: Box) => y + h

function getPanelExit({ layout, rows }: ArrowContext, panel: number): number {
  const { box } = layout.panels[panel]!
  const last = rows[panel]!.at(-1)?.box ?? box
  return Math.min(getBottom(last) + WRITE_OFFSET.rows, getBottom(box) - WRITE_OFFSET.bottom)
}

const getEventY = ({ box }: CardLayout) => Math.max(getBottom(box) - CARD_OFFSETS.event, box.y + box.h / 2)

/** The write takes the lane in which it doesn't cross its own event. */
function chooseLanes(context: ArrowContext, card: CardLayout | undefined): { write: number; event: number } {
  const { canvas, chart, layout } = context
  if (canvas.isPortrait) return { write: canvas.width - PHONE_LANE, event: PHONE_LANE }

  const { x, w } = layout.api
  const near = x + w * LANES.near
  const far = x + w * LANES.far
  const panel = card?.card.writer?.panel
  if (!chart.apiServer) return { write: near, event: x + w / 2 }

  const isBelow = card && panel !== undefined && getEventY(card) > getPanelExit(context, panel)
  return isBelow ? { write: far, event: near } : { write: near, event: far }
}

function routeWrite(context: ArrowContext, target: CardLayout): Arrow[] {
  const { canvas, layout } = context
  const { card, box } = target
  if (!card.writer) return []

  const { panel, program } = card.writer
  const lane = chooseLanes(context, target).write
  const arrow = { id: `write/${card.id}`, stage: 'write', hue: program, isFromPanel: panel !== undefined } as const
  const y = getEventY(target) + (panel === undefined ? -1 : 1) * CARD_OFFSETS.write

  const start: Point[] = []
  if (panel === undefined) {
    start.push([lane, layout.api.y + (canvas.isPortrait ? layout.api.h : API_TITLE_HEIGHT)])
  } else {
    const { box: panelBox } = layout.panels[panel]!
    const exit = getPanelExit(context, panel)
    start.push([canvas.isPortrait ? getRight(panelBox) : panelBox.x, exit], [lane, exit])
  }

  const turnY = canvas.isPortrait || panel !== undefined ? y : Math.max(y, start[0]![1] + WRITE_OFFSET.rows)
  if (card.kind === 'revision') return [{ ...arrow, route: [...start, [lane, turnY], [getRight(box), turnY]] }]

  // Without a revision, the request gets no further than the API server.
  if (panel === undefined || canvas.isPortrait) return []
  return [{ ...arrow, route: start, isRefused: card.kind === 'failure' }]
}

function routeEvents(context: ArrowContext, beat: Beat, source: CardLayout | undefined): Arrow[] {
  const { canvas, chart, layout, rows, beats } = context
  const lane = chooseLanes(context, source).event
  const hue = chart.apiServer ? 'kube-apiserver' : 'etcd'
  const isDelivered = ({ row }: RowLayout) =>
    source
      ? row.kind === 'event' && source.card.revisions.includes(row.revision!)
      : row.isHighlighted && row.kind !== 'notice' && findBeat(beats, row) === beat

  const sourceY = source && getEventY(source)
  const startY = canvas.isPortrait ? layout.api.y : sourceY
  const arrows = rows.flatMap((panelRows, panel) =>
    panelRows.filter(isDelivered).map(({ row, firstLine }): Arrow => {
      const y = firstLine.y + firstLine.h / 2
      const route: Point[] = [
        [lane, startY ?? y],
        [lane, y],
        [firstLine.x, y],
      ]
      return { id: `event/${panel}/${row.id}`, stage: 'send', hue: row.kind === 'error' ? 'failure' : hue, route }
    }),
  )
  if (!source || (!chart.apiServer && arrows.length === 0)) return arrows

  const edge: Point = [canvas.isPortrait ? source.box.x : getRight(source.box), sourceY!]
  const route: Point[] = canvas.isPortrait ? [edge, [lane, sourceY!], [lane, startY!]] : [edge, [lane, sourceY!]]
  return [...arrows, { id: `report/${source.card.id}`, stage: 'report', hue: 'etcd', route }]
}

const surround = ([x, y]: Point, radius: number) => createBox(x - radius, y - radius, 2 * radius, 2 * radius)

/** An arrow is uncovered along its longer side. */
function getDirection(route: readonly Point[]): Parameters<typeof wipe>[0] {
  const dx = route.at(-1)![0] - route[0]![0]
  const dy = route.at(-1)![1] - route[0]![1]

  if (Math.abs(dx) >= Math.abs(dy)) return dx > 0 ? 'right' : 'left'
  return dy > 0 ? 'down' : 'up'
}

function drawShapes({ hue, route, isFromPanel, isRefused }: Arrow) {
  const colour = getColour(isRefused ? 'failure' : hue)
  const shapes = drawArrow(route, colour, undefined, ARROW)

  if (isFromPanel) shapes.push(fillBox(surround(route[0]!, DOT_RADIUS), { r: DOT_RADIUS, fill: colour }))
  if (isRefused) shapes.push(...createCross(...route.at(-1)!, CROSS_RADIUS))

  const head = surround(route.at(-1)!, isRefused ? CROSS_RADIUS : ARROW.headHalfWidth)
  return { shapes, box: getBoundingBox([head, ...route.map(point => surround(point, DOT_RADIUS))]) }
}

export function drawArrows(context: ArrowContext): void {
  const { canvas, chart, layout, cards, beats } = context
  const lasting = cards.findLast(({ card }) => card.isHighlighted)
  const overlays = []

  for (const beat of beats) {
    const card = cards.find(item => item.card === beat.card)
    // A phone has no room for this beat's card.
    if (beat.card && !card) continue

    const writes = card ? routeWrite(context, card) : []
    const events = beat.times.send ? routeEvents(context, beat, card) : []
    const [lastStart, lastDuration] = Object.values(beat.times).at(-1) ?? [0, 0]

    for (const arrow of [...writes, ...events]) {
      const { shapes, box } = drawShapes(arrow)
      const time = beat.times[arrow.stage]
      const motion = time && wipe(getDirection(arrow.route), ...time)
      // Once its event is on its way, only a watcher's own write still needs its arrow.
      const isNeeded = arrow.stage !== 'write' || arrow.isFromPanel || chart.phase === 'stored'

      if ((!card || card === lasting) && isNeeded) canvas.add(arrow.id, box, shapes, motion)
      else if (motion)
        overlays.push(createOverlay(box, shapes, [time[0], lastStart + lastDuration], motion.tweens, FADE_DURATION))
    }
  }

  canvas.add('arrows', layout.api, [], { overlays })
}
