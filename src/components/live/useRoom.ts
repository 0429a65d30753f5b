import type { Ref } from 'vue'
import { computed, onMounted, onUnmounted, ref } from 'vue'

/**
 * How a running cluster fits into the window: from top to bottom on a phone held upright, else as on a slide; `above`:
 * px that stand over it.
 */
export function useRoom(above: Ref<number> = ref(90)) {
  const room = ref({ w: innerWidth, h: innerHeight })
  const look = () => room.value = { w: innerWidth, h: innerHeight }
  onMounted(() => addEventListener('resize', look))
  onUnmounted(() => removeEventListener('resize', look))

  const isTall = computed(() => room.value.w < 640 && room.value.h > room.value.w)
  const zoom = computed(() =>
    isTall.value ? room.value.w / 428 : Math.min(2, (room.value.w - 48) / 868, (room.value.h - above.value) / 470))
  return { isTall, zoom }
}
