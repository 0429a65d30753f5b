import type { SlideRoute } from '@slidev/types'
import { useNav } from '@slidev/client'
import { LOADING_SCREEN_ID } from '../shared/loading-screen.ts'

/** Removes the loading screen once the page and its slide have loaded. A slide that failed counts, so its error shows. */
export async function removeLoadingScreen(): Promise<void> {
  const { currentSlideRoute, hasPrimarySlide, router } = useNav()
  await router.isReady()

  // A new window may move to the presenter's slide in the meantime.
  let loaded: SlideRoute | undefined
  while (hasPrimarySlide.value && loaded !== currentSlideRoute.value) {
    loaded = currentSlideRoute.value
    await loaded.load()
  }

  // Vue mounts the slide first.
  setTimeout(() => document.getElementById(LOADING_SCREEN_ID)?.remove())
}
