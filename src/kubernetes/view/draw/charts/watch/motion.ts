/** Moves an event from the watch cache into a stream, in both watch charts. Times are in ms from the click. */
import type { RenderedPart, Tween } from '../../drawing-pieces.ts'
import type { Box, Shape } from '../../shapes.ts'
import { CHANGE, createOverlay, LEAD } from '../motion-presets.ts'

/** Between a cause and its effect. */
export const PAUSE = 100
/** How long two animations run together, so that they read as one. */
export const OVERLAP = 100
const HALF_FLIP = 150
/** In px. */
const ENTRANCE_INSET = 2

interface EventCopy {
  /** The token with the type that the event has in the cache. */
  cached: Shape[]
  /** The token that the watcher gets, if its selector changes the type. */
  converted: Shape[] | undefined
  /** From the cache to the stream's entrance. */
  travel: Tween[]
  /** When it leaves the cache. */
  leavesAt?: number
  /** When the message itself leaves the entrance. */
  sentAt: number
}

/** Where a token enters its stream. */
export function getEntrance({ stream, token }: Record<'stream' | 'token', Box>): Box {
  return { ...token, x: stream.x + ENTRANCE_INSET }
}

/** A copy of a cached event travels to a stream's entrance, and flips over there if its type changes. */
export function animateCopy(
  entrance: Box,
  { cached, converted, travel, leavesAt = LEAD, sentAt }: EventCopy,
): RenderedPart[] {
  const hiddenAt = sentAt + OVERLAP
  if (!converted) return [createOverlay(entrance, cached, [leavesAt, hiddenAt], travel)]

  const flippedAt = sentAt - CHANGE
  const fold: Tween = ['transform', 'none', 'scaleY(0)', flippedAt - HALF_FLIP, flippedAt]
  const unfold: Tween = ['transform', 'scaleY(0)', 'none', flippedAt, flippedAt + HALF_FLIP]

  return [
    createOverlay(entrance, cached, [leavesAt, flippedAt], [...travel, fold]),
    createOverlay(entrance, converted, [flippedAt, hiddenAt], [unfold]),
  ]
}
