/** The header, home page and results. The lessons' pages are stand-ins with only the header, so nothing is built. */
import type { Browser, BrowserContextOptions, Page } from 'playwright-chromium'
import type { Site } from '../../packages/cli/src/site/site.ts'
import type { LessonContents } from '../../packages/client/src/site/table-of-contents.ts'
import type { FileServer } from './serve.ts'
import { cp, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { renderSiteHeader } from '../../packages/cli/src/site/render-site-header.ts'
import { getDeckPage } from '../../packages/cli/src/site/site.ts'
import { writeSharedFiles } from '../../packages/cli/src/site/write-shared-files.ts'
import { findAxeViolations } from './axe.ts'
import { test } from './fixtures.ts'
import { serveFolder, serveWithoutSlashes } from './serve.ts'

/** `texts` has each section's text, by its ID. */
function createLesson(folder: string, language: string, title: string, texts: Record<string, string>): LessonContents {
  const sections = Object.keys(texts).map(id => ({ id, title: `<${id}>`, slide: id }))
  const exercises = ['hello', 'scale'].map(id => ({ id, title: `Exercise ${id}`, section: 'nodes' }))
  return {
    lesson: folder.replace(/\W.*/, ''),
    folder,
    language,
    title,
    description: '',
    minutes: 5,
    chapters: [{ title, summary: '', minutes: 5, pdfPage: 1, sections, exercises: 'nodes' in texts ? exercises : [] }],
    passages: Object.entries(texts).map(([id, text]) => ({ id, heading: `<${id}>`, text })),
  }
}

const LESSONS = [
  createLesson('pods/', 'en', 'Pods', { nodes: 'Pods run on nodes. A probe checks <b>them</b>.' }),
  createLesson('caching/', 'en', 'Caching', { why: 'It saves time.', expiry: 'No probe reads the cache.' }),
  createLesson('caching.fr/', 'fr', 'Le cache', { pourquoi: 'Il gagne du temps.', fin: 'L’entrée expire.' }),
]
LESSONS[0]!.passages[0]!.steps = [{ id: 'nodes~step-3', slide: 'nodes', click: 2, labels: ['crictl ps'] }]
const PHONE = { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true }

let folder: string
let server: FileServer
let browser: Browser

test.beforeAll(async ({ chromium }) => {
  folder = await mkdtemp(join(tmpdir(), 'podium-test-'))
  const decks = LESSONS.map(({ lesson: name, folder, language, title }) => {
    return { entry: '', language, title, lesson: { name, folder, aliases: name === 'caching' ? ['slides'] : [] } }
  })
  const course = [
    { language: 'en', title: 'Web services' },
    { language: 'fr', title: 'Services web' },
  ]
  const site: Site = { decks, course, address: undefined, notes: false, hasPlayground: true, playgrounds: [] }
  const tokens = await readFile(resolveProjectPath('packages/client/src/styles/tokens.css'), 'utf8')
  const out = join(folder, 'one')
  for (const deck of decks) {
    for (const view of ['slides', 'read'] as const) {
      const { head, body } = renderSiteHeader(getDeckPage(deck, site, view))
      const path = join(out, deck.lesson.folder, view === 'read' ? 'read' : '')
      await mkdir(path, { recursive: true })
      await writeFile(
        join(path, 'index.html'),
        `<!DOCTYPE html><html lang="${deck.language}"><meta charset="utf-8"><title>${deck.title}</title>` +
          `<style>${tokens}</style>${head}<body>${body}<main><h1>${deck.title}</h1></main>`,
      )
    }
    for (const name of ['cover.png', 'slides.pdf']) await writeFile(join(out, deck.lesson.folder, name), deck.title)
  }
  await writeSharedFiles(out, site, LESSONS)
  await cp(out, join(folder, 'two'), { recursive: true })
  server = await serveFolder(folder)
  browser = chromium
})
afterAll(async () => {
  await server?.close()
  await rm(folder, { recursive: true, force: true })
})

/** Opens a page of the first site in a browser that has stored these entries. */
async function open(path: string, stored: Record<string, string> = {}, options?: BrowserContextOptions): Promise<Page> {
  const localStorage = Object.entries(stored).map(([name, value]) => ({ name, value }))
  const storageState = { cookies: [], origins: [{ origin: new URL(server.url).origin, localStorage }] }
  const context = await browser.newContext({ locale: 'en', storageState, ...options })
  onTestFinished(() => context.close())
  const page = await context.newPage()
  await page.goto(`${server.url}one/${path}`)
  return page
}

const getPath = (page: Page) => page.url().slice(`${server.url}one/`.length)

it('continues where the student stopped, and copies their results', async () => {
  const progress = {
    last: { lesson: 'caching', section: 'expiry', view: 'slides' },
    seen: { caching: ['why', 'expiry', 'removed'] },
    exercises: { hello: { solved: '2027-01-11', commands: 2, hints: 1 } },
  }
  const permissions = ['clipboard-read', 'clipboard-write']
  const page = await open('', { 'podium:/one/': JSON.stringify(progress) }, { permissions })
  await page.getByText('1 of 2 exercises solved').waitFor()
  expect(await findAxeViolations(page, true)).toEqual([])
  await page.getByRole('button', { name: 'My results, 60%' }).click()
  await page.getByLabel('Name').fill('Student 42')
  await page.getByRole('dialog').getByRole('button', { name: 'Copy my results' }).click()
  await page.getByText('Copied').waitFor()
  expect((await page.evaluate(() => navigator.clipboard.readText())).split('\n')).toEqual([
    'Web services',
    expect.stringMatching(/^Student 42, \d{4}-\d\d-\d\d \d\d:\d\d$/),
    '',
    'Exercises solved: 1 of 2',
    '[x] Exercise hello (2027-01-11, 2 commands, 1 hint)',
    'Not started: 1',
    '',
    'Lessons finished: 2 (of 2)',
  ])
  expect(await findAxeViolations(page, true)).toEqual([])
  await page.keyboard.press('Escape')
  await page.getByRole('link', { name: 'Continue with lesson 2 <expiry>' }).click()
  await expect.poll(() => getPath(page)).toBe('caching/#/expiry')

  await page.goto(`${server.url}two/`)
  await page.getByRole('button', { name: 'My results, 0%' }).waitFor()
})

it('imports an earlier release’s progress once', async () => {
  const stored = { 'podium-tasks': '["hello"]', 'podium-exercise:scale': '{}' }
  const page = await open('', stored)
  await page.getByRole('button', { name: 'Copy my results' }).click()
  expect(await page.getByRole('textbox', { name: 'Results' }).inputValue()).toContain(
    '[x] Exercise hello\n[ ] Exercise scale (started)',
  )
  page.once('dialog', dialog => void dialog.accept())
  await page.getByRole('button', { name: 'Reset progress' }).click()
  await page.reload()
  await page.getByRole('button', { name: 'My results, 0%' }).waitFor()
  expect(await page.evaluate(() => localStorage.getItem('podium:/one/ exercise:scale'))).toBeNull()
})

it('searches all lessons by keyboard, starting with the current one', async () => {
  const page = await open('caching/read/')
  await page.getByRole('searchbox').fill('PROBE')
  await expect
    .poll(() => page.locator('.results > *').allTextContents())
    .toEqual(['2. Caching', '<expiry>No probe reads the cache.', '1. Pods', '<nodes>A probe checks <b>them</b>.'])
  expect(await findAxeViolations(page, true)).toEqual([])
  for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key)
  await expect.poll(() => getPath(page)).toBe('pods/read/#nodes')
})

