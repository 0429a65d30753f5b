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

export function fadeIn(start: number, duration = CHANGE): Motion {
  const end = start + duration
  return { tweens: [['opacity', '0', '1', start, start + duration / 2]], replaces: [start, end] }
}

export function slideIn(x: number, y: number, start: number, duration = CHANGE): Motion {
  return {
    tweens: [
      ['opacity', '0', '1', start, start + 100],
      ['transform', `translate(${x}px, ${y}px)`, 'none', start, start + duration],
    ],
    replaces: [start, start + 100],
  }
}

export function popIn(start: number): Motion {
  return {
    tweens: [
      ['opacity', '0', '1', start, start + 100],
      ['transform', 'scale(0.3)', 'none', start, start + CHANGE],
    ],
  }
}

/** Moves a part from its position and size in the previous step. */
export function morph(start: number, duration = TRIP): Motion {
  return { morphs: [start, start + duration] }
}

/** The negative insets leave room for strokes that extend past a part's box. */
const CLIP = {
  none: 'inset(-4px -4px -4px -4px)',
  right: 'inset(-4px calc(100% + 4px) -4px -4px)',
  left: 'inset(-4px -4px -4px calc(100% + 4px))',
  down: 'inset(-4px -4px calc(100% + 4px) -4px)',
  up: 'inset(calc(100% + 4px) -4px -4px -4px)',
}

/** Uncovers a part in a direction. Use `linear` when it stands for time passing. */
export function wipe(towards: Exclude<keyof typeof CLIP, 'none'>, start: number, duration = TRIP, easing?: 'linear') {
  const tween: Tween = ['clipPath', CLIP[towards], CLIP.none, start, start + duration]
  return { tweens: [easing ? [...tween, easing] : tween] as Tween[] } satisfies Motion
}

/** Creates a temporary part that is visible between two times. */
export function createOverlay(
  box: Box,
  shapes: readonly Shape[],
  [start, end]: [start: number, end: number],
  tweens: readonly Tween[] = [],
  fadeOut = 0,
): RenderedPart {
  const visibility: Tween[] = [
    ['opacity', '0', '1', start, start],
    ['opacity', '1', '0', end, end + fadeOut],
  ]
  return { ...renderPiece(createPiece('overlay', box, shapes), 0), motion: { tweens: [...visibility, ...tweens] } }
}

const COUNTER_FRAME_MS = 70

/** Counts through the whole numbers between two values at a constant rate, then shows the part itself. */
export function count(
  box: Box,
  draw: (value: number) => Shape[],
  [from, to]: [from: number, to: number],
  start: number,
  duration: number,
): Motion {
  const frames = Math.max(1, Math.min(Math.abs(to - from), Math.round(duration / COUNTER_FRAME_MS)))
  const getTime = (frame: number) => Math.round(start + (duration * frame) / frames)
  return {
    tweens: [['opacity', '0', '1', start + duration, start + duration]],
    replaces: [start, start],
    overlays: Array.from({ length: frames }, (_, frame) =>
      createOverlay(box, draw(Math.round(from + ((to - from) * frame) / frames)), [getTime(frame), getTime(frame + 1)]),
    ),
  }
}
