import type { Router } from 'vue-router'

/**
 * Slidev takes orders from any window that sends a message (`useEmbeddedControl`):
 * a site that has opened the talk could steer it.
 * This lets through only those of the talk's own pages. It must be called before Slidev listens, as `setup/main.ts` is.
 */
export function obeyOwnPages(window: Window): void {
  window.addEventListener(
    'message',
    event => event.origin === window.location.origin || event.stopImmediatePropagation(),
    true,
  )
}

/**
 * Takes the password out of the address as soon as the server has seen it:
 * the address may stand on the screen in the hall.
 */
export function hidePassword(router: Router): void {
  router.beforeEach(({ path, hash, query: { password, ...query } }) =>
    password === undefined ? true : { path, hash, query, replace: true })
}
