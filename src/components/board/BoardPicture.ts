import type { PropType } from 'vue'
import type { Drawing } from './draw/drawing.ts'
import type { WayTo } from './motion.ts'
import type { Standing } from './standing.ts'
import { defineComponent, h, onBeforeUnmount, onMounted, shallowRef, watch } from 'vue'
import { picture } from './draw/size.ts'
import { boardMotion } from './motion.ts'
import { markupOf, show, stand, standingIn } from './standing.ts'

/**
 * The board as it stands in one step: a function of its drawing, and by its colours of the scheme. It knows nothing of
 * slides, so that other pages can show it. `wayTo`: how it goes from one drawing to another, where it moves.
 *
 * `film`: the drawings that it goes through. They are put into the page while the browser has nothing else to do, and a
 * step only shows and hides: that takes a fifth less time than to read, style and place what is new in it.
 */
export const BoardPicture = defineComponent({
  props: {
    drawing: { type: Object as PropType<Drawing>, required: true },
    film: Array as PropType<readonly Drawing[]>,
    wayTo: Function as PropType<WayTo>,
  },
  emits: {
    /** Messages are on their way for so long, in ms. */
    moves: (_time: number) => true,
  },
  setup(props, { emit, expose }) {
    const root = shallowRef<HTMLElement>()
    const motion = boardMotion()
    const first = markupOf(props.drawing)
    const standing = new Map<Drawing, Standing>()
    let previous: Standing | undefined

    /** Puts drawings into the page around the one that is seen, and takes all others away. */
    function standAll(drawings: readonly Drawing[], seen: Standing) {
      root.value!.querySelectorAll(':scope > [data-away]').forEach(look => look.remove())
      standing.clear()
      standing.set(seen.drawing, seen)
      const at = drawings.indexOf(seen.drawing)
      let beside = seen
      for (const drawing of drawings.slice(at + 1))
        standing.set(drawing, beside = stand(root.value!, drawing, beside, 'later'))
      beside = seen
      for (const drawing of drawings.slice(0, Math.max(at, 0)).reverse())
        standing.set(drawing, beside = stand(root.value!, drawing, beside, 'earlier'))
    }

    watch(() => props.drawing, (now, before) => {
      motion.stop()
      const old = standing.get(before)!
      if (!standing.has(now))
        standAll(props.film?.includes(now) ? props.film : [now], old)
      show(standing.get(now)!, old)
      const way = props.wayTo?.(now, before)
      previous = way === 'messages' ? old : undefined
      emit('moves', motion.start(old, standing.get(now)!, way))
    }, { flush: 'post' })

    /** Plays the last step once more, so many times slower. */
    function again(slowness: number) {
      motion.stop()
      if (previous)
        emit('moves', motion.start(previous, standing.get(props.drawing)!, 'messages', slowness))
    }
    expose({ again })

    onMounted(() => {
      standing.set(props.drawing, standingIn(root.value!, props.drawing))
      watch(() => props.film, (film, _, onCleanup) => {
        if (film) {
          onCleanup(
            whenIdle(
              () => film.every(drawing => standing.has(drawing)) || standAll(film, standing.get(props.drawing)!),
            ),
          )
        }
      }, { immediate: true })
    })
    onBeforeUnmount(motion.stop)
    return () => h('div', {
      'ref': root,
      'class': 'board-picture',
      'role': 'img',
      'aria-label': props.drawing.told || props.drawing.caption,
      'style': { width: `${picture.width}px`, height: `${picture.height}px` },
      'innerHTML': first,
    })
  },
})

/** @returns what calls it off */
function whenIdle(act: () => void): () => void {
  if ('requestIdleCallback' in window) {
    const call = requestIdleCallback(act)
    return () => cancelIdleCallback(call)
  }
  // Safari has no such call.
  const timer = setTimeout(act, 200)
  return () => clearTimeout(timer)
}
