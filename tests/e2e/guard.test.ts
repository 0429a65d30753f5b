import type { Browser, BrowserContext, Page } from 'playwright-chromium'
import type { TalkServer } from './talk-server.ts'
import { existsSync } from 'node:fs'
import { chmod, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { findFreePort } from '../../packages/cli/test/free-port.ts'
import { launchBrowser } from './browser.ts'
import { waitForSlide } from './geometry.ts'
import { PAGE_LOAD_TIMEOUT, startTalk } from './talk-server.ts'
import { openPage } from './window-scenario.ts'

const ARTICLE = `---\nlang: en\n---\n\n# A talk\n\n${['One', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven'].map(word => `## ${word}\n\n${word} sentence.\n`).join('\n')}`

/** A navigation update like those that Slidev's client sends. */
const STEP = {
  source: 'stranger',
  timestamp: 9_999_999_999_999,
  data: {
    page: 7,
    clicks: 0,
    clicksTotal: 0,
    timer: { status: 'stopped', slides: {}, startedAt: 0, pausedAt: 0 },
    lastUpdate: { id: 'stranger', type: 'presenter', time: 1 },
  },
}

let folder: string
let deck: string
let marker: string
let editor: string
let browser: Browser
/** Another site that is open in the presenter's browser: same machine, different port. */
const otherSite = createServer((_, response) =>
  response.writeHead(200, { 'content-type': 'text/html' }).end('<!doctype html><title>Elsewhere</title>'),
)
let port: number

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'podium-guard-'))
  await writeFile(join(folder, 'talk.md'), ARTICLE)
  deck = (await compileArticle(join(folder, 'talk.md'), { outDir: join(folder, 'deck') })).entry
  // A hand-edited deck can turn Slidev's MCP server on. Its tools read the notes and write the slides.
  await writeFile(deck, (await readFile(deck, 'utf8')).replace('mcp: false', 'mcp: true'))
  marker = join(folder, 'was-here')
  editor = join(folder, 'editor')
  await writeFile(editor, `#!/bin/sh\ntouch ${marker}\n`)
  await chmod(editor, 0o755)
  await new Promise<void>(resolve => otherSite.listen(0, resolve))
  port = (otherSite.address() as { port: number }).port
  // Simulates DNS rebinding: a foreign host name that resolves to this machine.
  browser = await launchBrowser({ args: ['--host-resolver-rules=MAP rebound.example 127.0.0.1'] })
})
afterAll(async () => {
  await browser?.close()
  otherSite.close()
  await rm(folder, { recursive: true })
})

/**
 * Runs a hostile page's requests against the server, in the presenter's browser. Returns the responses it could read.
 */
async function attack(page: Page, url: string): Promise<string[]> {
  return page.evaluate(
    async ({ url, step }) => {
      const read: string[] = []
      const post = (path: string, body: unknown) =>
        fetch(url + path, {
          method: 'POST',
          mode: 'no-cors',
          credentials: 'include',
          headers: { 'content-type': 'text/plain' },
          body: JSON.stringify(body),
        }).catch(() => {})
      await post('__slidev/slides/4.json', { content: '# Taken over\n\n<img src=x onerror="document.title = 1">' })
      await post('@server-reactive/nav', step)
      await post('@server-reactive/nav', { source: 'x', timestamp: 1, data: { page: 7, clicks: 0 } })
      await post('__mcp', { jsonrpc: '2.0', id: 1, method: 'tools/list' })
      for (const path of ['@vite/client', '@slidev/configs', '__slidev/slides/1.json']) {
        read.push(
          ...(await fetch(url + path, { credentials: 'include' })
            .then(async response => (response.ok ? [await response.text()] : []))
            .catch(() => [])),
        )
      }
      const image = new Image()
      await new Promise(resolve => {
        image.onerror = image.onload = resolve
        image.src = `${url}__open-in-editor?file=package.json`
      })
      const token = /wsToken = "([^"]+)"/.exec(read.join('\n'))?.[1] ?? ''
      await new Promise(resolve => {
        const socket = new WebSocket(`${url.replace('http', 'ws')}?token=${token}`, 'vite-hmr')
        socket.onmessage = ({ data }) => read.push(String(data))
        socket.onopen = () => setTimeout(resolve, 500)
        socket.onerror = resolve
      })
      const order = { target: 'slidev', type: 'navigate', no: 6 }
      const frame = document.body.appendChild(document.createElement('iframe'))
      frame.src = `${url}1`
      const talk = window.open(`${url}1`)
      for (let second = 0; second < 6; second++) {
        await new Promise(resolve => setTimeout(resolve, 1000))
        frame.contentWindow!.postMessage(order, '*')
        talk?.postMessage(order, '*')
      }
      talk?.close()
      return read
    },
    { url, step: STEP },
  )
}

