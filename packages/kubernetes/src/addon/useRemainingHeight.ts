import type { Ref, WatchSource } from 'vue'
import { ref, watch } from 'vue'
import { SLIDE_SELECTOR } from '#client/slidev'

/** Below this height in px, a scene would be unreadable, so it overflows instead. */
const MIN_HEIGHT = 200
const MARGIN = 16

/**
 * The px from an element's top to the bottom of its slide. Another theme's layout sets no limit that CSS could use.
 * @param element on a slide
 * @param triggers measures again when one changes. Following the element's size would loop in a centred layout.
 */
export function useRemainingHeight(
  element: Readonly<Ref<HTMLElement | null>>,
  triggers: WatchSource[],
): Readonly<Ref<number | undefined>> {
  const height = ref<number>()

  function measure(): void {
    const slide = element.value?.closest<HTMLElement>(SLIDE_SELECTOR)
    if (!slide?.offsetHeight) return

    const bounds = slide.getBoundingClientRect()
    const scale = bounds.height / slide.offsetHeight
    height.value = Math.max(MIN_HEIGHT, (bounds.bottom - element.value!.getBoundingClientRect().top) / scale - MARGIN)
  }
  watch([element, ...triggers], measure, { flush: 'post' })

  return height
}
