/** The scheduling chart's totals: one row per feasible node, with every plugin's points to one scale. */
import type { CandidateNode, SchedulingChart } from '../../../scenes/chart-types.ts'
import type { Motion } from '../drawing-pieces.ts'
import type { Box } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import { createPath, faint, getColour, getHexagonPathData, ink, paper, raised, soft } from '../shapes.ts'
import { centreLabel, createBox, createLabel, fillBox, measureLabel } from './chart-builder.ts'
import { CHANGE, fadeIn, LEAD, morph, popIn, TRIP, wipe } from './motion-presets.ts'
import { AFFINITY, BOUND_AT, FIT, getPoints } from './scheduling-scores.ts'

const SPREAD = 'PodTopologySpread'
const SCHEDULER = 'kube-scheduler'
const TOTAL_WIDTH = 68
/** Room for a pod's name in a stretched hexagon. */
const POD_NAME_WIDTH = 104
/** Room for two digits. */
const NUMBER_WIDTH = 32
const SEGMENT_MS = 350
/** When the next replica's scores replace the first one's. */
const RESCORED_AT = LEAD + 2 * CHANGE

interface Row {
  node: CandidateNode
  name: Box
  /** The space for the highest possible score. */
  bar: Box
  /** One per plugin. */
  segments: Box[]
  /** In px per point. */
  pointWidth: number
  /** What every segment gets besides its points, in px. */
  padding: number
}

/** How much wider than a regular hexagon the pods are, in px. */
function getPodStretch({ pod }: SchedulingChart): number {
  return pod.name.length > 1 ? POD_NAME_WIDTH : 0
}

function layOutRows({ isPortrait, width }: ChartCanvas, chart: SchedulingChart): Row[] {
  const { nodes, plugins } = chart
  const stretch = getPodStretch(chart)
  const feasible = nodes.filter(({ score }) => score)
  const [top, bottom, left] = isPortrait ? [184, 554, 1] : [138, 324, 146 + stretch]
  const pitch = Math.min(isPortrait ? 84 : 62, (bottom - top) / feasible.length)
  const nameHeight = isPortrait ? 38 : 0
  const barWidth = width - left - TOTAL_WIDTH - 6
  const maxPoints = plugins.reduce((sum, { weight }) => sum + 100 * weight, 0)
  const scores = feasible.flatMap(node => plugins.map(({ name }) => getPoints(node, name)))
  const isCrowded = isPortrait || stretch > 0 || plugins.some(({ name }) => name === AFFINITY)
  // Small scores need room for their numbers. Equal padding keeps the bars' order.
  const padding =
    isCrowded || scores.some(points => points > 0 && (points * barWidth) / maxPoints < NUMBER_WIDTH) ? NUMBER_WIDTH : 0
  const pointWidth = (barWidth - padding * plugins.length) / maxPoints

  return feasible.map((node, index) => {
    const y = top + index * pitch
    const bar = createBox(left, y + nameHeight, barWidth, Math.min(52, pitch - nameHeight - 8))
    const nameWidth = Math.min(isPortrait ? 360 - stretch : 96, measureLabel(node.name, { size: 22, weight: 700 }) + 8)
    let x = left
    const segments = plugins.map(({ name }) => {
      const segment = createBox(x, bar.y, padding + getPoints(node, name) * pointWidth - 2, bar.h)
      x += padding + getPoints(node, name) * pointWidth
      return segment
    })
    return {
      node,
      bar,
      segments,
      pointWidth,
      padding,
      name: createBox(0, isPortrait ? y + 6 : bar.y + bar.h / 2 - 12, nameWidth, 25),
    }
  })
}

/** The plugin whose points differ the most between the nodes. */
function findDecidingPlugin({ plugins, nodes, chosen }: SchedulingChart, rows: readonly Row[]): string {
  // Replicas have the same affinity, so it never explains why the next one goes elsewhere.
  const goesElsewhere = nodes.some(({ name, replica }) => replica && name !== chosen)
  const candidates = plugins.filter(({ name }) => !goesElsewhere || name !== AFFINITY)
  const getRange = (plugin: string) => {
    const points = rows.map(({ node }) => getPoints(node, plugin))
    return Math.max(...points) - Math.min(...points)
  }
  return candidates.reduce((best, plugin) => (getRange(plugin.name) > getRange(best.name) ? plugin : best)).name
}

/** When the nth plugin's points have been added in the `total` stage. */
const getAddedTime = (index: number) => LEAD + TRIP + index * SEGMENT_MS

/** The motion of a part that changes in all three stages. `addedAt` applies to the first. */
function getMotion({ stage }: SchedulingChart, addedAt: number): Motion {
  return fadeIn(stage === 'total' ? addedAt : stage === 'bind' ? LEAD : RESCORED_AT)
}

