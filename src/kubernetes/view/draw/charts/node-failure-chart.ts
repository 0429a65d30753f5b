/** The node failure chart: the acting component, above what the API server knows over time, above the machines. */
import type { Box, Shape } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import type { Lane } from './node-failure-lanes.ts'
import type { FailureView } from './node-failure-machines.ts'
import { createPath, createSymbol, getActorId, getColour, ink, paper, round, soft } from '../shapes.ts'
import {
  centreLabel,
  createBox,
  createLabel,
  drawArrow,
  drawComponentBox,
  fillBox,
  measureLabel,
} from './chart-builder.ts'
import { CHANGE, createOverlay, fadeIn, wipe } from './motion-presets.ts'
import {
  drawEndpointsLane,
  drawLeaseLane,
  drawNodeLane,
  drawPodLane,
  drawReplacementLane,
  resize,
} from './node-failure-lanes.ts'
import { drawClock, drawMachines, getStageTiming } from './node-failure-machines.ts'

const LANES = {
  replacement: drawReplacementLane,
  EndpointSlice: drawEndpointsLane,
  Pod: drawPodLane,
  Node: drawNodeLane,
  Lease: drawLeaseLane,
}
type LaneId = keyof typeof LANES

/** The lane that each stage is about. It is the tallest. */
const FOCUS: Readonly<Record<FailureView['stage'], LaneId>> = {
  healthy: 'Lease',
  silent: 'Lease',
  tainted: 'Node',
  endpoints: 'EndpointSlice',
  rules: 'EndpointSlice',
  tolerated: 'Pod',
  evicted: 'Pod',
  created: 'replacement',
  scheduled: 'replacement',
  back: 'Node',
  removed: 'Pod',
}

const LANE = { height: 30, gap: 4, total: 152, labelWidth: 150, portraitLabelHeight: 26 }
const BADGE_HEIGHT = 40

/** The first and last second on the axis. It zooms out as the story goes on. */
function getTimeRange({ isPortrait }: ChartCanvas, chart: FailureView): [from: number, to: number] {
  const { heartbeats, unknownAt, unreachable, tolerationSeconds, backAt } = chart
  const from = heartbeats[0]! - chart.period * 0.6
  if (!unreachable) return [from, unknownAt * 1.06]
  if (backAt !== undefined) return [from, backAt * (isPortrait ? 1.26 : 1.2)]
  return [from, (unknownAt + tolerationSeconds) * (isPortrait ? 1.46 : 1.26)]
}

function layOutLanes(canvas: ChartCanvas, chart: FailureView, top: number): Map<LaneId, Lane> {
  const { isPortrait, width } = canvas
  const focus = FOCUS[chart.stage]
  const isShown = {
    replacement: chart.replacement,
    EndpointSlice: chart.endpoints,
    Pod: chart.unreachable,
    Node: true,
    Lease: true,
  }
  const ids = (Object.keys(LANES) as LaneId[]).filter(id => isShown[id])
  // On a phone the labels are above the lanes, where an arrow to a lower lane would cross them.
  if (isPortrait && focus !== 'Lease') ids.sort((a, b) => Number(b === focus) - Number(a === focus))
  const otherHeight = ids.length > 2 ? LANE.height : 42
  const focusHeight = LANE.total - (ids.length - 1) * (otherHeight + LANE.gap)
  const left = isPortrait ? 8 : LANE.labelWidth
  const laneWidth = width - 8 - left
  const [from, to] = getTimeRange(canvas, chart)
  const toX = (seconds: number) => round(left + ((seconds - from) / (to - from)) * laneWidth)
  let y = top
  return new Map(
    ids.map(id => {
      const box = createBox(
        left,
        y + (isPortrait ? LANE.portraitLabelHeight : 0),
        laneWidth,
        id === focus ? focusHeight : otherHeight,
      )
      y = box.y + box.h + LANE.gap
      return [id, { box, toX }]
    }),
  )
}

