/*
 * Service worker that retries failed requests. When the network changes, browsers abort all pending requests, even to
 * localhost, and never retry a failed module.
 */

/** Request destinations to retry. Excludes video (range requests) and `fetch` calls, which may stream forever. */
const RETRIED_DESTINATIONS = ['document', 'script', 'style', 'font', 'image', 'worker', 'sharedworker']

/** How long a navigation is retried before the browser shows its error page. */
const NAVIGATION_TIMEOUT_MS = 30_000

/**
 * Whether a request is same-origin or a reload. Navigations from other sites must bypass the worker: it would make them
 * look same-origin to the server's guard, which asks for confirmation.
 */
function isSameOriginOrReload({ mode, cache, referrer }) {
  return (
    mode !== 'navigate' ||
    cache === 'no-cache' ||
    cache === 'reload' ||
    (referrer !== '' && new URL(referrer).origin === location.origin)
  )
}

addEventListener('install', () => skipWaiting())
addEventListener('activate', event => event.waitUntil(clients.claim()))
addEventListener('fetch', event => {
  const { method, url, destination } = event.request
  if (
    method === 'GET' &&
    new URL(url).origin === location.origin &&
    RETRIED_DESTINATIONS.includes(destination) &&
    isSameOriginOrReload(event.request)
  ) {
    event.respondWith(fetchWithRetry(event))
  }
})

/** Font cache, so that text renders immediately after a reload. */
const fonts = new Map()

async function fetchWithRetry({ request, clientId }) {
  const font = fonts.get(request.url)
  if (font) return font.clone()
  const startedAt = Date.now()
  for (let pause = 50; ; pause = Math.min(2 * pause, 1000)) {
    try {
      const response = await fetch(request)
      // Another program now serves this origin.
      if (request.mode === 'navigate' && !response.headers.has('podium-talk')) void registration.unregister()
      if (response.status !== 200) return response
      // Buffer the body, since a response can also be dropped midway.
      const buffered = new Response(await response.arrayBuffer(), response)
      if (request.destination === 'font') fonts.set(request.url, buffered.clone())
      return buffered
    } catch (error) {
      const shouldRetry =
        request.mode === 'navigate' ? Date.now() - startedAt < NAVIGATION_TIMEOUT_MS : await clients.get(clientId)
      if (!shouldRetry) throw error
      await new Promise(resolve => setTimeout(resolve, pause))
    }
  }
}