function drawSegments(
  canvas: ChartCanvas,
  chart: SchedulingChart,
  { node, segments, padding }: Row,
  deciding: string,
): void {
  const { stage, chosen, plugins } = chart
  plugins.forEach(({ name }, index) => {
    const [box, points] = [segments[index]!, getPoints(node, name)]
    if (!points && !padding) return
    const isActive = stage === 'bind' ? node.name === chosen : name === deciding
    const isFaded = stage === 'bind' && !isActive
    const growing = name === FIT ? morph(LEAD) : wipe('right', getAddedTime(index - 1), SEGMENT_MS, 'linear')
    const shape = fillBox(box, { r: 3, fill: isActive ? getColour(SCHEDULER) : isFaded ? raised : faint })
    const resizing = stage === 'next' ? morph(RESCORED_AT, CHANGE) : getMotion(chart, 0)
    canvas.add(`${node.name}/${name}`, box, [shape], stage === 'total' ? growing : resizing)
    const style = { weight: isActive ? 700 : 500, fill: isActive ? getColour(SCHEDULER, 'on') : isFaded ? soft : ink }
    const motion = stage === 'next' ? resizing : getMotion(chart, getAddedTime(index))
    canvas.add(`${node.name}/${name}/points`, box, [centreLabel(box, String(points), style)], motion)
  })
}

/** Outlines the spreading points that a node gets less than the best one. */
function drawPenalty(canvas: ChartCanvas, { plugins }: SchedulingChart, row: Row, rows: readonly Row[]): void {
  const penalty = Math.max(...rows.map(({ node }) => getPoints(node, SPREAD))) - getPoints(row.node, SPREAD)
  if (!penalty) return
  const { pointWidth, padding } = row
  const { x, y, h } = row.bar
  const box = createBox(
    x + padding * plugins.length + row.node.score!.total * pointWidth + 1,
    y + 1,
    penalty * pointWidth - 4,
    h - 2,
  )
  const style = { weight: 700, fill: getColour(SCHEDULER) }
  const shapes = [
    fillBox(box, { r: 3, stroke: style.fill, width: 2, dash: '6 5' }),
    measureLabel(`−${penalty}`, style) + 6 <= box.w ? centreLabel(box, `−${penalty}`, style) : [],
  ]
  canvas.add(`${row.node.name}/penalty`, box, shapes, fadeIn(RESCORED_AT + CHANGE))
}

function getStretchedHexagonPathData({ x, y, w, h }: Box): string {
  return `M${x} ${y + h / 2}l9 ${-h / 2}h${w - 18}l9 ${h / 2}l-9 ${h / 2}h${18 - w}z`
}

/** The pod that is bound to the row's node, but doesn't run yet. */
function drawBoundPod(canvas: ChartCanvas, chart: SchedulingChart, { node, name, bar }: Row): void {
  const { stage, chosen, pod } = chart
  const isChosen = stage !== 'total' && node.name === chosen
  const podName = isChosen ? pod.name : node.replica
  if (!podName) return

  const stretch = getPodStretch(chart)
  const r = canvas.isPortrait ? 17 : Math.min(23, bar.h / 2)
  const [x, y] = [canvas.isPortrait ? name.w + 26 : bar.x - 27 - stretch, name.y + name.h / 2]
  const box = createBox(x - r, y - r, 2 * r + stretch, 2 * r)
  const colour = getColour('kubelet')
  const shapes = [
    createPath(stretch ? getStretchedHexagonPathData(box) : getHexagonPathData(x, y, r), {
      stroke: colour,
      width: 2,
      dash: '5 4',
    }),
    centreLabel(box, podName, { weight: 700, fill: colour, maxWidth: box.w - (stretch ? 16 : 6) }),
  ]
  const shownAt = stage === 'bind' ? BOUND_AT + CHANGE : RESCORED_AT + TRIP + CHANGE
  canvas.add(`${node.name}/bound`, box, shapes, isChosen && popIn(shownAt))
}

function drawTotal(canvas: ChartCanvas, chart: SchedulingChart, { node, bar }: Row): void {
  const height = Math.min(38, bar.h + 4)
  const box = createBox(canvas.width - TOTAL_WIDTH - 1, bar.y + (bar.h - height) / 2, TOTAL_WIDTH, height)
  const isWinner = node.name === chart.chosen
  const shapes = [
    isWinner ? fillBox(box, { r: 9, fill: ink }) : [],
    centreLabel(box, String(node.score!.total), { size: 26, weight: 700, fill: isWinner ? paper : soft }),
  ]
  const at = chart.stage === 'total' ? getAddedTime(chart.plugins.length) : RESCORED_AT + TRIP
  canvas.add(`${node.name}/total`, box, shapes, { tweens: [['opacity', '0', '1', at, at]], replaces: [at, at] })
}

