import { useNav } from '@slidev/client'
import { watch } from 'vue'
import { getSlideSelector, SLIDEV_SELECTORS } from '../shared/slidev-internals.ts'

/**
 * Starts each video with `data-autoplay` when it appears on the current slide, unless motion is reduced. `autoplay`
 * itself would start it in previews, and on the hidden slides that Slidev mounts in advance.
 */
export function autoplayVideos(play: (video: HTMLVideoElement) => Promise<void>): void {
  const { currentSlideNo, clicks, isPrintMode } = useNav()
  let shown: HTMLVideoElement[] = []

  function update(): void {
    if (isPrintMode.value || matchMedia('(prefers-reduced-motion: reduce)').matches) return

    const previous = shown
    const selector = `${SLIDEV_SELECTORS.canvas} ${getSlideSelector(currentSlideNo.value)} video[data-autoplay]`
    shown = [...document.querySelectorAll<HTMLVideoElement>(selector)].filter(
      video => !video.closest(SLIDEV_SELECTORS.awaitsClick),
    )

    for (const video of previous.filter(video => !shown.includes(video))) video.pause()
    for (const video of shown.filter(video => !previous.includes(video))) {
      if (video.paused) video.currentTime = 0
      void play(video)
    }
  }

  watch([currentSlideNo, clicks], update, { flush: 'post' })
  // A slide can load after it has become the current one.
  document.addEventListener('loadstart', update, true)
}
