// @module-tag full
/** What a course shows offline, and the names of its PDFs. The lessons' pages are stand-ins, so nothing is built. */
import type { Browser, Page } from 'playwright-chromium'
import type { Site } from '../../packages/cli/src/site/site.ts'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { startLocalServer } from '../../packages/cli/src/server/local-server.ts'
import { toRequestListener } from '../../packages/cli/src/server/request-listener.ts'
import { renderSiteHeader } from '../../packages/cli/src/site/render-site-header.ts'
import { getDeckPage } from '../../packages/cli/src/site/site.ts'
import { writeSharedFiles } from '../../packages/cli/src/site/write-shared-files.ts'
import { findAxeViolations } from './axe.ts'
import { test } from './fixtures.ts'
import { serveFolder } from './serve.ts'

const BASE = '/~teacher/web/'
const LESSONS = [
  { lesson: 'pods', folder: 'pods/', language: 'en', title: 'Pods: what’s inside?' },
  { lesson: 'caching', folder: 'caching/', language: 'en', title: 'Caching' },
  { lesson: 'caching', folder: 'caching.fr/', language: 'fr', title: 'L’entrée du cache' },
]
const COURSE = [
  { language: 'en', title: 'Web services' },
  { language: 'fr', title: 'Services web' },
]
const NOT_SAVED = 'This page isn’t saved for offline use'

let out: string
let browser: Browser

test.beforeAll(async ({ chromium }) => {
  out = await mkdtemp(join(tmpdir(), 'podium-test-'))
  const decks = LESSONS.map(({ lesson, folder, ...deck }) => ({ ...deck, entry: '', lesson: { name: lesson, folder } }))
  const site: Site = { decks, course: COURSE, address: undefined, notes: false, hasPlayground: false }

  for (const deck of decks) {
    const folder = join(out, deck.lesson.folder)
    await mkdir(join(folder, 'read'), { recursive: true })
    for (const name of ['cover.png', 'slides.pdf']) await writeFile(join(folder, name), deck.title)

    for (const view of ['slides', 'read'] as const) {
      const { head, body } = renderSiteHeader(getDeckPage(deck, site, view))
      const html = `<!DOCTYPE html><meta charset="utf-8">${head}<body>${body}<h1>${deck.title}</h1>`
      await writeFile(join(folder, view === 'read' ? 'read' : '', 'index.html'), html)
    }
  }

  const chapter = { summary: '', minutes: 5, pdfPage: 1, sections: [{ id: 'why', title: 'Why' }], exercises: [] }
  const contents = LESSONS.map(lesson => {
    return { ...lesson, description: '', minutes: 5, chapters: [{ ...chapter, title: lesson.title }], passages: [] }
  })
  await writeSharedFiles(out, site, contents)
  browser = chromium
})
afterAll(() => rm(out, { recursive: true, force: true }))

/** Opens the home page on a host that can be unreachable, or ask for a password. */
async function visitSite() {
  const files = await serveFolder(out, BASE)
  const host = { state: 'up' as 'up' | 'down' | 'locked' }
  const respond = toRequestListener(async ({ url = '/' }, response) => {
    if (host.state === 'down') return void response.destroy()
    if (host.state === 'locked') return void response.writeHead(401, { 'content-type': 'text/html' }).end('<h1>Log in')

    const file = await fetch(new URL(url, files.url))
    response.writeHead(file.status, { 'content-type': file.headers.get('content-type') ?? '' }).end(await file.bytes())
  })
  const server = await startLocalServer(createServer(respond), { base: BASE })
  const context = await browser.newContext({ locale: 'en' })
  onTestFinished(async () => void (await Promise.all([context.close(), server.close(), files.close()])))

  const page = await context.newPage()
  await page.goto(server.url)
  return { page, host, url: server.url }
}

