/** The FailedScheduling event that the scheduler writes when no node fits, or the kubelet's rejection. */
import type { ChartCanvas, LabelStyle } from '#scenes/charts'
import type { Box } from '#scenes/shapes'
import {
  clampLines,
  createBox,
  createLabel,
  fadeIn,
  fillBox,
  LEAD,
  LINE_HEIGHT,
  measureLabel,
  TRIP,
  wrapAnywhere,
} from '#scenes/charts'
import { paper, red } from '#scenes/shapes'

export interface FailureMessage {
  reason: string
  lines: string[]
  /** How many of the table's rows it takes. */
  rowCount: number
}

const STYLE: LabelStyle = { size: 18 }
const REASON_STYLE: LabelStyle = { ...STYLE, weight: 700, fill: red }
const PADDING = { x: 12, y: 3, baseline: 17 }
/** For the bold reason at the start. */
const WRAP_MARGIN = 14
const MAX_LINES = { twoRows: 2, threeRows: 3, portrait: 6 }

export function wrapFailure(
  { width, isPortrait }: ChartCanvas,
  message: string,
  reason = 'FailedScheduling',
): FailureMessage {
  const lines = wrapAnywhere(`${reason} ${message}`, width - 2 * PADDING.x - WRAP_MARGIN, STYLE)
  if (isPortrait) return { reason, lines: clampLines(lines, MAX_LINES.portrait), rowCount: 0 }

  return { reason, lines: clampLines(lines, MAX_LINES.threeRows), rowCount: lines.length > MAX_LINES.twoRows ? 3 : 2 }
}

export function drawFailure(canvas: ChartCanvas, message: FailureMessage, { x, y, w }: Omit<Box, 'h'>): void {
  const { lines } = message
  const box = createBox(x, y, w, lines.length * LINE_HEIGHT + 2 * PADDING.y)
  const left = box.x + PADDING.x
  const getBaseline = (row: number) => box.y + PADDING.y + PADDING.baseline + row * LINE_HEIGHT

  const shapes = [
    fillBox(box, { fill: paper, stroke: red, width: 2 }),
    createLabel(left, getBaseline(0), message.reason, REASON_STYLE),
    createLabel(
      left + measureLabel(`${message.reason}  `, REASON_STYLE),
      getBaseline(0),
      lines[0]!.slice(message.reason.length + 1),
      STYLE,
    ),
    lines.slice(1).map((line, row) => createLabel(left, getBaseline(row + 1), line, STYLE)),
  ]
  canvas.add('failure', box, shapes, fadeIn(LEAD + TRIP))
}
