import type { ClicksInfo } from '@slidev/types'
import type { MaybeRefOrGetter } from 'vue'
import { computed, onUnmounted, shallowRef, toValue, useId, watch } from 'vue'
import { onClicksReady } from '#unfold/clicks'
import { useSlideContext } from '../../components/slide/client.ts'

/**
 * Binds a scene's steps to the slide's clicks, and so to `?clicks=` in the URL. The first frame shows before the first
 * click.
 * @param count number of frames. If it changes after mounting, the slide's later `v-click`s keep their clicks.
 * @param at the starting click, as Slidev's `at`. Defaults to `+1`.
 */
export function useSceneSteps(count: MaybeRefOrGetter<number>, at: string | number | undefined) {
  const { $clicksContext } = useSlideContext()
  const last = computed(() => toValue(count) - 1)
  const info = shallowRef<ClicksInfo | null>(null)
  const id = useId()

  // Registering during setup would put the scene's clicks before every v-click on the slide.
  onClicksReady($clicksContext, defaultAt => {
    info.value = $clicksContext.calculateSince(at ?? defaultAt, last.value)
    $clicksContext.register(id, info.value)
  })
  onUnmounted(() => $clicksContext.unregister(id))

  /** The click that a shorter scene cut off. It is restored if the scene grows before the user navigates. */
  let clamped: { from: number; to: number } | undefined
  watch(last, () => {
    if (!info.value) return
    const from = clamped?.to === $clicksContext.current ? clamped.from : $clicksContext.current
    $clicksContext.maxMap.set(id, info.value.start - 1 + last.value)

    const to = Math.min(from, $clicksContext.total)
    if (clamped || to < from) $clicksContext.current = to
    clamped = to < from ? { from, to } : undefined
  })

  const clampStep = (target: number) => Math.min(Math.max(target, 0), last.value)
  const step = computed(() => (info.value ? clampStep(info.value.currentOffset.value + 1) : last.value))

  function go(target: number) {
    if (info.value) $clicksContext.current = info.value.start - 1 + clampStep(target)
  }

  return { step, go }
}
