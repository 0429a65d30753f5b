import type { RenderedPart, StepDrawing } from '../draw/drawing-pieces.ts'
import type { MountedDrawing, PartElement } from './mounted-drawing.ts'
import { hasSameBounds } from './mounted-drawing.ts'
import { hasTweens, playTweens } from './tweens.ts'

/** `messages` plays each message in turn. `places` moves elements to their new positions. */
export type TransitionKind = 'messages' | 'places'
export type TransitionSelector = (now: StepDrawing, before: StepDrawing) => TransitionKind | undefined

/**
 * Durations in ms: the delay before the first message, so that the audience finds the sender; one message's travel; the
 * pause before the next; an element's update; and its move.
 */
const notice = 450
const travel = 550
const pause = 300
const change = 200
const glide = 450
/** Extra delay in ms before the first message, to start reading a caption. */
const CAPTION_LEAD_MS = 500
/**
 * Extra duration after the visible part. Browsers spend several frames preparing for an animation's end, even if it was
 * cancelled.
 */
const spare = 60_000
const ease = 'cubic-bezier(0.3, 0, 0.2, 1)'

/**
 * Plays transitions on top of the finished next step, so that stopping at any time leaves a complete view.
 *
 * Only opacity, clips and transforms are animated. All animations start and end together, with delays as keyframes, so
 * they run on the compositor alone.
 */
