/** The lower part of the node failure chart: the machines, the visitors who reach them, and their history. */
import type { Outage } from '../../frames/workload-chart-types.ts'
import type { LocalizedFrame, Motion } from '../drawing-pieces.ts'
import type { Box, Shape } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import type { FailureView } from './node-failure-timing.ts'
import { createPath, faint, getColour, getHexagonPathData, ink, paper, red, round, soft } from '../shapes.ts'
import { centreLabel, createBox, createLabel, drawPodHexagon, fillBox, measureLabel } from './chart-builder.ts'
import { CHANGE, fadeIn, LEAD, wipe } from './motion-presets.ts'
import { getStageTiming, isOpeningStage } from './node-failure-timing.ts'
import {
  drawServiceBox,
  drawTimeStrip,
  drawVisitorFigure,
  drawVisitorLane,
  floorToColumn,
  served,
  STRIP_HEIGHT,
} from './visitors.ts'

type Machine = NonNullable<LocalizedFrame['nodes']>[number]

const POD_RADIUS = 35
/** The height that another team's workload takes at the top of a machine. */
const NEIGHBOUR_HEIGHT = 30
const DASH = '7 6'
/** The strip starts this many seconds before the power cut, and ends as long after the eviction. */
const STRIP_MARGIN = 30

function layOut({ isPortrait, width }: ChartCanvas): Record<'figure' | 'nodes' | 'service' | 'strip', Box> {
  return isPortrait
    ? {
        figure: createBox(0, 166, 210, 62),
        nodes: createBox(2, 276, width - 4, 112),
        service: createBox(1, 444, width - 2, 62),
        strip: createBox(0, 528, width, STRIP_HEIGHT),
      }
    : {
        figure: createBox(0, 66, 236, 62),
        nodes: createBox(292, 90, width - 294, 112),
        service: createBox(1, 219, 190, 62),
        strip: createBox(0, 298, width, STRIP_HEIGHT),
      }
}

/** The pods in the Service's rules. Scripts that don't report them get them from the stage. */
function getBackends({ backends, stage, pod }: FailureView, machines: readonly Machine[]): readonly string[] {
  const hasFailedPod = ['healthy', 'silent', 'tainted', 'endpoints'].includes(stage)
  const pods = machines.flatMap(machine => machine.pods ?? [])
  return (
    backends ??
    pods
      .filter(({ name, state }) => (name === pod ? hasFailedPod : state === 'running'))
      .map(({ name }) => name)
      .sort()
  )
}

function drawOutlinedPod(x: number, y: number, name: string, style: { fill: string; stroke: string }): Shape[] {
  return [
    createPath(getHexagonPathData(x, y, POD_RADIUS - 1), { ...style, width: 2.5, dash: DASH }),
    createLabel(x, y + POD_RADIUS * 0.35, name, {
      anchor: 'middle',
      weight: 700,
      size: POD_RADIUS,
      fill: style.stroke,
    }),
  ]
}

/** What is in a machine: a pod, or the free CPUs for one. */
function drawContents(canvas: ChartCanvas, chart: FailureView, { id, pods = [] }: Machine, box: Box): Shape[] {
  const { stage, replacement, spare, evictedAt } = chart
  const [x, y, kubelet] = [box.x + box.w / 2, box.y + box.h / 2 - 2, getColour('kubelet')]
  const [pod] = pods
  if (id === chart.node && stage !== 'healthy') {
    const style = evictedAt ? { fill: paper, stroke: soft } : { fill: getColour('failure', 'soft'), stroke: red }
    return stage === 'removed' ? [] : drawOutlinedPod(x, y, chart.pod, style)
  }
  if (pod?.state === 'running') return drawPodHexagon(x, y, POD_RADIUS, pod.name, kubelet, getColour('kubelet', 'on'))
  if (id === replacement?.node) return drawOutlinedPod(x, y, replacement.name, { fill: paper, stroke: kubelet })
  if (id !== spare?.node) return []
  const style = { anchor: 'middle', weight: 700, fill: getColour('kube-scheduler') } as const
  return [
    fillBox(createBox(box.x + 8, box.y + 3, box.w - 16, box.h - 11), { stroke: style.fill, width: 2, dash: DASH }),
    ...canvas
      .t('spare', { count: spare.cpu })
      .split('\n')
      .map((line, row) => createLabel(x, y - 5 + row * 24, line, style)),
  ]
}

function drawMachine(canvas: ChartCanvas, chart: FailureView, machine: Machine, box: Box, motion: Motion): void {
  const isOff = machine.state === 'stopped'
  const colour = isOff ? red : ink
  canvas.add(
    `${machine.id}/box`,
    createBox(box.x, box.y - 30, box.w, box.h + 30),
    [
      createLabel(box.x + box.w / 2, box.y - 9, machine.id, { anchor: 'middle', weight: 700, fill: colour }),
      createPath(`M${box.x} ${box.y}v${box.h}h${box.w}v${-box.h}`, {
        stroke: colour,
        width: 3.5,
        ...(isOff && { dash: '9 7', cap: 'butt' }),
      }),
    ],
    motion,
  )
  const neighbour = chart.neighbours?.[machine.id]
  if (neighbour) {
    const tag = createBox(box.x + (canvas.isPortrait ? 4 : 8), box.y + 2, box.w - (canvas.isPortrait ? 8 : 16), 26)
    const name = neighbour === 'others' ? canvas.t('others') : neighbour
    canvas.add(`${machine.id}/neighbour`, tag, [fillBox(tag, { fill: faint }), centreLabel(tag, name, { size: 18 })])
  }
  const slot = chart.neighbours ? { ...box, y: box.y + NEIGHBOUR_HEIGHT, h: box.h - NEIGHBOUR_HEIGHT } : box
  const contents = drawContents(canvas, chart, machine, slot)
  // The kubelet starts the replacement before it reports it.
  const podMotion = chart.stage === 'running' ? fadeIn(LEAD) : motion
  if (contents.length) canvas.add(`${machine.id}/pod`, slot, contents, podMotion)
}