function drawLane(canvas: ChartCanvas, chart: FailureView, id: LaneId, lane: Lane): void {
  const { box } = lane
  const [kind, name] = {
    replacement: ['Pod', chart.replacement?.name],
    EndpointSlice: ['EndpointSlice'],
    Pod: ['Pod', chart.pod],
    Node: ['Node', chart.node],
    Lease: ['Lease', chart.node],
  }[id] as [string, string?]
  const label = createBox(9, canvas.isPortrait ? box.y - 26 : box.y + box.h / 2 - 13, LANE.labelWidth - 10, 26)
  const motion = resize()
  canvas.add(id, box, [fillBox(box, { r: 6, fill: paper })], motion)
  const words = [
    createLabel(label.x, label.y + 20, kind, { fill: name ? soft : ink, weight: name ? 500 : 700, maxWidth: label.w }),
    name ? createLabel(label.x + measureLabel(kind) + 7, label.y + 20, name, { weight: 700 }) : [],
  ]
  canvas.add(`${id}/name`, label, words, motion)
  LANES[id](canvas, chart, lane)
}

function drawAxis(canvas: ChartCanvas, chart: FailureView, { toX }: Lane, y: number): void {
  const { stage, unknownAt, tolerationSeconds, unreachable, endpoints, backAt } = chart
  if (stage === 'healthy') return
  const hasDeadline = unreachable && stage !== 'tainted' && !endpoints
  const times = [0, unknownAt, ...(hasDeadline ? [unknownAt + tolerationSeconds] : []), ...(backAt ? [backAt] : [])]
  for (const time of times.filter(time => time || toX(unknownAt) - toX(0) > 36)) {
    const box = createBox(toX(time) - 28, y, 56, 28)
    const x = Math.min(toX(time), canvas.width - 30)
    const shapes = [
      createPath(`M${toX(time)} ${y}v6`, { stroke: soft, width: 2 }),
      createLabel(x, y + 24, time ? `${time} s` : '0', { anchor: 'middle', fill: soft }),
    ]
    canvas.add(`axis/${time}`, box, shapes, resize())
  }
}

/** Where a stage's message meets its lane. */
function getMessageX(
  { isPortrait }: ChartCanvas,
  { unknownAt, evictedAt, backAt }: FailureView,
  { toX, box }: Lane,
): number {
  if (backAt !== undefined) return toX(backAt)
  if (evictedAt !== undefined) return round((toX(evictedAt) + box.x + box.w) / 2)
  return isPortrait ? 160 : toX(unknownAt)
}

function drawActor(canvas: ChartCanvas, chart: FailureView, lane: Lane, top: number): void {
  const { id, note } = chart.actor
  const message = chart.stage === 'healthy' ? undefined : canvas.messages[0]
  const { sent, arrived } = getStageTiming(chart)
  const name = canvas.getName(id)
  const x = getMessageX(canvas, chart, lane)
  const style = { size: 22, weight: 700 }
  const width = measureLabel(name, style) + 64
  // A component that only listens is placed above its lane's change.
  const badge = createBox(message?.kind === 'wakes' ? Math.max(1, x - width / 2) : 1, top, width, BADGE_HEIGHT)
  const drawBadge = (isActive: boolean): Shape[] => {
    const { shape, colour } = drawComponentBox(id, badge, isActive)
    return [
      shape,
      createSymbol(getActorId(id), badge.x + 12, top + 7, 26, colour),
      createLabel(badge.x + 48, top + 28, name, { ...style, fill: colour }),
    ]
  }
  const litAt = message?.kind === 'wakes' ? arrived : sent - CHANGE
  const lighting = {
    ...fadeIn(litAt),
    replaces: [0, 0] as [number, number],
    overlays: [createOverlay(badge, drawBadge(false), [0, litAt], [], CHANGE)],
  }
  canvas.add(id, badge, drawBadge(message !== undefined), message && lighting)

  const [right, middle, hue] = [badge.x + badge.w, top + BADGE_HEIGHT / 2, getColour(id)]
  const isBelowBadge = x < right - 16
  const noteWidth = measureLabel(note, style) + 28
  const isNoteOnArrow = message && x - right > noteWidth + 40 && !canvas.isPortrait
  const noteX = Math.max(right, message ? x : 0) + 16
  if (!isNoteOnArrow) {
    const box = canvas.isPortrait
      ? createBox(1, 2, canvas.width - 2, 30)
      : createBox(noteX, top, canvas.width - noteX, BADGE_HEIGHT)
    const label = createLabel(box.x, box.y + box.h / 2 + 8, note, {
      size: 22,
      fill: message ? ink : soft,
      maxWidth: box.w,
    })
    canvas.add('actor/note', box, [label], { ...fadeIn(message ? litAt : 0), replaces: [0, 150] })
  }
  if (!message) return

  const [bottom, end] = [top + BADGE_HEIGHT, lane.box.y]
  if (isBelowBadge) {
    const box = createBox(x - 12, bottom, 24, end - bottom)
    if (message.kind === 'wakes')
      canvas.addMessage(
        message,
        box,
        { y: end },
        drawArrow(
          [
            [x, end],
            [x, bottom + 1],
          ],
          getColour('kube-apiserver'),
        ),
        wipe('up', sent, arrived - sent),
      )
    else
      canvas.addMessage(
        message,
        box,
        { y: bottom },
        drawArrow(
          [
            [x, bottom],
            [x, end],
          ],
          hue,
        ),
        wipe('down', sent, arrived - sent),
      )
    return
  }
  const label = createBox((right + x - noteWidth) / 2, middle - 15, noteWidth, 30)
  const shapes = [
    drawArrow(
      [
        [right, middle],
        [x, middle],
        [x, end],
      ],
      hue,
    ),
    isNoteOnArrow ? [fillBox(label, { fill: paper }), centreLabel(label, note, { ...style, fill: hue })] : [],
  ]
  canvas.addMessage(
    message,
    createBox(right, label.y, x + 12 - right, end - label.y),
    { x: right },
    shapes,
    wipe('right', sent, arrived - sent),
  )
}

