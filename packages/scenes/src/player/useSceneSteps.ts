import type { MaybeRefOrGetter } from 'vue'
import type { ResizableClicks } from './resizable-clicks.ts'
import { computed, onUnmounted, shallowRef, toValue, useId, watch } from 'vue'
import { useNav, useSlideContext } from '#client/slide'
import { onClicksReady } from '#unfold/clicks'
import { registerResizableClicks } from './resizable-clicks.ts'

interface SceneStepsOptions {
  /** The starting click, as Slidev's `at`. Defaults to `+1`. */
  at?: string | number | undefined
  /** One of them may replace the last step in the overview, and in an export without clicks. */
  steps: MaybeRefOrGetter<readonly { isStill?: boolean | undefined }[]>
}

/**
 * Binds a scene's steps to the slide's clicks, and so to `?clicks=` in the URL. The first frame shows before the first
 * click.
 * @param count number of frames. If it changes after mounting, the slide's later `v-click`s move with the last one.
 * @param options where the steps start, and which one stands for all
 */
export function useSceneSteps(count: MaybeRefOrGetter<number>, options: SceneStepsOptions) {
  const { $clicksContext, $renderContext } = useSlideContext()
  const { isPrintMode, isPrintWithClicks } = useNav()
  const last = computed(() => toValue(count) - 1)
  const clicks = shallowRef<ResizableClicks>()
  const info = computed(() => clicks.value?.info)
  const id = useId()

  // Registering during setup would put the scene's clicks before every v-click on the slide.
  onClicksReady($clicksContext, defaultAt => {
    clicks.value = registerResizableClicks($clicksContext, id, options.at ?? defaultAt, () => last.value)
  })
  onUnmounted(() => clicks.value?.unregister())

  /** The click that a shorter scene cut off. It is restored if the scene grows before the user navigates. */
  let clamped: { from: number; to: number } | undefined
  watch(last, () => {
    if (!info.value) return
    const from = clamped?.to === $clicksContext.current ? clamped.from : $clicksContext.current
    clicks.value!.update()

    const to = Math.min(from, $clicksContext.total)
    if (clamped || to < from) $clicksContext.current = to
    clamped = to < from ? { from, to } : undefined
  })

  const clampStep = (target: number) => Math.min(Math.max(target, 0), last.value)
  const hasClicks = computed(() => (isPrintMode.value ? isPrintWithClicks.value : $renderContext.value !== 'overview'))
  const step = computed(() => {
    const clicked = info.value ? clampStep(info.value.currentOffset.value + 1) : last.value
    const still = toValue(options.steps).findIndex(({ isStill }) => isStill)
    return !hasClicks.value && clicked === last.value && still >= 0 ? still : clicked
  })

  function go(target: number) {
    if (info.value) $clicksContext.current = info.value.start - 1 + clampStep(target)
  }

  return { step, go }
}
