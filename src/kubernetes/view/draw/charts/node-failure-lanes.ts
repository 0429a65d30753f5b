/** The lanes of the node failure chart: one object each, with time running from left to right. */
import type { Motion, Tween } from '../drawing-pieces.ts'
import type { Box, Hue, Shape } from '../shapes.ts'
import type { ChartCanvas, LabelStyle } from './chart-builder.ts'
import type { FailureView } from './node-failure-machines.ts'
import { createPath, edge, getColour, ink, red, round, soft } from '../shapes.ts'
import {
  centreLabel,
  createBox,
  createLabel,
  drawPodHexagon,
  fillBox,
  HIGHLIGHT,
  measureLabel,
} from './chart-builder.ts'
import { CHANGE, count, createOverlay, fadeIn, LEAD, morph, TRIP, wipe } from './motion-presets.ts'
import { getStageTiming } from './node-failure-machines.ts'

export interface Lane {
  box: Box
  /** Converts seconds to an x coordinate. */
  toX: (seconds: number) => number
}

const CONTROLLER = 'node-lifecycle-controller'

/** The part of a lane between two times. */
function getSpan({ box, toX }: Lane, from?: number, to?: number): Box {
  const left = from === undefined ? box.x : toX(from) + 2
  return createBox(left, box.y, (to === undefined ? box.x + box.w : toX(to) - 2) - left, box.h)
}

/** The first of the texts that fits a span, at its left. */
function labelSpan(
  span: Box,
  texts: readonly string[],
  style: LabelStyle,
  baseline = span.y + span.h / 2 + 7,
): Shape[] {
  const text = texts.find(each => measureLabel(each, { ...style, size: 18 }) <= span.w - 6)
  if (text === undefined) return []
  const isTight = measureLabel(text, style) > span.w - 60
  return [
    createLabel(span.x + (isTight ? span.w / 2 : 14), baseline, text, {
      ...style,
      maxWidth: span.w - 6,
      ...(isTight && { anchor: 'middle' }),
    }),
  ]
}

/** A state of an object: solid when it has just been written, tinted otherwise. */
function drawState(span: Box, hue: Hue, texts: readonly string[], isNew = false, style: LabelStyle = {}): Shape[] {
  return [
    fillBox(span, { r: 6, fill: getColour(hue, isNew ? undefined : 'soft'), stroke: getColour(hue), width: 1.5 }),
    ...labelSpan(span, texts, { fill: getColour(hue, isNew ? 'on' : undefined), weight: isNew ? 700 : 500, ...style }),
  ]
}

/** Uncovers a part as the clock runs, starting from an x coordinate. */
function extend(chart: FailureView, box: Box, fromX: number): Motion {
  const [start, duration] = getStageTiming(chart).runs
  const hidden = `inset(-4px ${round(box.x + box.w - fromX)}px -4px -4px)`
  return { tweens: [['clipPath', hidden, 'inset(-4px -4px -4px -4px)', start, start + duration, 'linear']] }
}

/** Lanes change their height and scale together. */
export const resize = () => morph(LEAD, CHANGE + 150)

