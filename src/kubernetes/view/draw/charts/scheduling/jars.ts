/** The scheduling chart's first stages: what each node has free, the filters' verdicts, and preemption. */
import type { SchedulingChart } from '../../../../scenes/chart-types.ts'
import type { Motion, RenderedPart, Tween } from '../../drawing-pieces.ts'
import type { Box, Hue, Shape } from '../../shapes.ts'
import type { ChartCanvas, LabelStyle } from '../chart-builder.ts'
import type { Jar } from './jar-layout.ts'
import {
  createCross,
  createPath,
  createTick,
  edge,
  faint,
  getColour,
  ink,
  paper,
  red,
  round,
  soft,
} from '../../shapes.ts'
import { LABEL_SIZES } from '../../text-metrics.ts'
import { centreLabel, createBox, fillBox } from '../chart-builder.ts'
import { CHANGE, createOverlay, fadeIn, LEAD, morph, popIn, slideIn, wipe } from '../motion-presets.ts'
import { drawCallouts, getHeadroom, measureCallouts } from './callouts.ts'
import { FOOTER, JAR_PADDING, layOutColumns, layOutJars, wrapFooter } from './jar-layout.ts'
import { pickFittingText } from './text.ts'
import { ACCENT, CROSS_RADIUS, DETAIL_STYLE, DIVIDER_STYLE, NODE_NAME_STYLE, ON_ACCENT } from './theme.ts'
import {
  ACCEPTED_AT,
  FREE_AT,
  LANDED_AT,
  POD_PLACED_AT,
  REASONS_AT,
  REJECTED_AT,
  REQUESTED_AT,
  WRITTEN_AT,
} from './timing.ts'
import { listFreeTexts } from './verdict.ts'

const FONT_SIZE = 22
const MIN_GRID_SPACING = 12
const LABEL_PADDING = 6
const LID_PADDING = 10
/** The pod starts its fall this far above its column. */
const DROP_HEIGHT = 30
const BADGE = { radius: 14, inset: 4, portraitInset: 10 }

export function drawJars(canvas: ChartCanvas, chart: SchedulingChart): void {
  const columns = layOutColumns(canvas, chart.nodes)
  const callouts = measureCallouts(canvas, chart.nodes, columns)
  const headroom = callouts.map(callout => getHeadroom(canvas, callout))
  const jars = layOutJars(canvas, chart.nodes, columns, headroom)

  for (const jar of jars) drawJar(canvas, chart, jar)
  if (chart.stage === 'pending') return

  for (const jar of jars) drawTrial(canvas, chart, jar)
  drawCallouts(canvas, jars, callouts, ({ node }) => (node.victims ? WRITTEN_AT : REASONS_AT))
}

function drawJar(canvas: ChartCanvas, { stage }: SchedulingChart, jar: Jar): void {
  const { node, outline, requested } = jar
  const isPending = stage === 'pending'
  const isRejected = !isPending && node.rejection !== undefined
  const motion = stage === 'preempt' ? morph(LEAD) : isRejected && fadeIn(REJECTED_AT)

  canvas.add(node.name, outline, createOutline(jar, isRejected ? edge : ink, isPending), motion)
  drawLid(canvas, jar, isPending, motion)
  drawFooter(canvas, jar, isRejected ? red : ink, motion)

  if (node.resource.requested > (node.victims?.requested ?? 0)) {
    const label = createBlockLabel(requested, [canvas.t('requested')], { fill: soft })
    const shapes = [fillBox(requested, { r: 4, fill: faint }), label]
    const laterMotion = stage === 'preempt' && morph(node.victims ? WRITTEN_AT : LEAD)
    canvas.add(`${node.name}/requested`, requested, shapes, isPending ? wipe('up', REQUESTED_AT) : laterMotion)
  }
  if (isPending) drawFreeAmount(canvas, jar)
  drawVictims(canvas, jar)
}

