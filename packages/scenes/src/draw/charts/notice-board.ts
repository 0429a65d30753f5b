/** The API server as a notice board, on which objects are pinned as cards. */
import type { Box, Shape } from '../shapes.ts'
import { apiServerFill, createPath, createSymbol, getColour } from '../shapes.ts'
import { createBox, createLabel, fillBox, measureLabel } from './chart-builder.ts'

export const TAB_HEIGHT = 34

export function drawNoticeBoard(box: Box): Shape[] {
  const { x, y, w, h } = box
  const stroke = getColour('kube-apiserver')
  const cork = Array.from({ length: Math.floor(h / 16) - 1 }, (_, row) => `M${x + 16} ${y + 18 + row * 16}h${w - 28}`)

  return [
    fillBox(box, { r: 10, fill: apiServerFill, stroke, width: 4 }),
    createPath(cork.join(''), { stroke, width: 2, dash: '0.01 16', opacity: 0.25 }),
  ]
}

/** The tab with the board's name, above its left corner. Draw it before the board. */
export function drawBoardTab(board: Box, name: string): { box: Box; shapes: Shape[] } {
  const style = { size: 21, weight: 700, fill: getColour('kube-apiserver', 'on'), maxWidth: board.w - 50 }
  const width = Math.min(style.maxWidth, measureLabel(name, style)) + 54
  const box = createBox(board.x - 2, board.y - TAB_HEIGHT - 1, width, TAB_HEIGHT + 10)

  const shapes = [
    drawHeader(box, getColour('kube-apiserver')),
    createSymbol('kube-apiserver', box.x + 11, box.y + 6, 23, style.fill),
    createLabel(box.x + 41, box.y + 25, name, style),
  ]
  return { box, shapes }
}

/** The top of a panel, with square lower corners. */
export function drawHeader({ x, y, w, h }: Box, fill: string): Shape {
  return createPath(`M${x} ${y + h}V${y + 10}q0 -10 10 -10h${w - 20}q10 0 10 10V${y + h}z`, { fill })
}
