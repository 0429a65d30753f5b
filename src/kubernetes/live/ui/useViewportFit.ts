import type { Ref } from 'vue'
import { computed, onMounted, onUnmounted, ref } from 'vue'

/** Size in px of the cluster view in landscape layout. */
const CLUSTER = { width: 868, height: 470 }

/**
 * Fits the cluster view into the window: stacked on a phone in portrait, otherwise laid out as on a slide.
 * @param above height in px of the content above it
 * @param minZoom that content shrinks the cluster view no further than this; the page scrolls instead
 * @param beside width in px of the content beside it
 */
export function useViewportFit(above: Ref<number> = ref(90), minZoom = 0, beside: Readonly<Ref<number>> = ref(0)) {
  const viewport = ref({ w: innerWidth, h: innerHeight })
  const updateViewport = () => (viewport.value = { w: innerWidth, h: innerHeight })
  onMounted(() => addEventListener('resize', updateViewport))
  onUnmounted(() => removeEventListener('resize', updateViewport))

  const isTall = computed(() => viewport.value.w < 640 && viewport.value.h > viewport.value.w)
  const zoom = computed(() => {
    const { w, h } = viewport.value
    if (isTall.value) return w / 428
    const belowContent = Math.max(minZoom, (h - above.value) / CLUSTER.height)
    return Math.min(2, (w - 48 - beside.value) / CLUSTER.width, h / CLUSTER.height, belowContent)
  })
  return { isTall, zoom }
}
