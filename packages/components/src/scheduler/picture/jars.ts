/** Draws the nodes as jars: open boxes that pods fill from the floor, which on a phone is on the left. */
import type { ChartCanvas, LabelStyle } from '#scenes/charts'
import type { CandidateNode, SchedulingChart } from '#scenes/frames'
import type { Box, Motion, RectStyle, Shape } from '#scenes/shapes'
import type { JarContents, JarItem, JarScale } from './jar-contents.ts'
import type { Lane } from './layout.ts'
import { centreLabel, CHANGE, createBox, fadeIn, fillBox, LEAD, morph, slideIn, TRIP } from '#scenes/charts'
import { createPath, edge, faint, getColour, ink, paper, raised, red, round, soft } from '#scenes/shapes'
import { getUncutName } from '../script/scheduler-filters.ts'
import { isDecidedByResources, listJarContents, SLOT } from './jar-contents.ts'
import { wrapNodeName } from './layout.ts'
import { pickFittingText } from './text.ts'
import { ACCENT, ACCENT_TINT, DIVIDER_STYLE, FAILURE_TINT, LINE_HEIGHT, NODE_NAME_STYLE } from './theme.ts'
import { POD_LANDS_AT, POD_MOVES_AT, WRITTEN_AT } from './timing.ts'

const JAR = {
  maxWidth: 224,
  margin: 5,
  wall: 3,
  padding: 3,
  maxUnscaledLength: 140,
  minPodCount: 3,
  lengthStep: 4,
  minShare: 0.3,
}
const BLOCK = { gap: 2, radius: 4 }
const MIN_GRID_SPACING = 12
/** A pod that is tried on a node starts this far out. */
const DROP_DISTANCE = 24

const ON_TOP: readonly JarItem['kind'][] = ['lid', 'softLid', 'capacity', 'intolerant']

const POD = getColour('kubelet')
const POD_TINT = getColour('kubelet', 'soft')
const DASH = '7 5'

export const STYLES: Record<JarItem['kind'], { box?: RectStyle; text: LabelStyle; isStruck?: boolean }> = {
  other: { box: { fill: faint }, text: { fill: ink } },
  match: { box: { fill: POD_TINT, stroke: POD, width: 1.5 }, text: { fill: POD, weight: 650 } },
  victim: { box: { fill: ACCENT_TINT, stroke: ACCENT, width: 2 }, text: { fill: ACCENT, weight: 650 }, isStruck: true },
  trial: { box: { fill: paper, stroke: POD, width: 2, dash: DASH }, text: { fill: POD, weight: 650 } },
  refused: { box: { fill: FAILURE_TINT, stroke: red, width: 2, dash: DASH }, text: { fill: red, weight: 650 } },
  bound: { box: { fill: POD }, text: { fill: getColour('kubelet', 'on'), weight: 700 } },
  lid: { box: { fill: ink }, text: { fill: paper } },
  softLid: { box: { fill: paper, stroke: ink, width: 1.5, dash: DASH }, text: { fill: ink } },
  capacity: { text: { fill: soft } },
  evicted: { text: { fill: ACCENT, weight: 650 }, isStruck: true },
  intolerant: { text: { fill: red, weight: 600 } },
}

/** What is solid on a node that is ruled out turns grey. */
const REJECTED_STYLES: typeof STYLES = {
  ...STYLES,
  other: { box: { fill: raised, stroke: faint, width: 1.5 }, text: { fill: soft } },
  lid: { box: { fill: faint }, text: { fill: ink } },
}

export function getAvailableLength({ isPortrait }: ChartCanvas, { jar }: Lane): number {
  return (isPortrait ? jar.w : jar.h) - JAR.padding
}

