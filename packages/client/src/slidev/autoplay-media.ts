import { useNav } from '@slidev/client'
import { watch } from 'vue'
import { getSlideSelector, SLIDEV_SELECTORS } from '../shared/slidev-internals.ts'

const RE_GIF_URL = /\.gif(?:[?#]|$)|^data:image\/gif/i

interface VisibilityOptions<Media> {
  selector: string
  /** The event that such an element fires after it is mounted. A slide can load after it has become the current one. */
  loadEvent: string
  onShow: (media: Media) => void
  onHide?: (media: Media) => void
}

/** Reports the elements that appear on the current slide, with the slide or on a click, and those that leave it. */
function watchVisibleMedia<Media extends Element>(options: VisibilityOptions<Media>): void {
  const { selector, loadEvent, onShow, onHide } = options
  const { currentSlideNo, clicks, isPrintMode } = useNav()
  let shown: Media[] = []

  function update(): void {
    if (isPrintMode.value) return

    const previous = shown
    const slide = document.querySelector(`${SLIDEV_SELECTORS.canvas} ${getSlideSelector(currentSlideNo.value)}`)
    shown = [...(slide?.querySelectorAll<Media>(selector) ?? [])].filter(
      media => !media.closest(SLIDEV_SELECTORS.awaitsClick),
    )

    for (const media of previous.filter(media => !shown.includes(media))) onHide?.(media)
    for (const media of shown.filter(media => !previous.includes(media))) onShow(media)
  }

  watch([currentSlideNo, clicks], update, { flush: 'post' })
  document.addEventListener(loadEvent, update, true)
}

/**
 * Starts each video with `data-autoplay` when it appears on the current slide, unless motion is reduced. `autoplay`
 * itself would start it in previews, and on the hidden slides that Slidev mounts in advance.
 */
export function autoplayVideos(play: (video: HTMLVideoElement) => Promise<void>): void {
  watchVisibleMedia<HTMLVideoElement>({
    selector: 'video[data-autoplay]',
    loadEvent: 'loadstart',
    onShow(video) {
      if (matchMedia('(prefers-reduced-motion: reduce)').matches) return

      if (video.paused) video.currentTime = 0
      void play(video)
    },
    onHide: video => video.pause(),
  })
}

/** The HTML standard restarts an animation when its URL is set again, without a download. */
function restartImage(image: Element): void {
  const name = image instanceof HTMLImageElement ? 'src' : 'href'
  const url = image.getAttribute(name)
  if (!url) return

  // Chromium only restarts an image that has been laid out.
  image.getBoundingClientRect()
  // Firefox only restarts for another URL, which it takes from its cache.
  const needsNewUrl = navigator.userAgent.includes('Firefox') && RE_GIF_URL.test(url)
  image.setAttribute(name, needsNewUrl ? url.replace(/#.*|$/, `#${Date.now()}`) : url)
}

/** Starts each animated image when it appears. Images with one URL share a timeline, so it has played in any preview. */
export function restartAnimatedImages(): void {
  watchVisibleMedia({
    selector: 'img, image',
    loadEvent: 'load',
    // The slide is still hidden, but not in the frame that paints it.
    onShow: image => requestAnimationFrame(() => restartImage(image)),
  })
}
