import type { Motion, RenderedPart, Tween } from './draw/drawing-pieces.ts'
import type { MountedDrawing, PartElement } from './mounted-drawing.ts'
import { renderPartMarkup } from './render-markup.ts'

/** How long a part without its own motion takes to appear or leave, in ms. */
const FADE_MS = 300
const EASE = 'cubic-bezier(0.3, 0, 0.2, 1)'

/** Running animations, and what to undo when they stop. */
export interface TweenPlayback {
  /** In ms. */
  duration: number
  animations: Animation[]
  /** Elements of the previous step that were made visible. */
  revealed: PartElement[]
  overlays: PartElement[]
}

export function hasTweens({ drawing }: MountedDrawing): boolean {
  return drawing.parts.some(({ motion }) => motion)
}

/** Returns the transform that puts a part at another part's position and size. */
function getTransformTo(part: RenderedPart, target: RenderedPart): string {
  const x = target.x + target.w / 2 - (part.x + part.w / 2)
  const y = target.y + target.h / 2 - (part.y + part.h / 2)
  return `translate(${x}px, ${y}px) scale(${target.w / part.w}, ${target.h / part.h})`
}

/** Joins the tweens of one property, holding each value until the next tween starts. */
function toKeyframes(tweens: readonly Tween[], duration: number): Keyframe[] {
  const [property, first] = tweens[0]!
  return [
    { [property]: first, offset: 0 },
    ...tweens.flatMap(([, from, to, start, end, easing = EASE]) => [
      { [property]: from, offset: start / duration, easing },
      { [property]: to, offset: end / duration },
    ]),
    { [property]: tweens.at(-1)![2], offset: 1 },
  ]
}

function mountOverlay(root: Element, part: RenderedPart): PartElement {
  root.insertAdjacentHTML('beforeend', renderPartMarkup(part))
  return root.lastElementChild as PartElement
}

/**
 * Plays the motion that a step's parts and lines describe. The step is already complete in the DOM, so cancelling the
 * animations leaves its resting frame.
 * @param before the previous step, or undefined when the scene opens
 */
export function playTweens(before: MountedDrawing | undefined, now: MountedDrawing, slowness: number): TweenPlayback {
  const root = now.parts.values().next().value!.parentElement!
  const tracks: [PartElement, readonly Tween[]][] = []
  const revealed: PartElement[] = []
  const overlays: PartElement[] = []
  const fadeOut = (element: PartElement, [start, end]: NonNullable<Motion['replaces']>) => {
    revealed.push(element)
    tracks.push([element, [['opacity', '1', '0', start, end]]])
  }

  const previousParts = new Map(before?.drawing.parts.map(part => [part.id, part]))
  before?.parts.forEach((element, id) => now.parts.has(id) || fadeOut(element, [0, FADE_MS]))
  before?.lines.forEach(element => fadeOut(element, [0, FADE_MS]))
  for (const part of now.drawing.parts) {
    const element = now.parts.get(part.id)!
    const previousElement = before?.parts.get(part.id)
    if (!part.motion && (!before || previousElement === element)) continue
    const motion: Motion = part.motion ?? { tweens: [['opacity', '0', '1', 0, FADE_MS]], replaces: [0, FADE_MS] }
    const previous = previousParts.get(part.id)
    tracks.push([element, motion.tweens ?? []])
    if (motion.morphs && before && previousElement !== element) {
      const [start, end] = motion.morphs
      const middle = (start + end) / 2
      tracks.push([element, [previous ? ['opacity', '0', '1', start, middle] : ['opacity', '0', '1', middle, end]]])
      // Both versions move and cross-fade, so that text is stretched only briefly.
      if (previous && previousElement) {
        tracks.push([element, [['transform', getTransformTo(part, previous), 'none', start, end]]])
        tracks.push([previousElement, [['transform', 'none', getTransformTo(previous, part), start, end]]])
        fadeOut(previousElement, [start, end])
      }
    }
    if (motion.replaces && previousElement && previousElement !== element) fadeOut(previousElement, motion.replaces)
    for (const overlay of motion.overlays ?? []) {
      overlays.push(mountOverlay(root, overlay))
      tracks.push([overlays.at(-1)!, overlay.motion?.tweens ?? []])
    }
  }
  for (const element of now.lines) {
    const line = now.drawing.lines.find(({ turn }) => turn === Number(element.dataset.turn))
    tracks.push([element, line?.motion?.tweens ?? []])
  }
  revealed.forEach(element => (element.style.visibility = 'visible'))

  const end = Math.max(FADE_MS, ...tracks.flatMap(([, tweens]) => tweens.map(tween => tween[4])))
  const duration = end * slowness
  const animations = tracks.flatMap(([element, tweens]) =>
    [...new Set(tweens.map(([property]) => property))].map(property => {
      const keyframes = toKeyframes(
        tweens.filter(tween => tween[0] === property),
        end,
      )
      return element.animate(keyframes, { duration, fill: 'forwards' })
    }),
  )
  return { duration, animations, revealed, overlays }
}