/** Does what a lesson's page does a few seconds after it opens. */
function saveFolders(page: Page, folders: string[]): Promise<void> {
  return page.evaluate(async folders => {
    for (const folder of folders) {
      const registration = await navigator.serviceWorker.register(`${folder}sw.js`)
      while (registration.active?.state !== 'activated') await new Promise(resolve => setTimeout(resolve, 50))

      const { port1, port2 } = new MessageChannel()
      registration.active.postMessage('keep', [port2])
      await new Promise(resolve => (port1.onmessage = resolve))
    }
  }, folders)
}

async function readHeading(page: Page, url: string): Promise<string | null> {
  await page.goto(url)
  return page.locator('h1:visible').textContent()
}

it('shows its own page for what isn’t saved, in the lesson’s language', async () => {
  const { page, host, url } = await visitSite()
  await saveFolders(page, ['./', 'pods/'])
  host.state = 'down'

  expect(await readHeading(page, `${url}pods/`)).toBe(LESSONS[0]!.title)
  expect(await readHeading(page, `${url}caching.fr/read/`)).toBe('Cette page n’est pas disponible hors ligne')
  for (const path of ['pods/read/', 'pods/slides.pdf#page=2', 'caching/'])
    expect(await readHeading(page, url + path), path).toBe(NOT_SAVED)
  expect(await findAxeViolations(page, true)).toEqual([])

  await page.getByRole('link', { name: 'Go to the home page' }).click()
  await page.getByRole('heading', { name: 'Web services' }).waitFor()

  await page.goto(`${url}caching/#/why`)
  host.state = 'up'
  await page.getByRole('button', { name: 'Try again' }).click()
  await page.getByRole('heading', { name: 'Caching' }).waitFor()
})

it('links to no home page that isn’t saved', async () => {
  const { page, host, url } = await visitSite()
  await saveFolders(page, ['pods/'])
  host.state = 'down'

  expect(await readHeading(page, `${url}pods/read/`)).toBe(NOT_SAVED)
  expect(await page.locator('a:visible').count()).toBe(0)
})

it('explains a download that can’t start offline', async () => {
  const { page, host } = await visitSite()
  await saveFolders(page, ['./'])
  host.state = 'down'
  await page.context().setOffline(true)

  await page.locator('nav .pdf').click()
  await page.getByRole('heading', { name: NOT_SAVED }).waitFor()
})

it('leaves a login and a missing page to the server', async () => {
  const { page, host, url } = await visitSite()
  await saveFolders(page, ['./'])

  expect((await page.goto(`${url}gone/`))!.status()).toBe(404)
  host.state = 'locked'
  for (const path of ['caching/', 'pods/slides.pdf']) expect(await readHeading(page, url + path)).toBe('Log in')
})

it('says on the home page how much is saved', async () => {
  const { page } = await visitSite()
  async function readStatus(folders: string[]) {
    await saveFolders(page, folders)
    await page.reload()
    return page.locator('.saved:visible').textContent()
  }

  expect(await page.locator('.saved:visible').count()).toBe(0)
  expect(await readStatus(['./', 'pods/', 'pods/read/', 'caching/'])).toBe('Lessons saved for offline use: 1 of 2')
  expect(await readStatus(['caching/read/'])).toBe('Saved for offline use, except PDFs and videos')
})

it('names each PDF after its lesson, at the same URL', async () => {
  const { page, url } = await visitSite()
  async function download(start: () => Promise<unknown>) {
    const [file] = await Promise.all([page.waitForEvent('download'), start()])
    return [file.url().slice(url.length).replace(/#.*/, ''), file.suggestedFilename()]
  }
  const english = ['pods/slides.pdf', 'Pods - what’s inside.pdf']
  const french = ['caching.fr/slides.pdf', 'L’entrée du cache.pdf']

  expect(await download(() => page.locator('.views .pdf:visible').first().click())).toEqual(english)
  await saveFolders(page, ['./'])
  await page.goto(`${url}caching.fr/read/`)
  expect(await download(() => page.locator('nav .pdf').click())).toEqual(french)

  // A link to a page has no `download` attribute. The headless shell has no PDF viewer, so it saves the file.
  expect(await download(() => page.evaluate(() => location.assign('../../pods/slides.pdf#page=2')))).toEqual(english)
})
