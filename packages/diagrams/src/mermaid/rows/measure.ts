import type { GraphEdge, GraphNode, TextBlock } from '../flowchart/types.ts'
import { LINE_HEIGHT } from '../stage/measure.ts'
import { FONT_WEIGHTS, measureLabel } from '../text-metrics.ts'
import { FONT_SIZES, MAP_METRICS } from './metrics.ts'

/** Labels are measured once, in the font's narrowest optical size. At a row's size, they are this much wider. */
const DISPLAY_SIZE = 34
const OPTICAL_FACTOR = 1.028

/** A node with the width of its label in em, because its font size is chosen later. */
export interface RowNode extends GraphNode {
  labelWidth: number
}

/** In em. */
function measureLines(lines: string[], weight: number): number {
  return (Math.max(0, ...lines.map(line => measureLabel(line, DISPLAY_SIZE, weight))) / DISPLAY_SIZE) * OPTICAL_FACTOR
}

/** On a map, only the job has the row's font size. Names and remarks are smaller. */
function measureMapLabel({ classes, lines }: GraphNode): number {
  const nameSize = (DISPLAY_SIZE * FONT_SIZES.name) / MAP_METRICS.maxFontSize
  const widths = lines.map((line, index) =>
    index === 0 && !classes.includes('remark')
      ? measureLabel(line, DISPLAY_SIZE, FONT_WEIGHTS.bold)
      : measureLabel(line, nameSize, FONT_WEIGHTS.words),
  )

  // Other boxes get their padding by stretching.
  return Math.max(0, ...widths) / DISPLAY_SIZE + (classes.includes('compact') ? 0.5 : 0)
}

export function measureRowNode(node: GraphNode): RowNode {
  return { ...node, labelWidth: node.isOnMap ? measureMapLabel(node) : measureLines(node.lines, FONT_WEIGHTS.box) }
}

export function createTextBlock(lines: string[], size: number, width: number): TextBlock {
  return { lines: lines.map(text => ({ text, size })), width, height: lines.length * size * LINE_HEIGHT }
}

export function measureEdgeLabel({ lines }: GraphEdge): TextBlock {
  const text = createTextBlock(lines, FONT_SIZES.name, measureLines(lines, FONT_WEIGHTS.words) * FONT_SIZES.name)
  return { ...text, ground: { width: text.width + 8, height: text.height + 3 } }
}

export function measureGroupName({ lines }: GraphNode): TextBlock {
  const text = createTextBlock(lines, FONT_SIZES.name, measureLines(lines, FONT_WEIGHTS.bold) * FONT_SIZES.name)
  const ground = { width: text.width + 6, height: FONT_SIZES.name * LINE_HEIGHT }
  return { ...text, isLeftAligned: true, ground: lines.length > 0 ? ground : undefined }
}
