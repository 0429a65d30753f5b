import type { RenderedPart, Tween } from '../draw/drawing-pieces.ts'
import type { MountedDrawing, PartElement } from './mounted-drawing.ts'
import { FADE_MS, planTweens } from './plan-tweens.ts'
import { renderPartMarkup } from './render-markup.ts'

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
  for (const { version, part, tweens } of planTweens(before?.drawing, now.drawing)) {
    const element =
      version === 'overlay' ? mountOverlay(root, part) : (version === 'current' ? now : before!).parts.get(part.id)!
    if (version !== 'current') (version === 'overlay' ? overlays : revealed).push(element)
    tracks.push([element, tweens])
  }
  for (const element of before?.lines ?? []) {
    revealed.push(element)
    tracks.push([element, [['opacity', '1', '0', 0, FADE_MS]]])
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
