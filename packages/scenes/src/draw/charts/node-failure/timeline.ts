/** The whole repair on one line, above what the visitors got. */
import type { Point } from '#base/geometry'
import type { Box, Shape } from '../../shapes.ts'
import type { FailureStep } from './step.ts'
import { createCross, createPath, getColour, red, round, served, soft } from '../../shapes.ts'
import { drawPod } from '../board-cards.ts'
import {
  centreLabel,
  createBox,
  createLabel,
  drawText,
  fillBox,
  getSquare,
  HIGHLIGHT,
  measureLabel,
} from '../chart-builder.ts'
import { CHANGE, fadeIn, LEAD, popIn, wipe } from '../motion-presets.ts'
import { getRouteBox } from '../routes.ts'
import { drawStopwatch } from '../stopwatch.ts'
import { drawTraffic } from '../visitors.ts'
import { addBalancer } from './balanced-traffic.ts'
import { addText, formatSeconds } from './step.ts'

interface Phase {
  key: string
  seconds: number
  fill: string
  textColour: string
  /** Its part of the bar. */
  box: Box
  /** When it is drawn, in ms. */
  start: number
  duration: number
}

/** In px. To scale, the pod's start would be too thin to see. */
const LAST_WIDTH = 12
const ROW_HEIGHT = 36
const POD_RADIUS = 28

function listPhases({ chart, layout }: FailureStep): Phase[] {
  const { unknownAt, tolerationSeconds, previous } = chart
  const { x, y, w, h } = layout.timeline.bar
  const deadline = unknownAt + tolerationSeconds
  const waiting = w - LAST_WIDTH
  const silent = (waiting * unknownAt) / deadline
  const podColour = getColour('kubelet')

  return [
    {
      key: 'unnoticed',
      seconds: unknownAt,
      fill: red,
      textColour: red,
      box: createBox(x, y, silent, h),
      start: LEAD,
      duration: 700,
    },
    {
      key: 'waiting',
      seconds: tolerationSeconds,
      fill: HIGHLIGHT.fill,
      textColour: 'var(--score-text)',
      box: createBox(x + silent, y, waiting - silent, h),
      start: LEAD + 1000,
      duration: 1800,
    },
    {
      key: 'starting',
      seconds: previous - deadline,
      fill: podColour,
      textColour: podColour,
      box: createBox(x + waiting, y, LAST_WIDTH, h),
      start: LEAD + 2800,
      duration: CHANGE,
    },
  ]
}

function drawTerm(step: FailureStep, { key, seconds, textColour }: Phase, box: Box): Shape[] {
  const value = formatSeconds(step, seconds)
  const style = { size: 62, weight: 750, fill: textColour }
  // The first delay depends on when the last heartbeat was sent.
  const about = key === 'unnoticed' ? step.t('about') : ''
  const aboutStyle = { size: 26, weight: 700, fill: textColour, anchor: 'end' } as const
  const prefixWidth = key === 'waiting' ? 76 : measureLabel(about, aboutStyle)
  const left = round(box.x + (box.w - measureLabel(value, style) + prefixWidth) / 2)

  return [
    ...(key === 'waiting' ? drawStopwatch([left - 46, box.y + 44], 28) : []),
    ...(about ? [createLabel(left - 8, box.y + 64, about, aboutStyle)] : []),
    createLabel(left, box.y + 64, value, style),
    centreLabel({ ...box, y: box.y + 78, h: 28 }, step.t(key), {
      size: 22,
      weight: 700,
      fill: textColour,
      maxWidth: box.w,
    }),
  ]
}