function drawHistory(canvas: ChartCanvas, chart: FailureView, strip: Box, outage: Outage): void {
  const { stage, now, previous, unknownAt, tolerationSeconds, evictedAt } = chart
  const deadline = unknownAt + tolerationSeconds
  const total = deadline + 2 * STRIP_MARGIN
  // The power cut is between two columns, so that the one before it shows no failure.
  const cut = floorToColumn(strip, STRIP_MARGIN / total)
  const toFraction = (seconds: number) => Math.min(1, cut + seconds / total)
  const outages = [{ ...outage, from: toFraction(outage.from), to: toFraction(outage.to) }]
  const before = stage === 'healthy' ? 0 : toFraction(previous)
  const segments: [string, ReturnType<typeof drawTimeStrip>, Motion][] = [
    ['strip', drawTimeStrip(strip, [0, 1]), {}],
    ['strip/past', drawTimeStrip(strip, [0, before], outages), {}],
    [
      `strip/${stage}`,
      drawTimeStrip(strip, [before, toFraction(now)], outages),
      wipe('right', ...getStageTiming(chart).runs, 'linear'),
    ],
  ]
  for (const [id, segment, motion] of segments) if (segment) canvas.add(id, segment.box, segment.shapes, motion)

  const y = strip.y + strip.h + 3
  const addLabel = (id: string, seconds: number, text: string, fill = soft) => {
    const width = measureLabel(text) + 8
    const box = createBox(
      Math.min(round(strip.x + toFraction(seconds) * strip.w - width / 2), canvas.width - width),
      y,
      width,
      28,
    )
    const isKnown = isOpeningStage(chart) && seconds <= previous
    canvas.add(
      `axis/${id}`,
      box,
      [centreLabel(box, text, { fill })],
      isKnown ? {} : fadeIn(getStageTiming(chart).sent - CHANGE),
    )
  }
  if (stage !== 'healthy') addLabel('cut', 0, '0')
  if (chart.unreachable) addLabel('unknown', unknownAt, `${unknownAt} s`)
  if (evictedAt) addLabel('evicted', evictedAt, `${evictedAt} s`)
  if (now > unknownAt + STRIP_MARGIN)
    addLabel('toleration', unknownAt + tolerationSeconds / 2, canvas.t('toleration', { seconds: tolerationSeconds }))
}

export function drawTraffic(canvas: ChartCanvas, chart: FailureView): void {
  const { figure, nodes, service, strip } = layOut(canvas)
  const machines = canvas.frame.nodes!
  const { stage } = chart
  const changedAt = stage === 'silent' ? LEAD : getStageTiming(chart).arrived
  const motion = isOpeningStage(chart) ? {} : fadeIn(changedAt)
  const backends = getBackends(chart, machines)
  const isFailing = stage !== 'healthy' && backends.includes(chart.pod)

  const gap = canvas.isPortrait ? 12 : 28
  const pitch = (nodes.w + gap) / machines.length
  machines.forEach((machine, index) => {
    const box = createBox(nodes.x + index * pitch, nodes.y, pitch - gap, nodes.h)
    drawMachine(canvas, chart, machine, box, motion)
    const pod = machine.pods?.find(({ name }) => backends.includes(name))
    // A lane that leaves the rules stays until they have changed.
    if (!pod)
      return stage === 'rules' && machine.id === chart.node
        ? canvas.add(`${machine.id}/lane`, box, [], motion)
        : undefined
    const x = round(box.x + box.w / 2)
    const lane = drawVisitorLane({
      from: canvas.isPortrait ? [x, service.y] : [service.x + service.w, service.y + 10 + index * 14],
      to: [x, box.y + box.h + 3],
      isFailing: isFailing && pod.name === chart.pod,
      phase: index / machines.length,
    })
    canvas.add(`${machine.id}/lane`, lane.box, lane.shapes, motion)
  })
  canvas.add(
    'service',
    service,
    drawServiceBox(service, canvas.t('service-rules'), backends.join(' · '), stage === 'rules'),
    stage === 'rules' || stage === 'running' || isOpeningStage(chart) ? motion : fadeIn(0),
  )
  const value = canvas.t('share', { count: isFailing ? 2 : 3, total: 3 })
  canvas.add(
    'figure',
    figure,
    drawVisitorFigure(figure, { value, label: canvas.t('served'), colour: isFailing ? red : served }),
    motion,
  )
  drawHistory(canvas, chart, strip, { from: 0, to: chart.unknownAt, rate: 1 / 3 })
}
