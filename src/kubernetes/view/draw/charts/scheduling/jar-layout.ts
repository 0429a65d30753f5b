/** Places the nodes as jars: open boxes as tall as a resource, which pods fill from the bottom. */
import type { CandidateNode } from '../../../../scenes/chart-types.ts'
import type { Box } from '../../shapes.ts'
import type { ChartCanvas } from '../chart-builder.ts'
import { VIEW_SIZE } from '../../view-size.ts'
import { createBox } from '../chart-builder.ts'
import { pickFittingText, wrapAnywhere } from './text.ts'
import { DETAIL_STYLE, getContentTop, NODE_NAME_STYLE } from './theme.ts'

export interface Jar {
  node: CandidateNode
  /** Ends at the jar's floor. */
  column: Box
  outline: Box
  /** What other pods request. */
  requested: Box
  /** What the pod would take. */
  trial: Box
  /** A taint closes the jar. */
  lid?: Box
  /** The preempted pods, on their way out. */
  victims?: Box
  /** Inside the jar if there is room, otherwise above it. */
  freeLabel: Box
  /** The y coordinate of its highest box. */
  top: number
}

export const JAR_PADDING = { side: 5, bottom: 3 }
export const FOOTER = { marginTop: 5, lineHeight: 22, padding: 3 }

const COLUMN = { maxWidth: 260, gap: 24, portraitGap: 12 }
/** On a phone, the jars give way to a long list of rejections below them. */
const PORTRAIT_FLOOR = { normal: 320, crowded: 276, maxRejections: 3 }
const JAR = { maxWidth: 180, minHeight: 8, minTallestHeight: 22, heightStep: 2 }
const BLOCK = { gap: 2, minHeight: 4 }
const LID = { height: 26, overhang: 4 }
const VICTIMS_HEIGHT = 32
const FREE_LABEL = { height: 26, minSpace: 28, offsetAbove: 30 }
/** How far a pod that doesn't fit is drawn above its jar, as a share of the tallest jar. */
const MAX_OVERFLOW = 0.6

/** One column per node, which leaves room below for the longest footer. */
export function layOutColumns(canvas: ChartCanvas, nodes: readonly CandidateNode[]): Box[] {
  const width = Math.min(COLUMN.maxWidth, canvas.width / nodes.length)
  const left = (canvas.width - width * nodes.length) / 2

  const footerLines = Math.max(...nodes.map(node => Object.values(wrapFooter(node, width)).flat().length))
  const footerHeight = footerLines * FOOTER.lineHeight + FOOTER.marginTop + FOOTER.padding
  const top = getContentTop(canvas)
  const isCrowded = nodes.filter(node => node.rejection).length > PORTRAIT_FLOOR.maxRejections
  const portraitFloor = isCrowded ? PORTRAIT_FLOOR.crowded : PORTRAIT_FLOOR.normal
  const floor = canvas.isPortrait ? portraitFloor : VIEW_SIZE.height - footerHeight

  return nodes.map((_, index) => createBox(left + index * width, top, width, floor - top))
}

/** The height of a node's jar at the smallest scale. */
export function getMinJarHeight({ taint, victims }: CandidateNode): number {
  return (
    JAR.minTallestHeight * (1 + MAX_OVERFLOW) +
    (taint ? LID.height : 0) +
    (victims ? VICTIMS_HEIGHT : 0) +
    JAR_PADDING.bottom
  )
}

/** The lines below a jar. */
export function wrapFooter(
  { label, topology, pods = [] }: CandidateNode,
  columnWidth: number,
): Record<'name' | 'details', string[]> {
  const maxWidth = columnWidth - 2 * FOOTER.padding
  const podLists = pods.map(
    (_, hidden) => pods.slice(0, pods.length - hidden).join(', ') + (hidden ? ` +${hidden}` : ''),
  )
  const alternatives = [topology ? [topology, topology.replace(/[^ ]*=/g, '')] : [], podLists]

  return {
    name: wrapAnywhere(label, maxWidth, { ...NODE_NAME_STYLE, size: DETAIL_STYLE.size }),
    details: alternatives.filter(texts => texts.length > 0).map(texts => pickFittingText(texts, maxWidth)),
  }
}

/** The tallest jars that leave each one its `headroom`. Jars of the same resource have the same scale. */
export function layOutJars(
  canvas: ChartCanvas,
  nodes: readonly CandidateNode[],
  columns: readonly Box[],
  headroom: readonly number[],
): Jar[] {
  const hasRoom = ({ top, freeLabel, column }: Jar, index: number) =>
    Math.min(top - headroom[index]!, freeLabel.y) >= column.y

  for (let height = columns[0]!.h; ; height -= JAR.heightStep) {
    const jars = nodes.map((node, index) =>
      layOutJar(canvas, node, columns[index]!, height, getLargestAmount(nodes, node)),
    )
    if (height <= JAR.minTallestHeight || jars.every(hasRoom)) return jars
  }
}

function getLargestAmount(nodes: readonly CandidateNode[], { resource }: CandidateNode): number {
  const amounts = nodes.filter(node => node.resource.name === resource.name).map(node => node.resource.allocatable)
  return Math.max(...amounts) || resource.request || 1
}

function layOutJar(
  canvas: ChartCanvas,
  node: CandidateNode,
  column: Box,
  tallestHeight: number,
  largestAmount: number,
): Jar {
  const { allocatable, request } = node.resource
  const scale = tallestHeight / largestAmount
  const width = Math.min(JAR.maxWidth, column.w - (canvas.isPortrait ? COLUMN.portraitGap : COLUMN.gap))
  const height = Math.max(JAR.minHeight, allocatable * scale)
  const outline = createBox(column.x + (column.w - width) / 2, column.y + column.h - height, width, height)

  const used = Math.min(allocatable, node.resource.requested) * scale
  const remaining = node.victims ? (node.resource.requested - node.victims.requested) * scale : used
  const trialEnd = Math.min(remaining + request * scale, allocatable * scale + MAX_OVERFLOW * tallestHeight)
  const trial = getBlock(outline, remaining, trialEnd)

  // A pod that gets past the taint but is too large lifts the lid.
  const rim = node.taint?.outcome === 'blocks' ? outline.y : Math.min(outline.y, trial.y)
  const lid = node.taint && createBox(outline.x - LID.overhang, rim - LID.height, width + 2 * LID.overhang, LID.height)
  const closedTop = lid?.y ?? rim
  const victims = node.victims && createBox(trial.x, closedTop - VICTIMS_HEIGHT, trial.w, LID.height)
  const top = victims?.y ?? closedTop

  const freeHeight = height - used
  const labelTop =
    freeHeight >= FREE_LABEL.minSpace
      ? outline.y + (freeHeight - FREE_LABEL.height) / 2
      : outline.y - (lid?.h ?? 0) - FREE_LABEL.offsetAbove
  const freeLabel = createBox(outline.x, labelTop, width, FREE_LABEL.height)

  return {
    node,
    column,
    outline,
    requested: getBlock(outline, 0, node.victims ? remaining : used),
    trial,
    lid,
    victims,
    freeLabel,
    top,
  }
}

/** The block between two heights above a jar's floor. */
function getBlock({ x, y, w, h }: Box, from: number, to: number): Box {
  const height = Math.max(BLOCK.minHeight, to - from - BLOCK.gap)
  return createBox(x + JAR_PADDING.side, y + h - from - JAR_PADDING.bottom - height, w - 2 * JAR_PADDING.side, height)
}
