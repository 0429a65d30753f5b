/** sessionStorage key of the slide snapshot that survives a reload (`keep-last-slide.ts`). */
export const LAST_SLIDE_KEY = 'podium:last-slide'
/** sessionStorage key that is set once a request has been dropped. */
export const DROPPED_REQUEST_KEY = 'podium:dropped'

/** Defined by the inline script below, for modules that load later. */
declare global {
  var podiumDropped: (() => void) | undefined
}

/**
 * Restores the last slide's snapshot and starts the app. After a dropped request, the page reloads with a service
 * worker that retries requests (`retry-worker.js`). The worker isn't used by default, because it doubles load time.
 * Without service workers (private windows, phones over HTTP), the page reloads until everything has loaded.
 * Must be self-contained: it is inlined as the page's first script.
 * @param entry URL of the app's entry module
 * @param worker URL of the service worker
 * @param lastSlideKey storage key of the snapshot
 * @param droppedKey storage key of the dropped-request flag
 */
export function loadWithRetry(entry: string, worker: string, lastSlideKey: string, droppedKey: string): void {
  const snapshot = sessionStorage.getItem(lastSlideKey)
  sessionStorage.removeItem(lastSlideKey)
  const [{ type }] = performance.getEntriesByType('navigation') as [PerformanceNavigationTiming]
  if (snapshot !== null && type === 'reload') {
    const { scheme, style, picture } = JSON.parse(snapshot) as Record<string, string>
    document.documentElement.className = scheme!
    document.body.insertAdjacentHTML('beforeend', picture!)
    const sheet = document.createElement('style')
    sheet.textContent = style!
    document.querySelector('.last-slide')!.prepend(sheet)
  }

  const workers = navigator.serviceWorker as ServiceWorkerContainer | undefined
  const isNetworkStable = sessionStorage.getItem(droppedKey) === null
  let isStarted = false
  function start() {
    if (isStarted) return
    isStarted = true
    const script = document.createElement('script')
    script.type = 'module'
    script.src = entry
    const reloadSoon = () => setTimeout(() => location.reload(), 500)
    script.addEventListener('error', () => (globalThis.podiumDropped ? globalThis.podiumDropped() : reloadSoon()))
    document.body.append(script)
  }
  if (isNetworkStable) {
    globalThis.podiumDropped = () => {
      globalThis.podiumDropped = undefined
      sessionStorage.setItem(droppedKey, 'yes')
      location.reload()
    }
    // A worker left by another tab or an earlier version would control the next page too.
    void workers
      ?.getRegistrations()
      .then(all =>
        all
          .filter(({ active }) => active?.scriptURL.endsWith(worker))
          .forEach(registration => void registration.unregister()),
      )
    return start()
  }
  if (!workers || workers.controller) return start()
  const delay = () => new Promise(resolve => setTimeout(resolve, 100))
  const register = (): Promise<unknown> => workers.register(worker).catch(() => isStarted || delay().then(register))
  workers.addEventListener('controllerchange', start, { once: true })
  // Don't wait forever for a worker that fails to load.
  setTimeout(start, 3000)
  void register()
}
