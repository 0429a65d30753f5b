/** The last step: watches fan out to a grid of kubelets, and only one of them gets the event. */
import type { Point } from '#base/geometry'
import type { WatchChart } from '#scenes/frames'
import type { Box, Shape, Tween } from '#scenes/shapes'
import type { WatchContext } from './context.ts'
import {
  centreLabel,
  CHANGE,
  count,
  createBox,
  createLabel,
  drawArrow,
  fadeIn,
  getCentre,
  LEAD,
  popIn,
  wipe,
} from '#scenes/charts'
import { createPath, getColour, round } from '#scenes/shapes'
import { getLaneBox, getWatcherBox } from './layout.ts'
import { API_COLOUR, drawEnvelope, getEnvelopeBox, getRestingPoint, moveTo } from './pipes.ts'
import { drawWatcher } from './watchers.ts'

/** In ms: how long the fan takes to open, when it is open, and when the event leaves. */
const OPENING_DURATION = 1400
const OPENED = LEAD + OPENING_DURATION
const SENT = OPENED + CHANGE
const DELIVERY_DURATION = 900

const GRID = { rows: 25, squareWidth: 3, squareHeight: 5.6, headingHeight: 36 }
const CURVES = { pitch: 3, gap: 3 }
/** The curve of the watch that matches starts below the others, and is made of straight segments. */
const ROUTE = { drop: 46, bendWidth: 120, segments: 16, padding: 18 }
const ROUTE_ARROW = { shaftWidth: 9, headLength: 22, headHalfWidth: 17 }
const COUNTER = { left: 18, w: 200, h: 84, rise: 60, baseline: 46, unitBaseline: 77 }
const ETCD_COUNTER = { h: 124, rise: 74, baseline: 52, lineHeight: 21, firstLine: 79 }
const COUNTER_STYLE = { size: 60, weight: 700 }
/** The counter starts with the kubelets of the previous steps. */
const INITIAL_COUNT = 2

/** One curve per row, and one square per kubelet. The squares are a path's dashes, which avoids a thousand elements. */
function drawFan({ canvas, layout: { kubeletGrid: grid, pipes } }: WatchContext, kubelets: number): void {
  const left = pipes[0]!.from
  const controlX = round((left + grid.x) / 2)
  const rows = Array.from({ length: GRID.rows }, (_, row) => round(grid.y + ((row + 0.5) * grid.h) / GRID.rows))
  const curves = rows.map((endY, row) => {
    const startY = round(getCentre(grid)[1] + (row - (GRID.rows - 1) / 2) * CURVES.pitch)
    return `M${left} ${startY}C${controlX} ${startY} ${controlX} ${endY} ${grid.x - CURVES.gap} ${endY}`
  })

  const gap = grid.w / Math.ceil(kubelets / GRID.rows) - GRID.squareWidth
  const squares = createPath(rows.map(y => `M${grid.x} ${y}h${grid.w}`).join(''), {
    stroke: getColour('kubelet'),
    width: GRID.squareHeight,
    dash: `${GRID.squareWidth} ${gap.toFixed(3)}`,
    cap: 'butt',
    opacity: 0.6,
  })

  const shapes = [createPath(curves.join(''), { stroke: API_COLOUR, width: 1.3, opacity: 0.55 }), squares]
  const tweens: Tween[] = [
    ['opacity', '0', '1', LEAD, LEAD + CHANGE],
    ['transform', 'scaleY(0.02)', 'none', LEAD, OPENED],
  ]
  canvas.add('fan', { ...grid, x: left, w: grid.x + grid.w - left }, shapes, { tweens })
}

