/** The scheduling chart's first stages: each node as a container of CPU, and the filters' verdicts. */
import type { CandidateNode, SchedulingChart } from '../../../scenes/chart-types.ts'
import type { Box, Shape } from '../shapes.ts'
import type { ChartCanvas, LabelStyle } from './chart-builder.ts'
import { createCross, createPath, createTick, edge, faint, getColour, ink, paper, red, round, soft } from '../shapes.ts'
import { centreLabel, createBox, createLabel, fillBox, measureLabel, wrapText } from './chart-builder.ts'
import { CHANGE, createOverlay, fadeIn, LEAD, popIn, slideIn, TRIP, wipe } from './motion-presets.ts'

/** The nodes' area, in px from the top of the chart. */
export interface NodeArea {
  top: number
  floor: number
}

const LID_HEIGHT = 26
const MAX_CPU_LINES = 16
const MIN_LABELLED_HEIGHT = 24

export const getNodeArea = ({ isPortrait }: ChartCanvas): NodeArea =>
  isPortrait ? { top: 166, floor: 294 } : { top: 106, floor: 336 }

/** The height of one CPU in px, such that every node fits with its taint. */
export function getCpuHeight(nodes: readonly CandidateNode[], { top, floor }: NodeArea): number {
  return Math.min(floor - top, ...nodes.map(({ cpu, taint }) => (floor - top - (taint ? LID_HEIGHT : 0)) / cpu))
}

/** An open container with one line per CPU. */
export function drawNodeOutline({ x, y, w, h }: Box, cpu: number, stroke: string, gap?: Box): Shape[] {
  const levels = Array.from({ length: cpu <= MAX_CPU_LINES ? Math.floor(cpu) : 0 }, (_, at) =>
    round(y + h - ((at + 1) * h) / cpu),
  )
  const lines = levels
    .filter(level => !gap || level < gap.y || level > gap.y + gap.h)
    .map(level => `M${x + 5} ${level}h${w - 10}`)
  return [
    createPath(lines.join(''), { stroke: faint, width: 1.5 }),
    createPath(`M${x} ${y}v${h}h${w}v${-h}`, { stroke, width: 3.5 }),
  ]
}

/** The block of a node's CPU between two amounts. One that overflows is cut at `top`. */
export function getCpuBlock(node: Box, unit: number, from: number, to: number, top = 0): Box {
  const bottom = node.y + node.h - from * unit - 3
  const height = Math.max(4, Math.min((to - from) * unit - 2, bottom - top))
  return createBox(node.x + 5, bottom - height, node.w - 10, height)
}

/** The first label that fits a pod's block. The header has the name, so a stub of it would add nothing. */
export function fitPodLabel(block: Box, labels: readonly string[], fallback: string): string {
  return labels.find(label => measureLabel(label, { size: 18, weight: 700 }) <= block.w - 6) ?? fallback
}

/** The pod, tried on a node. */
export function drawTrialPod(box: Box, label: string, size: number, fits = true): Shape[] {
  const hue = fits ? 'kube-scheduler' : 'failure'
  return [
    fillBox(box, { r: 6, fill: getColour(hue, 'soft'), stroke: getColour(hue), width: 2.5, dash: '7 6' }),
    ...(box.h >= MIN_LABELLED_HEIGHT ? [centreLabel(box, label, { size, weight: 700, fill: getColour(hue) })] : []),
  ]
}

export function drawNodeName(
  canvas: ChartCanvas,
  name: string,
  column: Box,
  fill: string,
  motion?: Parameters<ChartCanvas['add']>[3],
): void {
  const width = Math.min(column.w, measureLabel(name, { size: 22, weight: 700 }) + 8)
  const box = createBox(column.x + (column.w - width) / 2, getNodeArea(canvas).floor + 5, width, 25)
  canvas.add(`${name}/name`, box, [centreLabel(box, name, { size: 22, weight: 700, fill })], motion)
}

