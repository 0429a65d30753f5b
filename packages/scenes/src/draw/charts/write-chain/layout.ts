/** Five rows, each with a part of the board on the left and its writer on the right. Lengths are in px. */
import type { Box } from '../../shapes.ts'
import { createBox } from '../chart-builder.ts'

export interface ChainLayout {
  board: Box
  /** One for each row. They set the rows' heights. */
  writers: readonly Box[]
  /** From the board's edge to its cards. */
  padding: number
  podGap: number
  /** Of the cards' text. */
  fontSize: number
  /** Of the fields that still wait for their value. */
  pendingFontSize: number
  /** The bracket around the two controllers, and their program's name. */
  bracket: Box
  managerName: Box
  jars: Box
  /** Explains the arrows where there is no room for their labels. */
  legend?: Box
}

const LANDSCAPE: ChainLayout = {
  board: createBox(2, 36, 410, 328),
  // The kubelets leave room for their nodes.
  writers: [...[47, 110, 173, 236].map(y => createBox(562, y, 196, 54)), createBox(562, 299, 162, 54)],
  padding: 11,
  podGap: 10,
  fontSize: 23,
  pendingFontSize: 21,
  bracket: createBox(763, 111, 6, 115),
  managerName: createBox(775, 135, 93, 66),
  jars: createBox(735, 305, 132, 47),
}

const PORTRAIT: ChainLayout = {
  board: createBox(2, 36, 246, 572),
  writers: [
    createBox(292, 48, 126, 96),
    createBox(292, 220, 126, 96),
    createBox(292, 328, 126, 96),
    createBox(292, 436, 126, 76),
    createBox(292, 524, 126, 76),
  ],
  padding: 7,
  podGap: 4,
  fontSize: 19,
  pendingFontSize: 18,
  bracket: createBox(420, 154, 8, 274),
  managerName: createBox(302, 152, 114, 63),
  jars: createBox(291, 638, 128, 43),
  legend: createBox(10, 620, 230, 60),
}

export function getLayout(isPortrait: boolean): ChainLayout {
  return isPortrait ? PORTRAIT : LANDSCAPE
}

/** The part of the board that a row's writer writes. */
export function getRowBox({ board, padding, writers }: ChainLayout, row: number): Box {
  const { y, h } = writers[row]!
  return createBox(board.x + padding, y, board.w - 2 * padding, h)
}

/** One of `count` equal columns of a box. */
export function getColumn(box: Box, index: number, count: number, gap: number): Box {
  const width = (box.w - (count - 1) * gap) / count
  return createBox(box.x + index * (width + gap), box.y, width, box.h)
}
