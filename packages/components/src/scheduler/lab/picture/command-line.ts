/** Draws the command that a step belongs to, and its output. */
import type { ChartCanvas } from '#scenes/charts'
import type { LabChart, LabContext } from './lab-context.ts'
import { createBox, createLabel, measureLabel, wrapColumns, wrapOutput } from '#scenes/charts'
import { getColour, ink } from '#scenes/shapes'
import { ACCENT, CANVAS_MARGIN } from '../../picture/theme.ts'

export const COMMAND_LINE_HEIGHT = 24

const STYLE = { size: 19, mono: true, fill: ink }
const OUTPUT_STYLE = { size: 18, mono: true }
const HINT_STYLE = { size: 18, fill: ACCENT, weight: 600 }
const HINT_GAP = 16
const BASELINE = 18
const MIN_LINE_LENGTH = '$ kubectl'.length
const MAX_LINES = { landscape: 2, portrait: 4 }

const getBaseline = (row: number) => row * COMMAND_LINE_HEIGHT + BASELINE

function wrapCommand({ width, isPortrait }: ChartCanvas, command?: string): string[] {
  const columns = Math.floor((width - 2 * CANVAS_MARGIN) / measureLabel('m', STYLE))
  const maxLines = isPortrait ? MAX_LINES.portrait : MAX_LINES.landscape
  if (!command) return []

  // A long taint or label stays on one line if there is room.
  const lines = wrapColumns(`$ ${command}`, columns, Infinity, MIN_LINE_LENGTH)
  return lines.length <= maxLines ? lines : wrapColumns(`$ ${command}`, columns, maxLines)
}

export function countCommandLines(canvas: ChartCanvas, { command, output }: LabChart): number {
  return wrapCommand(canvas, command).length + wrapOutput(output?.lines ?? [], canvas.width).length
}

function drawOutput(canvas: ChartCanvas, output: NonNullable<LabChart['output']>, top: number): void {
  const lines = wrapOutput(output.lines, canvas.width)
  const style = { ...OUTPUT_STYLE, fill: output.isError ? getColour('failure') : ink }
  // SVG collapses ordinary spaces.
  const labels = lines.map((line, row) =>
    createLabel(CANVAS_MARGIN, top + getBaseline(row), line.replaceAll(' ', '\u00A0'), style),
  )

  canvas.add('output', createBox(0, top, canvas.width, lines.length * COMMAND_LINE_HEIGHT), labels)
}

export function drawCommand({ canvas, t }: LabContext, { command = '', output }: LabChart): void {
  const lines = wrapCommand(canvas, command)
  if (lines.length === 0) return

  const labels = lines.map((line, row) => createLabel(CANVAS_MARGIN, getBaseline(row), line.trim(), STYLE))

  // The minus of `kubectl taint` and `kubectl label` is easy to miss.
  const hint = t('final-minus')
  const hintX = measureLabel(lines.at(-1)!.trim(), STYLE) + HINT_GAP
  if (command.endsWith('-') && !command.endsWith(' -') && hintX + measureLabel(hint, HINT_STYLE) < canvas.width)
    labels.push(createLabel(hintX, getBaseline(lines.length - 1), hint, HINT_STYLE))

  const height = lines.length * COMMAND_LINE_HEIGHT
  canvas.add('command', createBox(0, 0, canvas.width, height), labels)
  if (output) drawOutput(canvas, output, height)
}
