/** The element that covers the page until its first slide is drawn. */
export const LOADING_SCREEN_ID = 'loading-screen'

/**
 * Chooses the loading screen's colour scheme as Slidev will, advances its progress bar, and shows its hint if loading
 * fails or takes too long. Must be self-contained: it is inlined in the page.
 * @param id the loading screen's ID
 * @param colorSchema the deck's setting
 */
export function startLoadingScreen(id: string, colorSchema: string): void {
  const STALLED_KEY = 'podium:stalled'
  const STALLED_AFTER_MS = 45_000
  /** The total isn't known in advance, so the bar is half full after this many responses, and then slows down. */
  const HALFWAY_RESPONSES = 100
  const screen = document.getElementById(id)!
  if (new URLSearchParams(location.search).has('print')) return screen.remove()

  const scheme = colorSchema === 'auto' ? (localStorage.getItem('slidev-color-schema') ?? 'auto') : colorSchema
  const isDark = scheme === 'auto' ? matchMedia('(prefers-color-scheme: dark)').matches : scheme === 'dark'
  screen.classList.toggle('is-dark', isDark)

  let responses = 0
  new PerformanceObserver((list, observer) => {
    if (!screen.isConnected) return observer.disconnect()
    responses += list.getEntries().length
    screen.style.setProperty('--progress', String(1 - 0.5 ** (responses / HALFWAY_RESPONSES)))
  }).observe({ type: 'resource' })

  const hint = screen.querySelector<HTMLElement>('[role=alert]')!
  const showHint = () => void (hint.hidden = false)
  setTimeout(showHint, STALLED_AFTER_MS)
  addEventListener('error', showHint, true)
  addEventListener('unhandledrejection', showHint)

  // `loadWithRetry` reloads the page after a failure, and the hint would flicker.
  if (sessionStorage.getItem(STALLED_KEY)) showHint()
  sessionStorage.removeItem(STALLED_KEY)
  addEventListener('pagehide', () => screen.isConnected && !hint.hidden && sessionStorage.setItem(STALLED_KEY, 'yes'))
}