export function drawLeaseLane(canvas: ChartCanvas, chart: FailureView, lane: Lane): void {
  const { heartbeats, period, now, stage, backAt } = chart
  const { box, toX } = lane
  const pitch = toX(period) - toX(0)
  const [y, rise, unit] = [round(box.y + box.h * 0.7), round(box.h * 0.5), round(Math.min(4.5, pitch / 6))]
  const traceBeat = (time: number) => {
    const x = toX(time)
    const points = [
      [-3, 0],
      [-2, 0.18],
      [0, -1],
      [2, 0.38],
      [3, 0],
    ] as const
    return points.map(([dx, dy]) => `${round(x + dx * unit)} ${round(y + dy * rise)}`).join('L')
  }
  const [purple, width] = [getColour('kubelet'), box.h > 40 ? 4 : pitch > 12 ? 2.5 : 1.5]
  const beating = getSpan(lane, undefined, 0)
  const pulse = createPath(`M${box.x + 4} ${y}L${heartbeats.map(traceBeat).join('L')}L${toX(0)} ${y}`, {
    stroke: purple,
    width,
  })
  canvas.add(
    'Lease/beats',
    beating,
    [pulse],
    stage === 'healthy' ? extend(chart, beating, box.x - 4) : stage !== 'silent' && resize(),
  )
  if (stage === 'healthy') {
    const gaps = heartbeats.slice(1).map(time =>
      createLabel(toX(time - period / 2), y - rise + 14, `${period} s`, {
        anchor: 'middle',
        fill: purple,
        weight: 600,
        maxWidth: pitch - 8,
      }),
    )
    canvas.add('Lease/period', beating, pitch > 50 ? gaps : [], extend(chart, beating, box.x - 4))
    const x = toX(0) + 18
    const words = [
      createLabel(x, y - 20, 'heartbeat', { size: 28, weight: 700, fill: purple }),
      createLabel(x, y + 12, 'spec.renewTime', { mono: true }),
    ]
    return canvas.add('Lease/label', getSpan(lane, 0), words, fadeIn(LEAD + TRIP))
  }

  const silence = createBox(toX(0), box.y, toX(backAt ?? now) - toX(0), box.h)
  const missed = Array.from(
    { length: Math.floor((now - heartbeats.at(-1)!) / period) },
    (_, at) => heartbeats.at(-1)! + (at + 1) * period,
  )
  const shapes = [
    stage === 'silent'
      ? createPath(missed.map(time => `M${traceBeat(time)}`).join(''), { stroke: red, width: 2, dash: '4 5' })
      : [],
    createPath(`M${silence.x} ${y}h${silence.w}`, { stroke: red, width: Math.max(width, 3) }),
  ]
  const isGrowing = stage === 'silent' || stage === 'tolerated' || stage === 'evicted'
  canvas.add('Lease/silence', silence, shapes, isGrowing ? extend(chart, silence, toX(chart.previous)) : resize())
  if (backAt === undefined) return
  const renewed = createPath(`M${toX(backAt)} ${y}L${traceBeat(backAt + period / 2)}`, { stroke: purple, width })
  canvas.add(
    'Lease/renewed',
    getSpan(lane, backAt),
    [renewed],
    stage === 'back' && fadeIn(getStageTiming(chart).arrived),
  )
}

export function drawNodeLane(canvas: ChartCanvas, chart: FailureView, lane: Lane): void {
  const { stage, now, unknownAt, unreachable, backAt } = chart
  const { arrived, runs } = getStageTiming(chart)
  if (!unreachable) {
    const span = getSpan(lane, undefined, now)
    const shapes = drawState(span, 'kubelet', ['Ready=True'], false, { mono: true, size: 24 })
    canvas.add('Node/ready', span, shapes, extend(chart, span, stage === 'healthy' ? span.x - 4 : lane.toX(0)))
    if (stage !== 'silent') return
    const warning = createLabel(span.x + span.w - 14, span.y + span.h / 2 + 7, canvas.t('out-of-date'), {
      anchor: 'end',
      size: 22,
      weight: 700,
      fill: red,
    })
    return canvas.add('Node/stale', span, [warning], fadeIn(runs[0] + runs[1]))
  }
  const ready = getSpan(lane, undefined, unknownAt)
  canvas.add('Node/ready', ready, drawState(ready, 'kubelet', ['Ready']), resize())
  const span = getSpan(lane, unknownAt, backAt)
  const taint = `${unreachable.taint}:${unreachable.effect}`
  const taints = [taint, taint.split('/').at(-1)!]
  if (stage === 'tainted') {
    const style = { mono: true, weight: 700, fill: getColour(CONTROLLER, 'on') }
    const shapes = [
      drawState(span, CONTROLLER, [], true),
      labelSpan(span, [`Ready=${unreachable.status}`], { ...style, size: 28 }, span.y + span.h / 2 - 6),
      labelSpan(
        span,
        taints.map(text => `taint ${text}`).concat(taints),
        { ...style, size: 20 },
        span.y + span.h / 2 + 26,
      ),
    ]
    canvas.add('Node/unreachable', span, shapes, wipe('right', arrived))
  } else canvas.add('Node/unreachable', span, drawState(span, CONTROLLER, taints, false, { mono: true }), resize())
  if (backAt === undefined) return
  const back = getSpan(lane, backAt)
  canvas.add(
    'Node/back',
    back,
    drawState(back, 'kubelet', ['Ready'], stage === 'back'),
    stage === 'back' && wipe('right', arrived, CHANGE),
  )
}

