/** Lays out the board, the wheel and the pods from left to right or, on a phone, from top to bottom. */
import type { Point } from '#base/geometry'
import type { Box } from '../shapes.ts'
import { createBox } from './chart-builder.ts'

export type Lane = [from: Point, to: Point]

export interface RulesLayout {
  board: Box
  card: Box
  /** The centre of each pod on the card. */
  entries: Point[]
  controller: Box
  proxy: Box
  routes: { list: string; watch: string; write: string }
  wheel: Point
  radius: number
  /** Where the baseline of the wheel's name starts, beside the arrow that writes it. */
  name: Point
  note: Box
  crowd: Point
  entrance: Lane
  pods: { centre: Point; lane: Lane; counter: Point }[]
}

export const POD_RADIUS = 46

const LANDSCAPE_LAYOUT: RulesLayout = {
  board: createBox(2, 62, 230, 290),
  card: createBox(18, 84, 198, 252),
  entries: [168, 228, 288].map(y => [70, y]),
  controller: createBox(250, 1, 236, 58),
  proxy: createBox(340, 1, 200, 54),
  routes: { list: 'M290 59V112H218', watch: 'M240 112H286V28H336', write: 'M440 55V98' },
  wheel: [440, 218],
  radius: 118,
  name: [460, 83],
  note: createBox(320, 340, 240, 26),
  crowd: [64, 212],
  entrance: [
    [136, 218],
    [312, 218],
  ],
  pods: [-1, 0, 1].map(side => ({
    centre: [744, 218 + 102 * side],
    lane: [
      [side ? 592 : 600, 218 + 50 * side],
      [694, 218 + 96 * side],
    ],
    counter: [832, 218 + 102 * side],
  })),
}

/** Above 703 px of height, a phone would scale the smallest text below 11 px. */
const PORTRAIT_LAYOUT: RulesLayout = {
  board: createBox(2, 37, 426, 134),
  card: createBox(12, 53, 406, 108),
  entries: [42, 174, 306].map(x => [x, 128]),
  controller: createBox(97, 213, 236, 58),
  proxy: createBox(115, 213, 200, 54),
  routes: { list: 'M215 213V163', watch: 'M215 179V210', write: 'M215 267V324' },
  wheel: [215, 408],
  radius: 82,
  name: [232, 290],
  note: createBox(226, 295, 204, 26),
  crowd: [70, 90],
  entrance: [
    [62, 190],
    [134, 366],
  ],
  pods: [-1, 0, 1].map(side => ({
    centre: [215 + 140 * side, 592],
    lane: [
      [215 + 58 * side, side ? 484 : 500],
      [215 + 116 * side, side ? 550 : 542],
    ],
    counter: [215 + 140 * side, 665],
  })),
}

export const layOutRules = (isPortrait: boolean): RulesLayout => (isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT)
