/** A lesson's reading view in a site. It is built without Slidev, and site.js only provides the table of contents. */
import type { Browser, BrowserContextOptions, Page } from 'playwright-chromium'
import type { LessonContents, TableOfContents } from '../../packages/client/src/site/table-of-contents.ts'
import type { FileServer } from './serve.ts'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { buildReadingView } from '../../packages/cli/src/site/build-reading-view.ts'
import { findAxeViolations } from './axe.ts'
import { test } from './fixtures.ts'
import { serveFolder } from './serve.ts'

const TEXT = `${'A probe asks a container whether it is well. '.repeat(8)}\n\n`.repeat(5)
const ARTICLE = `# Health checks\n\n## Probes\n\n${TEXT}## Traffic\n\n### Readiness\n\n<!-- slide: exercise who-deletes -->

${TEXT}## Glossary\n\n- **Probe**: a repeated check.\n`

let folder: string
let lesson: LessonContents
let server: FileServer
let browser: Browser

test.beforeAll(async ({ chromium }) => {
  folder = await mkdtemp(join(tmpdir(), 'podium-test-'))
  await writeFile(join(folder, 'health.md'), ARTICLE)
  const compiled = await compileArticle(join(folder, 'health.md'), { outDir: join(folder, 'deck') })
  const deck = { ...compiled, pdf: false, lesson: { name: 'health', folder: 'health/' } }
  const site = { decks: [deck], address: undefined, notes: false, hasPlayground: true }
  lesson = await buildReadingView(deck, site, join(folder, 'health'))
  server = await serveFolder(folder, '/course/')
  browser = chromium
})
afterAll(async () => {
  await server?.close()
  await rm(folder, { recursive: true, force: true })
})

function createContents(kind: 'course' | 'chapters' | 'essay'): TableOfContents {
  const { chapters } = lesson
  const createLesson = (name: string) => ({
    ...chapters[0]!,
    title: `<${name}>`,
    lesson: name,
    folder: `${name}/`,
    sections: chapters.flatMap(({ sections }) => sections),
  })
  const units =
    kind === 'course'
      ? ['images', 'health', 'caching'].map(createLesson)
      : chapters.map(chapter => ({ ...chapter, lesson: 'health', folder: 'health/' }))
  return {
    language: 'en',
    title: 'Services',
    isCourse: kind === 'course',
    hasProgress: kind !== 'essay',
    units: units.map((unit, index) => ({ ...unit, number: index + 1 })),
  }
}

async function open(contents: TableOfContents, hash = '', options: BrowserContextOptions = {}): Promise<Page> {
  const page = await browser.newPage({ reducedMotion: 'reduce', serviceWorkers: 'block', ...options })
  onTestFinished(() => page.close())
  const body = `Object.assign(window.podiumSite ??= {}, ${JSON.stringify({ contents })})
dispatchEvent(new Event('podium:site-change'))`
  await page.route('**/site.js', route => route.fulfill({ contentType: 'text/javascript', body }))
  await page.goto(`${server.url}health/read/${hash}`)
  return page
}

const readProgress = (page: Page) => page.evaluate(() => JSON.parse(localStorage.getItem('podium:/course/')!))

it('lists the lessons around its own chapters, and links to the previous and next', async () => {
  const page = await open(createContents('course'), '#readiness')
  const next = page.getByRole('link', { name: 'Next lesson <caching>' })
  expect(await next.getAttribute('href')).toBe(`${server.url}caching/read/`)
  expect(await page.locator('.lessons > li > a').allTextContents()).toEqual(['1<images>', '2<health>', '3<caching>'])
  await expect.poll(() => page.locator('.lessons [aria-current]').allTextContents()).toEqual(['Readiness'])
  expect((await readProgress(page)).last).toEqual({ lesson: 'health', section: 'readiness', view: 'read' })
  expect(await findAxeViolations(page, true)).toEqual([])
})

it('counts a section as seen at its end, and ticks an exercise that another tab solved', async () => {
  const page = await open(createContents('chapters'), '#probes')
  await page.locator('.ring').first().waitFor()
  await page.locator('[data-section=probes] p').last().scrollIntoViewIfNeeded()
  await page.locator('[data-unit="0"] .ring.done').waitFor()
  expect((await readProgress(page)).seen.health).not.toContain('readiness')

  await page.evaluate(() => {
    const exercises = { 'who-deletes': { solved: true, commands: 1, hints: 0 } }
    localStorage.setItem('podium:/course/', JSON.stringify({ seen: {}, exercises }))
    dispatchEvent(new Event('storage'))
  })
  expect(await page.locator('[data-exercise] [aria-label=Solved]').count()).toBe(2)
  expect(await page.locator('.task .start').textContent()).toBe('Open again')
})

it('shows no progress for an essay, and opens its contents as a sheet on a phone', async () => {
  const page = await open(createContents('essay'), '', { viewport: { width: 360, height: 640 } })
  await page.getByRole('button', { name: 'Contents' }).click()
  await page.locator('#contents').getByRole('link', { name: 'Traffic' }).click()
  await page.locator('#contents').waitFor({ state: 'hidden' })
  expect(await page.locator('#bar .here').textContent()).toBe('Traffic')
  expect(await page.locator('.ring, .pager').count()).toBe(0)
})

it('links to the home page, the exercise and the glossary without JavaScript', async () => {
  const page = await open(createContents('course'), '', { javaScriptEnabled: false })
  const readUrl = (name: string) => page.getByRole('link', { name, exact: true }).first().getAttribute('href')
  expect(await readUrl('Home')).toBe('../../')
  expect(await readUrl('Start')).toBe('../../play/en.html#task/who-deletes')
  expect(await readUrl('probe')).toBe('#glossary:probe')
})
