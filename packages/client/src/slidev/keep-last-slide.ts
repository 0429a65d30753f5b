import type { SlideRoute } from '@slidev/types'
import { useNav } from '@slidev/client'
import { nextTick, watch } from 'vue'
import { scopeClonedDrawings } from '../diagram/drawing-ids.ts'
import { LAST_SLIDE_KEY } from '../shared/load-with-retry.ts'
import { getSlideSelector, SLIDEV_SELECTORS } from '../shared/slidev-internals.ts'

/** Whether a slide and its images have loaded. False for the error placeholder. */
function isRendered(page: Element | null): boolean {
  return (
    page?.querySelector('.slidev-layout') != null && [...page.querySelectorAll('img')].every(image => image.complete)
  )
}

/** Clones the visible slide into an overlay at the same position. */
function createSnapshot(): HTMLElement | undefined {
  const [content, container] = [SLIDEV_SELECTORS.canvas, SLIDEV_SELECTORS.around].map(selector =>
    document.querySelector<HTMLElement>(selector),
  )
  const visiblePages = [...document.querySelectorAll<HTMLElement>(SLIDEV_SELECTORS.page)].filter(
    page => page.offsetWidth > 0 && isRendered(page),
  )
  const page = visiblePages.find(({ className }) => !className.includes('-leave-')) ?? visiblePages[0]
  if (!content || !container || !page) return undefined
  const { left, top, width, height } = container.getBoundingClientRect()
  const snapshot = document.createElement('div')
  snapshot.className = 'last-slide'
  snapshot.setAttribute('aria-hidden', 'true')
  snapshot.style.cssText = `left: ${left}px; top: ${top}px; width: ${width}px; height: ${height}px`
  // A reloaded page has only the snapshot's markup.
  snapshot.style.setProperty('--letterbox', getComputedStyle(container).getPropertyValue('--letterbox'))
  const [copy, slide] = [content.cloneNode(false) as HTMLElement, page.cloneNode(true) as HTMLElement]
  // Selectors for the current slide must not match the clone.
  copy.removeAttribute('id')
  slide.removeAttribute('data-slidev-no')
  scopeClonedDrawings([slide], 'snapshot')
  copy.append(slide)
  snapshot.append(copy)
  return snapshot
}

/**
 * Keeps the last good slide on screen until the next has rendered: while it loads, while all slides are replaced after
 * one is added or deleted, and during a page reload.
 * @param isLoaded whether a slide's module has already loaded
 */
export function keepLastSlide(isLoaded: (route: SlideRoute) => boolean): void {
  const { currentSlideNo, currentSlideRoute, hasPrimarySlide, isPrintMode, router } = useNav()
  // A reloaded page starts with a snapshot.
  let snapshot = document.querySelector<HTMLElement>('.last-slide') ?? undefined

  function removeWhenRendered() {
    if (
      hasPrimarySlide.value &&
      !isRendered(document.querySelector(`${SLIDEV_SELECTORS.canvas} ${getSlideSelector(currentSlideNo.value)}`))
    ) {
      return void setTimeout(removeWhenRendered, 16)
    }
    snapshot?.remove()
    snapshot = undefined
  }

  // Runs before Vue updates the DOM.
  watch(
    currentSlideRoute,
    route => {
      if (snapshot || isPrintMode.value || isLoaded(route)) return
      snapshot = createSnapshot()
      if (snapshot) {
        document.body.append(snapshot)
        // Until Vue updates the DOM, the old slide still matches the selector.
        void nextTick(removeWhenRendered)
      }
    },
    { flush: 'sync' },
  )
  // Until the first route is resolved, every page looks like one without a slide.
  if (snapshot) void router.isReady().then(removeWhenRendered)

  window.addEventListener('pagehide', () => {
    const lastSnapshot = snapshot ?? createSnapshot()
    if (!lastSnapshot) return
    const style = [...document.querySelectorAll('style')]
      .map(({ textContent }) => textContent)
      .join('\n')
      .replaceAll(/font-display:\s*swap/g, 'font-display: block')
    try {
      sessionStorage.setItem(
        LAST_SLIDE_KEY,
        JSON.stringify({ scheme: document.documentElement.className, style, picture: lastSnapshot.outerHTML }),
      )
    } catch {
      // Over the storage quota. The window is briefly blank instead.
    }
  })
}
