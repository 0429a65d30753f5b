import type { ClicksInfo } from '@slidev/types'
import type { ComputedRef } from 'vue'
import { computed, inject, onUnmounted, provide, shallowRef, useId } from 'vue'
import { onClicksReady } from '#unfold/clicks'
import { useSlideContext } from './client.ts'

const FIRST_CLICK = 'podium-first-click'

/** Makes the steps of everything in a layout start at the first click, instead of following each other. */
export function shareClicks(): void {
  provide(FIRST_CLICK, 1)
}

/**
 * Registers clicks on the current slide.
 * @param count number of clicks
 * @param at the starting click, as for Slidev's `v-click`
 * @returns how many have been made, from 0 to `count`, and the first one's number on the slide
 */
export function useClicks(
  count: number,
  at = inject<string | number | undefined>(FIRST_CLICK, undefined),
): { step: ComputedRef<number>; firstClick: ComputedRef<number> } {
  const { $clicksContext } = useSlideContext()
  const id = useId()
  const info = shallowRef<ClicksInfo | null>(null)
  if (count > 0) {
    onClicksReady($clicksContext, defaultAt => {
      info.value = $clicksContext.calculateSince(at ?? defaultAt, count)
      $clicksContext.register(id, info.value)
    })
    onUnmounted(() => $clicksContext.unregister(id))
  }

  return {
    step: computed(() => (info.value ? Math.min(count, Math.max(0, info.value.currentOffset.value + 1)) : 0)),
    firstClick: computed(() => info.value?.start ?? 1),
  }
}

/** Like {@link useClicks}, for a component that needs only its step. */
export function useSteps(count: number, at?: string | number): ComputedRef<number> {
  return useClicks(count, at).step
}
