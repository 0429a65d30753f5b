import type { SlideRoute } from '@slidev/types'
import type { AsyncComponentLoader, Component, Ref } from 'vue'
import { useNav } from '@slidev/client'
import { defineAsyncComponent, ref, watch } from 'vue'
import { LOADING_SCREEN_ID } from '../shared/loading-screen.ts'

/** Whether the page and its first slide have loaded. Only the dev server sets it. */
export const hasStarted: Ref<boolean> = ref(false)

/** Resolves once the current slide has loaded or failed. A new window may move to the presenter's slide meanwhile. */
function waitForCurrentSlide(): Promise<void> {
  const { currentSlideRoute } = useNav()
  return new Promise(resolve => {
    const stop = watch(currentSlideRoute, load)
    async function load(route: SlideRoute) {
      await route.load()
      if (route !== currentSlideRoute.value) return
      stop()
      resolve()
    }
    void load(currentSlideRoute.value)
  })
}

/** Removes the loading screen once the page and its slide have loaded, and lets the deferred components load. */
export async function finishStartup(): Promise<void> {
  const { hasPrimarySlide, router } = useNav()
  await router.isReady()
  if (hasPrimarySlide.value) await waitForCurrentSlide()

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
