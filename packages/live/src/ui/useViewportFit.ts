import { computed, onMounted, onUnmounted, ref } from 'vue'

/** Size in px of the cluster view in landscape layout. */
const CLUSTER = { width: 868, height: 470 }
const HEADING_HEIGHT = 90

/** Fits the cluster view into the window: stacked on a phone in portrait, otherwise laid out as on a slide. */
export function useViewportFit() {
  const viewport = ref({ w: innerWidth, h: innerHeight })
  const updateViewport = () => (viewport.value = { w: innerWidth, h: innerHeight })
  onMounted(() => addEventListener('resize', updateViewport))
  onUnmounted(() => removeEventListener('resize', updateViewport))

  const isTall = computed(() => viewport.value.w < 640 && viewport.value.h > viewport.value.w)
  const zoom = computed(() => {
    const { w, h } = viewport.value
    if (isTall.value) return w / 428
    return Math.min(2, (w - 48) / CLUSTER.width, Math.max(0, h - HEADING_HEIGHT) / CLUSTER.height)
  })
  return { isTall, zoom }
}
