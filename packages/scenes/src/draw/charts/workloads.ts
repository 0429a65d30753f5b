/** The chart of a scene block: a command, the workloads in the API server, nodes with their pods, and visitors. */
import type { ChartNode, WorkloadChart } from '../../frames/workload-chart-types.ts'
import type { LocalizedFrame, Motion } from '../drawing-pieces.ts'
import type { Box, Shape } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import type { WorkloadLayout } from './workload-layout.ts'
import { createPath, getColour, ink, red, round, soft } from '../shapes.ts'
import { createBox, createLabel, measureLabel } from './chart-builder.ts'
import { fadeIn, LEAD, morph, popIn, wipe } from './motion-presets.ts'
import {
  drawServiceBox,
  drawStripLabel,
  drawTimeStrip,
  drawVisitorFigure,
  drawVisitorLane,
  FIGURE_HEIGHT,
  floorToColumn,
  served,
} from './visitors.ts'
import { drawHeader } from './workload-header.ts'
import { getSlotCentre, layOutWorkloads, LEGEND_LINE_HEIGHT } from './workload-layout.ts'
import { drawGroupPod, fitsTag, getGroupStyle } from './workload-pods.ts'

/** When each part changes, in ms from the click: what pods report, what controllers decide, and its effects. */
const STAGES = { command: 0, time: LEAD, reports: LEAD, cards: 700, pods: 950, visitors: 1_400 }

export interface StagedPiece {
  id: string
  stage: keyof typeof STAGES
  box: Box
  shapes: Shape[]
}

const LABEL = { size: 18, weight: 600 }
const SMALL_POD_RADIUS = 20

const fitsAbove = ({ label }: ChartNode, { w }: Box) => measureLabel(label, LABEL) <= w + 4

function drawNodes({ nodes }: WorkloadChart, layout: WorkloadLayout): StagedPiece[] {
  return nodes.flatMap((node): StagedPiece[] => {
    const box = layout.nodes.get(node.id)
    if (!box) return []
    const { x, y, w, h } = box
    const closed = getColour('kube-scheduler')
    const fill = node.isFailing ? red : node.isClosed ? closed : ink
    const shapes = [
      createPath(`M${x} ${y}v${h}h${w}v${-h}`, {
        stroke: node.isOff ? red : ink,
        width: 2.2,
        cap: 'butt',
        ...(node.isOff && { dash: '7 5' }),
      }),
      createLabel(x + w / 2, y - 10, fitsAbove(node, box) ? node.label : node.id, { ...LABEL, anchor: 'middle', fill }),
      ...(node.isClosed
        ? [createPath(`M${x - 2} ${y - 1}h${w + 4}`, { stroke: closed, width: 5, dash: '12 6', cap: 'butt' })]
        : []),
    ]
    return [{ id: `node/${node.id}`, stage: 'cards', box: createBox(x, y - 27, w, h + 27), shapes }]
  })
}

interface PodPlace {
  centre: [x: number, y: number]
  radius: number
}

/** Returns the place of each pod. If too many have no node, the last place says how many more there are. */
function placePods(
  { pods }: WorkloadChart,
  layout: WorkloadLayout,
  step: number,
): { places: Map<string, PodPlace>; overflow?: PodPlace } {
  const { side, nodes, slots } = layout
  const places = new Map<string, PodPlace>()
  const pending = pods.filter(({ node }) => !node)
  const large = Math.min(layout.pods.radius, Math.floor((side.h - 32) / 2))
  const radius = pending.length * large * 1.9 <= side.w ? large : Math.min(large, SMALL_POD_RADIUS)
  const perRow = Math.min(pending.length, Math.floor(side.w / (radius * 1.9)))
  const capacity = perRow * Math.max(1, Math.floor((side.h - 30) / (radius * 2)))
  const getPendingPlace = (index: number): PodPlace => ({
    radius,
    centre: [
      round(side.x + side.w / 2 + ((index % perRow) - (perRow - 1) / 2) * radius * 1.9),
      round(
        side.y +
          side.h -
          5 -
          radius -
          (Math.ceil(Math.min(pending.length, capacity) / perRow) - 1 - Math.floor(index / perRow)) * radius * 2,
      ),
    ],
  })
  const hasOverflow = pending.length > capacity
  pending
    .slice(0, hasOverflow ? capacity - 1 : undefined)
    .forEach(({ id }, index) => places.set(id, getPendingPlace(index)))
  for (const { id, node = '' } of pods) {
    const box = nodes.get(node)
    if (box)
      places.set(id, { centre: getSlotCentre(layout, box, slots[step]?.get(id) ?? 0), radius: layout.pods.radius })
  }
  return { places, ...(hasOverflow && { overflow: getPendingPlace(capacity - 1) }) }
}

