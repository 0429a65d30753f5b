/** Why the filters rejected a node: in a callout above it, or on a phone in a list below the nodes. */
import type { CandidateNode } from '../../../scenes/chart-types.ts'
import type { Box } from '../shapes.ts'
import type { ChartCanvas, LabelStyle } from './chart-builder.ts'
import type { FilterNodeLayout } from './scheduling-filter-layout.ts'
import { createPath, getColour, red, round, soft } from '../shapes.ts'
import { createBox, createLabel, fillBox, measureLabel, wrapText } from './chart-builder.ts'
import { fadeIn, slideIn } from './motion-presets.ts'
import { getVerdictAnchor, MAX_OVERFLOW, overlapsAny } from './scheduling-filter-layout.ts'
import { CANVAS_MARGIN, getNodeArea } from './scheduling-theme.ts'
import { REASONS_AT } from './scheduling-timing.ts'

interface CalloutText {
  /** The plugin's name, then its reasons. */
  lines: string[]
  reasonStyle: LabelStyle
  width: number
}

interface Callout extends CalloutText {
  layout: FilterNodeLayout
  box: Box
}

interface RejectionGroup {
  nodeNames: string[]
  plugin: string
  reasons: readonly string[]
}

const BOX_STYLE = { fill: getColour('failure', 'soft'), stroke: red, width: 2 }
const BOTTOM_PADDING = 10

const CALLOUT = { lineHeight: 24, padding: 3, gap: 16, slideDistance: 14 }
const WIDE_CALLOUT = { maxTextWidth: 240, padding: 11 }
const NARROW_CALLOUT_MARGIN = 2
const POINTER = { halfWidth: 11, height: 12 }
/** A callout's position in its column, in order of preference. */
const ALIGNMENTS = { centre: 0.5, left: 0, right: 1 }

const LIST = { marginTop: 38, gap: 6, left: 12, right: 8, baseline: 22, lineHeight: 21, padding: 11, namesWidth: 240 }

/** The callouts are wide if none of them covers anything. Otherwise, each stays within its node's column. */
export function layOutCallouts(canvas: ChartCanvas, layouts: readonly FilterNodeLayout[]): Callout[] {
  const rejected = layouts.filter(({ node }) => node.rejection)
  const callouts: Callout[] = []

  for (const layout of rejected) {
    const otherNodes = layouts.filter(other => other !== layout).flatMap(listNodeBoxes)
    const callout = placeWideCallout(canvas, layout, [...otherNodes, ...callouts.map(({ box }) => box)])
    if (!callout) return placeNarrowCallouts(canvas, rejected)
    callouts.push(callout)
  }

  return callouts
}

function listNodeBoxes({ outline, trial, taint }: FilterNodeLayout): Box[] {
  return taint ? [outline, trial, taint] : [outline, trial]
}

function placeWideCallout(
  canvas: ChartCanvas,
  layout: FilterNodeLayout,
  obstacles: readonly Box[],
): Callout | undefined {
  const text = wrapWideText(layout)
  return Object.values(ALIGNMENTS)
    .map(alignment => placeCallout(canvas, layout, text, alignment))
    .find(({ box }) => !overlapsAny(box, obstacles))
}

function placeNarrowCallouts(canvas: ChartCanvas, layouts: readonly FilterNodeLayout[]): Callout[] {
  return layouts.map(layout => placeCallout(canvas, layout, wrapNarrowText(layout), ALIGNMENTS.centre))
}

function wrapWideText({ node }: FilterNodeLayout): CalloutText {
  const { plugin, reasons } = node.rejection!
  const reasonStyle = { mono: true, weight: 700, fill: red }
  const lines = reasons.flatMap(reason => wrapText(reason, WIDE_CALLOUT.maxTextWidth, reasonStyle))
  const textWidth = Math.max(measureLabel(plugin), ...lines.map(line => measureLabel(line, reasonStyle)))

  return { lines: [plugin, ...lines], reasonStyle, width: textWidth + 2 * WIDE_CALLOUT.padding }
}

