import type { SlideRoute } from '@slidev/types'
import { useNav } from '@slidev/client'
import { nextTick, watch } from 'vue'
import { selectors, slideAt } from './private.ts'
import { STILL } from './steady/load.ts'

/** A slide that is there, and isn't what stands for one that can't be shown. */
function isWhole(page: Element | null): boolean {
  return (
    page?.querySelector('.slidev-layout') != null && [...page.querySelectorAll('img')].every(image => image.complete)
  )
}

/** The slide that stands on the screen, as a picture that can be laid over its place. */
function picture(): HTMLElement | undefined {
  const [content, around] = [selectors.canvas, selectors.around].map(selector =>
    document.querySelector<HTMLElement>(selector))
  const shown = [...document.querySelectorAll<HTMLElement>(selectors.page)].filter(
    page => page.offsetWidth > 0 && isWhole(page),
  )
  const page = shown.find(({ className }) => !className.includes('-leave-')) ?? shown[0]
  if (!content || !around || !page)
    return undefined
  const { left, top, width, height } = around.getBoundingClientRect()
  const still = document.createElement('div')
  still.className = 'last-slide'
  still.setAttribute('aria-hidden', 'true')
  still.style.cssText = `left: ${left}px; top: ${top}px; width: ${width}px; height: ${height}px`
  const [copy, slide] = [content.cloneNode(false) as HTMLElement, page.cloneNode(true) as HTMLElement]
  // Whoever looks for the slide at hand finds the slide itself.
  copy.removeAttribute('id')
  slide.removeAttribute('data-slidev-no')
  copy.append(slide)
  still.append(copy)
  return still
}

/**
 * The last good slide stays on the screen until the next one stands: while that is still being loaded, while all slides
 * are exchanged because one was written or deleted, and while this window loads its page anew.
 * @param isLoaded whether a slide will be there as soon as it is asked for
 */
export function keepLastSlide(isLoaded: (route: SlideRoute) => boolean): void {
  const { currentSlideNo, currentSlideRoute, hasPrimarySlide, isPrintMode } = useNav()
  // A page that was loaded anew begins with one.
  let still = document.querySelector<HTMLElement>('.last-slide') ?? undefined

  function release() {
    if (
      hasPrimarySlide.value
      && !isWhole(document.querySelector(`${selectors.canvas} ${slideAt(currentSlideNo.value)}`))
    ) {
      return void setTimeout(release, 16)
    }
    still?.remove()
    still = undefined
  }

  // Before Vue changes the page.
  watch(currentSlideRoute, (route) => {
    if (still || isPrintMode.value || isLoaded(route))
      return
    still = picture()
    if (still) {
      document.body.append(still)
      // Until Vue has changed the page, the old slide still has the new one's place.
      void nextTick(release)
    }
  }, { flush: 'sync' })
  if (still)
    release()

  window.addEventListener('pagehide', () => {
    const shown = still ?? picture()
    if (!shown)
      return
    const style = [...document.querySelectorAll('style')]
      .map(({ textContent }) => textContent)
      .join('\n')
      .replaceAll(/font-display:\s*swap/g, 'font-display: block')
    try {
      sessionStorage.setItem(
        STILL,
        JSON.stringify({ scheme: document.documentElement.className, style, picture: shown.outerHTML }),
      )
    }
    catch {
      // Larger than a browser keeps: the window is empty for a moment.
    }
  })
}
