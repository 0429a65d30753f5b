/** Pictures and their script load this long before they scroll into view. */
export const PRELOAD_MARGIN = '1200px'

/** Resolves once the page has loaded, or earlier if a player is near the viewport or the URL may link to a step. */
export async function waitForPlayer(): Promise<void> {
  if (location.hash) return

  let observer: IntersectionObserver | undefined
  await new Promise<void>(resolve => {
    observer = new IntersectionObserver(entries => entries.some(entry => entry.isIntersecting) && resolve(), {
      rootMargin: PRELOAD_MARGIN,
    })
    for (const player of document.querySelectorAll('.player')) observer.observe(player)
    // A failed import isn't retried, so don't wait until the reader may be offline.
    addEventListener('load', () => resolve(), { once: true })
    addEventListener('hashchange', () => resolve(), { once: true })
  })
  observer?.disconnect()
}