function drawKubeletCounts({ canvas, layout: { kubeletGrid: grid, pipes } }: WatchContext, total: number): void {
  const box = createBox(pipes[0]!.from + COUNTER.left, grid.y - COUNTER.rise, COUNTER.w, COUNTER.h)
  const drawValue = (value: number): Shape[] => [
    createLabel(box.x, box.y + COUNTER.baseline, canvas.t('number', { value }), { ...COUNTER_STYLE, fill: API_COLOUR }),
    createLabel(box.x, box.y + COUNTER.unitBaseline, canvas.t('watches'), { size: 22, weight: 700, fill: API_COLOUR }),
  ]
  canvas.add('fan/count', box, drawValue(total), count(box, drawValue, [INITIAL_COUNT, total], LEAD, OPENING_DURATION))

  const heading: Box = { ...grid, y: grid.y - GRID.headingHeight, h: GRID.headingHeight }
  const style = { size: 22, weight: 700, fill: getColour('kubelet') }
  canvas.add('kubelets', heading, [centreLabel(heading, canvas.t('kubelets', { count: total }), style)], fadeIn(OPENED))
}

function drawEtcdCount({ canvas, layout: { etcdPipe } }: WatchContext, watches: number): void {
  const box = getLaneBox({ ...etcdPipe, y: etcdPipe.y - ETCD_COUNTER.rise }, ETCD_COUNTER.h)
  const [x] = getCentre(box)
  const style = { anchor: 'middle', weight: 700, fill: getColour('etcd') } as const
  const unit = ['watch', canvas.t('for-pods')].map((text, row) =>
    createLabel(x, box.y + ETCD_COUNTER.firstLine + row * ETCD_COUNTER.lineHeight, text, style),
  )

  const number = createLabel(x, box.y + ETCD_COUNTER.baseline, String(watches), { ...style, ...COUNTER_STYLE })
  canvas.add('etcd/count', box, [number, unit], popIn(OPENED))
}

/** An S-curve, as points at equal horizontal distances. */
function listBendPoints([startX, startY]: Point, endY: number): Point[] {
  return Array.from({ length: ROUTE.segments + 1 }, (_, index) => {
    const progress = index / ROUTE.segments
    const eased = (1 - Math.cos(Math.PI * progress)) / 2
    return [startX + progress * ROUTE.bendWidth, startY + eased * (endY - startY)]
  })
}

/** The kubelet whose selector matches keeps its place, and the envelope follows its curve. */
function drawRecipient(context: WatchContext): void {
  const { canvas, chart, layout } = context
  const watcher = chart.watchers[0]!
  const pipe = layout.pipes.at(-1)!
  const top = getCentre(layout.kubeletGrid)[1] + ROUTE.drop
  const bend = listBendPoints([pipe.from, top], pipe.y)

  const routeBox = createBox(pipe.from, top - ROUTE.padding, pipe.to - pipe.from, pipe.y - top + 2 * ROUTE.padding)
  const route = drawArrow([...bend, [pipe.to, pipe.y]], API_COLOUR, undefined, ROUTE_ARROW)
  canvas.add('fan/match', routeBox, route, wipe('right', SENT, DELIVERY_DURATION, 'linear'))

  const box = getWatcherBox(pipe)
  canvas.add(watcher.id, box, drawWatcher(context, watcher, box, true))

  const points = [...bend, getRestingPoint(pipe)]
  const envelope = getEnvelopeBox(points.at(-1)!)
  const getTime = ([x]: Point) => Math.round(SENT + (DELIVERY_DURATION * (x - pipe.from)) / routeBox.w)
  const legs = points.slice(1).map((end, index): Tween => {
    const start = points[index]!
    return ['transform', moveTo(envelope, start), moveTo(envelope, end), getTime(start), getTime(end), 'linear']
  })

  const tweens = [...fadeIn(SENT).tweens!, ...legs]
  canvas.addMessage(canvas.messages[0]!, envelope, { x: layout.entrance }, drawEnvelope(envelope, chart.pod), {
    tweens,
  })
}

export function drawFanOut(context: WatchContext, { kubelets, etcdWatches }: NonNullable<WatchChart['fanOut']>): void {
  drawFan(context, kubelets)
  drawKubeletCounts(context, kubelets)
  drawEtcdCount(context, etcdWatches)
  drawRecipient(context)
}