interface NodeLayout {
  node: CandidateNode
  column: Box
  box: Box
  used: Box
  trial: Box
  lid?: Box
  /** A taint keeps the pod out of the node. */
  isRepelled: boolean
}

function layOutNodes(canvas: ChartCanvas, { nodes, pod }: SchedulingChart): NodeLayout[] {
  const area = getNodeArea(canvas)
  const unit = getCpuHeight(nodes, area)
  const pitch = Math.min(260, canvas.width / nodes.length)
  const width = Math.min(180, pitch - (canvas.isPortrait ? 12 : 24))
  return nodes.map((node, index) => {
    const column = createBox(
      (canvas.width - pitch * nodes.length) / 2 + index * pitch,
      area.top,
      pitch,
      area.floor - area.top,
    )
    const height = Math.max(8, node.cpu * unit)
    const box = createBox(column.x + (pitch - width) / 2, area.floor - height, width, height)
    return {
      node,
      column,
      box,
      used: getCpuBlock(box, unit, 0, node.requested),
      trial: getCpuBlock(box, unit, node.requested, node.requested + pod.cpu, area.top - 4),
      ...(node.taint && { lid: createBox(box.x - 4, box.y - LID_HEIGHT, box.w + 8, LID_HEIGHT) }),
      isRepelled: node.rejection?.plugin === 'TaintToleration',
    }
  })
}

/** The top of what a node shows once the pod has been tried on it. */
const getMarkedBox = ({ lid, trial, isRepelled }: NodeLayout) => (isRepelled && lid ? lid : trial)

const overlaps = (a: Box, b: Box) => a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h

interface Callout {
  layout: NodeLayout
  box: Box
  lines: string[]
  style: LabelStyle
}

const LINE_HEIGHT = 24

/** `alignment` places the callout within its node's column: 0 at the left, 1 at the right. */
function placeCallout(canvas: ChartCanvas, layout: NodeLayout, isLarge: boolean, alignment = 0.5): Callout {
  const { column, node } = layout
  const { plugin, reasons } = node.rejection!
  const style = isLarge ? { mono: true, weight: 700 } : { size: 18, weight: 600 }
  const lines = reasons.flatMap(reason => wrapText(reason, isLarge ? 240 : column.w - 10, style))
  const width = isLarge
    ? Math.max(measureLabel(plugin), ...lines.map(line => measureLabel(line, style))) + 22
    : column.w - 4
  const height = (lines.length + 1) * LINE_HEIGHT + 10
  const x = Math.min(Math.max(1, column.x + (column.w - width) * alignment), canvas.width - 1 - width)
  const y = Math.max(getNodeArea(canvas).top - 4, getMarkedBox(layout).y - 16 - height)
  return { layout, box: createBox(x, y, width, height), lines: [plugin, ...lines], style }
}

/** Places each rejection above its node: large if that covers nothing, otherwise within the node's column. */
function layOutCallouts(canvas: ChartCanvas, layouts: readonly NodeLayout[]): Callout[] {
  const rejected = layouts.filter(({ node }) => node.rejection)
  const large: Callout[] = []
  for (const layout of rejected) {
    const obstacles = [
      ...large.map(({ box }) => box),
      ...layouts.flatMap(other => (other === layout ? [] : [other.box, other.trial, other.lid ?? other.box])),
    ]
    const callout = [0.5, 0, 1]
      .map(alignment => placeCallout(canvas, layout, true, alignment))
      .find(({ box }) => !obstacles.some(obstacle => overlaps(obstacle, box)))
    if (!callout) return rejected.map(each => placeCallout(canvas, each, false))
    large.push(callout)
  }
  return large
}

function drawCallout({ layout, box, lines, style }: Callout): Shape[] {
  const [centre, bottom] = [round(layout.box.x + layout.box.w / 2), box.y + box.h]
  return [
    createPath(`M${centre - 11} ${bottom}l11 12l11-12z`, { fill: red }),
    fillBox(box, { r: 10, fill: getColour('failure', 'soft'), stroke: red, width: 2 }),
    ...lines.map((line, row) =>
      createLabel(box.x + box.w / 2, box.y + 24 + row * LINE_HEIGHT, line, {
        anchor: 'middle',
        maxWidth: box.w - 6,
        ...(row ? { ...style, fill: red } : { fill: soft }),
      }),
    ),
  ]
}

