import type { SlideRoute } from '@slidev/types'
import { useNav } from '@slidev/client'
import { watch } from 'vue'
import { reloadAfterDroppedRequest } from './reconnect/dropped-requests.ts'
import { waitForFirstSlide, waitForIdle } from './wait-for-first-slide.ts'

/** How many slides around the current one are prefetched. */
const SLIDES_BEFORE = 1
const SLIDES_AFTER = 2

/**
 * Loads the current slide and then its neighbours, so that navigation never shows a spinner. This includes slides that
 * Slidev doesn't preload (`preload: false`, used for scenes). In dev, all other slides load when the page is idle, so
 * that a later network change can't affect them.
 * @param onAllLoaded called in dev once every slide has loaded
 * @returns a function that checks whether a slide has loaded
 */
export function prefetchSlides(onAllLoaded: (slides: SlideRoute[]) => void): (route: SlideRoute) => boolean {
  const { slides, currentSlideRoute, hasPrimarySlide } = useNav()
  const loaded = new WeakSet<SlideRoute>()

  async function loadSlide(route: SlideRoute) {
    if (loaded.has(route)) return
    // For a failed slide, Slidev returns an error component instead of a module.
    if ('default' in (await route.load())) loaded.add(route)
    else if (__DEV__) reloadAfterDroppedRequest()
  }

  watch(
    [currentSlideRoute, hasPrimarySlide],
    async ([route, isSlide]) => {
      // Slidev reports slide 1 until the route is resolved, and on pages without a slide.
      if (!isSlide) return
      await loadSlide(route)
      await waitForFirstSlide()
      for (const neighbour of slides.value.slice(Math.max(0, route.no - 1 - SLIDES_BEFORE), route.no + SLIDES_AFTER))
        await loadSlide(neighbour)
    },
    { immediate: true },
  )

  if (__DEV__) {
    watch(
      [slides, hasPrimarySlide],
      async ([all, isSlide]) => {
        if (!isSlide) return
        await waitForIdle()
        const currentNo = currentSlideRoute.value.no
        for (const route of [...all.slice(currentNo), ...all.slice(0, currentNo)]) {
          if (slides.value === all) await loadSlide(route)
        }
        onAllLoaded(all)
      },
      { immediate: true },
    )
  }
  return route => loaded.has(route)
}
