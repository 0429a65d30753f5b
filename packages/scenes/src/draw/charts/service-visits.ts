/** The needle spins for each visitor, and a number counts up beside the pod that it picks. */
import type { ServiceRulesChart } from '../../frames/chart-types.ts'
import type { RenderedPart, Tween } from '../drawing-pieces.ts'
import type { Box, Shape } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import type { Lane, RulesLayout } from './service-rules-layout.ts'
import { getBoundingBox, paper, served } from '../shapes.ts'
import { centreLabel, createBox, fillBox, getSquare } from './chart-builder.ts'
import { CHANGE, createOverlay, fadeIn, LEAD, wipe } from './motion-presets.ts'
import { drawCrowd, drawTraffic } from './visitors.ts'
import { drawNeedle, drawWheel, getSliceAngle } from './wheel.ts'

/** In degrees from the middle of a slice, so that the needle leaves its letter clear. */
const NEEDLE_OFFSET = -32
const START_ANGLE = -90
/** In px. */
const DOT_RADIUS = 12
const CROWD_SIZE = 60

/** The first visitors come one at a time, slowly enough to follow. The others flow. */
const SLOW_COUNT = 3
/** In ms. */
const SLOW = { trip: 320, spin: 560 }
const SLOW_VISIT = SLOW.spin + 2 * SLOW.trip
const FAST_VISIT = 70
const FLOW_START = LEAD + SLOW_COUNT * SLOW_VISIT

/** A visitor's pod, and times in ms: it sets off, reaches the wheel, leaves it, and reaches the pod. */
interface Visit {
  podIndex: number
  start: number
  spinStart: number
  spinEnd: number
  end: number
}

export const listPodNames = ({ endpoints }: ServiceRulesChart): string[] => endpoints.map(({ pod }) => pod)

function scheduleVisit(podIndex: number, order: number): Visit {
  if (order < SLOW_COUNT) {
    const start = LEAD + order * SLOW_VISIT
    const spinStart = start + SLOW.trip
    return { podIndex, start, spinStart, spinEnd: spinStart + SLOW.spin, end: start + SLOW_VISIT }
  }

  const start = FLOW_START + CHANGE + (order - SLOW_COUNT) * FAST_VISIT
  return { podIndex, start, spinStart: start, spinEnd: start + FAST_VISIT, end: start + FAST_VISIT }
}

function addSpins(canvas: ChartCanvas, pods: readonly string[], visits: readonly Visit[], layout: RulesLayout): void {
  const { wheel, radius } = layout
  const box = getSquare(wheel, radius)

  // A slow spin makes a whole turn more than it needs.
  const getAngle = ({ podIndex }: Visit, order: number) =>
    360 * Math.min(order + 1, SLOW_COUNT) + getSliceAngle(podIndex, pods.length, true) + NEEDLE_OFFSET
  const angles = [START_ANGLE, ...visits.map(getAngle)]
  const rotate = (order: number) => `rotate(${angles[order]! - angles.at(-1)!}deg)`
  const tweens = visits.map(({ spinStart, spinEnd }, order): Tween => [
    'transform',
    rotate(order),
    rotate(order + 1),
    spinStart,
    spinEnd,
  ])

  // Only slow picks are highlighted, since the others would flicker. An overlay covers the needle, so it has its own.
  const drawPick = ({ podIndex }: Visit) => drawWheel(wheel, radius, pods, { isClockwise: true, picked: podIndex })
  const overlays = visits.slice(0, SLOW_COUNT).map((visit, order) => {
    const shapes = [...drawPick(visit), ...drawNeedle(layout, angles[order + 1]!)]
    return createOverlay(box, shapes, [visit.spinEnd, visit.end + CHANGE])
  })

  const last = visits.at(-1)!
  const slices = drawPick(last).filter(shape => shape.is !== 'text')
  canvas.add('wheel/pick', box, slices, { ...fadeIn(last.end), overlays })
  canvas.add('needle', box, drawNeedle(layout, angles.at(-1)!), { tweens })
}

function createMovingDot([from, to]: Lane, start: number, end: number, hiddenAt = end): RenderedPart {
  const box = getSquare(to, DOT_RADIUS)
  const dot = fillBox(box, { r: DOT_RADIUS, fill: served, stroke: paper, width: 2 })
  const move: Tween = ['transform', `translate(${from[0] - to[0]}px, ${from[1] - to[1]}px)`, 'none', start, end]

  return createOverlay(box, [dot], [start, hiddenAt], [move])
}

/** Counts one more at each of the times. */
function addCounter(canvas: ChartCanvas, id: string, box: Box, times: number[], draw: (count: number) => Shape): void {
  const overlays = times.map((time, count) => createOverlay(box, [draw(count)], [times[count - 1] ?? CHANGE, time]))

  canvas.add(id, box, [draw(times.length)], { ...fadeIn(times.at(-1) ?? CHANGE, 0), overlays })
}

function addCrowd(canvas: ChartCanvas, visits: readonly Visit[], { crowd, entrance, pods }: RulesLayout): void {
  const overlays = visits
    .slice(0, SLOW_COUNT)
    .flatMap(({ podIndex, start, spinStart, spinEnd, end }) => [
      createMovingDot(entrance, start, spinStart, spinEnd),
      createMovingDot(pods[podIndex]!.lane, spinEnd, end),
    ])
  canvas.add('visitor', getSquare(crowd, CROWD_SIZE), drawCrowd(crowd, CROWD_SIZE), { ...fadeIn(CHANGE), overlays })

  const box = createBox(0, crowd[1] + 38, 2 * crowd[0] + 16, 32)
  const draw = (count: number) =>
    centreLabel(box, canvas.t('rules.visitor-count', { count }), { size: 24, weight: 700, fill: served })
  const times = visits.map(({ start }) => start)
  addCounter(canvas, 'visitors/count', box, times, draw)
}

function addFlow(canvas: ChartCanvas, turn: number, lanes: readonly Lane[]): void {
  const box = getBoundingBox(lanes.flat().map(point => getSquare(point, DOT_RADIUS)))
  const shapes = lanes.map(([from, to]) => drawTraffic(`M${from.join(' ')}L${to.join(' ')}`))
  const motion = wipe(canvas.isPortrait ? 'down' : 'right', FLOW_START + turn * CHANGE, CHANGE)

  canvas.addMessage(canvas.messages[turn]!, box, { x: box.x }, shapes, motion)
}

export function addVisits(canvas: ChartCanvas, chart: ServiceRulesChart, layout: RulesLayout): void {
  const pods = listPodNames(chart)
  const visits = chart.picks.map((pod, order) => scheduleVisit(pods.indexOf(pod), order))

  addSpins(canvas, pods, visits, layout)
  addCrowd(canvas, visits, layout)

  for (const [index, pod] of pods.entries()) {
    const box = getSquare(layout.pods[index]!.counter, 35)
    const times = visits.filter(({ podIndex }) => podIndex === index).map(({ end }) => end)
    const draw = (count: number) => centreLabel(box, String(count), { size: 48, weight: 750, fill: served })
    addCounter(canvas, `visits/${pod}`, box, times, draw)
  }

  const exits = layout.pods.map(({ lane }) => lane)
  addFlow(canvas, 0, [layout.entrance])
  addFlow(canvas, 1, exits)
}