async function readSlideNumber(page: Page) {
  return page.evaluate(
    () => (globalThis as unknown as { __slidev__: { nav: { currentSlideNo: number } } }).__slidev__.nav.currentSlideNo,
  )
}

/** Advances the presenter by one slide and expects the audience window to follow. */
async function expectAudienceFollows(presenter: Page, audience: Page): Promise<void> {
  const before = await readSlideNumber(audience)
  await presenter.bringToFront()
  await presenter.keyboard.press('ArrowRight')
  await expect.poll(() => readSlideNumber(presenter)).toBe(before + 1)
  await expect.poll(() => readSlideNumber(audience)).toBe(before + 1)
}

describe('plain slidev, with another site open in the presenter’s browser', () => {
  let talk: TalkServer
  let context: BrowserContext
  let presenter: Page
  let audience: Page
  let written: string
  beforeAll(async () => {
    talk = await startTalk('slidev', [deck, '--port', `${await findFreePort()}`], { LAUNCH_EDITOR: editor })
    written = await readFile(deck, 'utf8')
    context = await browser.newContext()
    audience = await openPage(await browser.newContext(), `${talk.url}1`)
    presenter = await openPage(context, `${talk.url}presenter/1`)
  })
  afterAll(async () => {
    await audience?.context().close()
    await context?.close()
    await talk?.end()
  })

  it('lets no other origin read or change anything, and keeps presenting', async () => {
    const at = await readSlideNumber(audience)
    const urls = [talk.url, talk.url.replace('localhost', '127.0.0.1')]
    await Promise.all(
      ['localhost', '127.0.0.1', 'rebound.example'].map(async host => {
        const page = await context.newPage()
        await page.goto(`http://${host}:${port}/`)
        expect(await Promise.all(urls.map(url => attack(page, url))), host).toEqual([[], []])
        await page.close()
      }),
    )
    expect(await readFile(deck, 'utf8')).toBe(written)
    expect(existsSync(marker)).toBe(false)
    expect([await readSlideNumber(audience), await readSlideNumber(presenter)]).toEqual([at, at])
    await expectAudienceFollows(presenter, audience)
    await presenter.reload()
    await waitForSlide(presenter)
  })

  it('rejects DNS rebinding', async () => {
    const page = await context.newPage()
    const response = await page.goto(talk.url.replace('localhost', 'rebound.example'))
    expect(response!.status()).toBe(403)
    const status = await page.evaluate(
      async step => (await fetch('/@server-reactive/nav', { method: 'POST', body: JSON.stringify(step) })).status,
      STEP,
    )
    expect(status).toBe(403)
    await page.close()
  })

  it('asks for a click after a cross-site link, so that the link can’t move the audience', async () => {
    const page = await context.newPage()
    await page.goto(`http://localhost:${port}/`)
    const at = await readSlideNumber(audience)
    await page.evaluate(address => location.assign(address), `${talk.url}6`)
    await page.waitForURL(`${talk.url}6`)
    const link = page.getByRole('link')
    await link.waitFor()
    expect(await readSlideNumber(audience)).toBe(at)
    await link.click()
    await waitForSlide(page)
    // Like any window that opens late, it joins at the current slide.
    await expect.poll(() => Promise.all([page, audience].map(readSlideNumber))).toEqual([at, at])
    await page.close()
  })

  it('rejects invalid state and slide edits even from its own pages', async () => {
    const at = await readSlideNumber(audience)
    const post = (path: string, body: unknown) =>
      audience.evaluate(async ({ path, body }) => (await fetch(path, { method: 'POST', body })).status, {
        path,
        body: JSON.stringify(body),
      })
    const postState = (data: unknown) => post('/@server-reactive/nav', { ...STEP, data })
    expect(await postState({ page: 3, clicks: 0 })).toBe(403)
    expect(await postState({ ...STEP.data, page: 99 })).toBe(403)
    expect(await postState({ ...STEP.data, timer: null })).toBe(403)
    expect(await post('/@server-reactive/__proto__', { ...STEP, data: { page: 1 } })).toBe(403)
    expect(
      await post('/@server-reactive/drawings', {
        source: 'x',
        timestamp: 1,
        patch: { 1: '<image href="x" onerror="alert(1)"/>' },
      }),
    ).toBe(403)
    expect(await post('/__slidev/slides/4.json', { content: 'Written from a page' })).toBe(403)
    expect(await readFile(deck, 'utf8')).toBe(written)
    expect(await readSlideNumber(audience)).toBe(at)
  })

  it.each([
    // Without a package's name, so that Slidev itself would answer 400 and install nothing.
    ['__slidev/optional-deps/install', {}],
    ['__mcp', { jsonrpc: '2.0', id: 1, method: 'tools/list' }],
  ])('rejects %s, from its own pages and from a program', async (path, body) => {
    const post = async (origin: Record<string, string>) => {
      const headers = { 'content-type': 'application/json', 'accept': 'application/json, text/event-stream', ...origin }
      const response = await fetch(talk.url + path, { method: 'POST', headers, body: JSON.stringify(body) })
      return `${response.status} ${await response.text()}`
    }

    expect(written).toContain('mcp: true')
    expect(await post({ origin: new URL(talk.url).origin })).toMatch(/^403 The slides are read-only/)
    expect(await post({})).toMatch(/^403 Forbidden: this server only accepts requests from its own pages/)
  })

  it('shares the presenter’s drawing with the audience', async () => {
    await presenter.bringToFront()
    await presenter.getByTitle(/draw/i).first().click()
    const { x, y } = (await presenter.locator('#slide-content').boundingBox())!
    await presenter.mouse.move(x + 100, y + 100)
    await presenter.mouse.down()
    await presenter.mouse.move(x + 300, y + 200, { steps: 10 })
    await presenter.mouse.up()
    await expect
      .poll(
        async () => {
          await audience.reload()
          await waitForSlide(audience)
          return audience.locator('#slide-content > svg > path, svg.touch-none > path').count()
        },
        { timeout: PAGE_LOAD_TIMEOUT },
      )
      .toBe(1)
  })
})

