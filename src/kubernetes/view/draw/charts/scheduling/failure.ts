/** The FailedScheduling event that the scheduler writes when no node fits. */
import type { SchedulingChart } from '../../../../scenes/chart-types.ts'
import type { Box } from '../../shapes.ts'
import type { ChartCanvas } from '../chart-builder.ts'
import { createPath, getColour, paper, red } from '../../shapes.ts'
import { createBox, createLabel, fillBox } from '../chart-builder.ts'
import { CHANGE, slideIn } from '../motion-presets.ts'
import { clampLines, wrapAnywhere } from './text.ts'
import { getContentTop } from './theme.ts'
import { WRITTEN_AT } from './timing.ts'

const LARGE = { size: 23, lineHeight: 32, maxLines: 5 }
const SMALL = { size: 18, lineHeight: 23, maxLines: 8 }
const CORNER_RADIUS = 10
const SLIDE_DISTANCE = 20
const MARGIN = { top: 8, side: 2 }
const PADDING = { left: 16, right: 28, bottom: 20 }
const TITLE_BAR = { height: 46, baseline: 31 }

export function drawFailure(canvas: ChartCanvas, { failure }: SchedulingChart): void {
  const width = canvas.width - 2 * MARGIN.side
  const wrapMessage = (size: number) =>
    wrapAnywhere(failure!, width - PADDING.left - PADDING.right, { mono: true, size })
  const isLong = canvas.isPortrait || wrapMessage(LARGE.size).length > LARGE.maxLines
  const { size, lineHeight, maxLines } = isLong ? SMALL : LARGE
  const lines = clampLines(wrapMessage(size), canvas.isPortrait ? Infinity : maxLines)

  const height = TITLE_BAR.height + lines.length * lineHeight + PADDING.bottom
  const box = createBox(MARGIN.side, getContentTop(canvas) + MARGIN.top, width, height)
  const left = box.x + PADDING.left
  const style = { mono: true, size }

  const shapes = [
    fillBox(box, { r: CORNER_RADIUS, fill: paper, stroke: red, width: 3 }),
    createPath(getTitleBarPathData(box), { fill: red }),
    createLabel(left, box.y + TITLE_BAR.baseline, 'FailedScheduling', {
      ...style,
      weight: 700,
      fill: getColour('failure', 'on'),
    }),
    lines.map((line, row) => createLabel(left, box.y + TITLE_BAR.height + (row + 1) * lineHeight, line, style)),
  ]
  canvas.add('failure', box, shapes, slideIn(0, SLIDE_DISTANCE, WRITTEN_AT - CHANGE))
}

/** A rectangle with rounded top corners. */
function getTitleBarPathData({ x, y, w }: Box): string {
  const r = CORNER_RADIUS
  const side = TITLE_BAR.height - r
  return `M${x} ${y + TITLE_BAR.height}v-${side}q0-${r} ${r}-${r}h${w - 2 * r}q${r} 0 ${r} ${r}v${side}z`
}
