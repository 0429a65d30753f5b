/** The lower half of the node failure chart: the clock, and what really happens on the machines. */
import type { NodeFailureChart } from '../../../scenes/chart-types.ts'
import type { LocalizedFrame, Motion } from '../drawing-pieces.ts'
import type { Localized } from '../localize.ts'
import type { Box, Shape } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import {
  createCross,
  createPath,
  createSymbol,
  edge,
  getColour,
  getHexagonPathData,
  ink,
  red,
  soft,
} from '../shapes.ts'
import { centreLabel, createBox, createLabel, drawPodHexagon, fillBox, measureLabel } from './chart-builder.ts'
import { CHANGE, count, fadeIn, LEAD, popIn, slideIn, TRIP } from './motion-presets.ts'

export type FailureView = Localized<NodeFailureChart>
type Machine = NonNullable<LocalizedFrame['nodes']>[number]

/** When each stage's clock runs, when its write sets off, and when that has arrived. */
export function getStageTiming({ stage }: FailureView): {
  runs: [start: number, duration: number]
  sent: number
  arrived: number
} {
  const timings: Partial<Record<FailureView['stage'], [start: number, duration: number, sent: number]>> = {
    healthy: [LEAD, 2400, LEAD],
    silent: [LEAD + TRIP, 2000, LEAD],
    tainted: [LEAD, TRIP, LEAD + TRIP + 100],
    tolerated: [LEAD + 2 * TRIP, 1500, LEAD],
    // The empty bar holds for a moment before the eviction.
    evicted: [LEAD, 900, LEAD + 1600],
    back: [LEAD, TRIP, LEAD + TRIP + CHANGE],
  }
  const [start, duration, sent] = timings[stage] ?? [LEAD + TRIP, CHANGE, LEAD + CHANGE]
  return { runs: [start, duration], sent, arrived: sent + (stage === 'evicted' ? TRIP : 400) }
}

export function drawClock(canvas: ChartCanvas, chart: FailureView, top: number): void {
  const { clock } = canvas.frame
  const [label, seconds] = clock ? [clock.label, clock.seconds] : [canvas.t('heartbeat-every'), chart.period]
  const width = canvas.isPortrait ? canvas.width : 246
  canvas.add('clock/label', createBox(0, top, width, 26), [
    createLabel(0, top + 20, label, { fill: soft, size: 21, maxWidth: width }),
  ])
  const box = createBox(0, top + 30, 246, 60)
  const drawTime = (value: number): Shape[] => {
    const words = value < 60 ? [value, 's'] : [Math.floor(value / 60), 'min', String(value % 60).padStart(2, '0'), 's']
    let x = 0
    return words.map(String).map((word, at) => {
      const style = at % 2 ? { size: 26 } : { size: 58, weight: 700 }
      const left = x
      x += measureLabel(word, style) + 6
      return createLabel(left, box.y + 52, word, style)
    })
  }
  const isRunning = clock !== undefined && chart.now !== chart.previous && chart.stage !== 'removed'
  const counting = isRunning && count(box, drawTime, [chart.previous, seconds], ...getStageTiming(chart).runs)
  // Before the power cut, the clock showed the heartbeat's period instead.
  canvas.add(
    'clock',
    box,
    drawTime(seconds),
    counting && chart.stage === 'silent' ? { ...counting, replaces: [0, CHANGE] } : counting,
  )
}

const MACHINE_HEIGHT = 60

function layOutMachines({ frame, isPortrait, width }: ChartCanvas, failed: string, top: number): Box[] {
  const [gap, wide] = isPortrait ? [8, 188] : [18, 228]
  let x = isPortrait ? 2 : 258
  const narrow = (width - 2 - x - wide) / (frame.nodes!.length - 1) - gap
  return frame.nodes!.map(({ id }) => {
    const box = createBox(x, top, id === failed ? wide : narrow, MACHINE_HEIGHT)
    x += box.w + gap
    return box
  })
}

function drawPod(x: number, y: number, name: string, state: 'running' | 'dead' | 'evicted'): Shape[] {
  if (state === 'running') return drawPodHexagon(x, y, 27, name, getColour('kubelet'), getColour('kubelet', 'on'))
  const style = state === 'dead' ? { fill: getColour('failure', 'soft'), stroke: red } : { stroke: edge, dash: '5 5' }
  return [
    createPath(getHexagonPathData(x, y, 25), { ...style, width: 2.5 }),
    createLabel(x, y + 9, name, { anchor: 'middle', size: 26, weight: 700, fill: state === 'dead' ? red : soft }),
    ...(state === 'evicted' ? createCross(x + 22, y - 15) : []),
  ]
}

