/** The geometry of a scene block. It is the same in all steps, so that only what changes moves. */
import type { ChartPod, WorkloadChart } from '../../frames/workload-chart-types.ts'
import type { Box } from '../shapes.ts'
import { round } from '../shapes.ts'
import { VIEW_SIZE } from '../view-size.ts'
import { createBox, measureLabel } from './chart-builder.ts'
import { foldTable, splitAtHeaders } from './output-table.ts'
import { FIGURE_HEIGHT, STRIP_HEIGHT } from './visitors.ts'

export const COMMAND = { padding: 12, lineHeight: 21, style: { size: 18, mono: true } }
export const LEGEND_LINE_HEIGHT = 24
export const PORTRAIT_CARD_HEIGHT = 36

/** The actor, the figure and the Service are in a column left of the API server and the nodes. */
const COLUMN_WIDTH = 173
const MAIN_X = 198
/** A phone needs more lines for the same text. */
const MAX_COMMAND_LINES = { wide: 3, withOutput: 7, portrait: 9 }
const RE_PADDING = / {2,}/g
const SERVICE_HEIGHT = 56
const POD_RADIUS = { min: 20, max: 40 }
/** A hexagon's width and height, with a gap, in radii. */
const POD_PITCH = { x: 1.82, y: 2.04 }

export interface WorkloadLayout {
  isPortrait: boolean
  width: number
  /** The height that a command shares with its output. */
  headerHeight: number
  actor: Box
  apiServer: Box
  nodes: Map<string, Box>
  /** Holds the pods without a node, or else the figure. */
  side: Box
  service: Box
  strip?: Box
  legendY: number
  pods: { radius: number; perRow: number; rows: number }
  /** For each step, the slot of each pod in its node. */
  slots: Map<string, number>[]
}

/** The number of characters in a line of the command bar. */
export function getCommandColumns(width: number): number {
  return Math.floor((width - 2 * COMMAND.padding) / measureLabel('m', COMMAND.style))
}

/** Breaks monospaced text into lines, at a space if there is one after `minLength` characters. */
export function wrapColumns(text: string, columns: number, maxLines = Infinity, minLength = columns / 2): string[] {
  const lines: string[] = []
  for (let rest = text; rest !== '';) {
    if (rest.length <= columns) return [...lines, rest]
    if (lines.length + 1 >= maxLines) return [...lines, `${rest.slice(0, columns - 1)}…`]
    const space = rest.lastIndexOf(' ', columns)
    const end = space > minLength ? space : columns
    lines.push(rest.slice(0, end).trimEnd())
    rest = `  ${rest.slice(end).trimStart()}`
  }
  return lines
}

const getMaxCommandLines = (outputLines: number) =>
  Math.min(MAX_COMMAND_LINES.wide, MAX_COMMAND_LINES.withOutput - outputLines)

/** Whether a slide shows the whole command above its output. */
export function fitsCommand(text: string, outputLines: number): boolean {
  return wrapColumns(`$ ${text}`, getCommandColumns(VIEW_SIZE.width)).length <= getMaxCommandLines(outputLines)
}

export function wrapCommand(command: WorkloadChart['command'], width: number, isPortrait: boolean): string[] {
  const maxLines = isPortrait ? MAX_COMMAND_LINES.portrait : getMaxCommandLines(command?.output.length ?? 0)
  return wrapColumns(`$ ${command?.text ?? ''}`, getCommandColumns(width), maxLines)
}

/** Output is laid out for a slide. A phone folds its tables, and wraps other text without its padding. */
export function wrapOutput(output: readonly string[], width: number): string[] {
  const columns = getCommandColumns(width)
  if (output.every(line => line.length <= columns)) return [...output]

  return splitAtHeaders(output)
    .flatMap(lines => foldTable(lines, columns) ?? lines.map(line => line.replace(RE_PADDING, ' ')))
    .flatMap(line => (line === '' ? [line] : wrapColumns(line, columns)))
}

export const getCommandHeight = (lines: number): number => 13 + lines * COMMAND.lineHeight

/** A pod keeps its slot. It only moves down, when the bottom row has a gap. */
function assignSlots(charts: readonly WorkloadChart[], perRow: number): Map<string, number>[] {
  let previous = new Map<string, number>()
  return charts.map(({ pods }) => {
    const slots = new Map(pods.flatMap(({ id }) => (previous.has(id) ? [[id, previous.get(id) ?? 0]] : [])))
    for (const { id, node } of pods.filter(pod => pod.node)) {
      const used = pods.filter(other => other.node === node).map(other => slots.get(other.id))
      let free = 0
      while (used.includes(free)) free++
      const slot = slots.get(id)
      if (slot === undefined || (slot >= perRow && free < perRow)) slots.set(id, free)
    }
    return (previous = slots)
  })
}

