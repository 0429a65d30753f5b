import type { SlideRoute } from '@slidev/types'
import { useNav } from '@slidev/client'
import { watch } from 'vue'
import { firstSlideStands, whenCalm } from '../first-slide.ts'
import { loadAgain } from './dropped.ts'

/** How many slides before and after the one at hand are fetched ahead. */
const BEFORE = 1
const AFTER = 2

/**
 * Fetches the code of the next slides while the one at hand is looked at, also of those that Slidev neither fetches nor
 * mounts ahead (`preload: false`, slides with a scene): to go on never shows a loader. The one at hand comes first.
 * While somebody presents, all others follow once the page has nothing else to do: what is there can't be dropped any
 * more.
 * @param allCame called then
 * @returns whether a slide has come
 */
export function fetchAhead(allCame: (slides: SlideRoute[]) => void): (route: SlideRoute) => boolean {
  const { slides, currentSlideRoute, hasPrimarySlide } = useNav()
  const loaded = new WeakSet<SlideRoute>()

  async function fetch(route: SlideRoute) {
    if (loaded.has(route))
      return
    // Slidev gives another component in place of a slide that failed, and none of a module's exports.
    if ('default' in await route.load())
      loaded.add(route)
    else if (__DEV__)
      loadAgain()
  }

  watch([currentSlideRoute, hasPrimarySlide], async ([route, isSlide]) => {
    // Until the address has been read, and on pages that are no slide, Slidev names the first one.
    if (!isSlide)
      return
    await fetch(route)
    await firstSlideStands()
    for (const near of slides.value.slice(Math.max(0, route.no - 1 - BEFORE), route.no + AFTER))
      await fetch(near)
  }, { immediate: true })

  if (__DEV__) {
    watch([slides, hasPrimarySlide], async ([all, isSlide]) => {
      if (!isSlide)
        return
      await whenCalm()
      const at = currentSlideRoute.value.no
      for (const route of [...all.slice(at), ...all.slice(0, at)]) {
        if (slides.value === all)
          await fetch(route)
      }
      allCame(all)
    }, { immediate: true })
  }
  return route => loaded.has(route)
}
