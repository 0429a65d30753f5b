/** Browser error messages for a failed dynamic import. */
const RE_IMPORT_FAILURE = /dynamically imported module|importing a module script/i

/** Checks whether the server has a file, retrying until it responds. */
async function existsOnServer(url: string): Promise<boolean> {
  for (;;) {
    try {
      return (await fetch(url)).ok
    } catch {
      await new Promise(resolve => setTimeout(resolve, 200))
    }
  }
}

/** Vite reports a transform error before the browser reports the failed import. */
let hasServerError = false

let isWaitingForServer = false

/** Reloads the page, unless the failure was a server error. Waits for a stopped server, or the slide would be gone. */
export function reloadAfterDroppedRequest(): void {
  if (hasServerError || isWaitingForServer) return

  isWaitingForServer = true
  void existsOnServer(location.href).then(() => globalThis.podiumDropped?.())
}

/**
 * Reloads the page when a request for a slide, image or font is dropped. `keepLastSlide` covers the reload. Server
 * errors and missing files aren't network failures and are ignored.
 */
export function watchDroppedRequests(): void {
  import.meta.hot?.on('vite:error', () => (hasServerError = true))
  import.meta.hot?.on('vite:beforeUpdate', () => (hasServerError = false))
  window.addEventListener(
    'unhandledrejection',
    ({ reason }) => RE_IMPORT_FAILURE.test(String(reason)) && reloadAfterDroppedRequest(),
  )
  async function reloadIfDropped({ target }: Event): Promise<void> {
    const { src, href } = (target ?? {}) as Partial<HTMLImageElement & HTMLLinkElement>
    const url = src || href
    if (url && new URL(url).origin === location.origin && (await existsOnServer(url))) reloadAfterDroppedRequest()
  }
  window.addEventListener('error', event => void reloadIfDropped(event), true)
  document.fonts.addEventListener('loadingerror', reloadAfterDroppedRequest)
}
