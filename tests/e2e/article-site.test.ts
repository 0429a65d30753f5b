// @module-tag full
import type { Browser } from 'playwright-chromium'
import type { FileServer } from './serve.ts'
import { mkdir, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import process from 'node:process'
import { afterAll, expect, it } from 'vitest'
import { formatManifest, MANIFEST_FILE } from '../../packages/cli/src/safe-write/generated-files-manifest.ts'
import { PODIUM_CLI } from '../../packages/cli/test/run-podium.ts'
/** The site of an article that has nothing to do with Kubernetes. */
import { BUDGETS } from '../budgets.ts'
import { findAxeViolations } from './axe.ts'
import { runCommand } from './command.ts'
import { test } from './fixtures.ts'
import { waitForSlide } from './geometry.ts'
import { serveFolder } from './serve.ts'

const ARTICLE =
  '---\nlang: en\n---\n\n# Ponds\n\n## Frogs\n\nFrogs lay eggs.\n\n## Newts\n\nNewts have tails.\n\n' +
  '<!-- slide: text -->\n\nA lost one grows back.\n'
const EARLIER_FILES = ['index.html', 'play/index.html', 'play/share.en.png', 'play/assets/worker-12345678.js']

let folder: string
let site: string
let server: FileServer
let browser: Browser

test.beforeAll(async ({ chromium }) => {
  folder = await mkdtemp(join(tmpdir(), 'podium-test-'))
  site = join(folder, 'ponds-site')
  await writeFile(join(folder, 'ponds.md'), ARTICLE)
  for (const name of [...EARLIER_FILES, 'play/mine.txt']) {
    await mkdir(dirname(join(site, name)), { recursive: true })
    await writeFile(join(site, name), 'earlier')
  }
  await writeFile(join(site, MANIFEST_FILE), formatManifest(EARLIER_FILES))
  await runCommand(process.execPath, [PODIUM_CLI, 'build', join(folder, 'ponds.md')])
  server = await serveFolder(site, '/ponds/')
  browser = chromium
})
afterAll(async () => {
  await server?.close()
  await rm(folder, { recursive: true, force: true })
})

it('has the reading view and PDFs but no simulator, within its budget', async () => {
  const names = await readdir(site, { recursive: true })
  expect(names).toEqual(
    expect.arrayContaining(['slides.pdf', 'handout.pdf', 'handout-letter.pdf', 'cover.png', 'read/share.png']),
  )
  expect(names.filter(name => /worker|cluster|code-editor/i.test(name))).toEqual([])
  const sizes = await Promise.all(names.map(async name => (await stat(join(site, name))).size))
  expect(sizes.reduce((sum, size) => sum + size) / 1000).toBeLessThan(BUDGETS.articleSite)
  expect(await readFile(join(site, 'read/index.html'), 'utf8')).not.toContain('play/')
})

it('removes the playground of an earlier build, but not the user’s file in it', async () => {
  expect((await readdir(join(site, 'play'))).sort()).toEqual(['en.html', 'fr.html', 'index.html', 'mine.txt', 'sw.js'])
})

it.each([
  ['play/#2.abc_DEF', ['en', 'fr']],
  ['play/fr.html#task/typo', ['fr', 'en']],
])('names the option at %s in both languages, and keeps the URL', async (path, languages) => {
  const page = await browser.newPage()
  await page.goto(server.url + path)
  const sections = page.locator('section', { hasText: 'podium build --playground' })
  expect(await sections.evaluateAll(all => all.map(section => section.getAttribute('lang')))).toEqual(languages)
  expect(await findAxeViolations(page, true)).toEqual([])
  expect(page.url()).toBe(server.url + path)
  await page.close()
})

it('has the header above its slides, which keeps the place and leaves the keys to them', async () => {
  const page = await browser.newPage({ viewport: { width: 1280, height: 600 }, reducedMotion: 'reduce' })
  const readCanvas = async () => {
    const { y, height } = (await page.locator('#slide-content').boundingBox())!
    return [y, y + height].map(Math.round)
  }
  await page.goto(`${server.url}#/frogs`)
  await waitForSlide(page)
  expect(await readCanvas()).toEqual([48, 600])
  await page.getByRole('button', { name: 'Dark mode', exact: true }).click()
  await page.locator('html.dark').waitFor()
  expect(await page.getByRole('button', { name: 'My results' }).count()).toBe(0)
  const [firstSlide, header] = await page.evaluate(() =>
    ['first-slide', new URL('site.js', location.href).href].map(
      name => performance.getEntriesByName(name)[0]!.startTime,
    ),
  )
  expect(header).toBeGreaterThanOrEqual(firstSlide!)
  await page.keyboard.press('ArrowRight')
  await page.waitForURL(url => url.hash === '#/newts')
  // `o` would open Slidev's overview, and the space would advance.
  await page.getByRole('searchbox').pressSequentially('frogs lay o')
  await page.getByRole('link', { name: /Frogs lay eggs/ }).waitFor()
  expect(new URL(page.url()).hash).toBe('#/newts')
  const stored = await page.evaluate(() => JSON.parse(localStorage.getItem('podium:/ponds/')!).seen[''])
  expect(stored).toEqual(expect.arrayContaining(['frogs']))

  await page.setViewportSize({ width: 1280, height: 400 })
  await expect.poll(readCanvas).toEqual([0, 400])
  await page.setViewportSize({ width: 1280, height: 600 })
  await page.getByRole('link', { name: 'Read', exact: true }).click()
  await page.waitForURL(`${server.url}read/#newts`)
  expect(await page.locator('html.dark').count()).toBe(1)
  await page.close()
})

it('shows a slide that was never opened, its text and the home page, offline', async () => {
  const ownServer = await serveFolder(site, '/ponds/')
  const page = await browser.newPage()
  try {
    await page.goto(ownServer.url)
    await page.evaluate(async () => {
      const { active } = await navigator.serviceWorker.ready
      const { port1, port2 } = new MessageChannel()
      // The page would send this message itself after a delay.
      active!.postMessage('keep', [port2])
      await new Promise(resolve => (port1.onmessage = resolve))
    })
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null)
  } finally {
    await ownServer.close()
  }
  await page.goto('about:blank')
  await page.goto(`${ownServer.url}#/newts`)
  await waitForSlide(page)
  expect(await page.locator('#slide-content .slidev-page:visible').textContent()).toContain('tails')
  await page.locator('.article-button').click()
  await page.locator('.article-text').getByText('A lost one grows back.').waitFor()
  await page.getByRole('link', { name: 'Home: Ponds' }).click()
  await page.waitForURL(`${ownServer.url}home.html`)
  await page.getByRole('searchbox').fill('tails')
  await page.getByRole('link', { name: /Newts have tails/ }).waitFor()
  await page.close()
})
