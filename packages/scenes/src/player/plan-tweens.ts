/** Decides what moves when during a chart's step. It needs no DOM, so tests can check every moment of a click. */
import type { Motion, RenderedPart, StepDrawing, Tween } from '../draw/drawing-pieces.ts'
import { hasSameBounds } from './mounted-drawing.ts'

/** How long a part without its own motion takes to appear or leave, in ms. */
export const FADE_MS = 300

/** The tweens of one element. A `previous` or `overlay` element is shown only while the step plays. */
export interface TweenTrack {
  version: 'previous' | 'current' | 'overlay'
  part: RenderedPart
  tweens: readonly Tween[]
}

const DEFAULT_MOTION: Motion = { tweens: [['opacity', '0', '1', 0, FADE_MS / 2]], replaces: [0, FADE_MS] }

const hasText = ({ marks }: RenderedPart) => marks.includes('<text')

/** Returns the transform that puts a part at another part's position and, if it is scaled, its size. */
function getTransformTo(part: RenderedPart, target: RenderedPart, isScaled: boolean): string {
  const x = target.x + target.w / 2 - (part.x + part.w / 2)
  const y = target.y + target.h / 2 - (part.y + part.h / 2)
  return `translate(${x}px, ${y}px)${isScaled ? ` scale(${target.w / part.w}, ${target.h / part.h})` : ''}`
}

/** Both versions move together. Shapes are scaled and cross-fade. Text would stretch and double, so it is swapped. */
function planMorph(previous: RenderedPart, part: RenderedPart, [start, end]: [number, number]): TweenTrack[] {
  const isScaled = !hasText(previous) && !hasText(part)
  const swap = start + (end - start) / 3
  return [
    {
      version: 'previous',
      part: previous,
      tweens: [
        ['transform', 'none', getTransformTo(previous, part, isScaled), start, end],
        ['opacity', '1', '0', swap, isScaled ? end : swap],
      ],
    },
    {
      version: 'current',
      part,
      tweens: [
        ['transform', getTransformTo(part, previous, isScaled), 'none', start, end],
        ['opacity', '0', '1', isScaled ? start : swap, swap],
      ],
    },
  ]
}

function planPart(previous: RenderedPart | undefined, part: RenderedPart, motion: Motion): TweenTrack[] {
  // A chart gives a part its entrance without knowing the previous step, in which it may have looked the same.
  if (previous?.marks === part.marks && hasSameBounds(part, previous)) return []
  const { morphs, replaces, tweens = [] } = motion
  if (morphs && previous) return planMorph(previous, part, morphs)
  if (morphs)
    return [{ version: 'current', part, tweens: [['opacity', '0', '1', (morphs[0] + morphs[1]) / 2, morphs[1]]] }]
  const current: TweenTrack = { version: 'current', part, tweens }
  return previous && replaces
    ? [{ version: 'previous', part: previous, tweens: [['opacity', '1', '0', ...replaces]] }, current]
    : [current]
}

/** `before` is the previous step, or undefined when the scene opens. */
export function planTweens(before: StepDrawing | undefined, now: StepDrawing): TweenTrack[] {
  const previousParts = new Map(before?.parts.map(part => [part.id, part]))
  const ids = new Set(now.parts.map(({ id }) => id))
  const leaving = (before?.parts ?? []).filter(({ id }) => !ids.has(id))
  return [
    ...leaving.map((part): TweenTrack => ({ version: 'previous', part, tweens: [['opacity', '1', '0', 0, FADE_MS]] })),
    ...now.parts.flatMap(part => {
      const { motion = before ? DEFAULT_MOTION : {} } = part
      const overlays = (motion.overlays ?? []).map((overlay): TweenTrack => ({
        version: 'overlay',
        part: overlay,
        tweens: overlay.motion?.tweens ?? [],
      }))
      return [...planPart(previousParts.get(part.id), part, before ? motion : { tweens: motion.tweens }), ...overlays]
    }),
  ]
}