/** Centres each plugin's name above its widest segment, as far as its neighbours allow. */
function drawHeadings(canvas: ChartCanvas, chart: SchedulingChart, rows: readonly Row[], deciding: string): void {
  const size = canvas.isPortrait ? 18 : 20
  const y = canvas.isPortrait ? 158 : 108
  const right = canvas.width - (canvas.isPortrait ? 0 : TOTAL_WIDTH)
  const headings = chart.plugins.map(({ name, weight }, index) => {
    const label = canvas.t('plugin-heading', { name })
    const text = weight > 1 && !canvas.isPortrait ? `${label} (×${weight})` : label
    const { x, w } = rows[0]!.segments[index]!
    return { name, text, centre: x + w / 2, width: measureLabel(text, { size, weight: 700 }) + 10 }
  })
  let left = 0
  headings.forEach(({ name, text, centre, width }, index) => {
    const needed = headings.slice(index).reduce((sum, heading) => sum + heading.width, 0)
    const box = createBox(Math.max(left, Math.min(centre - width / 2 - (index ? 0 : 14), right - needed)), y, width, 26)
    left = box.x + box.w
    const isActive = name === deciding && chart.stage !== 'bind'
    const style = { size, weight: isActive ? 700 : 500, fill: isActive ? getColour(SCHEDULER) : soft }
    const motion = chart.stage === 'next' ? morph(RESCORED_AT, CHANGE) : getMotion(chart, getAddedTime(index - 1))
    canvas.add(`heading/${name}`, box, [centreLabel(box, text, style)], motion)
  })
  if (canvas.isPortrait) return
  const box = createBox(right, y, TOTAL_WIDTH, 26)
  canvas.add('heading/total', box, [centreLabel(box, 'Total', { fill: soft })], getMotion(chart, LEAD + TRIP))
}

/** Names the deciding plugin below the bars, or the binding request. */
function drawNote(canvas: ChartCanvas, chart: SchedulingChart, last: Row, deciding: string): void {
  const { isPortrait, width } = canvas
  const fill = getColour(SCHEDULER)
  const y = last.bar.y + last.bar.h + 4
  if (chart.stage === 'bind') {
    const left = getPodStretch(chart) ? 0 : 250
    const box = isPortrait ? createBox(0, y + 8, width, 27) : createBox(left, 72, 555 - left, 27)
    const style = { mono: true, weight: 700, fill, maxWidth: box.w - 2, ...(!isPortrait && { anchor: 'end' as const }) }
    const label = createLabel(isPortrait ? 1 : box.x + box.w, box.y + 21, `POST pods/${chart.pod.name}/binding`, style)
    return canvas.add('binding', box, [label], fadeIn(LEAD + CHANGE))
  }
  const segment = last.segments[chart.plugins.findIndex(({ name }) => name === deciding)]!
  const question = canvas.t('plugin', { name: deciding })
  const questionWidth = measureLabel(question, { weight: 700 }) + 10
  const noteWidth = isPortrait ? width : Math.min(width, questionWidth + measureLabel(deciding))
  const box = createBox(Math.min(segment.x, width - noteWidth), y, noteWidth, isPortrait ? 60 : 38)
  const shapes = [
    createPath(`M${segment.x + segment.w / 2} ${y}v8`, { stroke: fill, width: 2.5 }),
    createLabel(box.x, y + 30, question, { weight: 700, fill }),
    createLabel(box.x + (isPortrait ? 0 : questionWidth), y + (isPortrait ? 54 : 30), deciding, { fill }),
  ]
  canvas.add('deciding', box, shapes, getMotion(chart, getAddedTime(chart.plugins.length) + CHANGE))
}

export function drawTotals(canvas: ChartCanvas, chart: SchedulingChart): void {
  const rows = layOutRows(canvas, chart)
  const deciding = findDecidingPlugin(chart, rows)
  drawHeadings(canvas, chart, rows, deciding)
  for (const row of rows) {
    const { node, name } = row
    const fill = chart.stage === 'bind' && node.name !== chart.chosen ? soft : ink
    const motion = chart.stage === 'total' ? morph(LEAD) : getMotion(chart, 0)
    canvas.add(`${node.name}/name`, name, [centreLabel(name, node.name, { size: 22, weight: 700, fill })], motion)
    drawSegments(canvas, chart, row, deciding)
    if (chart.stage === 'next') drawPenalty(canvas, chart, row, rows)
    drawBoundPod(canvas, chart, row)
    drawTotal(canvas, chart, row)
  }
  drawNote(canvas, chart, rows.at(-1)!, deciding)
}