/** The kubelet's renewals. The arrow rests on the last; a dot rises for each. */
function drawRenewal(canvas: ChartCanvas, chart: FailureView, { toX }: Lane, laneBottom: number, machine: Box): void {
  const [start, duration] = getStageTiming(chart).runs
  const [from] = getTimeRange(canvas, chart)
  const [x, y, hue] = [machine.x + (canvas.isPortrait ? 100 : 72), machine.y + 9, getColour('kubelet')]
  const box = createBox(x - 12, laneBottom, 110, y - laneBottom)
  const dot = createBox(x - 9, y - 9, 18, 18)
  const overlays = chart.heartbeats.map(time => {
    const end = Math.round(start + (duration * (time - from)) / -from)
    const rise = `translate(${round(toX(time) - x)}px, ${laneBottom - y}px)`
    return createOverlay(
      dot,
      [fillBox(dot, { r: 9, fill: hue })],
      [end - 320, end],
      [['transform', 'none', rise, end - 320, end]],
      100,
    )
  })
  canvas.add('Lease/renewals', dot, [], { overlays })
  const shapes = [
    drawArrow(
      [
        [x, y],
        [x, laneBottom],
      ],
      hue,
    ),
    createLabel(x + 10, machine.y - 6, canvas.t('renews'), { weight: 700, fill: hue }),
  ]
  canvas.addMessage(canvas.messages[0]!, box, { y }, shapes, wipe('up', start + duration - CHANGE, CHANGE))
}

export function drawNodeTimeline(canvas: ChartCanvas, chart: FailureView): void {
  const { isPortrait, width } = canvas
  const [badgeTop, panelTop] = isPortrait ? [36, 92] : [1, 56]
  const lanes = layOutLanes(canvas, chart, panelTop + 7)
  const lanesBottom = Math.max(...[...lanes.values()].map(({ box }) => box.y + box.h))
  const panel = createBox(1, panelTop, width - 2, isPortrait ? 322 : 190)
  const { shape, colour } = drawComponentBox('kube-apiserver', panel, false)
  const baseline = panel.y + panel.h - 7
  canvas.add('api', panel, [
    shape,
    createSymbol('kube-apiserver', 7, baseline - 16, 20, colour),
    createLabel(30, baseline, 'kube-apiserver', { size: 18, weight: 700, fill: colour }),
  ])
  lanes.forEach((lane, id) => drawLane(canvas, chart, id, lane))
  const focus = lanes.get(FOCUS[chart.stage])!
  drawAxis(canvas, chart, focus, lanesBottom)

  const machinesTop = panel.y + panel.h + 32
  const failed = drawMachines(canvas, chart, machinesTop)
  drawClock(canvas, chart, isPortrait ? machinesTop + 98 : machinesTop - 12)
  drawActor(canvas, chart, focus, badgeTop)
  if (chart.stage === 'healthy') drawRenewal(canvas, chart, focus, lanesBottom + 1, failed)
}