const LIST = { lineHeight: 21, namesWidth: 240 }

/** On a phone, the rejections are listed below the nodes. Nodes with the same reasons share an entry. */
function drawRejectionList(canvas: ChartCanvas, nodes: readonly CandidateNode[], start: number): void {
  const nameStyle = { size: 18, weight: 700, maxWidth: LIST.namesWidth }
  const reasonStyle = { size: 18, mono: true, weight: 700, fill: red, maxWidth: canvas.width - 22 }
  let y = getNodeArea(canvas).floor + 38

  for (const { name, rejection } of nodes) {
    if (!rejection) continue
    const names = nodes
      .filter(node => node.rejection?.reasons.join() === rejection.reasons.join())
      .map(node => node.name)
    if (names[0] !== name) continue

    const nameLines = wrapText(names.join(', '), nameStyle.maxWidth, nameStyle)
    const lines = [
      ...nameLines,
      ...rejection.reasons.flatMap(reason => wrapText(reason, reasonStyle.maxWidth, reasonStyle)),
    ]
    const box = createBox(1, y, canvas.width - 2, 10 + lines.length * LIST.lineHeight)
    const shapes = [
      fillBox(box, { fill: getColour('failure', 'soft'), stroke: red, width: 2 }),
      createLabel(box.w - 8, box.y + 22, rejection.plugin, {
        size: 18,
        anchor: 'end',
        fill: soft,
        maxWidth: box.w - LIST.namesWidth - 24,
      }),
      ...lines.map((line, row) =>
        createLabel(12, box.y + 22 + row * LIST.lineHeight, line, row < nameLines.length ? nameStyle : reasonStyle),
      ),
    ]
    canvas.add(`${name}/rejection`, box, shapes, fadeIn(start))
    y += box.h + 6
  }
}

/** Where a node's free CPU is written: inside it if there is room, else above it. */
function getFreeLabelBox({ box, used, lid, node }: NodeLayout): Box {
  const bottom = node.requested ? used.y : box.y + box.h
  const y = bottom - box.y >= 28 ? (box.y + bottom) / 2 - 13 : (lid ?? box).y - 30
  return createBox(box.x, y, box.w, 26)
}

const TRIED_AT = LEAD + TRIP
const REJECTED_AT = TRIED_AT + 100
const ACCEPTED_AT = REJECTED_AT + TRIP + CHANGE

function drawNode(canvas: ChartCanvas, { stage }: SchedulingChart, layout: NodeLayout, covers: readonly Box[]): void {
  const { node, box, used, lid, column, isRepelled } = layout
  const isPending = stage === 'pending'
  const isOut = !isPending && node.rejection !== undefined
  const isClear = (place: Box) => !covers.some(cover => overlaps(cover, place))
  const verdictMotion = isOut && fadeIn(REJECTED_AT)
  const free = getFreeLabelBox(layout)
  canvas.add(
    node.name,
    box,
    drawNodeOutline(box, node.cpu, isOut ? edge : ink, isPending ? free : undefined),
    verdictMotion,
  )
  if (node.requested) {
    const label = canvas.t('requested')
    const hasLabel =
      used.h >= MIN_LABELLED_HEIGHT &&
      measureLabel(label) < used.w &&
      isClear(used) &&
      !(isPending && overlaps(free, used))
    const shapes = [fillBox(used, { r: 4, fill: faint }), hasLabel ? centreLabel(used, label, { fill: soft }) : []]
    canvas.add(`${node.name}/requested`, used, shapes, isPending && wipe('up', LEAD + TRIP + 2 * CHANGE))
  }
  if (lid) {
    const isBlocking = isOut && isRepelled
    const text = canvas.isPortrait ? 'taint' : `taint: ${node.taint}`
    const label = centreLabel(lid, text, {
      weight: 700,
      fill: isBlocking ? getColour('failure', 'on') : paper,
      maxWidth: lid.w - 24,
    })
    canvas.add(
      `${node.name}/taint`,
      lid,
      [fillBox(lid, { r: 6, fill: isBlocking ? red : ink }), isClear(lid) ? label : []],
      verdictMotion,
    )
  }
  if (isPending) {
    const text = canvas.t(canvas.isPortrait ? 'free' : 'free-cpu', { count: node.cpu - node.requested })
    canvas.add(
      `${node.name}/free`,
      free,
      [centreLabel(free, text, { size: 22, weight: 650, maxWidth: box.w - 4 })],
      fadeIn(LEAD + 2 * TRIP + CHANGE),
    )
  }
  drawNodeName(canvas, node.name, column, isOut ? red : ink, verdictMotion)
}

