import type { Ref } from 'vue'
import { onMounted, onUnmounted, ref, watch } from 'vue'
import { useSlidevElements } from '../slide/slidevElements.ts'

/** Where something ends on the screen, for what stands below it. */
function tellEnd(name: string, element: Element | null | undefined): void {
  if (element)
    document.documentElement.style.setProperty(name, `${Math.round(element.getBoundingClientRect().bottom)}px`)
}

/**
 * On a phone held upright a slide is a strip, and its caption too small to read: it then stands below the slide.
 *
 * @param may whether this is the scene that the reader looks at
 * @param caption the caption's element
 * @returns whether the caption stands below;
 * while it does, `--slide-end` and `--caption-end` on the document say where they end
 */
export function usePortrait(may: Ref<boolean>, caption: Readonly<Ref<HTMLElement | null>> = ref(null)): Ref<boolean> {
  const { canvas, around } = useSlidevElements()
  const isBelow = ref(false)
  const isUpright = ref(false)
  const query
    = typeof matchMedia === 'function' ? matchMedia('(orientation: portrait) and (max-width: 640px)') : undefined
  const look = () => isUpright.value = query?.matches ?? false
  const measure = () => {
    tellEnd('--slide-end', document.querySelector(canvas))
    tellEnd('--caption-end', caption.value)
  }
  // The slide takes its new size after the phone has been turned, and the caption with each step.
  const sizes = typeof ResizeObserver === 'function' ? new ResizeObserver(measure) : undefined

  watch([may, isUpright, caption], () => {
    isBelow.value = may.value && isUpright.value
    sizes?.disconnect()
    if (!isBelow.value)
      return
    measure()
    for (const element of [document.querySelector(around), caption.value])
      element && sizes?.observe(element)
  }, { immediate: true, flush: 'post' })

  onMounted(() => {
    look()
    query?.addEventListener?.('change', look)
  })
  onUnmounted(() => {
    query?.removeEventListener?.('change', look)
    sizes?.disconnect()
  })
  return isBelow
}