function drawFailedMachine(canvas: ChartCanvas, chart: FailureView, { id, state }: Machine, box: Box): void {
  const { stage, unreachable, backAt, evictedAt, pod } = chart
  const { arrived, sent } = getStageTiming(chart)
  const isOff = state === 'stopped'
  const switching: Motion | false = (stage === 'silent' && fadeIn(LEAD)) || (stage === 'back' && fadeIn(sent - CHANGE))
  const kubelet = createBox(box.x + 8, box.y + 9, canvas.isPortrait ? 112 : 128, 42)
  const colour = isOff ? soft : getColour('kubelet', 'on')
  const shapes = [
    createPath(`M${box.x} ${box.y}v${box.h}h${box.w}v${-box.h}`, {
      stroke: isOff ? red : ink,
      width: 3.5,
      ...(isOff && { dash: '7 8' }),
    }),
    fillBox(kubelet, isOff ? { stroke: edge, width: 1.5 } : { fill: getColour('kubelet') }),
    createSymbol('kubelet', kubelet.x + 7, kubelet.y + 9, 24, colour),
    centreLabel({ ...kubelet, x: kubelet.x + 30, w: kubelet.w - 32 }, 'kubelet', { weight: 700, fill: colour }),
    centreLabel(createBox(box.x, box.y + box.h + 3, box.w, 24), isOff ? canvas.t('no-power', { node: id }) : id, {
      weight: 700,
      fill: isOff ? red : ink,
    }),
  ]
  canvas.add(id, { ...box, h: box.h + 28 }, shapes, switching)

  const place = createBox(box.x + box.w - (canvas.isPortrait ? 65 : 75), box.y + 1, 56, 56)
  const podState = evictedAt === undefined ? (isOff ? 'dead' : 'running') : 'evicted'
  const podShapes = stage === 'removed' ? [] : drawPod(place.x + 28, place.y + 28, pod, podState)
  const isChanged = stage === 'evicted' || stage === 'removed'
  canvas.add(
    `${id}/pod`,
    place,
    podShapes,
    isChanged ? fadeIn(stage === 'removed' ? LEAD : arrived + CHANGE) : stage === 'silent' && switching,
  )
  if (!unreachable || backAt !== undefined) return
  const lid = createBox(box.x - 4, box.y - 25, box.w + 8, 25)
  const hue = 'node-lifecycle-controller'
  const label = centreLabel(lid, `taint: ${unreachable.taint.split('/').at(-1)}`, {
    weight: 700,
    fill: getColour(hue, 'on'),
  })
  canvas.add(
    `${id}/taint`,
    lid,
    [fillBox(lid, { r: 6, fill: getColour(hue) }), label],
    stage === 'tainted' && slideIn(0, -50, arrived + TRIP, 400),
  )
}

/** Returns the failed node's box. */
export function drawMachines(canvas: ChartCanvas, chart: FailureView, top: number): Box {
  const machines = canvas.frame.nodes!
  const boxes = layOutMachines(canvas, chart.node, top)
  machines.forEach((machine, index) => {
    const box = boxes[index]!
    if (machine.id === chart.node) return drawFailedMachine(canvas, chart, machine, box)
    canvas.add(machine.id, { ...box, h: box.h + 28 }, [
      createPath(`M${box.x} ${box.y}v${box.h}h${box.w}v${-box.h}`, { stroke: ink, width: 3.5 }),
      centreLabel(createBox(box.x - 4, box.y + box.h + 3, box.w + 8, 24), machine.id, { weight: 700 }),
    ])
    const pod = machine.pods?.find(({ state }) => state === 'running')
    if (!pod) return
    const place = createBox(box.x + box.w / 2 - 28, box.y + 1, 56, 56)
    const isNew = chart.stage === 'scheduled' && pod.name === chart.replacement?.name
    const shapes = drawPod(place.x + 28, place.y + 28, pod.name, 'running')
    canvas.add(`${machine.id}/pod`, place, shapes, isNew && popIn(getStageTiming(chart).arrived + TRIP))
  })
  return boxes[machines.findIndex(({ id }) => id === chart.node)]!
}
