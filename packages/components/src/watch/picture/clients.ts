import type { ChartCanvas } from '#scenes/charts'
/** The box of a watcher. */
import type { Box, Shape } from '#scenes/shapes'
import type { Watcher } from './read-chart.ts'
import { createBox, drawComponentBox, drawStackedName, measureLabel } from '#scenes/charts'
import { createSymbol, getActorId, round, splitInTwoLines } from '#scenes/shapes'
import { insetBox } from './layout.ts'
import { drawFittedText, MIN_SIZE } from './text.ts'

const SYMBOL = { left: 12, size: 28, textIndent: 50 }
const SMALL_SYMBOL = { left: 7, size: 22, textIndent: 33 }
const PADDING = { x: 4, y: 0 }
const NAME_STYLE = { size: 21, weight: 700 }

function listNameLines({ t }: ChartCanvas, { name, program }: Watcher, width: number): string[] {
  const text = program.endsWith('-controller') ? t(program) : name
  const isLong = measureLabel(text, NAME_STYLE) > width - PADDING.x - SYMBOL.textIndent
  return isLong && text.includes(' ') ? splitInTwoLines(text) : [text]
}

/** A long name leaves no room for the symbol. */
export function drawClient(
  canvas: ChartCanvas,
  client: Watcher,
  box: Box,
  { isActive }: { isActive: boolean },
): Shape[] {
  const { name, program } = client
  const { shape, colour } = drawComponentBox(program, box, isActive)
  if (program === 'kube-scheduler') return [shape, ...drawStackedName(program, box, colour)]

  const lines = listNameLines(canvas, client, box.w)
  const fits = (size: number, { textIndent }: typeof SYMBOL) =>
    lines.every(text => measureLabel(text, { ...NAME_STYLE, size }) <= box.w - PADDING.x - textIndent)
  if (!fits(MIN_SIZE, SMALL_SYMBOL)) {
    const style = { ...NAME_STYLE, anchor: 'middle', fill: colour } as const
    return [shape, ...drawFittedText(insetBox(box, PADDING), [{ text: name, style }])]
  }

  const { left, size, textIndent } = fits(20, SYMBOL) ? SYMBOL : SMALL_SYMBOL
  const middle = box.y + box.h / 2
  const icon = createSymbol(getActorId(program), box.x + left, round(middle - size / 2), size, colour)

  const paragraphs = lines.map((text, index) => {
    const isNodeName = program === 'kubelet' && index > 0
    return { text, style: { ...NAME_STYLE, weight: isNodeName ? 500 : 700, fill: colour } }
  })
  const textBox = createBox(box.x + textIndent, box.y, box.w - PADDING.x - textIndent, box.h)
  return [shape, icon, ...drawFittedText(textBox, paragraphs)]
}
