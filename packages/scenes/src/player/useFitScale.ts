import type { Ref } from 'vue'
import { onBeforeUnmount, onMounted, ref, watch } from 'vue'

/**
 * Returns the scale, at most 1, at which content fits its container. Remeasures only when the container is resized.
 * @param box the container
 * @param size the content's natural size
 * @param size.width in px
 * @param size.height in px
 */
export function useFitScale(box: Ref<HTMLElement | null>, size: { width: number; height: number }): Ref<number> {
  const scale = ref(1)
  let observer: ResizeObserver | undefined

  function measure() {
    const { clientWidth = 0, clientHeight = 0 } = box.value ?? {}
    // A hidden slide has no size, so keep the last scale.
    if (clientWidth && clientHeight) scale.value = Math.min(1, clientWidth / size.width, clientHeight / size.height)
  }

  function observe() {
    observer?.disconnect()
    measure()
    if (box.value) {
      observer = new ResizeObserver(measure)
      observer.observe(box.value)
    }
  }

  onMounted(() => watch(box, observe, { immediate: true, flush: 'post' }))
  onBeforeUnmount(() => observer?.disconnect())
  return scale
}
