import { getPageInfo, getPageState, loadTableOfContents } from '../../site-client/page-state.ts'

/** Precaching waits this long, so that it doesn't compete with the first slides. */
const PRECACHE_DELAY_MS = 8000

/**
 * Reports every resource that the page loads to its service worker, including those loaded before the worker took
 * control.
 */
function reportLoadedResources(): void {
  let observer: PerformanceObserver | undefined
  function observe() {
    observer?.disconnect()
    observer = new PerformanceObserver(entries =>
      navigator.serviceWorker.controller?.postMessage(entries.getEntries().map(({ name }) => name)),
    )
    observer.observe({ type: 'resource', buffered: true })
  }
  navigator.serviceWorker.addEventListener('controllerchange', observe)
  if (navigator.serviceWorker.controller) observe()
}

/** Registers the service worker of a site folder and waits until it is active. */
async function registerWorker(folder: string): Promise<ServiceWorker> {
  const { installing, waiting, active } = await navigator.serviceWorker.register(`${folder}sw.js`)
  const worker = (installing ?? waiting ?? active)!
  await new Promise<void>(resolve => {
    const checkState = () => ['activated', 'redundant'].includes(worker.state) && resolve()
    worker.addEventListener('statechange', checkState)
    checkState()
  })
  return worker
}

/** Asks a worker to cache its whole folder and waits for it to finish. */
function precacheScope(worker: ServiceWorker): Promise<void> {
  return new Promise(resolve => {
    const { port1, port2 } = new MessageChannel()
    port1.onmessage = () => resolve()
    worker.postMessage('keep', [port2])
  })
}

/**
 * Makes the site work offline. Visited content is cached immediately. Unless data saver is on, the page's whole folder
 * follows, then the home page and the lesson's other views and languages.
 * @param delay ms to wait before caching what the page has not loaded itself
 */
export async function enableOfflineCache(delay = PRECACHE_DELAY_MS): Promise<void> {
  if (!('serviceWorker' in navigator)) return
  reportLoadedResources()
  await registerWorker('./')
  const { connection } = navigator as { connection?: { saveData?: boolean } }
  if (connection?.saveData) return
  await new Promise(resolve => setTimeout(resolve, delay))
  await precacheScope(await registerWorker('./'))
  if (!getPageInfo().view) return
  await loadTableOfContents()
  const own = new URL('./', location.href).href
  for (const folder of getPageState().offlineFolders ?? [])
    if (folder !== own) await precacheScope(await registerWorker(folder))
}
