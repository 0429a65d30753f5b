import type { Page } from 'playwright-chromium'
import { EventEmitter } from 'node:events'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { withIdleTimeout } from '../../src/browser/idle-timeout.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

const createPage = () => new EventEmitter() as unknown as Page & EventEmitter

it('times out only after the page becomes idle', async () => {
  const page = createPage()
  const waited = withIdleTimeout(page, () => new Promise(() => {}), 1000)
  // oxlint-disable-next-line vitest/valid-expect -- awaited once the clock has advanced
  const assertion = expect(waited).rejects.toThrow(/^the browser made no progress for 1 seconds.*$/)
  for (let beat = 0; beat < 5; beat++) {
    await vi.advanceTimersByTimeAsync(900)
    page.emit('request')
  }
  expect(vi.getTimerCount()).toBe(1)
  await vi.advanceTimersByTimeAsync(1000)
  await assertion
})

it('leaves no timer once the work is done', async () => {
  const page = createPage()
  expect(await withIdleTimeout(page, async () => 'done', 1000)).toBe('done')
  page.emit('request')
  expect(vi.getTimerCount()).toBe(0)
})