/** The largest scale at which every jar fits its lane in every step, unless the jars would become tiny. */
export function fitJarScale(canvas: ChartCanvas, charts: readonly SchedulingChart[], lanes: readonly Lane[]): JarScale {
  const slot = canvas.isPortrait ? SLOT.portrait : SLOT.landscape
  const available = getAvailableLength(canvas, lanes[0]!)
  const jars = charts.flatMap(chart =>
    chart.nodes.filter(node => lanes.some(({ name }) => name === node.name)).map(node => ({ chart, node })),
  )

  const resources = jars.map(({ node }) => node.resource).sort((a, b) => a.allocatable - b.allocatable)
  const largest = isDecidedByResources(charts)
    ? new Map(resources.map(({ name, allocatable }) => [name, allocatable]))
    : undefined
  const podCount = Math.max(JAR.minPodCount, ...jars.map(({ node }) => (node.occupants?.length ?? 0) + 1))
  const length = largest || canvas.isPortrait ? available : Math.min(available, JAR.maxUnscaledLength)
  const scale = { slot, largest, podCount, length }
  const minLength = available * JAR.minShare

  // A jar can outgrow its lane again at a smaller scale, where a block needs a label above it.
  const isTooLong = ({ chart, node }: (typeof jars)[number]) =>
    listJarContents(canvas, chart, node, scale).items.some(({ to }) => to > available)
  for (let jar = jars.find(isTooLong); jar && scale.length > minLength; jar = jars.find(isTooLong)) {
    while (scale.length > minLength && isTooLong(jar)) scale.length -= JAR.lengthStep
  }

  return scale
}

/** A pod moves to its node from `card`. */
export function drawJar(canvas: ChartCanvas, chart: SchedulingChart, lane: Lane, scale: JarScale, card: Box): void {
  const node = chart.nodes.find(({ name }) => name === lane.name)!
  const contents = listJarContents(canvas, chart, node, scale)
  const isRejected =
    Boolean(node.rejection ?? node.isIneligible) && !['pending', 'required', 'filter'].includes(chart.stage)
  const verdictMotion = chart.stage !== 'pending' && fadeIn(LEAD)

  drawOutline(canvas, lane, contents, isRejected ? edge : ink, verdictMotion)
  drawName(canvas, node, lane, isRejected ? soft : ink, verdictMotion)

  // On a crowded jar, the topmost labels have no room. The table repeats what they say.
  const items = contents.items.filter(({ to }) => to <= getAvailableLength(canvas, lane))
  for (const item of items) {
    const box = getItemBox(canvas, lane, item)
    const shapes = createItem(item, box, isRejected ? REJECTED_STYLES : STYLES)
    canvas.add(`${node.name}/${item.id}`, box, shapes, getMotion(canvas, chart, item, box, card))
  }
}

/** The box between two distances from the floor. `inset` is the space on both sides, inside the walls. */
function getSpan({ isPortrait }: ChartCanvas, { jar }: Lane, from: number, to: number, inset: number): Box {
  if (isPortrait) return createBox(jar.x + from, jar.y + inset / 2, to - from, jar.h - inset)

  const width = Math.min(JAR.maxWidth, jar.w - 2 * JAR.margin) - 2 * inset
  return createBox(jar.x + (jar.w - width) / 2, jar.y + jar.h - to, width, to - from)
}

export function getItemBox(
  canvas: ChartCanvas,
  lane: Lane,
  { kind, from, to }: Pick<JarItem, 'kind' | 'from' | 'to'>,
): Box {
  const inset = ON_TOP.includes(kind) ? -JAR.wall - 1 : JAR.padding + 1
  return getSpan(canvas, lane, from + JAR.padding, to + JAR.padding - BLOCK.gap, inset)
}

