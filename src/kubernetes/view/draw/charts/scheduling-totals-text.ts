/** The text around the scheduling chart's totals: the plugins' names, and a note on the result. */
import type { SchedulingChart } from '../../../scenes/chart-types.ts'
import type { Box } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import type { TotalsRow } from './scheduling-totals-layout.ts'
import { createPath, soft } from '../shapes.ts'
import { centreLabel, createBox, createLabel, measureLabel } from './chart-builder.ts'
import { CHANGE, fadeIn } from './motion-presets.ts'
import { ACCENT, CANVAS_MARGIN } from './scheduling-theme.ts'
import {
  getSegmentEndTime,
  getSegmentMotion,
  getSegmentStartTime,
  getUpdateTime,
  PANEL_AT,
} from './scheduling-timing.ts'
import { getPodStretch, TOTAL_WIDTH } from './scheduling-totals-layout.ts'

const LANDSCAPE_HEADINGS = { top: 108, size: 20, marginRight: TOTAL_WIDTH }
const PORTRAIT_HEADINGS = { top: 158, size: 18, marginRight: 0 }
const HEADING_HEIGHT = 26
/** The first heading moves left to make room for the second. */
const FIRST_HEADING_SHIFT = 14
const TEXT_GAP = 10

const NOTE = { marginTop: 4, height: 38, portraitHeight: 60, pointerLength: 8, baseline: 30, lineHeight: 24 }
const BINDING = { top: 72, left: 250, right: 555, height: 27, baseline: 21, portraitMarginTop: 8 }

export function drawHeadings(
  canvas: ChartCanvas,
  chart: SchedulingChart,
  firstRow: TotalsRow,
  decidingPlugin: string,
): void {
  const { size } = canvas.isPortrait ? PORTRAIT_HEADINGS : LANDSCAPE_HEADINGS
  const headings = chart.plugins.map(({ name, weight }) => formatHeading(canvas, name, weight))
  const boxes = layOutHeadings(canvas, headings, firstRow.segments)

  for (const [index, { name }] of chart.plugins.entries()) {
    const box = boxes[index]!
    const isHighlighted = name === decidingPlugin && chart.stage !== 'bind'
    const style = isHighlighted ? { size, weight: 700, fill: ACCENT } : { size, weight: 500, fill: soft }
    const motion = getSegmentMotion(chart, getSegmentStartTime(index))
    canvas.add(`heading/${name}`, box, [centreLabel(box, headings[index]!, style)], motion)
  }

  if (!canvas.isPortrait) drawTotalHeading(canvas, chart)
}

function formatHeading(canvas: ChartCanvas, plugin: string, weight: number): string {
  const title = canvas.t('plugin-heading', { name: plugin })
  return weight > 1 && !canvas.isPortrait ? `${title} (×${weight})` : title
}

/** Centres each heading above its segment, as far as its neighbours allow. */
function layOutHeadings(canvas: ChartCanvas, headings: readonly string[], segments: readonly Box[]): Box[] {
  const { top, size, marginRight } = canvas.isPortrait ? PORTRAIT_HEADINGS : LANDSCAPE_HEADINGS
  const widths = headings.map(heading => measureLabel(heading, { size, weight: 700 }) + TEXT_GAP)
  const boxes: Box[] = []

  for (const [index, width] of widths.entries()) {
    const segment = segments[index]!
    const previous = boxes.at(-1)
    const remainingWidth = widths.slice(index).reduce((sum, next) => sum + next, 0)

    const preferredX = segment.x + segment.w / 2 - width / 2 - (previous ? 0 : FIRST_HEADING_SHIFT)
    const minX = previous ? previous.x + previous.w : 0
    const maxX = canvas.width - marginRight - remainingWidth
    boxes.push(createBox(Math.max(minX, Math.min(preferredX, maxX)), top, width, HEADING_HEIGHT))
  }

  return boxes
}

function drawTotalHeading(canvas: ChartCanvas, chart: SchedulingChart): void {
  const box = createBox(canvas.width - TOTAL_WIDTH, LANDSCAPE_HEADINGS.top, TOTAL_WIDTH, HEADING_HEIGHT)
  const motion = fadeIn(getUpdateTime(chart, getSegmentEndTime(0)))

  canvas.add('heading/total', box, [centreLabel(box, 'Total', { fill: soft })], motion)
}

/** Points at a plugin's segment, with the question that the plugin asks and its name. */
export function drawDecidingPluginNote(
  canvas: ChartCanvas,
  chart: SchedulingChart,
  lastRow: TotalsRow,
  plugin: string,
): void {
  const segment = lastRow.segments[chart.plugins.findIndex(({ name }) => name === plugin)]!
  const question = canvas.t('plugin', { name: plugin })
  const questionWidth = measureLabel(question, { weight: 700 }) + TEXT_GAP

  const top = getNoteTop(lastRow)
  const width = canvas.isPortrait ? canvas.width : Math.min(canvas.width, questionWidth + measureLabel(plugin))
  const height = canvas.isPortrait ? NOTE.portraitHeight : NOTE.height
  const box = createBox(Math.min(segment.x, canvas.width - width), top, width, height)

  const baseline = top + NOTE.baseline
  const shapes = [
    createPath(`M${segment.x + segment.w / 2} ${top}v${NOTE.pointerLength}`, { stroke: ACCENT, width: 2.5 }),
    createLabel(box.x, baseline, question, { weight: 700, fill: ACCENT }),
    canvas.isPortrait
      ? createLabel(box.x, baseline + NOTE.lineHeight, plugin, { fill: ACCENT })
      : createLabel(box.x + questionWidth, baseline, plugin, { fill: ACCENT }),
  ]

  const afterTotals = getSegmentEndTime(chart.plugins.length) + CHANGE
  canvas.add('deciding', box, shapes, fadeIn(getUpdateTime(chart, afterTotals)))
}

/** Shows the binding request below the API server, or below the bars on a phone. */
export function drawBindingNote(canvas: ChartCanvas, chart: SchedulingChart, lastRow: TotalsRow): void {
  const left = getPodStretch(chart) > 0 ? 0 : BINDING.left
  const box = canvas.isPortrait
    ? createBox(0, getNoteTop(lastRow) + BINDING.portraitMarginTop, canvas.width, BINDING.height)
    : createBox(left, BINDING.top, BINDING.right - left, BINDING.height)

  const request = `POST pods/${chart.pod.name}/binding`
  const style = { mono: true, weight: 700, fill: ACCENT, maxWidth: box.w - 2 * CANVAS_MARGIN }
  const label = canvas.isPortrait
    ? createLabel(CANVAS_MARGIN, box.y + BINDING.baseline, request, style)
    : createLabel(BINDING.right, box.y + BINDING.baseline, request, { ...style, anchor: 'end' })

  canvas.add('binding', box, [label], fadeIn(PANEL_AT))
}

function getNoteTop({ bar }: TotalsRow): number {
  return bar.y + bar.h + NOTE.marginTop
}
