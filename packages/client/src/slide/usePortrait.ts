import type { Ref } from 'vue'
import { onMounted, onUnmounted, ref, watch } from 'vue'
import { useSlidevElements } from './useSlidevElements.ts'

/** Stores an element's bottom position in a CSS variable. */
function setBottomVariable(name: string, element: Element | null | undefined): void {
  if (element)
    document.documentElement.style.setProperty(name, `${Math.round(element.getBoundingClientRect().bottom)}px`)
}

/**
 * Moves the caption below the slide on a portrait phone, where it would be too small to read.
 * @param isActive whether this is the active scene
 * @param caption the caption's element
 * @returns whether the caption is below; if so, `--slide-end` and `--caption-end` on the document hold their bottom
 * positions
 */
export function usePortrait(
  isActive: Ref<boolean>,
  caption: Readonly<Ref<HTMLElement | null>> = ref(null),
): Ref<boolean> {
  const { canvas, around } = useSlidevElements()
  const isBelow = ref(false)
  const isPortrait = ref(false)
  const query =
    typeof matchMedia === 'function' ? matchMedia('(orientation: portrait) and (max-width: 640px)') : undefined
  const updateOrientation = () => (isPortrait.value = query?.matches ?? false)
  const measure = () => {
    setBottomVariable('--slide-end', document.querySelector(canvas))
    setBottomVariable('--caption-end', caption.value)
  }
  // The slide resizes after rotation, and the caption with each step.
  const observer = typeof ResizeObserver === 'function' ? new ResizeObserver(measure) : undefined

  watch(
    [isActive, isPortrait, caption],
    () => {
      isBelow.value = isActive.value && isPortrait.value
      observer?.disconnect()
      if (!isBelow.value) return
      measure()
      for (const element of [document.querySelector(around), caption.value]) element && observer?.observe(element)
    },
    { immediate: true, flush: 'post' },
  )

  onMounted(() => {
    updateOrientation()
    query?.addEventListener?.('change', updateOrientation)
  })
  onUnmounted(() => {
    query?.removeEventListener?.('change', updateOrientation)
    observer?.disconnect()
  })
  return isBelow
}
