/** Component tests share a window. This runs before each file, and undoes what the file leaves behind. */
import { disableAutoUnmount, enableAutoUnmount } from '@vue/test-utils'
import { afterAll, afterEach, vi } from 'vitest'

/** Returns a function that removes the listeners that were added since this call. */
function trackListeners(target: EventTarget): () => void {
  const { addEventListener } = target
  const added: Parameters<typeof addEventListener>[] = []
  target.addEventListener = (...args) => {
    added.push(args)
    addEventListener.apply(target, args)
  }

  return () => {
    target.addEventListener = addEventListener
    for (const args of added) target.removeEventListener(...args)
  }
}

function resetDocument(): void {
  const root = document.documentElement
  for (const name of root.getAttributeNames()) root.removeAttribute(name)
  root.replaceChildren(document.createElement('head'), document.createElement('body'))
}

const url = location.href
const globalNames = new Set(Object.keys(globalThis))
const listenerCleanups = [window, document].map(trackListeners)

vi.resetModules()
enableAutoUnmount(afterEach)

afterAll(() => {
  disableAutoUnmount()
  vi.useRealTimers()
  vi.unstubAllGlobals()
  vi.unstubAllEnvs()

  for (const removeListeners of listenerCleanups) removeListeners()
  for (const name of Object.keys(globalThis)) if (!globalNames.has(name)) Reflect.deleteProperty(globalThis, name)
  resetDocument()
  history.replaceState(null, '', url)
  localStorage.clear()
  sessionStorage.clear()
})
