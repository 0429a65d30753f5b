import type { RequestListener } from 'node:http'
import type { Page } from 'playwright-core'
import { createServer } from 'node:http'
import { expect, it, onTestFinished, vi } from 'vitest'
import { withIdleTimeout } from '../../src/browser/idle-timeout.ts'
import { shareBrowser, withPage } from '../../src/browser/shared-browser.ts'
import { reloadAfterNetworkChange } from '../../src/browser/survive-network-change.ts'
import { getPrintPageOptions } from '../../src/export/pdf/print-page-options.ts'
import { startLocalServer } from '../../src/server/local-server.ts'

async function serve(respond: RequestListener): Promise<string> {
  const { url, close } = await startLocalServer(createServer(respond), {})
  onTestFinished(close)
  return url
}

const serveHtml = (html: string) => serve((_, response) => response.setHeader('content-type', 'text/html').end(html))

it.each([true, false])('makes no request when it is offline (Chromium applies its offline mode: %s)', async applies => {
  let requests = 0
  const url = await serve((_, response) => response.end(String(++requests)))
  const request = (url: string) => fetch(url, { mode: 'no-cors' }).then(() => 'sent', String)
  await withPage({ offline: true }, async page => {
    if (!applies) await page.context().setOffline(false)
    expect(await page.evaluate(request, url)).toContain('Failed to fetch')
    await expect(page.goto(url)).rejects.toThrow('ERR_INTERNET_DISCONNECTED')
  })
  expect(requests).toBe(0)
})

it("blocks the print page's service workers", async () => {
  const url = await serveHtml('<html>')
  await withPage(getPrintPageOptions({}), async page => {
    await page.goto(url)
    expect(await page.evaluate(() => navigator.serviceWorker.register('worker.js'))).toBeUndefined()
  })
})

it('loads the page again after a network change, even if another request fails later', async () => {
  const url = await serveHtml('<img src="changed.png" onerror="fetch(`refused.json`)">')
  const onReload = vi.fn()
  await withPage({}, async page => {
    await page.route(/changed|refused/, route => route.abort(), { times: 2 })
    // Playwright can't abort a request with this error.
    page.once('request', () =>
      page.once('request', image => (image.failure = () => ({ errorText: 'net::ERR_NETWORK_CHANGED' }))),
    )
    reloadAfterNetworkChange(page, onReload)

    await page.goto(url)
    await page.waitForEvent('load')
  })
  expect(onReload).toHaveBeenCalledOnce()
})

it('times out if the page never becomes ready', async () => {
  const waiting = withPage({}, page => withIdleTimeout(page, () => page.waitForSelector('html[data-ready]'), 500))
  await expect(waiting).rejects.toThrow('made no progress')
})

it('times out if the browser opens no page', async () => {
  await shareBrowser(async () => {
    const browser = await withPage({}, async page => page.context().browser()!)
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    vi.spyOn(browser, 'newContext').mockImplementation(() => {
      setImmediate(() => vi.advanceTimersByTime(180_000).useRealTimers())
      return new Promise(() => {})
    })
    await expect(withPage({}, async () => {})).rejects.toThrow('opening a page took more than 180 seconds')
  })
})

const runForever = (page: Page) => page.evaluate(() => new Promise(() => {}))
const pollForever = (page: Page) => page.waitForFunction(() => false)

it.each([
  ['Page.crash', runForever],
  ['Page.crash', pollForever],
  ['Browser.crash', runForever],
  ['Browser.crash', pollForever],
] as const)('stops waiting after %s, with one line (%#)', async (command, wait) => {
  async function crash(page: Page): Promise<void> {
    const session = await page.context().newCDPSession(page)
    const waiting = wait(page)
    session.send(command).catch(() => {})
    await waiting
  }
  await expect(withPage({}, crash)).rejects.toThrow(/^the browser crashed or was closed\. .*$/)
})
