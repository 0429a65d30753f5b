import { isSavingData, isVideoFile, refreshOfflineCopy } from '../site/offline-copies.ts'
import { getPageInfo, getPageState, loadTableOfContents } from '../site/page-state.ts'

/** Precaching waits this long, so that it doesn't compete with the first slides. */
const PRECACHE_DELAY_MS = 8000

/**
 * Reports every resource that the page loads to its service worker, including those loaded before the worker took
 * control. A player loads only the start of a video, so that is reported once it has played to its end.
 */
function reportLoadedResources(): void {
  const report = (urls: string[]) => navigator.serviceWorker.controller?.postMessage(urls)
  addEventListener('ended', ({ target }) => isSavingData() || report([(target as HTMLMediaElement).currentSrc]), true)
  let observer: PerformanceObserver | undefined
  function observe() {
    observer?.disconnect()
    observer = new PerformanceObserver(entries => {
      const urls = entries.getEntries().map(({ name }) => name)
      report(urls.filter(url => !isVideoFile(url.replace(/[?#].*/, ''))))
    })
    observer.observe({ type: 'resource', buffered: true })
  }
  navigator.serviceWorker.addEventListener('controllerchange', observe)
  if (navigator.serviceWorker.controller) observe()
}

/** Registering a worker that is already there doesn't check for a new version. */
async function precacheFolder(folder: string): Promise<void> {
  await refreshOfflineCopy(await navigator.serviceWorker.register(`${folder}sw.js`))
}

async function cacheSite(delay: number): Promise<void> {
  reportLoadedResources()
  await navigator.serviceWorker.register('./sw.js')
  if (isSavingData()) return
  await new Promise(resolve => setTimeout(resolve, delay))
  await precacheFolder('./')
  if (!getPageInfo().view) return
  await loadTableOfContents()
  const own = new URL('./', location.href).href
  for (const folder of getPageState().offlineFolders ?? []) if (folder !== own) await precacheFolder(folder)
}

/**
 * Makes the site work offline. Visited content is cached immediately. Unless data saver is on, the page's whole folder
 * follows, then the home page and the lesson's other view and exercises.
 * @param delay ms to wait before caching what the page has not loaded itself
 */
export async function enableOfflineCache(delay = PRECACHE_DELAY_MS): Promise<void> {
  if (!('serviceWorker' in navigator)) return
  // A browser that blocks storage also refuses service workers.
  await cacheSite(delay).catch(error => console.warn('Not kept for reading offline:', error))
}
