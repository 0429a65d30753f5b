/* global clients, registration, skipWaiting */
/*
 * A browser drops all that it is loading whenever the network of its machine changes, from this machine too, and never
 * asks again for a module that it once failed to get. This worker stands between the pages of a talk and their server,
 * and asks until the answer is there.
 */

/** What a page can't do without, as requests name it. Films come in parts, and what scripts ask for may have no end. */
const KINDS = ['document', 'script', 'style', 'font', 'image', 'worker', 'sharedworker']

/** After this time, in ms, somebody who has opened a page is told that there is no server. */
const PATIENCE = 30_000

/**
 * Whether a page is opened or loaded anew from the talk itself. What another site opens must reach the server as that,
 * which then asks for one more click (`guard/`): a request of this worker would pass for one of the talk's own.
 */
function isOwn({ mode, cache, referrer }) {
  return mode !== 'navigate'
    || cache === 'no-cache'
    || cache === 'reload'
    || (referrer !== '' && new URL(referrer).origin === location.origin)
}

addEventListener('install', () => skipWaiting())
addEventListener('activate', event => event.waitUntil(clients.claim()))
addEventListener('fetch', (event) => {
  const { method, url, destination } = event.request
  if (
    method === 'GET'
    && new URL(url).origin === location.origin
    && KINDS.includes(destination)
    && isOwn(event.request)
  ) {
    event.respondWith(load(event))
  }
})

/** The fonts that have come: a page that is loaded anew has its letters at once. */
const fonts = new Map()

async function load({ request, clientId }) {
  const font = fonts.get(request.url)
  if (font)
    return font.clone()
  const began = Date.now()
  for (let pause = 50; ; pause = Math.min(2 * pause, 1000)) {
    try {
      const response = await fetch(request)
      // Another program's pages are none of this worker's business.
      if (request.mode === 'navigate' && !response.headers.has('podium-talk'))
        void registration.unregister()
      if (response.status !== 200)
        return response
      // The whole of it: what has begun to come can be dropped too.
      const whole = new Response(await response.arrayBuffer(), response)
      if (request.destination === 'font')
        fonts.set(request.url, whole.clone())
      return whole
    }
    catch (error) {
      const isWanted = request.mode === 'navigate' ? Date.now() - began < PATIENCE : await clients.get(clientId)
      if (!isWanted)
        throw error
      await new Promise(resolve => setTimeout(resolve, pause))
    }
  }
}