function drawVictims(canvas: ChartCanvas, { node, victims: box }: Jar): void {
  if (!box) return

  const texts = [canvas.t('victims', { ...node.victims }), 'pods']
  const label = createBlockLabel(box, texts, { weight: 650, fill: red }).map(text => ({ ...text, struck: true }))
  const block = fillBox(box, { r: 4, fill: getColour('failure', 'soft'), stroke: red, width: 2 })
  canvas.add(`${node.name}/victims`, box, [block, label], slideIn(0, box.h, WRITTEN_AT))
}

/** Has one grid line per unit if they are far enough apart, except behind the free amount. */
function createOutline({ node, outline, freeLabel }: Jar, stroke: string, hasLabel: boolean): Shape[] {
  const { x, y, w, h } = outline
  const spacing = h / node.resource.allocatable
  const lineCount = spacing >= MIN_GRID_SPACING ? Math.floor(node.resource.allocatable) : 0
  const gridLines = Array.from({ length: lineCount }, (_, index) => round(y + h - (index + 1) * spacing))
    .filter(lineY => !hasLabel || lineY < freeLabel.y || lineY > freeLabel.y + freeLabel.h)
    .map(lineY => `M${x + JAR_PADDING.side} ${lineY}h${w - 2 * JAR_PADDING.side}`)

  return [
    createPath(gridLines.join(''), DIVIDER_STYLE),
    createPath(`M${x} ${y}v${h}h${w}v${-h}`, { stroke, width: 3.5 }),
  ]
}

function drawLid(canvas: ChartCanvas, jar: Jar, isPending: boolean, motion: Motion | false): void {
  if (!jar.lid) return

  // No pod has lifted the lid or run into it yet.
  const { name, outcome } = jar.node.taint!
  const lid = isPending ? { ...jar.lid, y: jar.outline.y - jar.lid.h } : jar.lid
  const hue = !isPending && outcome === 'blocks' ? 'failure' : 'ink'

  const withoutPrefix = name.slice(name.indexOf('/') + 1)
  const style = { weight: 700, fill: getColour(hue, 'on'), maxWidth: lid.w - 2 * LID_PADDING }
  const texts = [`taint: ${name}`, `taint: ${withoutPrefix}`, withoutPrefix, ...(canvas.isPortrait ? ['taint'] : [])]
  const label = centreLabel(lid, pickFittingText(texts, style.maxWidth, style), style)

  canvas.add(`${jar.node.name}/taint`, lid, [fillBox(lid, { r: 6, fill: getColour(hue) }), label], motion)
}

function drawFooter(canvas: ChartCanvas, { node, column }: Jar, fill: string, motion: Motion | false): void {
  const { name, details } = wrapFooter(node, column.w)
  const nameStyle = { ...NODE_NAME_STYLE, fill, ...(name.length > 1 && { size: DETAIL_STYLE.size }) }
  const lines = [...name, ...details]
  const box = createBox(column.x, column.y + column.h + FOOTER.marginTop, column.w, lines.length * FOOTER.lineHeight)

  const labels = lines.map((line, row) => {
    const lineBox = { ...box, y: box.y + row * FOOTER.lineHeight, h: FOOTER.lineHeight }
    return centreLabel(lineBox, line, row < name.length ? nameStyle : DETAIL_STYLE)
  })
  canvas.add(`${node.name}/footer`, box, labels, motion)
}

function drawFreeAmount(canvas: ChartCanvas, { node, freeLabel }: Jar): void {
  const style = { size: FONT_SIZE, weight: 650, maxWidth: freeLabel.w - JAR_PADDING.side }
  const label = centreLabel(freeLabel, pickFittingText(listFreeTexts(canvas, node), style.maxWidth, style), style)
  canvas.add(`${node.name}/free`, freeLabel, [label], fadeIn(FREE_AT))
}

