import type { Ref } from 'vue'
import { nextTick, onMounted, ref, watch } from 'vue'
import { useIsSlideActive, useNav, useSlideContext } from '../slide/client.ts'

type StepDirection = 'forward' | 'backward'

/** The direction of the last click. Undefined on arriving at a slide, and in a view where nothing is animated. */
export function useStepDirection(step: Readonly<Ref<number>>): Readonly<Ref<StepDirection | undefined>> {
  const { $renderContext } = useSlideContext()
  const { isPrintMode } = useNav()
  const isActive = useIsSlideActive()
  const direction = ref<StepDirection>()
  let isRegistered = false

  // A slide that opens at a later click gets there once its clicks are registered.
  onMounted(async () => {
    await nextTick()
    isRegistered = true
  })

  watch([step, isActive], ([now, isShown], [before, wasShown]) => {
    const isLive = !isPrintMode.value && ['slide', 'presenter'].includes($renderContext.value)
    if (isLive && isRegistered && isShown && wasShown) direction.value = now > before ? 'forward' : 'backward'
    else direction.value = undefined
  })
  return direction
}
