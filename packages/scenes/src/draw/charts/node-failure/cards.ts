/** Adds the notice board and its cards to a step. */
import type { Box, Shape } from '../../shapes.ts'
import type { CardStatus } from '../board-cards.ts'
import type { FailureStep } from './step.ts'
import { red } from '../../shapes.ts'
import { CHANGE, createOverlay, fadeIn, morph } from '../motion-presets.ts'
import { drawBoardTab, drawNoticeBoard } from '../notice-board.ts'
import { MOVED, MOVING, zoom } from './step.ts'

interface CardMotion {
  /** Where the card was in the previous step. */
  from?: Box
  /** How it looks until a write arrives, and when that is. */
  change?: [before: Shape[], time: number]
}

const MIN_TAB_WIDTH = 150

export function addBoard({ canvas }: FailureStep, board: Box, name = canvas.t('rules.api-server')): void {
  const { box, shapes } = drawBoardTab(board, name)

  // With the same box for every name, its left edge follows the board's.
  canvas.add('board/name', { ...box, w: MIN_TAB_WIDTH }, shapes, morph(MOVING))
  canvas.add('board', board, drawNoticeBoard(board), morph(MOVING))
}

export function getUnreadyStatus({ t }: FailureStep): CardStatus {
  return { text: t('not-ready'), colour: red, isSolid: true }
}

export function addCard(
  { canvas }: FailureStep,
  name: string,
  box: Box,
  shapes: Shape[],
  { from, change }: CardMotion,
): void {
  const id = `card/${name}`
  const start = from ? MOVING : MOVED
  const movement = from ? [zoom(from, box)] : []

  if (!change) {
    const { tweens = [], replaces } = fadeIn(start)
    return canvas.add(id, box, shapes, { tweens: [...tweens, ...movement], replaces })
  }

  const [before, time] = change
  const overlays = [createOverlay(box, before, [start, time], movement, CHANGE)]
  canvas.add(id, box, shapes, { ...fadeIn(time, 0), replaces: [start, start + CHANGE / 2], overlays })
}