function wrapNarrowText({ node, column }: FilterNodeLayout): CalloutText {
  const { plugin, reasons } = node.rejection!
  const reasonStyle = { size: 18, weight: 600, fill: red }
  const width = column.w - 2 * NARROW_CALLOUT_MARGIN
  const lines = reasons.flatMap(reason => wrapText(reason, width - 2 * CALLOUT.padding, reasonStyle))

  return { lines: [plugin, ...lines], reasonStyle, width }
}

function placeCallout(canvas: ChartCanvas, layout: FilterNodeLayout, text: CalloutText, alignment: number): Callout {
  const { width, lines } = text
  const height = lines.length * CALLOUT.lineHeight + BOTTOM_PADDING

  const alignedX = layout.column.x + (layout.column.w - width) * alignment
  const x = Math.min(Math.max(CANVAS_MARGIN, alignedX), canvas.width - CANVAS_MARGIN - width)
  const y = Math.max(getNodeArea(canvas).top - MAX_OVERFLOW, getVerdictAnchor(layout).y - CALLOUT.gap - height)

  return { ...text, layout, box: createBox(x, y, width, height) }
}

export function drawCallout(canvas: ChartCanvas, { layout, box, lines, reasonStyle }: Callout): void {
  const { node, outline } = layout
  const pointer = getPointerPathData(round(outline.x + outline.w / 2), box.y + box.h)

  const labels = lines.map((line, row) =>
    createLabel(box.x + box.w / 2, box.y + (row + 1) * CALLOUT.lineHeight, line, {
      ...(row === 0 ? { fill: soft } : reasonStyle),
      anchor: 'middle',
      maxWidth: box.w - 2 * CALLOUT.padding,
    }),
  )

  const shapes = [createPath(pointer, { fill: red }), fillBox(box, { ...BOX_STYLE, r: 10 }), labels]
  canvas.add(`${node.name}/rejection`, box, shapes, slideIn(0, CALLOUT.slideDistance, REASONS_AT))
}

function getPointerPathData(centreX: number, top: number): string {
  const { halfWidth, height } = POINTER
  return `M${centreX - halfWidth} ${top}l${halfWidth} ${height}l${halfWidth}-${height}z`
}

export function drawRejectionList(canvas: ChartCanvas, nodes: readonly CandidateNode[]): void {
  let top = getNodeArea(canvas).bottom + LIST.marginTop

  for (const group of groupByReasons(nodes)) {
    const box = drawListItem(canvas, group, top)
    top += box.h + LIST.gap
  }
}

function groupByReasons(nodes: readonly CandidateNode[]): RejectionGroup[] {
  const groups: RejectionGroup[] = []

  for (const { name, rejection } of nodes) {
    if (!rejection) continue
    const group = groups.find(({ reasons }) => reasons.join() === rejection.reasons.join())
    if (group) group.nodeNames.push(name)
    else groups.push({ ...rejection, nodeNames: [name] })
  }

  return groups
}

/** Returns the box that the item takes. */
function drawListItem(canvas: ChartCanvas, { nodeNames, plugin, reasons }: RejectionGroup, top: number): Box {
  const nameStyle = { size: 18, weight: 700, maxWidth: LIST.namesWidth }
  const reasonStyle = { size: 18, mono: true, weight: 700, fill: red, maxWidth: canvas.width - 2 * LIST.padding }
  const nameLines = wrapText(nodeNames.join(', '), nameStyle.maxWidth, nameStyle)
  const lines = [...nameLines, ...reasons.flatMap(reason => wrapText(reason, reasonStyle.maxWidth, reasonStyle))]

  const height = lines.length * LIST.lineHeight + BOTTOM_PADDING
  const box = createBox(CANVAS_MARGIN, top, canvas.width - 2 * CANVAS_MARGIN, height)
  const baseline = box.y + LIST.baseline
  const pluginWidth = box.w - LIST.namesWidth - 2 * LIST.left

  const shapes = [
    fillBox(box, BOX_STYLE),
    createLabel(box.w - LIST.right, baseline, plugin, { size: 18, anchor: 'end', fill: soft, maxWidth: pluginWidth }),
    lines.map((line, row) =>
      createLabel(LIST.left, baseline + row * LIST.lineHeight, line, row < nameLines.length ? nameStyle : reasonStyle),
    ),
  ]
  canvas.add(`${nodeNames[0]}/rejection`, box, shapes, fadeIn(REASONS_AT))
  return box
}
