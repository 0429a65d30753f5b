import { flushPromises } from '@vue/test-utils'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { PRELOAD_MARGIN, waitForPlayer } from '../../src/reading-view/wait-for-player.ts'

const observe = vi.fn()
const disconnect = vi.fn()
let reportEntries: (entries: { isIntersecting: boolean }[]) => void
let observerOptions: IntersectionObserverInit

class FakeObserver {
  observe = observe
  disconnect = disconnect

  constructor(callback: typeof reportEntries, options: IntersectionObserverInit) {
    reportEntries = callback
    observerOptions = options
  }
}

function isResolved(promise: Promise<void>): Promise<boolean> {
  return Promise.race([promise.then(() => true), flushPromises().then(() => false)])
}

beforeEach(() => {
  vi.stubGlobal('IntersectionObserver', FakeObserver)
  document.body.innerHTML = '<figure class="player"></figure><figure></figure><figure class="player"></figure>'
})

afterEach(() => {
  vi.unstubAllGlobals()
  observe.mockClear()
  disconnect.mockClear()
})

it('waits until a player is near the viewport', async () => {
  const promise = waitForPlayer()
  expect(observe).toHaveBeenCalledTimes(2)
  expect(observerOptions.rootMargin).toBe(PRELOAD_MARGIN)

  reportEntries([{ isIntersecting: false }, { isIntersecting: false }])
  expect(await isResolved(promise)).toBe(false)

  reportEntries([{ isIntersecting: false }, { isIntersecting: true }])
  expect(await isResolved(promise)).toBe(true)
  expect(disconnect).toHaveBeenCalledOnce()
})

it.each(['load', 'hashchange'])('resolves on %s with no player near the viewport', async type => {
  const promise = waitForPlayer()
  expect(await isResolved(promise)).toBe(false)

  dispatchEvent(new Event(type))
  expect(await isResolved(promise)).toBe(true)
  expect(disconnect).toHaveBeenCalledOnce()
})

it('resolves immediately if the URL has a fragment', async () => {
  vi.stubGlobal('location', { hash: '#raft~step-2' })

  expect(await isResolved(waitForPlayer())).toBe(true)
  expect(observe).not.toHaveBeenCalled()
})