export function createTransitionPlayer() {
  let running: Animation[] = []
  let old: PartElement[] = []
  let carried: PartElement[] = []
  let end: ReturnType<typeof setTimeout> | undefined

  function stop() {
    clearTimeout(end)
    running.forEach(animation => animation.cancel())
    old.forEach(element => Object.assign(element.style, { visibility: '', background: '', boxShadow: '' }))
    carried.forEach(word => word.remove())
    running = []
    old = []
    carried = []
  }

  /**
   * Grows each line in its turn and updates an element when its message arrives. Until then the old element covers the
   * new one, using the background colour if that is uniform. Changes in turn 0 are instant.
   */
  function animateMessages(
    before: MountedDrawing,
    now: MountedDrawing,
    known: ReadonlyMap<string, RenderedPart>,
    slowness: number,
  ): number {
    const lead = now.drawing.caption ? CAPTION_LEAD_MS : 0
    const getEndTime = (turn: number) => turn && lead + slowness * (notice + turn * travel + (turn - 1) * pause)
    const visibleDuration = getEndTime(Math.max(0, ...now.drawing.lines.map(({ turn }) => turn))) + change
    const total = visibleDuration + spare
    const waiting = now.drawing.parts.filter(({ id, turn }) => turn > 0 && now.parts.get(id) !== before.parts.get(id))
    const hidden = new Set(waiting.filter(part => part.ground && hasSameBounds(part, known.get(part.id))))

    // Batch DOM writes first, since starting an animation forces a style recalculation.
    old = waiting.flatMap(({ id }) => before.parts.get(id) ?? [])
    old.forEach(element => (element.style.visibility = 'visible'))
    hidden.forEach(({ id, ground }) =>
      Object.assign(before.parts.get(id)!.style, { background: ground, boxShadow: `0 0 0 2px ${ground}` }),
    )

    /** Animates a property between two times in ms, holding its value before and after. */
    const play = (
      element: Element,
      property: 'opacity' | 'clipPath',
      [from, to]: [string, string],
      start: number,
      end: number,
    ) =>
      running.push(
        element.animate(
          {
            [property]: [from, from, to, to],
            offset: [0, start / total, end / total, 1],
            easing: ['linear', ease, 'linear'],
          },
          { duration: total, fill: 'forwards' },
        ),
      )
    const fade = (element: Element, values: [string, string], turn: number) =>
      play(element, 'opacity', values, getEndTime(turn), getEndTime(turn) + change)
    for (const part of waiting) {
      if (known.has(part.id)) fade(before.parts.get(part.id)!, ['1', '0'], part.turn)
      if (!hidden.has(part)) fade(now.parts.get(part.id)!, ['0', '1'], part.turn)
    }
    for (const line of now.lines) {
      const end = getEndTime(Number(line.dataset.turn))
      play(line, 'clipPath', [line.dataset.unseen!, 'inset(0)'], end - slowness * travel, end)
    }
    const sent = new Map(
      now.lines.flatMap(({ children }) => [...children].map(line => [(line as PartElement).dataset.line, line])),
    )
    for (const { id, carries, turn } of now.drawing.lines) {
      if (!carries) continue
      const [start, end, gone] = [getEndTime(turn) - slowness * travel, getEndTime(turn), getEndTime(turn) + change]
      // Hide the label until the travelling number arrives.
      const label = [...(sent.get(id)?.querySelectorAll('text') ?? [])].at(-1)
      for (const shape of [label?.previousElementSibling, label]) {
        running.push(
          ...(shape
            ? [shape.animate({ opacity: [0, 0, 1, 1], offset: [0, end / total, gone / total, 1] }, total)]
            : []),
        )
      }
      for (const way of carries.ways) {
        const word = document.createElement('b')
        word.className = 'view-carried'
        word.textContent = carries.word
        word.style.cssText = `offset-path: path("${way}"); background: ${carries.fill}; color: ${carries.ink}`
        now.lines[0]!.parentElement!.append(word)
        carried.push(word)
        const offset = [0, start / total, end / total, gone / total, 1]
        running.push(
          word.animate(
            {
              offsetDistance: ['0%', '0%', '100%', '100%', '100%'],
              offset,
              easing: ['linear', ease, 'linear', 'linear'],
            },
            { duration: total, fill: 'forwards' },
          ),
        )
        running.push(
          word.animate(
            { opacity: [0, 1, 1, 0, 0], offset, easing: ['step-end', 'linear', 'linear', 'linear'] },
            { duration: total, fill: 'forwards' },
          ),
        )
      }
    }
    end = setTimeout(stop, visibleDuration)
    return visibleDuration
  }

  /** Moves elements from their old positions and fades in new ones. */
  function animatePositions(now: MountedDrawing, known: ReadonlyMap<string, RenderedPart>) {
    const time = { duration: glide, easing: ease }
    for (const { id, x, y } of now.drawing.parts) {
      const previous = known.get(id)
      if (!previous) {
        running.push(now.parts.get(id)!.animate([{ opacity: 0 }, { opacity: 0, offset: 0.4 }, { opacity: 1 }], time))
      } else if (previous.x !== x || previous.y !== y) {
        running.push(
          now.parts
            .get(id)!
            .animate(
              [{ transform: `translate(${previous.x - x}px, ${previous.y - y}px)` }, { transform: 'none' }],
              time,
            ),
        )
      }
    }
  }

  /** Plays a chart's own motion. */
  function animateChart(before: MountedDrawing | undefined, now: MountedDrawing, slowness: number): number {
    const { duration, animations, revealed, overlays } = playTweens(before, now, slowness)
    running = animations
    old = revealed
    carried = overlays
    end = setTimeout(stop, duration)
    return duration
  }

  return {
    stop,
    /** Plays a scene's first step, if it has motion of its own. */
    open(now: MountedDrawing, slowness = 1): void {
      if (hasTweens(now)) animateChart(undefined, now, slowness)
    },
    /**
     * Both drawings must be mounted, with the later one visible.
     * @returns how long the messages travel, in ms
     */
    start(before: MountedDrawing, now: MountedDrawing, way: TransitionKind | undefined, slowness = 1): number {
      const known = new Map(before.drawing.parts.map(part => [part.id, part]))
      if (way === 'messages' && hasTweens(now)) return animateChart(before, now, slowness)
      if (way === 'messages') return animateMessages(before, now, known, slowness)
      if (way === 'places') animatePositions(now, known)
      return 0
    },
  }
}