/** One row of visitors for each replica. Until the cluster notices, the lost pod's row gets no answer. */
function addVisitors(step: FailureStep, { key, box, start, duration }: Phase, label: Box): void {
  const { canvas, chart, pods, t } = step
  const { bar, columns } = step.layout.timeline
  const isFailing = key === 'unnoticed'
  const fill = isFailing ? red : served
  const area = createBox(box.x, box.y + box.h + 6, box.w, pods.length * ROW_HEIGHT + 24)
  const columnCount = Math.max(1, Math.round((columns * box.w) / bar.w))
  const pitch = box.w / columnCount

  const rows = pods.flatMap(({ name }, row) => {
    const points = Array.from({ length: columnCount }, (_, column): Point => [
      round(box.x + (column + 0.5) * pitch),
      area.y + 4 + (row + 0.5) * ROW_HEIGHT,
    ])
    if (isFailing && name === chart.pod)
      return points.flatMap(point => createCross(...point, Math.min(15, round(pitch / 2))))

    return createPath(points.map(point => `M${point.join(' ')}h.01`).join(''), { stroke: served, width: 16 })
  })
  const tint = isFailing ? [fillBox({ ...area, h: area.h - 16 }, { r: 4, fill: getColour('failure', 'soft') })] : []
  const bracket = createPath(`M${area.x + 3} ${area.y + area.h - 10}v10h${round(area.w - 6)}v-10`, {
    stroke: fill,
    width: 3,
  })

  canvas.add(`${key}/visitors`, area, [tint, rows, bracket], wipe('right', start, duration, 'linear'))
  const text = createLabel(
    isFailing ? label.x : label.x + label.w,
    label.y + 27,
    t(isFailing ? 'unanswered' : 'others-answer'),
    {
      size: 24,
      weight: 700,
      fill,
      maxWidth: label.w,
      anchor: isFailing ? undefined : 'end',
    },
  )
  canvas.add(`${key}/label`, label, [text], fadeIn(start + duration))
}

/** The pod at one end of the bar, above the time of day. */
function drawEnd({ chart, t }: FailureStep, centre: Point, seconds: number): Shape[] {
  const pod =
    seconds > 0
      ? drawPod(centre, POD_RADIUS, chart.replacement!.name, 'ready')
      : drawPod(centre, POD_RADIUS, chart.pod, 'lost')

  const minutes = Math.round((chart.timeOfDay + seconds) / 60)
  const time = t('time', { hour: Math.floor(minutes / 60), minute: String(minutes % 60).padStart(2, '0') })
  return [...pod, ...drawText(createBox(centre[0] - 29, centre[1] + 34, 58, 28), time, { size: 21, fill: soft })]
}

export function drawTimeline(step: FailureStep): void {
  const { canvas, chart } = step
  const { terms, plusSigns, bar, balancer, arrivals, failedLabel, servedLabel } = step.layout.timeline
  const phases = listPhases(step)

  for (const [index, phase] of phases.entries()) {
    const { key, box, fill, start, duration } = phase
    canvas.add(key, box, [fillBox({ ...box, w: box.w - 3 }, { r: 4, fill })], wipe('right', start, duration, 'linear'))
    canvas.add(`${key}/term`, terms[index]!, drawTerm(step, phase, terms[index]!), fadeIn(start))
    if (index > 0)
      addText(step, `${key}/plus`, getSquare(plusSigns[index - 1]!, 20), '+', { size: 42, fill: soft }, fadeIn(start))
  }

  canvas.add('arrivals', getRouteBox(arrivals), drawTraffic(arrivals), fadeIn(CHANGE))
  addBalancer(step, balancer, fadeIn(CHANGE))
  addVisitors(step, phases[0]!, failedLabel)
  addVisitors(step, phases[1]!, servedLabel)

  const y = bar.y + bar.h / 2
  const first: Point = [Math.max(29, bar.x - 33), y]
  const last: Point = [canvas.width - 29, y]
  canvas.add('first', getSquare(first, POD_RADIUS), drawEnd(step, first, 0), fadeIn(CHANGE))
  canvas.add('last', getSquare(last, POD_RADIUS), drawEnd(step, last, chart.previous), popIn(phases[2]!.start + CHANGE))
}