/** The toleration as a bar that drains from the left. Its texts are drawn again, dark, on the bar. */
function drawCountdown(canvas: ChartCanvas, chart: FailureView, lane: Lane, span: Box): void {
  const { stage, now, unknownAt, tolerationSeconds } = chart
  const end = unknownAt + tolerationSeconds
  const [start, duration] = getStageTiming(chart).runs
  const middle = span.y + span.h / 2
  const drawField = (fill: string) => [
    createLabel(span.x + 10, middle - 8, canvas.isPortrait ? 'toleration' : 'tolerationSeconds:', {
      mono: true,
      size: canvas.isPortrait ? 18 : 22,
      fill,
    }),
    createLabel(span.x + 10, middle + 26, String(tolerationSeconds), { mono: true, size: 28, weight: 700, fill }),
  ]
  const outline = fillBox(
    span,
    stage === 'evicted' ? { r: 6, stroke: edge, width: 1.5, dash: '5 5' } : { r: 6, stroke: ink, width: 2 },
  )
  const getClip = (time: number) => `inset(0px 0px 0px ${round(Math.max(0, lane.toX(time) - span.x))}px)`
  const drain: Tween = ['clipPath', getClip(chart.previous), getClip(now), start, start + duration, 'linear']
  const fill: Tween[] =
    stage === 'tolerated'
      ? [['clipPath', `inset(0px ${span.w}px 0px 0px)`, getClip(unknownAt), start - TRIP, start - 100]]
      : []
  const full = [fillBox(span, { r: 6, fill: HIGHLIGHT.fill }), ...drawField(HIGHLIGHT.text)]
  const overlays = [createOverlay(span, full, [fill.length ? start - TRIP : 0, start + duration], [...fill, drain])]
  canvas.add('Pod/toleration', span, [outline, drawField(stage === 'evicted' ? soft : ink)], {
    ...(stage === 'tolerated' && fadeIn(start - TRIP)),
    overlays,
  })

  // The number rests where the bar's remainder is drawn in the `tolerated` stage.
  const rest = getSpan(lane, stage === 'tolerated' ? now : chart.previous, end)
  const drawLeft = (seconds: number, hasBar = stage === 'tolerated'): Shape[] => {
    const style = { anchor: 'middle', fill: hasBar ? HIGHLIGHT.text : ink, maxWidth: rest.w - 6 } as const
    return [
      ...(hasBar ? [fillBox(rest, { r: 6, fill: HIGHLIGHT.fill })] : []),
      createLabel(rest.x + rest.w / 2, middle + 8, `${seconds} s`, { ...style, size: 46, weight: 700 }),
      createLabel(rest.x + rest.w / 2, middle + 32, canvas.t('left'), { ...style, weight: 600 }),
    ]
  }
  const counting = count(rest, drawLeft, [end - chart.previous, end - now], start, duration)
  canvas.add(
    'Pod/countdown',
    rest,
    drawLeft(end - now),
    stage === 'tolerated' ? counting : { ...fadeIn(start + duration), replaces: [0, 0] },
  )
}