/** The pod drops onto the node, or onto the taint that blocks it. Then a tick or a cross appears. */
function drawTrial(canvas: ChartCanvas, chart: SchedulingChart, jar: Jar): void {
  const { node, trial, lid } = jar
  const blockingLid = node.taint?.outcome === 'blocks' ? lid : undefined
  const isFiltering = chart.stage === 'filter'
  const preemptionMotion = node.victims
    ? { ...popIn(POD_PLACED_AT), replaces: fadeIn(WRITTEN_AT).replaces }
    : morph(LEAD)

  if (!blockingLid) {
    const pod = createTrialPod(canvas, chart, jar, trial, node.rejection ? 'failure' : 'kube-scheduler')
    canvas.add(`${node.name}/trial`, trial, pod, isFiltering ? fadeIn(LANDED_AT, 0) : preemptionMotion)
  }

  // On a lid, the badge would hide the taint's name.
  const anchor = blockingLid ? jar.outline : trial
  const x = round(anchor.x + anchor.w - (canvas.isPortrait ? BADGE.portraitInset : BADGE.inset))
  const minY = lid ? lid.y + lid.h + BADGE.radius / 2 : jar.column.y + BADGE.radius
  const maxY = jar.column.y + jar.column.h - BADGE.radius / 2
  const y = round(Math.min(Math.max(anchor.y, minY), maxY))
  const box = createBox(x - BADGE.radius, y - BADGE.radius, 2 * BADGE.radius, 2 * BADGE.radius)
  const badge = node.rejection
    ? createCross(x, y, CROSS_RADIUS)
    : [fillBox(box, { r: BADGE.radius, fill: ACCENT, stroke: paper, width: 2 }), createTick(x, y, ON_ACCENT)]

  const landing = blockingLid ? { ...trial, y: blockingLid.y - trial.h } : trial
  const filterMotion = {
    ...popIn(node.rejection ? REJECTED_AT : ACCEPTED_AT),
    overlays: [createFallingPod(canvas, chart, jar, landing)],
  }
  canvas.add(`${node.name}/verdict`, box, badge, isFiltering ? filterMotion : preemptionMotion)
}

function createFallingPod(canvas: ChartCanvas, chart: SchedulingChart, jar: Jar, landing: Box): RenderedPart {
  const startOffset = Math.min(-DROP_HEIGHT, jar.column.y - DROP_HEIGHT - landing.y)
  const fall: Tween = ['transform', `translate(0px, ${startOffset}px)`, 'none', LEAD, LANDED_AT]
  const pod = createTrialPod(canvas, chart, jar, landing, 'kube-scheduler')

  return createOverlay(landing, pod, [LEAD, REJECTED_AT], [fall], CHANGE)
}

/** A dashed block for what the pod would take on a node. */
function createTrialPod(canvas: ChartCanvas, { pod }: SchedulingChart, { node }: Jar, block: Box, hue: Hue): Shape[] {
  const quantity = canvas.t('quantity', { unit: node.resource.unit, count: node.resource.request })
  const texts = [canvas.t('pod-quantity', { pod: pod.name, quantity }), quantity, pod.name]

  // In a low block, the badge in the corner is level with the label.
  const inset = block.h < 2 * BADGE.radius + LABEL_PADDING && !canvas.isPortrait ? BADGE.radius : 0
  const labelBox = { ...block, x: block.x + inset, w: block.w - 2 * inset }

  return [
    fillBox(block, { r: 6, fill: getColour(hue, 'soft'), stroke: getColour(hue), width: 2.5, dash: '7 6' }),
    ...createBlockLabel(labelBox, texts, { size: FONT_SIZE, weight: 700, fill: getColour(hue) }),
  ]
}

/** The first text that fits the block, if any does. */
function createBlockLabel(block: Box, texts: readonly string[], style: LabelStyle): Shape[] {
  const text = pickFittingText([...texts, ''], block.w - 2 * LABEL_PADDING, style)
  const size = Math.min(style.size ?? LABEL_SIZES.large, Math.floor(block.h - LABEL_PADDING))

  return text && size >= LABEL_SIZES.small ? [centreLabel(block, text, { ...style, size })] : []
}