/** Has one grid line per unit above its contents, if they are far enough apart. */
export function drawOutline(
  canvas: ChartCanvas,
  lane: Lane,
  { rim, unit = 0, items }: JarContents,
  stroke: string,
  motion: Motion | false,
): void {
  const box = getSpan(canvas, lane, 0, rim + JAR.padding, 0)
  const { x, y, w, h } = box
  const walls = canvas.isPortrait ? `M${x + w} ${y}h${-w}v${h}h${w}` : `M${x} ${y}v${h}h${w}v${-h}`

  const labelsEnd = Math.max(0, ...items.filter(item => item.isLabel).map(({ to }) => to))
  const lineCount = unit >= MIN_GRID_SPACING && !canvas.isPortrait ? Math.floor(rim / unit + 0.01) : 0
  const gridLines = Array.from({ length: lineCount }, (_, index) => (index + 1) * unit)
    .filter(position => position > labelsEnd)
    .map(position => `M${x + JAR.margin} ${round(y + h - position - BLOCK.gap)}h${w - 2 * JAR.margin}`)

  canvas.add(
    lane.name,
    box,
    [createPath(gridLines.join(''), DIVIDER_STYLE), createPath(walls, { stroke, width: JAR.wall })],
    motion,
  )
}

export function drawName(
  canvas: ChartCanvas,
  { name, label }: Pick<CandidateNode, 'name' | 'label'>,
  lane: Lane,
  fill: string,
  motion: Motion | false,
): void {
  const box = lane.label
  const rowText = pickFittingText([label, getUncutName({ name, label })], box.w - 2 * JAR.margin, NODE_NAME_STYLE)
  const lines = canvas.isPortrait ? [rowText] : wrapNodeName(label, box.w)
  const height = canvas.isPortrait ? box.h : LINE_HEIGHT
  const style = { ...NODE_NAME_STYLE, fill, ...(lines.length > 1 && { size: 18 }) }

  const labels = lines.map((line, row) => centreLabel({ ...box, y: box.y + row * height, h: height }, line, style))
  canvas.add(`${name}/name`, box, labels, motion)
  if (lane.rowLabel) canvas.add(`${name}/row-name`, lane.rowLabel, [centreLabel(lane.rowLabel, rowText, style)], motion)
}

export function createItem(
  { kind, texts, details, isBlank, isLabel }: JarItem,
  box: Box,
  styles: typeof STYLES,
): Shape[] {
  const { text: textStyle, box: boxStyle, isStruck } = styles[kind]
  const style = isLabel && kind === 'bound' ? { ...textStyle, fill: POD } : textStyle
  const block = boxStyle && !isLabel ? [fillBox(box, { r: BLOCK.radius, ...boxStyle })] : []
  if (isBlank) return block

  // The capacity is above the jar, so it may be as wide as its walls.
  const maxWidth = box.w + (kind === 'capacity' ? 1 : -2) * BLOCK.gap
  const lines = details ? [texts, details] : [texts]
  const height = box.h / lines.length
  const labels = lines.map((line, row) =>
    centreLabel({ ...box, y: box.y + row * height, h: height }, pickFittingText(line, maxWidth, style), {
      ...style,
      maxWidth,
    }),
  )

  return [...block, ...labels.map(label => (isStruck ? { ...label, struck: true } : label))] as Shape[]
}

function getMotion(
  { isPortrait }: ChartCanvas,
  { stage }: SchedulingChart,
  { kind, from }: JarItem,
  box: Box,
  card: Box,
): Motion | false {
  const slideFromRim = (distance: number, start: number) =>
    isPortrait ? slideIn(distance, 0, start, TRIP) : slideIn(0, -distance, start, TRIP)

  if (kind === 'bound') {
    // Its dashed outline stays until it lands.
    const move = slideIn(round(card.x - box.x), round(card.y - box.y), POD_MOVES_AT, TRIP)
    return { ...move, replaces: [POD_LANDS_AT - CHANGE, POD_LANDS_AT] }
  }
  if (kind === 'evicted') return slideFromRim(-from / 2, LEAD)
  if (kind === 'victim') return fadeIn(WRITTEN_AT)
  if (kind === 'trial' || kind === 'refused')
    return stage === 'filter' ? slideFromRim(DROP_DISTANCE, LEAD) : fadeIn(LEAD)
  return ON_TOP.includes(kind) && stage !== 'pending' && morph(LEAD, CHANGE)
}