function drawPods(chart: WorkloadChart, layout: WorkloadLayout, step: number): StagedPiece[] {
  const { places, overflow } = placePods(chart, layout, step)
  const { side } = layout
  const pieces = chart.pods.flatMap((pod): StagedPiece[] => {
    const place = places.get(pod.id)
    if (!place) return []
    const {
      centre: [x, y],
      radius,
    } = place
    return [
      {
        id: `pod/${pod.id}`,
        stage: pod.appearance === 'starting' || pod.appearance === 'terminating' ? 'pods' : 'reports',
        box: createBox(x - radius, y - radius, 2 * radius, 2 * radius),
        shapes: drawGroupPod(pod, [x, y], radius),
      },
    ]
  })
  if (chart.pods.every(({ node }) => node)) return pieces
  const style = { ...LABEL, anchor: 'middle', fill: soft } as const
  const hidden = chart.pods.filter(({ id, node }) => !node && !places.has(id)).length
  const shapes = [
    createLabel(side.x + side.w / 2, side.y + 17, chart.labels.pending, style),
    ...(overflow ? [createLabel(overflow.centre[0], overflow.centre[1] + 6.3, `+${hidden}`, style)] : []),
  ]
  return [{ id: 'pending', stage: 'pods', box: side, shapes }, ...pieces]
}

/** The pods of one node share a lane, which branches below them. */
function drawLanes({ pods }: WorkloadChart, layout: WorkloadLayout, step: number, isColoured: boolean): StagedPiece[] {
  const { service, nodes, slots, isPortrait } = layout
  const { perRow, rows } = layout.pods
  return pods.flatMap(({ id, node = '', visitors, isEndpoint, colour }): StagedPiece[] => {
    const box = nodes.get(node)
    if (!box || !isEndpoint) return []
    const slot = slots[step]?.get(id) ?? 0
    const [x] = getSlotCentre(layout, box, slot)
    const spacing = Math.min(15, (service.h - 12) / Math.max(1, nodes.size - 1))
    const position = [...nodes.keys()].indexOf(node)
    const y = round(service.y + service.h / 2 + (position - (nodes.size - 1) / 2) * spacing)
    const lane = drawVisitorLane({
      from: isPortrait ? [x, service.y] : [service.x + service.w, y],
      to: [x, round(box.y + box.h - (rows > 1 ? 0 : 5))],
      isFailing: visitors === 'failing',
      isIdle: !visitors,
      ...(isColoured && { colour: getGroupStyle(colour) }),
      phase: (slot % perRow) / perRow + Math.floor(slot / perRow) / (perRow * rows) + position * 0.37,
      sharedBy: perRow * rows,
    })
    return [{ id: `lane/${id}`, stage: 'visitors', ...lane }]
  })
}

function drawSummary({ service, figure, pods }: WorkloadChart, layout: WorkloadLayout): StagedPiece[] {
  if (!service) return []
  const pieces: StagedPiece[] = [
    {
      id: 'service',
      stage: 'visitors',
      box: layout.service,
      shapes: drawServiceBox(layout.service, service.name, service.endpoints),
    },
  ]
  if (!figure || pods.some(({ node }) => !node)) return pieces
  const { side } = layout
  const hasShares = figure.shares.length > 0 && side.h >= FIGURE_HEIGHT.withShares
  const height = hasShares ? FIGURE_HEIGHT.withShares : FIGURE_HEIGHT.plain
  const box = createBox(side.x, side.y + side.h - height - 2, side.w, height)
  const shapes = drawVisitorFigure(box, {
    ...figure,
    colour:
      figure.colour === 'served' ? served : figure.colour === 'failing' ? red : getGroupStyle(figure.colour).stroke,
    shares: hasShares ? figure.shares.map(({ colour, share }) => ({ ...getGroupStyle(colour), share })) : [],
  })
  return [...pieces, { id: 'figure', stage: 'visitors', box, shapes }]
}

/** Each step adds a part to the strip, so that the earlier ones stay as they are. */
function drawStrip({ strip }: WorkloadChart, { strip: box }: WorkloadLayout): StagedPiece[] {
  if (!strip || !box) return []
  const stops = strip.stops.map(stop => floorToColumn(box, stop))
  const parts = [
    drawTimeStrip(box, [0, 1]),
    ...stops.map((stop, index) => drawTimeStrip(box, [stops[index - 1] ?? 0, stop], strip.outages)),
  ]
  return parts.flatMap((part, index) => (part ? [{ id: `strip/${index}`, stage: 'time', ...part }] : []))
}

