import type { SlideRoute } from '@slidev/types'
import type { AsyncComponentLoader, Component, Ref } from 'vue'
import { useNav } from '@slidev/client'
import { defineAsyncComponent, ref, watch } from 'vue'
import { LOADING_SCREEN_ID } from '../shared/loading-screen.ts'

/** Whether the page and its first slide have loaded. Only the dev server sets it. */
export const hasStarted: Ref<boolean> = ref(false)

/** Removes the loading screen once the page and its slide have loaded. A slide that failed counts, so its error shows. */
export async function finishStartup(): Promise<void> {
  const { currentSlideRoute, hasPrimarySlide, router } = useNav()
  await router.isReady()

  // A new window may move to the presenter's slide in the meantime.
  let loaded: SlideRoute | undefined
  while (hasPrimarySlide.value && loaded !== currentSlideRoute.value) {
    loaded = currentSlideRoute.value
    await loaded.load()
  }

  // Vue mounts the slide first.
  await new Promise(resolve => setTimeout(resolve))
  document.getElementById(LOADING_SCREEN_ID)?.remove()
  hasStarted.value = true
}

/** Defines a component that loads when it is first rendered, but not before the first slide. */
export function deferComponent(load: AsyncComponentLoader): Component {
  return defineAsyncComponent(async () => {
    if (!hasStarted.value) await new Promise(resolve => watch(hasStarted, resolve, { once: true }))
    return load()
  })
}
