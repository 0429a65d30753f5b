/** Names the input that isn't simulated. Every step has this note, so every page of the PDF has it too. */
import type { ChartCanvas, LabelStyle } from '#scenes/charts'
import type { SchedulingChart } from '#scenes/frames'
import type { Box } from '#scenes/shapes'
import { centreLabel, fillBox } from '#scenes/charts'
import { ink, paper } from '#scenes/shapes'
import { listNameTexts, pickFittingText } from './text.ts'
import { LINE_HEIGHT } from './theme.ts'

const PADDING = { x: 6, y: 2 }
const MARGIN_BOTTOM = 4

export const NOTE_HEIGHT = 2 * (LINE_HEIGHT + PADDING.y) + MARGIN_BOTTOM

export function drawIgnoredNote(canvas: ChartCanvas, { ignored = [] }: SchedulingChart, area: Box): void {
  const box = { ...area, h: area.h - MARGIN_BOTTOM }
  const maxWidth = box.w - 2 * PADDING.x
  const style: LabelStyle = { size: 18, maxWidth }
  const getLineBox = (index: number): Box => ({ ...box, y: box.y + PADDING.y + index * LINE_HEIGHT, h: LINE_HEIGHT })
  const texts = listNameTexts(ignored).map(names => canvas.t('ignored', { names }))

  canvas.add('ignored', box, [
    fillBox(box, { r: 6, fill: paper, stroke: ink, width: 1.5, dash: '7 5' }),
    centreLabel(getLineBox(0), canvas.t('may-differ'), { ...style, weight: 700 }),
    centreLabel(getLineBox(1), pickFittingText(texts, maxWidth), style),
  ])
}
