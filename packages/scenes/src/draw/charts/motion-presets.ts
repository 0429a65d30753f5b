/** Motion presets for charts. Times are in ms from the click. */
import type { Motion, RenderedPart, Tween } from '../drawing-pieces.ts'
import type { Box, Shape } from '../shapes.ts'
import { createPiece, renderPiece } from '../drawing-pieces.ts'

/** Nothing moves before this, so that the audience reads the caption first. */
export const LEAD = 450
/** A message's trip. */
export const TRIP = 600
/** Any other change. */
export const CHANGE = 300
/** A part that moves as it appears is opaque after this, so that most of its movement is visible. */
const QUICK_FADE = 100

function createShowTween(start: number, duration = 0): Tween {
  return ['opacity', '0', '1', start, start + duration]
}

function createHideTween(start: number, duration: number): Tween {
  return ['opacity', '1', '0', start, start + duration]
}

/** Fades a part in, twice as fast as its previous version fades out. */
export function fadeIn(start: number, duration = CHANGE): Motion {
  return { tweens: [createShowTween(start, duration / 2)], replaces: [start, start + duration] }
}

/** Moves a part into place from an offset in px. */
export function slideIn(offsetX: number, offsetY: number, start: number, duration = CHANGE): Motion {
  const move: Tween = ['transform', `translate(${offsetX}px, ${offsetY}px)`, 'none', start, start + duration]
  return { tweens: [createShowTween(start, QUICK_FADE), move], replaces: [start, start + QUICK_FADE] }
}

/** Grows a part to its full size. */
export function popIn(start: number): Motion {
  const grow: Tween = ['transform', 'scale(0.3)', 'none', start, start + CHANGE]
  return { tweens: [createShowTween(start, QUICK_FADE), grow] }
}

/** Moves a part from its position and size in the previous step. */
export function morph(start: number, duration = TRIP): Motion {
  return { morphs: [start, start + duration] }
}

/** The negative insets leave room for strokes that extend past a part's box. */
const UNCLIPPED = 'inset(-4px -4px -4px -4px)'

/** The clip path that hides a part before a wipe in each direction. */
const WIPE_START = {
  right: 'inset(-4px calc(100% + 4px) -4px -4px)',
  left: 'inset(-4px -4px -4px calc(100% + 4px))',
  down: 'inset(-4px -4px calc(100% + 4px) -4px)',
  up: 'inset(calc(100% + 4px) -4px -4px -4px)',
}

/** Uncovers a part in a direction. Use `linear` when it stands for time passing. */
export function wipe(
  direction: keyof typeof WIPE_START,
  start: number,
  duration = TRIP,
  easing?: 'linear',
): { tweens: Tween[] } {
  const uncover = ['clipPath', WIPE_START[direction], UNCLIPPED, start, start + duration] as const
  const tween: Tween = easing ? [...uncover, easing] : [...uncover]

  return { tweens: [tween] }
}

/** Creates a temporary part that is visible between two times. */
export function createOverlay(
  box: Box,
  shapes: readonly Shape[],
  [start, end]: [start: number, end: number],
  tweens: readonly Tween[] = [],
  fadeOutDuration = 0,
): RenderedPart {
  const part = renderPiece(createPiece('overlay', box, shapes), 0)
  const visibility = [createShowTween(start), createHideTween(end, fadeOutDuration)]

  return { ...part, motion: { tweens: [...visibility, ...tweens] } }
}

/** A counter skips numbers rather than show each for much less than this. */
const COUNTER_FRAME_MS = 70

/** Counts through the whole numbers between two values at a constant rate, then shows the part itself. */
export function count(
  box: Box,
  drawValue: (value: number) => Shape[],
  [from, to]: [from: number, to: number],
  start: number,
  duration: number,
): Motion {
  const maxFrames = Math.round(duration / COUNTER_FRAME_MS)
  const frameCount = Math.max(1, Math.min(Math.abs(to - from), maxFrames))
  const getValue = (frame: number) => Math.round(from + ((to - from) * frame) / frameCount)
  const getTime = (frame: number) => Math.round(start + (duration * frame) / frameCount)

  const overlays = Array.from({ length: frameCount }, (_, frame) =>
    createOverlay(box, drawValue(getValue(frame)), [getTime(frame), getTime(frame + 1)]),
  )

  return { tweens: [createShowTween(start + duration)], replaces: [start, start], overlays }
}