describe('slidev --remote, with another client on the network', () => {
  let talk: TalkServer
  let written: string
  beforeAll(async () => {
    talk = await startTalk('slidev', [deck, '--port', `${await findFreePort()}`, '--remote', 'open sesame'])
    written = await readFile(deck, 'utf8')
  })
  afterAll(() => talk?.end())

  it('serves only the login prompt without the password', async () => {
    const context = await browser.newContext()
    const page = await context.newPage()
    const paths = [
      '',
      '7',
      'presenter/1',
      'entry',
      'overview',
      'print',
      '?password=guess',
      '@slidev/configs',
      '@vite/client',
      '@fs/etc/passwd',
      'package.json',
      '__slidev/slides/1.json',
      '__slidev/optional-deps',
      '__mcp',
    ]
    for (const path of paths) {
      const response = (await page.goto(talk.url + path))!
      expect([path, response.status(), await page.locator('body').textContent()]).toEqual([
        path,
        401,
        expect.stringMatching(/^\s*Password of this talk\s*Open\s*$/),
      ])
    }
    const tried = await page.evaluate(async step => {
      const post = (path: string, body: unknown) =>
        fetch(path, { method: 'POST', body: JSON.stringify(body) }).then(({ status }) => status)
      const socket = new WebSocket(`${location.origin.replace('http', 'ws')}/`, 'vite-hmr')
      const opened = new Promise(resolve => {
        socket.onopen = () => resolve('opened')
        socket.onerror = () => resolve('refused')
      })
      return [
        await post('/__slidev/slides/4.json', { content: 'Taken over' }),
        await post('/@server-reactive/nav', step),
        await post('/__slidev/optional-deps/install', {}),
        await post('/__mcp', {}),
        await opened,
      ]
    }, STEP)
    expect(tried).toEqual([401, 401, 401, 401, 'refused'])
    expect(await readFile(deck, 'utf8')).toBe(written)
    await context.close()
  })

  it('accepts the password, and lets a phone control the talk from the URL that Slidev prints', async () => {
    const audienceContext = await browser.newContext()
    const audience = await audienceContext.newPage()
    await audience.goto(`${talk.url}1`)
    await audience.getByLabel('Password').fill('open sesame')
    await audience.keyboard.press('Enter')
    await waitForSlide(audience)
    expect(audience.url()).not.toContain('sesame')

    const phoneContext = await browser.newContext({ viewport: { width: 390, height: 800 }, hasTouch: true })
    const phone = await phoneContext.newPage()
    await phone.goto(/remote control\s+> (.+)/.exec(talk.output())?.[1] ?? `${talk.url}entry?password=open sesame/`)
    await phone.getByRole('link', { name: 'Presenter' }).waitFor()
    expect(await phone.getByRole('link', { name: 'Clicker' }).count()).toBe(0)
    await phone.getByRole('link', { name: 'Presenter' }).click()
    await waitForSlide(phone)
    await expectAudienceFollows(phone, audience)
    await audienceContext.close()
    await phoneContext.close()
  })

  it('limits wrong passwords to ten a minute', async () => {
    const tryPassword = async (password: string) => (await fetch(`${talk.url}1?password=${password}`)).status
    for (let guess = 0; guess < 12; guess++) expect(await tryPassword(`guess-${guess}`)).toBe(401)
    expect(await tryPassword('open%20sesame')).toBe(401)
  })
})
