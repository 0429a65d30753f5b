import type { ChartCanvas } from '#scenes/charts'
/** The bar with the step's command. Like a terminal, it shows below the command why there is no revision. */
import type { Box } from '#scenes/shapes'
import type { WatchStep } from './read-chart.ts'
import { drawComponentBox, fadeIn } from '#scenes/charts'
import { ink, red } from '#scenes/shapes'
import { COMMAND_PADDING, insetBox } from './layout.ts'
import { countLines, drawFittedText, LINE_HEIGHT } from './text.ts'

/** `answeredAt` is when the API server has the request. */
export function drawCommandBar(canvas: ChartCanvas, step: WatchStep, box: Box, answeredAt: number): void {
  const { command, noRevision, writer } = step
  if (!command) return

  const { shape, colour } = drawComponentBox('kubectl', box, writer?.program === 'kubectl' && !noRevision)
  const text = insetBox(box, COMMAND_PADDING)
  const resultHeight = Math.min(
    countLines(noRevision?.text, text.w) * LINE_HEIGHT,
    text.h - LINE_HEIGHT,
    2 * LINE_HEIGHT,
  )
  const commandBox = { ...text, h: text.h - resultHeight }

  const style = { mono: true, weight: 650, fill: colour }
  canvas.add('kubectl', box, [shape, drawFittedText(commandBox, [{ text: `$ ${command}`, style }])], fadeIn(0))
  if (!noRevision) return

  const resultBox = { ...text, y: text.y + commandBox.h, h: resultHeight }
  const result = { text: noRevision.text, style: { fill: noRevision.isFailure ? red : ink } }
  canvas.add('kubectl/result', resultBox, drawFittedText(resultBox, [result]), fadeIn(answeredAt))
}
