import type { Ref } from 'vue'
import type { OpenControls } from '#live/protocol'
import { computed, onUnmounted, shallowRef, watch } from 'vue'
import { getOpenControls, publishMessage, registerView } from '#live/sessions'

/**
 * Shares a scene's controls between the windows of a talk. They are undefined while closed, and close when the slide
 * takes a step or is left, so a clicker continues the talk.
 * @param id identifies the scene in the deck
 * @param getSlideStep returns the step that the slide's clicks select
 */
export function useSharedControls(id: string, getSlideStep: () => number): Ref<OpenControls | undefined> {
  const shared = shallowRef(getOpenControls(id))
  const controls = computed({
    get: () => (shared.value?.slideStep === getSlideStep() ? shared.value : undefined),
    set(value) {
      shared.value = value
      publishMessage({ type: 'controls', scene: id, controls: value })
    },
  })

  watch(getSlideStep, (_, previous) => {
    if (shared.value?.slideStep === previous) controls.value = undefined
  })

  const unregister = registerView({
    scene: id,
    isOpen: () => false,
    onChange: () => (shared.value = getOpenControls(id)),
  })
  onUnmounted(() => {
    unregister()
    if (controls.value) controls.value = undefined
  })

  return controls
}
