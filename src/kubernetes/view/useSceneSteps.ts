import type { ClicksInfo } from '@slidev/types'
import { computed, onUnmounted, shallowRef, useId } from 'vue'
import { onClicksReady } from '#unfold/clicks'
import { useSlideContext } from '../../components/slide/client.ts'

/**
 * Binds a scene's steps to the slide's clicks, and so to `?clicks=` in the URL. The first frame shows before the first
 * click.
 * @param count number of frames, fixed for the component's lifetime
 * @param at the starting click, as Slidev's `at`. Defaults to `+1`.
 */
export function useSceneSteps(count: number, at: string | number | undefined) {
  const { $clicksContext } = useSlideContext()
  const last = count - 1
  const info = shallowRef<ClicksInfo | null>(null)
  const id = useId()

  // Registering during setup would put the scene's clicks before every v-click on the slide.
  onClicksReady($clicksContext, defaultAt => {
    info.value = $clicksContext.calculateSince(at ?? defaultAt, last)
    $clicksContext.register(id, info.value)
  })
  onUnmounted(() => $clicksContext.unregister(id))

  const step = computed(() => (info.value ? Math.min(Math.max(info.value.currentOffset.value + 1, 0), last) : last))

  function go(target: number) {
    if (info.value) $clicksContext.current = info.value.start - 1 + Math.min(Math.max(target, 0), last)
  }

  return { step, go }
}
