/** A folder of lessons, built with the command and served under a path. The tests run in order. */
import type { Browser } from 'playwright-chromium'
import type { FileServer } from './serve.ts'
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { hashContent, hashFiles, listFilesRecursively } from '../../src/cache.ts'
import { cacheFolder } from '../../src/paths.ts'
import { launchBrowser } from './browser.ts'
import { runCommand } from './command.ts'
import { waitForSlide } from './geometry.ts'
import { serveFolder } from './serve.ts'

const BASE = 'https://example.org/ponds/'
const FILES = {
  'index.md': '---\ntitle: Pond life\nauthor: Biology\nlang: en\n---\n',
  '2-frogs.md':
    '# Frogs\n\n## Eggs\n\nFrogs lay eggs, like [newts](10-newts.md#tails).\n\n<!-- note: Secret-note -->\n',
  '10-newts.md': '# Newts\n\n## Skin\n\nNewts are smooth.\n\n## Tails\n\n{{#include _tails.md}}\n',
  '_tails.md': 'Newts keep their tails.\n',
}

let folder: string
let site: string
let server: FileServer
let browser: Browser
let summary: string

const getLessonPath = (name: string) => join(folder, 'lessons', name)
const getCacheEntry = (name: string) => join(cacheFolder, 'builds/lessons', hashContent(getLessonPath(name)))
const build = () =>
  runCommand(process.execPath, ['bin/podium.js', 'build', join(folder, 'lessons'), '--base', BASE, '--strict'])

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'podium-test-'))
  site = join(folder, 'lessons-site')
  await mkdir(join(folder, 'lessons'))
  for (const [name, text] of Object.entries(FILES)) await writeFile(getLessonPath(name), text)
  summary = await build()
  server = await serveFolder(site, '/ponds/')
  browser = await launchBrowser()
})
afterAll(async () => {
  await browser?.close()
  await server?.close()
  for (const path of [folder, ...Object.keys(FILES).map(getCacheEntry)])
    await rm(path, { recursive: true, force: true })
})

it('prints what it publishes, and publishes no speaker note', async () => {
  expect(summary).toMatch(/frogs\/ +Frogs, \d+ slides, from .*2-frogs\.md\n.*newts\/ +Newts, \d+ slides/)
  for (const file of listFilesRecursively([site]))
    expect(await readFile(file, 'utf8'), file).not.toContain('Secret-note')
})

it('leads from the home page to a lesson, and from there to the slide or passage of another', async () => {
  const page = await browser.newPage()
  await page.goto(server.url)
  expect(await page.locator('h1').textContent()).toBe('Pond life')
  await page.locator('main a[href^="frogs/read/"]').first().click()
  await page.getByText('Biology').first().waitFor()
  await page.locator('main').getByRole('link', { name: 'newts', exact: true }).click()
  await page.waitForURL(`${server.url}newts/read/#tails`)

  // A site that had one article keeps its URLs when that becomes the first lesson.
  await page.goto(`${server.url}#/eggs`)
  await page.waitForURL(`${server.url}frogs/#/eggs`)
  await waitForSlide(page)
  await page.locator('.slidev-layout').getByRole('link', { name: 'newts' }).click()
  await page.waitForURL(`${server.url}newts/#/tails`)
  await page.locator('.slidev-layout').getByText('Newts keep their tails.').waitFor()
  await page.close()
})

it.each([
  ['slides.pdf', 'newts/#/tails'],
  ['handout.pdf', 'newts/read/#tails'],
])('links from %s to the public site', async (name, path) => {
  const { getDocument } = await import('pdfjs-dist/legacy/build/pdf.mjs')
  const pdf = await getDocument({ data: new Uint8Array(await readFile(join(site, 'frogs', name))) }).promise
  const urls: string[] = []
  for (let number = 1; number <= pdf.numPages; number++)
    urls.push(...(await (await pdf.getPage(number)).getAnnotations()).flatMap(({ url }) => url ?? []))
  await pdf.destroy()
  expect(urls).toContain(BASE + path)
  expect(urls.filter(url => !url.startsWith(BASE))).toEqual([])
})

it('rebuilds only the lesson whose included file has changed', async () => {
  await writeFile(getLessonPath('_tails.md'), 'Newts regrow their tails.\n')
  await build()
  expect(await readdir(getCacheEntry('2-frogs.md'))).toHaveLength(1)
  expect(await readdir(getCacheEntry('10-newts.md'))).toHaveLength(2)
  for (const name of ['search.json', 'newts/read/index.html'])
    expect(await readFile(join(site, name), 'utf8')).toContain('regrow')
})

it('names the lesson that fails to build, and keeps the previous site', async () => {
  const before = hashFiles(listFilesRecursively([site]))
  await writeFile(
    getLessonPath('3-toads.md'),
    '# Toads\n\n## Warts\n\nToads are rough.\n\n<!-- slide: file broken.slide.md -->\n',
  )
  await writeFile(getLessonPath('broken.slide.md'), '# Broken\n\n<div>\n')
  await expect(build()).rejects.toThrow(/error: .*3-toads\.md/)
  expect(hashFiles(listFilesRecursively([site]))).toBe(before)
})