/** Lists the pods of each version whose tag doesn't fit in a pod, so that colour isn't the only sign. */
function listVersions(pods: WorkloadChart['pods'], radius: number): WorkloadChart['legend'] {
  const untagged = pods.filter(({ tag }) => tag !== undefined && !fitsTag(tag, radius))
  return [...new Set(untagged.map(({ colour }) => colour))].map(colour => {
    const group = untagged.filter(pod => pod.colour === colour)
    return { text: `${group.map(({ short }) => short).join(' ')} = ${group[0]!.tag}`, appearance: 'ready', colour }
  })
}

/** Also names the state of a node whose label has no room for it. A slide has one line, and a phone several. */
function drawLegend({ legend, nodes, pods, strip }: WorkloadChart, layout: WorkloadLayout): StagedPiece[] {
  const pieces: StagedPiece[] = []
  let [x, y] = [0, layout.legendY]
  const add = (id: string, width: number, shapes: Shape[]) => {
    pieces.push({ id: `legend/${id}`, stage: 'pods', box: createBox(x, y - 17, width, 22), shapes })
    x += width + 22
  }
  if (strip && layout.strip) {
    const { width, shapes } = drawStripLabel(x, y, strip.label, strip.errors)
    add('time', width, shapes)
  }
  const notes = nodes.filter(
    node => !fitsAbove(node, layout.nodes.get(node.id) ?? layout.side) && node.label !== node.id,
  )
  const items: WorkloadChart['legend'] = [
    ...notes.map(({ label }) => ({ text: label })),
    ...legend,
    ...listVersions(pods, layout.pods.radius),
  ]
  for (const { text, appearance, colour } of items) {
    const indent = appearance ? 26 : 0
    const width = Math.min(layout.width, indent + measureLabel(text, { size: 18 }))
    if (x + width > layout.width && layout.isPortrait) [x, y] = [0, y + LEGEND_LINE_HEIGHT]
    if (x + width > layout.width) continue
    add(text, width, [
      ...(appearance ? drawGroupPod({ appearance, colour }, [round(x + 10), y - 6], 11) : []),
      createLabel(x + indent, y, text, { size: 18, fill: soft, maxWidth: width - indent + 1 }),
    ])
  }
  return pieces
}

function drawStep(charts: readonly WorkloadChart[], layout: WorkloadLayout, step: number): StagedPiece[] {
  const chart = charts[step]
  if (!chart) return []
  const colours = new Set(charts.flatMap(({ pods }) => pods.filter(pod => pod.visitors).map(pod => pod.colour)))
  return [
    ...drawHeader(chart, layout, charts),
    ...drawNodes(chart, layout),
    ...drawPods(chart, layout, step),
    ...drawLanes(chart, layout, step, colours.size > 1),
    ...drawSummary(chart, layout),
    ...drawStrip(chart, layout),
    ...drawLegend(chart, layout),
  ]
}

/** A part that hasn't changed gets no motion, so it stays visible throughout the click. */
function getMotion(piece: StagedPiece, previous: StagedPiece | undefined): Motion | false {
  const { id, stage, box } = piece
  const start = STAGES[stage]
  if (JSON.stringify(piece) === JSON.stringify(previous)) return false
  if (stage === 'time') return wipe('right', start, STAGES.visitors - start, 'linear')
  const isObject = /^(?:pod|card)\//.test(id)
  if (!previous) return isObject ? popIn(start) : fadeIn(start)
  return isObject && (box.x !== previous.box.x || box.y !== previous.box.y) ? morph(start) : fadeIn(start)
}

/** Draws the canvas's frame. All frames of the scene share one layout. */
export function drawWorkloads(canvas: ChartCanvas, frames: readonly LocalizedFrame[]): void {
  const charts = frames.flatMap(({ chart }) => (chart?.type === 'workloads' ? [chart] : []))
  const step = canvas.frame.index
  const layout = layOutWorkloads(charts, canvas.width, canvas.isPortrait)
  const previous = new Map(drawStep(charts, layout, step - 1).map(piece => [piece.id, piece]))
  for (const piece of drawStep(charts, layout, step))
    canvas.add(piece.id, piece.box, piece.shapes, step > 0 && getMotion(piece, previous.get(piece.id)))
}
