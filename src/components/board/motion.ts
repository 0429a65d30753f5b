import type { Drawing, Part } from './draw/drawing.ts'
import type { Look, Standing } from './standing.ts'
import { isPlacedLike } from './standing.ts'

/**
 * How the board goes from one drawing to another: told message by message;
 * or, where things have got other places, each goes to its own.
 */
export type Way = 'messages' | 'places'
export type WayTo = (now: Drawing, before: Drawing) => Way | undefined

/**
 * Milliseconds: until the first message leaves, in which the back row finds who sends it; one message's way;
 * a pause before the next, in which one sees who was reached;
 * the time in which a thing takes its new look, and that in which it goes elsewhere.
 */
const notice = 450
const travel = 550
const pause = 300
const change = 200
const glide = 450
/**
 * How much longer animations last than is seen of them.
 * A browser gets ready for an animation's end in several frames, even for one that was taken away before.
 */
const spare = 60_000
const ease = 'cubic-bezier(0.3, 0, 0.2, 1)'

/**
 * The way from one step to the next, over the finished picture of the next one.
 * Stopped at any moment, the picture is complete.
 *
 * Opacity, clips and transforms only, and all animations begin and end together, their delays being keyframes:
 * between that, the compositor is alone.
 */
export function boardMotion() {
  let running: Animation[] = []
  let old: Look[] = []
  let carried: HTMLElement[] = []
  let end: ReturnType<typeof setTimeout> | undefined

  function stop() {
    clearTimeout(end)
    running.forEach(animation => animation.cancel())
    old.forEach(look => Object.assign(look.style, { visibility: '', background: '', boxShadow: '' }))
    carried.forEach(word => word.remove())
    running = []
    old = []
    carried = []
  }

  /**
   * Each message's line grows in its turn, and a thing takes its new look when the message has reached it:
   * until then the old one lies over it, with the ground on which both stand if that is of one colour.
   * What changes before anything is sent does so at once.
   */
  function tell(before: Standing, now: Standing, known: ReadonlyMap<string, Part>, slowness: number): number {
    const endOf = (turn: number) => turn && slowness * (notice + turn * travel + (turn - 1) * pause)
    const seen = endOf(Math.max(0, ...now.drawing.lines.map(({ turn }) => turn))) + change
    const total = seen + spare
    const waiting = now.drawing.parts.filter(({ id, turn }) => turn > 0 && now.parts.get(id) !== before.parts.get(id))
    const hidden = new Set(waiting.filter(part => part.ground && isPlacedLike(part, known.get(part.id))))

    // All changes to the page first: to begin an animation makes the browser look at its styles.
    old = waiting.flatMap(({ id }) => before.parts.get(id) ?? [])
    old.forEach(look => look.style.visibility = 'visible')
    hidden.forEach(({ id, ground }) =>
      Object.assign(before.parts.get(id)!.style, { background: ground, boxShadow: `0 0 0 2px ${ground}` }))

    /** From one value to another between two times, ms, and still before and after. */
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
      play(element, 'opacity', values, endOf(turn), endOf(turn) + change)
    for (const part of waiting) {
      if (known.has(part.id))
        fade(before.parts.get(part.id)!, ['1', '0'], part.turn)
      if (!hidden.has(part))
        fade(now.parts.get(part.id)!, ['0', '1'], part.turn)
    }
    for (const line of now.lines) {
      const end = endOf(Number(line.dataset.turn))
      play(line, 'clipPath', [line.dataset.unseen!, 'inset(0)'], end - slowness * travel, end)
    }
    const sent = new Map(
      now.lines.flatMap(({ children }) => [...children].map(line => [(line as Look).dataset.line, line])),
    )
    for (const { id, carries, turn } of now.drawing.lines) {
      if (!carries)
        continue
      const [start, end, gone] = [endOf(turn) - slowness * travel, endOf(turn), endOf(turn) + change]
      // Its place on the line is empty until it has arrived.
      const standing = [...sent.get(id)?.querySelectorAll('text') ?? []].at(-1)
      for (const shape of [standing?.previousElementSibling, standing]) {
        running.push(
          ...(shape
            ? [shape.animate({ opacity: [0, 0, 1, 1], offset: [0, end / total, gone / total, 1] }, total)]
            : []),
        )
      }
      for (const way of carries.ways) {
        const word = document.createElement('b')
        word.className = 'board-carried'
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
    end = setTimeout(stop, seen)
    return seen
  }

  /** Each thing goes from its old place to its own, and what is new appears. */
  function lead(now: Standing, known: ReadonlyMap<string, Part>) {
    const time = { duration: glide, easing: ease }
    for (const { id, x, y } of now.drawing.parts) {
      const was = known.get(id)
      if (!was) {
        running.push(now.parts.get(id)!.animate([{ opacity: 0 }, { opacity: 0, offset: 0.4 }, { opacity: 1 }], time))
      }
      else if (was.x !== x || was.y !== y) {
        running.push(
          now.parts
            .get(id)!
            .animate([{ transform: `translate(${was.x - x}px, ${was.y - y}px)` }, { transform: 'none' }], time),
        )
      }
    }
  }

  return {
    stop,
    /**
     * Both stand in the page, and the later one is shown.
     * @returns how long messages are on their way, in ms
     */
    start(before: Standing, now: Standing, way: Way | undefined, slowness = 1): number {
      const known = new Map(before.drawing.parts.map(part => [part.id, part]))
      if (way === 'messages')
        return tell(before, now, known, slowness)
      if (way === 'places')
        lead(now, known)
      return 0
    },
  }
}
