/** Draws the command that a step belongs to. */
import type { ChartCanvas } from '#scenes/charts'
import type { LabChart, LabContext } from './lab-context.ts'
import { createBox, createLabel, measureLabel, wrapColumns } from '#scenes/charts'
import { ink } from '#scenes/shapes'
import { ACCENT, CANVAS_MARGIN } from '../../picture/theme.ts'

export const COMMAND_LINE_HEIGHT = 24

const STYLE = { size: 19, mono: true, fill: ink }
const HINT_STYLE = { size: 18, fill: ACCENT, weight: 600 }
const HINT_GAP = 16
const BASELINE = 18
const MIN_LINE_LENGTH = '$ kubectl'.length
const MAX_LINES = { landscape: 2, portrait: 4 }

export function wrapCommand({ width, isPortrait }: ChartCanvas, command?: string): string[] {
  const columns = Math.floor((width - 2 * CANVAS_MARGIN) / measureLabel('m', STYLE))
  const maxLines = isPortrait ? MAX_LINES.portrait : MAX_LINES.landscape
  if (!command) return []

  // A long taint or label stays on one line if there is room.
  const lines = wrapColumns(`$ ${command}`, columns, Infinity, MIN_LINE_LENGTH)
  return lines.length <= maxLines ? lines : wrapColumns(`$ ${command}`, columns, maxLines)
}

export function drawCommand({ canvas, t }: LabContext, { command = '' }: LabChart): void {
  const lines = wrapCommand(canvas, command)
  if (lines.length === 0) return

  const getBaseline = (row: number) => row * COMMAND_LINE_HEIGHT + BASELINE
  const labels = lines.map((line, row) => createLabel(CANVAS_MARGIN, getBaseline(row), line.trim(), STYLE))

  // The minus of `kubectl taint` and `kubectl label` is easy to miss.
  const hint = t('final-minus')
  const hintX = measureLabel(lines.at(-1)!.trim(), STYLE) + HINT_GAP
  if (command.endsWith('-') && !command.endsWith(' -') && hintX + measureLabel(hint, HINT_STYLE) < canvas.width)
    labels.push(createLabel(hintX, getBaseline(lines.length - 1), hint, HINT_STYLE))

  canvas.add('command', createBox(0, 0, canvas.width, lines.length * COMMAND_LINE_HEIGHT), labels)
}
