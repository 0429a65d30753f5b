/** Pictures and their script load this long before they scroll into view. */
export const PRELOAD_MARGIN = '1200px'

/** Resolves when a player approaches the viewport, or when the URL may link to a step, which has no element. */
export async function waitForPlayer(): Promise<void> {
  if (location.hash) return

  let observer: IntersectionObserver | undefined
  await new Promise<void>(resolve => {
    observer = new IntersectionObserver(entries => entries.some(entry => entry.isIntersecting) && resolve(), {
      rootMargin: PRELOAD_MARGIN,
    })
    for (const player of document.querySelectorAll('.player')) observer.observe(player)
    addEventListener('hashchange', () => resolve(), { once: true })
  })
  observer?.disconnect()
}
