/** Fits the flowcharts that have no room for the stage's large text and wide gaps. */
import type { Graph, Placement, Size } from '../flowchart/types.ts'
import type { FlowchartOptions } from './place-flowchart.ts'
import { MIN_FONT_SIZE, STAGE } from '../svg-utils.ts'
import { fillRoom, fitsInto, isTooLargeForStage, ROTATED, TEXT_WIDTHS } from './fit-graphs.ts'
import { addMemberChains, findTurnedGroups } from './list-links.ts'
import { getSmallSize } from './measure.ts'
import { placeFlowcharts } from './place-flowchart.ts'

/** The size at which labels are as large as the nodes' text. Below it, the gaps and arrowheads shrink with the text. */
const BASE_FONT_SIZE = 16
/** Tight gaps may leave room for larger text. */
const MAX_SCALE = 1.25
/** For a chart that wraps into rows, best first. */
const WRAPPED_SIZES = [24, 22, 20, 18, 16, 15, 14, 13, 12, 11, 10]
/** The widths at which descriptions wrap, in em. */
const DESCRIPTION_WIDTHS = [14, 11.5, 9.5, 6.5]
/** How many nodes may be side by side in a column, best first. */
const RANK_LIMITS = [undefined, 2, 1]

/** A layout, and the scale at which it fits. */
interface Fit {
  series: Graph[]
  options: FlowchartOptions
  placed: Placement[]
  scale: number
}

type GetScale = (size: Size) => number

function getSmallestText(fit?: Fit): number {
  return fit ? getSmallSize(fit.options.fontSize) * fit.scale : 0
}

function listTextWidths({ hasDescriptions }: Graph, fontSize: number): number[] {
  return (hasDescriptions ? DESCRIPTION_WIDTHS : TEXT_WIDTHS).map(ems => ems * fontSize)
}

function removeGroupDirections(graph: Graph): Graph {
  return { ...graph, nodes: graph.nodes.map(node => ({ ...node, direction: undefined })) }
}

function pickLarger(first?: Fit, second?: Fit): Fit | undefined {
  return getSmallestText(second) > getSmallestText(first) ? second : first
}

/** Wraps the labels ever narrower, until the text is readable or starts to shrink. */
async function findTextWidth(
  series: Graph[],
  options: Omit<FlowchartOptions, 'textWidth'>,
  getScale: GetScale,
): Promise<Fit | undefined> {
  let best: Fit | undefined
  for (const textWidth of listTextWidths(series[0]!, options.fontSize)) {
    const tight = { ...options, textWidth, isTight: true }
    const placed = await placeFlowcharts(series, tight)
    const fit = placed && { series, options: tight, placed, scale: getScale(placed[0]!) }

    best = pickLarger(best, fit)
    if (getSmallestText(best) >= MIN_FONT_SIZE || getSmallestText(fit) < getSmallestText(best)) break
  }
  return best
}

async function shrinkToFit(series: Graph[], maxHeight: number): Promise<Fit | undefined> {
  const options = { direction: series[0]!.direction!, fontSize: BASE_FONT_SIZE }
  const getScale: GetScale = ({ width, height }) => Math.min(MAX_SCALE, STAGE.width / width, maxHeight / height)

  const fit = await findTextWidth(series, options, getScale)
  if (getSmallestText(fit) >= BASE_FONT_SIZE || findTurnedGroups(series.map(addMemberChains)).size === 0) return fit

  return pickLarger(fit, await findTextWidth(series, { ...options, hasSideNames: true }, getScale))
}

/** Wraps a chart into rows. Returns undefined unless its text then exceeds `minFontSize`. */
async function wrapToFit(series: Graph[], minFontSize: number, maxHeight?: number): Promise<Fit | undefined> {
  const direction = series[0]!.direction === 'RL' ? 'RL' : 'LR'

  for (const size of WRAPPED_SIZES.filter(size => size > minFontSize)) {
    const fontSize = Math.max(size, BASE_FONT_SIZE)
    const scale = size / fontSize
    const height = maxHeight ?? (fontSize > 20 ? STAGE.height : STAGE.fullHeight)
    const room = { width: STAGE.width / scale, height: height / scale }

    for (const textWidth of listTextWidths(series[0]!, fontSize)) {
      const options: FlowchartOptions = { direction, fontSize, textWidth, rowWidth: room.width }
      const placed = await placeFlowcharts(series, options)
      if (fitsInto(room, placed)) return { series, options, placed, scale }
    }
  }
  return undefined
}

/** Lists a series as it is, then rotated, and then without the directions of its groups. A grid can't be rearranged. */
export function listArrangements(series: Graph[], canTurn: boolean): Graph[][] {
  const { direction } = series[0]!
  if (!direction) return []

  const arrangements = [series]
  if (canTurn) arrangements.push(series.map(graph => ({ ...graph, direction: ROTATED[direction] })))
  if (series[0]!.nodes.some(node => node.direction)) arrangements.push(series.map(removeGroupDirections))
  return arrangements
}

/**
 * Like `fitGraphs`, but with tight gaps and text of any size. Wrapped arrows are hard to follow, so rows come last.
 * @param arrangements versions of one series. The first that is readable wins, or else the largest
 * @param canWrap whether to try rows
 * @param maxHeight in px
 * @returns undefined if ELK can't route the arrows
 */
export async function fitOversized(
  arrangements: Graph[][],
  canWrap: boolean,
  maxHeight?: number,
): Promise<Placement[] | undefined> {
  const height = maxHeight ?? STAGE.fullHeight
  let best: Fit | undefined
  for (const series of arrangements) {
    best = pickLarger(best, await shrinkToFit(series, height))
    if (getSmallestText(best) >= MIN_FONT_SIZE) break
  }
  if (!best) return undefined

  const isRefinable = !isTooLargeForStage(best.series[0]!)
  if (isRefinable && canWrap && getSmallestText(best) < MIN_FONT_SIZE)
    best = (await wrapToFit(arrangements[0]!, getSmallestText(best), maxHeight)) ?? best

  const { series, options, placed, scale } = best
  // Growing into the space of a closing line would shrink the text on a slide that has one.
  const filledHeight = Math.max(placed[0]!.height, Math.min(height, STAGE.height) / scale)
  const room = { width: STAGE.width / scale, height: filledHeight }
  const filled = isRefinable ? await fillRoom(series, options, placed, room) : placed
  return filled.map(placement => ({ ...placement, scale }))
}

/** Lays out a flowchart vertically, in a column of any height. Returns undefined if its text would be too small. */
export async function fitIntoColumn(graph: Graph, width: number, minFontSize: number): Promise<Placement | undefined> {
  if (isTooLargeForStage(graph)) return undefined

  const series = [removeGroupDirections(graph)]
  const direction = graph.direction === 'BT' ? 'BT' : 'TB'
  const fontSize = graph.hasDescriptions ? 18 : BASE_FONT_SIZE
  const getScale: GetScale = size => Math.min(1, width / size.width)

  // Stacked descriptions would be longer than a list of the arrows.
  for (const rankLimit of graph.hasDescriptions ? [undefined] : RANK_LIMITS) {
    const fit = await findTextWidth(series, { direction, fontSize, rankLimit }, getScale)
    if (fit && getSmallestText(fit) >= minFontSize) return { ...fit.placed[0]!, scale: fit.scale }
  }
  return undefined
}