it.each([
  ['caching/', 'Slide <nodes> crictl ps', 'pods/#/nodes?clicks=2'],
  ['caching/read/', '<nodes> crictl ps', 'pods/read/#nodes~step-3'],
])('opens the step with a label from %s', async (from, name, path) => {
  const page = await open(from)
  // Slidev would load it after the first slide.
  if (!from.endsWith('read/')) await page.addScriptTag({ url: '../site.js' })
  await page.getByRole('searchbox').fill('what is crictl?')
  await page.getByRole('link', { name, exact: true }).click()
  await expect.poll(() => getPath(page)).toBe(path)
})

it('switches the language on a phone, and keeps it and the progress', async () => {
  const progress = { last: { lesson: 'caching', section: 'expiry', view: 'read' }, seen: { caching: ['why'] } }
  const page = await open('', { 'podium:/one/': JSON.stringify(progress) }, PHONE)
  await page.getByRole('link', { name: 'Français' }).tap()
  await page.getByRole('link', { name: 'Reprendre à la leçon 2 <fin>' }).waitFor()
  await page.getByRole('img', { name: /Terminé à 50/ }).waitFor()
  await page.reload()
  expect(await page.locator('h1:visible').allTextContents()).toEqual(['Services web'])
  expect(await findAxeViolations(page, true)).toEqual([])
  const nav = page.getByRole('navigation')
  expect(await nav.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0)
  await page.getByRole('searchbox').tap()
  await page.keyboard.type("l'entree")
  await page.getByRole('link', { name: 'L’entrée expire' }).tap()
  await expect.poll(() => getPath(page)).toBe('caching.fr/read/#fin')
})

