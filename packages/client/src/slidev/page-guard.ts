import type { Router } from 'vue-router'

/**
 * Blocks `postMessage` events from other origins. Slidev accepts commands from any window (`useEmbeddedControl`), so a
 * site that opened the deck could control it. Call this before Slidev adds its listener, as `setup/main.ts` does.
 */
export function blockCrossOriginMessages(window: Window): void {
  window.addEventListener(
    'message',
    event => event.origin === window.location.origin || event.stopImmediatePropagation(),
    true,
  )
}

/** Removes the password from the URL once the server has seen it, since the address bar may be projected. */
export function stripPasswordFromUrl(router: Router): void {
  router.beforeEach(({ path, hash, query: { password, ...query } }) =>
    password === undefined ? true : { path, hash, query, replace: true },
  )
}
