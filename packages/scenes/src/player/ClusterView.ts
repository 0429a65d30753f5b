import type { PropType } from 'vue'
import type { StepDrawing } from '../draw/drawing-pieces.ts'
import type { MountedDrawing } from './mounted-drawing.ts'
import type { TransitionSelector } from './play-transitions.ts'
import { defineComponent, h, onBeforeUnmount, onMounted, shallowRef, watch } from 'vue'
import { VIEW_SIZE } from '../draw/view-size.ts'
import { adoptDrawing, mountDrawing, renderDrawingMarkup, showDrawing } from './mounted-drawing.ts'
import { createTransitionPlayer } from './play-transitions.ts'

/**
 * Renders one step of the cluster view. It doesn't depend on Slidev, so other pages can use it. `wayTo` chooses the
 * transition between two steps.
 *
 * `sequence` lists all steps. They are mounted while the browser is idle, so that a step only toggles visibility, which is
 * 20% faster than parsing and laying out new elements.
 */
export const ClusterView = defineComponent({
  props: {
    drawing: { type: Object as PropType<StepDrawing>, required: true },
    sequence: Array as PropType<readonly StepDrawing[]>,
    wayTo: Function as PropType<TransitionSelector>,
  },
  setup(props, { expose }) {
    const root = shallowRef<HTMLElement>()
    const motion = createTransitionPlayer()
    const firstDrawing = props.drawing
    const firstMarkup = renderDrawingMarkup(firstDrawing)
    const mounted = new Map<StepDrawing, MountedDrawing>()
    let previous: MountedDrawing | undefined

    /** Mounts the drawings around the visible one and removes all others. */
    function mountAll(drawings: readonly StepDrawing[], visible: MountedDrawing) {
      root.value!.querySelectorAll(':scope > [data-away]').forEach(element => element.remove())
      mounted.clear()
      mounted.set(visible.drawing, visible)
      const at = drawings.indexOf(visible.drawing)
      let neighbour = visible
      for (const drawing of drawings.slice(at + 1))
        mounted.set(drawing, (neighbour = mountDrawing(root.value!, drawing, neighbour, 'later')))
      neighbour = visible
      for (const drawing of drawings.slice(0, Math.max(at, 0)).reverse())
        mounted.set(drawing, (neighbour = mountDrawing(root.value!, drawing, neighbour, 'earlier')))
    }

    function replaceDrawing(now: StepDrawing, before: StepDrawing) {
      motion.stop()
      const old = mounted.get(before)!
      if (!mounted.has(now)) mountAll(props.sequence?.includes(now) ? props.sequence : [now], old)
      showDrawing(mounted.get(now)!, old)

      // A changed scene can have another layout, so its step starts from its own previous one.
      const transition = props.wayTo?.(now, before)
      const ownPrevious = props.sequence?.[props.sequence.indexOf(now) - 1]
      const start = (transition === 'messages' && ownPrevious && mounted.get(ownPrevious)) || old
      previous = transition === 'messages' ? start : undefined
      motion.start(start, mounted.get(now)!, transition)
    }

    /** Replays the last step, `slowness` times slower. */
    function again(slowness: number) {
      motion.stop()
      if (previous) motion.start(previous, mounted.get(props.drawing)!, 'messages', slowness)
    }

    /** Plays the motion of a scene's first step, which no transition leads to. */
    function open(slowness?: number) {
      motion.stop()
      motion.open(mounted.get(props.drawing)!, slowness)
    }
    expose({ again, open })

    onMounted(() => {
      mounted.set(firstDrawing, adoptDrawing(root.value!, firstDrawing))
      // A sibling's setup can change the drawing between the first render and this hook.
      if (props.drawing !== firstDrawing) replaceDrawing(props.drawing, firstDrawing)
      watch(() => props.drawing, replaceDrawing, { flush: 'post' })

      watch(
        () => props.sequence,
        (sequence, _, onCleanup) => {
          if (sequence) {
            onCleanup(
              runWhenIdle(
                () =>
                  sequence.every(drawing => mounted.has(drawing)) || mountAll(sequence, mounted.get(props.drawing)!),
              ),
            )
          }
        },
        { immediate: true },
      )
    })
    onBeforeUnmount(motion.stop)
    return () =>
      h('div', {
        'ref': root,
        'class': ['view-picture', { live: props.sequence }],
        'role': 'img',
        'aria-label': props.drawing.altText || props.drawing.caption,
        'style': { width: `${VIEW_SIZE.width}px`, height: `${VIEW_SIZE.height}px` },
        'innerHTML': firstMarkup,
      })
  },
})

/** @returns a function that cancels the callback */
function runWhenIdle(callback: () => void): () => void {
  if ('requestIdleCallback' in window) {
    const call = requestIdleCallback(callback)
    return () => cancelIdleCallback(call)
  }
  // Safari has no requestIdleCallback.
  const timer = setTimeout(callback, 200)
  return () => clearTimeout(timer)
}
