/** Printing an article's reading view from the browser. It is built without Slidev. */
import type { Browser, BrowserContextOptions, Page } from 'playwright-chromium'
import type { FileServer } from './serve.ts'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { shareBrowser } from '../../packages/cli/src/browser/shared-browser.ts'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { readPdfText } from '../../packages/cli/src/export/pdf/read-pdf.ts'
import { buildReadingView } from '../../packages/cli/src/site/build-reading-view.ts'
import { test } from './fixtures.ts'
import { serveFolder } from './serve.ts'

const TEXT = `${'A cache keeps a copy of each response. '.repeat(8)}\n\n`.repeat(24)
const ARTICLE = `# Caches

## Stale entries

<!-- slide: question What if the original changes? -->
<!-- answer: The visitor gets the old copy. -->

${TEXT}
\`\`\`js
const entry = ${'lookUp(key) ?? '.repeat(12)}endOfLongLine
\`\`\`

## A request {#request}

\`\`\`mermaid
flowchart LR
  Browser --> Proxy --> Origin
  %% words Three parties take part.
  %% step Browser Proxy: The browser asks first.
  %% step Proxy Origin: The origin replies last.
\`\`\`
`

let folder: string
let server: FileServer
let browser: Browser

test.beforeAll(async ({ chromium }) => {
  folder = await mkdtemp(join(tmpdir(), 'podium-test-'))
  await writeFile(join(folder, 'caches.md'), ARTICLE)
  await shareBrowser(async () => {
    const deck = await compileArticle(join(folder, 'caches.md'), { outDir: join(folder, 'deck') })
    await buildReadingView(deck, { decks: [deck], address: undefined, notes: false, hasPlayground: false }, folder)
  })
  server = await serveFolder(folder, '/course/')
  browser = chromium
})
afterAll(async () => {
  await server?.close()
  await rm(folder, { recursive: true, force: true })
})

async function openPage(options: BrowserContextOptions = {}): Promise<Page> {
  const page = await browser.newPage({ serviceWorkers: 'block', ...options })
  onTestFinished(() => page.close())
  await page.goto(`${server.url}read/`)
  return page
}

/** Without spaces, because a PDF splits its text at each change of font or kerning. */
async function printText(page: Page): Promise<string> {
  return (await readPdfText(await page.pdf())).join('').replaceAll(/\s/g, '')
}

it('prints the answers, whole lines of code and the handout’s URL, and no buttons', async () => {
  const page = await openPage()
  expect(await page.locator(':is(.answer, .print-hint):visible').count()).toBe(0)

  const text = await printText(page)
  expect(text).toContain('Thevisitorgetstheoldcopy.')
  expect(text).toContain('endOfLongLine')
  expect(text).toContain(`${server.url}handout.pdf`)

  await page.emulateMedia({ media: 'print' })
  expect(await page.locator('button:visible').count()).toBe(0)
})

it.each([true, false])('prints only the key step, without scrolling (JavaScript: %s)', async javaScriptEnabled => {
  const text = await printText(await openPage({ javaScriptEnabled }))

  expect(text.match(/Origin/g)).toHaveLength(1)
  expect(text).toContain('Theoriginreplieslast.')
  expect(text).not.toContain('Thebrowserasksfirst.')
})

it('prints the key step while the reader is at another, and leaves the reader there', async () => {
  const page = await openPage()
  await page.locator('.restart').click()
  await expect.poll(() => page.locator('.step-list .now').textContent()).toBe('Three parties take part.')

  const text = await printText(page)
  expect(text).toContain('Theoriginreplieslast.')
  expect(text).not.toContain('Threepartiestakepart.')
  expect(await page.locator('.step-list .now').textContent()).toBe('Three parties take part.')
  expect(await page.locator('.key-step').count()).toBe(0)
})

it('prints a dark page in dark ink and the page’s font, and turns it dark again', { tags: 'full' }, async () => {
  const page = await openPage({ colorScheme: 'dark' })
  await page.emulateMedia({ media: 'print' })
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')))

  const label = await page.locator('.key-step text', { hasText: 'Proxy' }).evaluate(text => {
    const { fontFamily, fill } = getComputedStyle(text)
    return { fontFamily, fill }
  })
  expect(label).toEqual({ fontFamily: expect.stringMatching(/^"Inter Variable"/), fill: 'rgb(17, 17, 17)' })
  expect(await page.locator('html.dark').count()).toBe(0)

  await page.evaluate(() => dispatchEvent(new Event('afterprint')))
  expect(await page.locator('html.dark').count()).toBe(1)
})

it.each(['offline', 'with data saver'])('prints the key step %s', { tags: 'full' }, async condition => {
  const page = await openPage()
  if (condition === 'offline') {
    await page.waitForLoadState('networkidle')
    await page.context().setOffline(true)
  } else {
    await page.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }))
    await page.reload()
  }

  await page.evaluate(() => dispatchEvent(new Event('beforeprint')))
  expect(await page.locator('.key-step > svg').count()).toBe(1)
})

it('still prints the text and the key captions if the figures fail to load', async () => {
  const page = await openPage()
  await page.route('**/key-steps-*.json', route => route.abort())
  await page.reload()

  const text = await printText(page)
  expect(text).toContain('Thevisitorgetstheoldcopy.')
  expect(text).toContain('Theoriginreplieslast.')
  expect(text).not.toContain('Thebrowserasksfirst.')
})