function drawTrial(canvas: ChartCanvas, { pod }: SchedulingChart, layout: NodeLayout, covers: readonly Box[]): void {
  const { node, trial, lid, isRepelled } = layout
  const isCovered = covers.some(cover => overlaps(cover, trial))
  const describe = (name: string) => (canvas.isPortrait ? name : canvas.t('pod-cpu', { pod: name, count: pod.cpu }))
  const label = fitPodLabel(trial, [describe(pod.name), pod.name, describe('pod')], 'pod')
  const drop = (box: Box) => `translate(0px, ${Math.min(-30, getNodeArea(canvas).top - 30 - box.y)}px)`
  const marked = getMarkedBox(layout)
  const falling = isRepelled && lid ? { ...trial, y: lid.y - trial.h } : trial
  const overlay = createOverlay(
    falling,
    drawTrialPod(falling, label, 22),
    [LEAD, REJECTED_AT],
    [['transform', drop(falling), 'none', LEAD, TRIED_AT]],
    CHANGE,
  )
  if (marked === trial)
    canvas.add(
      `${node.name}/trial`,
      trial,
      drawTrialPod(trial, isCovered ? '' : label, 22, !node.rejection),
      fadeIn(TRIED_AT, 0),
    )
  const [x, y] = [
    round(marked.x + marked.w - (canvas.isPortrait ? 10 : 4)),
    canvas.isPortrait ? Math.max(marked.y - 10, getNodeArea(canvas).top - 2) : marked.y,
  ]
  const tick = [
    fillBox(createBox(x - 14, y - 14, 28, 28), { r: 14, fill: getColour('kube-scheduler'), stroke: paper, width: 2 }),
    createTick(x, y, getColour('kube-scheduler', 'on')),
  ]
  const motion = { ...popIn(node.rejection ? REJECTED_AT : ACCEPTED_AT), overlays: [overlay] }
  const badge = createBox(x - 14, y - 14, 28, 28)
  const isHidden = covers.some(cover => overlaps(cover, { ...badge, y: y - 4 }))
  canvas.add(`${node.name}/verdict`, badge, isHidden ? [] : node.rejection ? createCross(x, y, 13) : tick, motion)
}

export function drawFilterStage(canvas: ChartCanvas, chart: SchedulingChart): void {
  const layouts = layOutNodes(canvas, chart)
  const callouts = chart.stage === 'filter' && !canvas.isPortrait ? layOutCallouts(canvas, layouts) : []
  const covers = callouts.map(({ box }) => box)
  layouts.forEach(layout => drawNode(canvas, chart, layout, covers))
  if (chart.stage === 'pending') return
  layouts.forEach(layout => drawTrial(canvas, chart, layout, covers))
  for (const callout of callouts)
    canvas.add(
      `${callout.layout.node.name}/rejection`,
      callout.box,
      drawCallout(callout),
      slideIn(0, 14, REJECTED_AT + CHANGE),
    )
  if (canvas.isPortrait) drawRejectionList(canvas, chart.nodes, REJECTED_AT + CHANGE)
}