it.each(['#/nodes?clicks=2', 'read/#nodes'])('forwards %s from a course’s root to its first lesson', async path => {
  const page = await open(path)
  await expect.poll(() => getPath(page)).toBe(`pods/${path}`)
})

it('keeps the URLs and the progress of a lesson’s other name', async () => {
  const progress = { last: { lesson: 'slides', section: 'why', view: 'read' }, seen: { slides: ['why', 'expiry'] } }
  const page = await open('', { 'podium:/one/': JSON.stringify(progress) })
  await page.getByRole('button', { name: 'My results, 40%' }).waitFor()
  await page.getByRole('link', { name: 'Continue with lesson 2 <why>' }).waitFor()

  for (const path of ['/?a=1#/why', '.fr/read/#fin']) {
    await page.goto(`${server.url}one/slides${path}`, { waitUntil: 'commit' })
    await expect.poll(() => getPath(page)).toBe(`caching${path}`)
  }
  expect(await (await fetch(`${server.url}one/slides/slides.pdf`)).text()).toBe('Caching')
})

it.each(['/', '/a/b/'])('leads home from a missing page at any depth below %s', async base => {
  const host = await serveWithoutSlashes(join(folder, 'one'), base)
  onTestFinished(host.close)
  const page = await open('', {}, { colorScheme: 'dark' })

  for (const path of ['gone', 'gone/read/', 'pods/read/gone/file.pdf']) {
    expect((await page.goto(host.url + path))?.status()).toBe(404)
    const link = page.getByRole('link', { name: 'Go to the home page' })
    await expect.poll(() => link.getAttribute('href')).toBe(host.url)
  }
  expect(await page.locator('html').getAttribute('class')).toContain('dark')
  expect(await findAxeViolations(page, true)).toEqual([])
})

it.each([false, true])(
  'deletes a withdrawn lesson on a host with a fallback page (strips slashes: %s)',
  async strips => {
    const site = join(folder, `withdrawn-${strips}`)
    await cp(join(folder, 'one'), site, { recursive: true })
    const host = await serveWithoutSlashes(site, '/', strips)
    onTestFinished(host.close)
    const page = await open('')
    const isCached = () => page.evaluate(async () => (await caches.match('/pods/')) !== undefined)

    await page.goto(`${host.url}pods`)
    await page.evaluate(() => navigator.serviceWorker.register('sw.js').then(() => {}))
    const readState = () =>
      page.evaluate(async () => (await navigator.serviceWorker.getRegistration('./'))?.active?.state)
    await expect.poll(readState).toBe('activated')
    expect(await isCached()).toBe(true)
    await page.reload()
    expect(await page.evaluate(() => navigator.serviceWorker.controller?.scriptURL)).toBe(`${host.url}pods/sw.js`)

    await page.goto('about:blank')
    await rm(join(site, 'pods'), { recursive: true })
    expect((await page.goto(`${host.url}pods/`))?.status()).toBe(404)
    await expect.poll(isCached).toBe(false)
  },
)