export function drawPodLane(canvas: ChartCanvas, chart: FailureView, lane: Lane): void {
  const { stage, unknownAt, tolerationSeconds, evictedAt, backAt, pod } = chart
  const { arrived } = getStageTiming(chart)
  const ready = getSpan(lane, undefined, unknownAt)
  canvas.add(
    'Pod/ready',
    ready,
    drawState(ready, 'kubelet', ['Ready']),
    stage === 'tainted' ? fadeIn(LEAD + TRIP) : resize(),
  )
  if (stage === 'tainted' || chart.endpoints) {
    const span = getSpan(lane, unknownAt)
    const label = labelSpan(span, [canvas.t('not-ready')], { fill: getColour(CONTROLLER), weight: 600 })
    return canvas.add('Pod/not-ready', span, label, stage === 'tainted' ? fadeIn(arrived + CHANGE) : resize())
  }
  const span = getSpan(lane, unknownAt, unknownAt + tolerationSeconds)
  if (stage === 'tolerated' || stage === 'evicted') drawCountdown(canvas, chart, lane, span)
  else {
    const label = labelSpan(span, [canvas.t('toleration', { seconds: tolerationSeconds })], { fill: soft })
    canvas.add(
      'Pod/toleration',
      span,
      [fillBox(span, { r: 6, stroke: edge, width: 1.5, dash: '5 5' }), label],
      resize(),
    )
  }
  if (evictedAt === undefined) return
  const terminating = getSpan(lane, evictedAt, stage === 'removed' ? backAt : undefined)
  if (stage === 'evicted') {
    const onRed = getColour('failure', 'on')
    const shapes = [
      drawState(terminating, 'failure', [], true),
      drawPodHexagon(terminating.x + terminating.w / 2, terminating.y + 29, 24, pod, onRed, red),
      centreLabel(createBox(terminating.x, terminating.y + terminating.h - 29, terminating.w, 26), 'Terminating', {
        weight: 700,
        fill: onRed,
      }),
    ]
    canvas.add('Pod/terminating', terminating, shapes, wipe('down', arrived, CHANGE))
  } else {
    const motion = stage === 'removed' ? fadeIn(arrived) : resize()
    canvas.add('Pod/terminating', terminating, drawState(terminating, 'failure', ['Terminating', 'Term.']), motion)
  }
  if (stage !== 'removed') return
  const gone = getSpan(lane, backAt)
  canvas.add('Pod/gone', gone, labelSpan(gone, [canvas.t('gone')], { weight: 700 }), fadeIn(arrived + CHANGE))
}

export function drawEndpointsLane(canvas: ChartCanvas, chart: FailureView, lane: Lane): void {
  const { stage, unknownAt, endpoints } = chart
  const [before, after] = [getSpan(lane, undefined, unknownAt), getSpan(lane, unknownAt)]
  const isNew = stage === 'endpoints'
  canvas.add(
    'EndpointSlice/before',
    before,
    drawState(before, 'kubelet', [endpoints!.before]),
    isNew && fadeIn(LEAD + CHANGE),
  )
  const shapes = drawState(after, CONTROLLER, [canvas.t('ready-endpoints', { pods: endpoints!.after })], isNew, {
    size: 24,
  })
  canvas.add('EndpointSlice/after', after, shapes, isNew && wipe('right', getStageTiming(chart).arrived))
}

export function drawReplacementLane(canvas: ChartCanvas, chart: FailureView, lane: Lane): void {
  const { stage, evictedAt, replacement } = chart
  const span = getSpan(lane, evictedAt)
  const { node } = replacement!
  const isNew = stage === 'created' || stage === 'scheduled'
  const shapes = node
    ? drawState(span, 'kubelet', [canvas.t('on-node', { node }), node], isNew)
    : drawState(span, 'replicaset-controller', ['Pending'], true)
  canvas.add('replacement/state', span, shapes, isNew ? fadeIn(getStageTiming(chart).arrived) : resize())
}