/** Chooses the number of rows that gives the largest pods. */
function fitPods(count: number, width: number, height: number): WorkloadLayout['pods'] {
  const options = [1, 2, 3].map(rows => {
    const perRow = Math.ceil(count / rows)
    const radius = Math.min(POD_RADIUS.max, (width - 6) / perRow / POD_PITCH.x, (height - 6) / rows / POD_PITCH.y)
    return { rows, perRow, radius: Math.floor(radius) }
  })
  // One row is easier to read, so it may be a little smaller.
  return options.reduce((best, option) =>
    option.radius > best.radius * 1.25 || (best.radius < POD_RADIUS.min && option.radius > best.radius) ? option : best,
  )
}

const getMax = (charts: readonly WorkloadChart[], read: (chart: WorkloadChart) => number) =>
  Math.max(0, ...charts.map(read))

export function layOutWorkloads(charts: readonly WorkloadChart[], width: number, isPortrait: boolean): WorkloadLayout {
  const countCommandLines = ({ command }: WorkloadChart) => wrapCommand(command, width, isPortrait).length
  // A command with output replaces the API server, so a phone keeps no room for it above.
  const commandLines = getMax(charts, chart =>
    isPortrait && chart.command?.output.length ? 1 : countCommandLines(chart),
  )
  const commandBottom = getCommandHeight(commandLines) + 8
  const cardCount = getMax(charts, ({ cards }) => cards.length)
  const apiServer = isPortrait
    ? createBox(0, commandBottom + 52, width, 34 + cardCount * PORTRAIT_CARD_HEIGHT)
    : createBox(MAIN_X, commandBottom, width - MAIN_X, 66)
  const headerHeight = Math.max(
    apiServer.y + apiServer.h,
    getMax(charts, chart =>
      getCommandHeight(countCommandLines(chart) + wrapOutput(chart.command?.output ?? [], width).length),
    ),
  )

  const names = [...new Set(charts.flatMap(({ nodes }) => nodes.map(({ id }) => id)))]
  const left = isPortrait ? 1 : MAIN_X
  const gap = names.length > 4 || isPortrait ? 8 : 15
  const nodeWidth = (width - 1 - left + gap) / names.length - gap
  const countPods = (pods: readonly ChartPod[], name?: string) => pods.filter(({ node }) => node === name).length
  const mostPods = Math.max(1, ...names.map(name => getMax(charts, ({ pods }) => countPods(pods, name))))
  const has = (test: (chart: WorkloadChart) => unknown) => charts.some(test)
  const trafficHeight = has(({ service }) => service) ? SERVICE_HEIGHT + (isPortrait ? 44 : 10) : 0
  const sideHeight =
    isPortrait && has(({ figure, pods }) => figure ?? countPods(pods)) ? FIGURE_HEIGHT.withShares + 12 : 0

  let top = headerHeight + sideHeight + 35
  const room = isPortrait ? 140 : VIEW_SIZE.height - LEGEND_LINE_HEIGHT - trafficHeight - top
  const stripSpace = STRIP_HEIGHT + 6
  const hasStrip =
    has(({ strip }) => strip) &&
    (isPortrait || fitPods(mostPods, nodeWidth, room - stripSpace).radius >= POD_RADIUS.min)
  const available = hasStrip && !isPortrait ? room - stripSpace : room
  const pods = fitPods(mostPods, nodeWidth, available)
  const nodeHeight = Math.min(available, Math.max(isPortrait ? 0 : 88, pods.rows * pods.radius * POD_PITCH.y + 12))
  if (!isPortrait) top += Math.floor((available - nodeHeight) / 2)
  const floor = round(top + nodeHeight)

  return {
    isPortrait,
    width,
    headerHeight,
    actor: isPortrait ? createBox(0, commandBottom, width, 36) : createBox(0, commandBottom + 6, COLUMN_WIDTH, 54),
    apiServer,
    nodes: new Map(
      names.map((name, index) => [name, createBox(left + index * (nodeWidth + gap), top, nodeWidth, nodeHeight)]),
    ),
    side: isPortrait
      ? createBox(0, headerHeight + 10, width, sideHeight - 10)
      : createBox(0, top - 27, COLUMN_WIDTH, nodeHeight + 27),
    service: createBox(
      1,
      floor + trafficHeight - SERVICE_HEIGHT,
      (isPortrait ? width : COLUMN_WIDTH) - 2,
      SERVICE_HEIGHT,
    ),
    ...(hasStrip && { strip: createBox(0, floor + trafficHeight + 6, width, STRIP_HEIGHT) }),
    legendY: isPortrait
      ? floor + trafficHeight + (hasStrip ? stripSpace : 0) + LEGEND_LINE_HEIGHT
      : VIEW_SIZE.height - 5,
    pods,
    slots: assignSlots(charts, pods.perRow),
  }
}

/** Returns the centre of a slot in a node. */
export function getSlotCentre(
  { pods: { radius, perRow } }: WorkloadLayout,
  node: Box,
  slot: number,
): [x: number, y: number] {
  const pitch = Math.min(radius * 2.1, (node.w - 6) / perRow)
  return [
    round(node.x + node.w / 2 + ((slot % perRow) - (perRow - 1) / 2) * pitch),
    round(node.y + node.h - 5 - radius - Math.floor(slot / perRow) * radius * POD_PITCH.y),
  ]
}
