import type { Buffer } from 'node:buffer'
import type { Browser, Page } from 'playwright-core'
import type { TalkServer } from '../e2e/talk-server.ts'
import { copyFile, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { projectRoot } from '#base/paths'
import { ensureChromium, launchChromium } from '../../packages/cli/src/browser/chromium.ts'
import { waitForSlides } from '../../packages/cli/src/export/pdf/prepare-for-print.ts'
import { startPrintServer } from '../../packages/cli/src/slidev/print-server.ts'
import { findFreePort } from '../../packages/cli/test/free-port.ts'
import { readPdf } from '../../packages/cli/test/read-pdf.ts'
import { SLIDEV_SELECTORS } from '../../packages/client/src/shared/slidev-internals.ts'
import { runCommand } from '../e2e/command.ts'
import { PAGE_LOAD_TIMEOUT, startTalk } from '../e2e/talk-server.ts'
import { installAddon } from './install-addon.ts'

const schemes = ['light', 'dark'] as const

/** Slidev's starter deck plus one slide. It uses the default theme, because its own isn't installed. */
async function createStarterDeck(headmatter: string, last: string): Promise<string> {
  const template = await readFile(join(projectRoot, 'node_modules/@slidev/cli/template.md'), 'utf8')
  return (
    `${template.replace('theme: seriph', `theme: default\n${headmatter}`).trimEnd()}\n\n` +
    `---\n\n# A node is lost\n\n${last}\n`
  )
}

let folder: string
let browser: Browser
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'podium-addon-'))
  browser = await launchChromium()
  await runCommand('npm', ['run', 'addon'])

  const [packed] = (await readdir(join(projectRoot, 'dist'))).filter(file => /^slidev-addon-podium-.*\.tgz$/.test(file))
  await installAddon(folder, join(projectRoot, 'dist', packed!))
}, 1_800_000)
afterAll(async () => {
  await browser?.close()
  await rm(folder, { recursive: true, force: true })
})

/** Blocks requests to other hosts. The starter deck embeds remote images and a post, which change between loads. */
async function blockExternalRequests(page: Page): Promise<void> {
  await page.route(
    ({ hostname }) => hostname !== 'localhost' && hostname !== '127.0.0.1',
    route => route.abort(),
  )
}

async function openSlide(url: string, path: string, colorScheme: (typeof schemes)[number]): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 980, height: 552 }, colorScheme, reducedMotion: 'reduce' })
  page.setDefaultTimeout(PAGE_LOAD_TIMEOUT)
  await blockExternalRequests(page)
  await page.goto(url + path)
  await page.locator('.slidev-page:visible').first().waitFor()
  return page
}

/** Takes a screenshot of each slide in both colour schemes. Uses the print view, where nothing animates. */
async function takeScreenshots(entry: string): Promise<Map<string, Buffer>> {
  const server = await startPrintServer(entry)
  const screenshots = new Map<string, Buffer>()
  try {
    for (const colorScheme of schemes) {
      const page = await browser.newPage({
        viewport: { width: 980, height: 552 },
        colorScheme,
        reducedMotion: 'reduce',
      })
      page.setDefaultTimeout(0)
      await blockExternalRequests(page)
      await page.goto(server.url('print=true'))
      await waitForSlides(page, server.slides)
      // Mermaid renders its diagrams one at a time, each in a shadow root.
      await page.waitForFunction(() => {
        const diagrams = [...document.querySelectorAll('.mermaid')]
        return diagrams.length > 0 && diagrams.every(({ shadowRoot }) => shadowRoot?.querySelector('svg'))
      })
      for (const [at, slide] of (await page.locator(SLIDEV_SELECTORS.printed).all()).entries())
        screenshots.set(`${at + 1}, ${colorScheme}`, await slide.screenshot({ animations: 'disabled' }))
      await page.close()
    }
  } finally {
    await server.close()
  }
  return screenshots
}

/** Returns the text of each page of `slidev export --with-clicks`. */
async function exportWithClicks(entry: string, options: string[] = []): Promise<string[]> {
  const out = join(folder, 'scene.pdf')
  let pages: string[] = []
  // Slidev prints when the network is idle, which on a busy machine can be before the slides have rendered.
  for (const wait of ['10000', '60000', '240000']) {
    await runCommand('slidev', [
      'export',
      entry,
      ...options,
      '--with-clicks',
      '--wait',
      wait,
      '--output',
      out,
      '--timeout',
      `${PAGE_LOAD_TIMEOUT}`,
      '--executable-path',
      await ensureChromium(),
    ])
    pages = (await readPdf(await readFile(out))).pages
    if (!pages.some(page => page.includes('Loading slide'))) break
  }
  return pages
}

describe("the addon in Slidev's starter deck", () => {
  const entries = { plain: '', scene: '' }
  let talk: TalkServer
  let last: number
  beforeAll(async () => {
    // On a busy machine, Shiki hits its time limit and leaves the rest of a line unhighlighted.
    await mkdir(join(folder, 'setup'))
    await writeFile(join(folder, 'setup/shiki.ts'), 'export default () => ({ tokenizeTimeLimit: 0 })\n')
    for (const [name, headmatter, last] of [
      ['plain', '', 'Here.'],
      ['scene', 'addons:\n  - podium', '<Scene name="node-lost" />'],
    ] as const) {
      entries[name] = join(folder, `${name}.md`)
      await writeFile(entries[name], await createStarterDeck(headmatter, last))
    }
    talk = await startTalk('slidev', [entries.scene, '--port', `${await findFreePort()}`])
    const page = await openSlide(talk.url, '1', 'light')
    last = await page.evaluate(() => (globalThis as any).__slidev__.nav.total)
    await page.close()
  })
  afterAll(() => talk?.end())

  it.each(schemes)('steps forwards, backwards and by a link, %s', async scheme => {
    const { captions } = JSON.parse(await readFile(join(projectRoot, 'dist/addon/scenes/en/node-lost.json'), 'utf8'))
    const page = await openSlide(talk.url, `${last}`, scheme)
    const waitForStep = (step: number) =>
      page.locator('.podium-scene:visible .view-caption', { hasText: captions[step] }).waitFor()
    await waitForStep(0)
    await page.keyboard.press('ArrowRight')
    await waitForStep(1)
    await page.keyboard.press('ArrowRight')
    await waitForStep(2)
    await page.keyboard.press('ArrowLeft')
    await waitForStep(1)
    await page.goto(`${talk.url}${last}?clicks=4`)
    await waitForStep(4)
    const [red, green, blue] = await page
      .locator('.podium-scene:visible')
      .evaluate(scene => getComputedStyle(scene).color.match(/\d+/g)!.map(Number))
    expect((red! + green! + blue!) / 3 > 128).toBe(scheme === 'dark')
    await page.close()
  })

  it('leaves the other slides pixel-identical', async () => {
    const [plain, scene] = [await takeScreenshots(entries.plain), await takeScreenshots(entries.scene)]
    expect(scene.size).toBe(schemes.length * last)
    const changed = [...scene]
      .filter(([slide, screenshot]) => !plain.get(slide)?.equals(screenshot))
      .map(([slide]) => slide)
    expect(changed).toEqual(schemes.map(scheme => `${last}, ${scheme}`))
  })

  it('is exported with a page for each step', async () => {
    const { captions } = JSON.parse(await readFile(join(projectRoot, 'dist/addon/scenes/en/node-lost.json'), 'utf8'))
    const pages = await exportWithClicks(entries.scene, ['--range', `${last}`])
    const stripWhitespace = (text: string) => text.replace(/\s/g, '')
    // Slidev ends its starter deck with an empty page, without the addon too.
    const steps = pages.filter(page => stripWhitespace(page) !== '')
    expect(steps).toHaveLength(captions.length)
    captions.forEach((caption: string, at: number) =>
      expect(stripWhitespace(steps[at]!)).toContain(stripWhitespace(caption)),
    )
  })
})

describe('the addon with a deck’s own props', () => {
  let entry: string
  let talk: TalkServer
  beforeAll(async () => {
    entry = join(folder, 'props.md')
    await copyFile(join(projectRoot, 'tests/fixtures/addon/slides.md'), entry)
    talk = await startTalk('slidev', [entry, '--port', `${await findFreePort()}`])
  })
  afterAll(() => talk?.end())

  it('keeps utility classes', async () => {
    const page = await openSlide(talk.url, '1', 'light')
    const padded = page.locator('.slidev-page-1 .p-4')
    await expect.poll(() => padded.evaluate(element => getComputedStyle(element).padding)).toBe('16px')
    await page.close()
  })

  it('schedules the pod again when a slider moves', async () => {
    const page = await openSlide(talk.url, '4?clicks=3', 'light')
    const waitForNode = (name: string) =>
      page.locator('[data-part="pod/node"]:not([data-away])', { hasText: `nodeName: ${name}` }).waitFor()
    await waitForNode('small')
    await page.getByRole('slider', { name: 'CPU' }).fill('6')
    await waitForNode('big')
    await page.close()
  })

  it('exports exactly the steps that each input has', async () => {
    const pages = await exportWithClicks(entry)
    const expected = [
      ['Stock watch', 6, 'etcd'],
      ['Own watch', 2, 'DELETED'],
      ['Slider', 4, 'nodeName: small'],
      ['Scene input', 4, 'nodeName: node-4'],
      ['Pasted block', 4, 'kubectl run x'],
      ['Mistake', 1, 'Did you mean "nodeSelector"?'],
    ] as const
    for (const [title, count, ending] of expected) {
      const steps = pages.filter(page => page.includes(title))
      expect(steps, title).toHaveLength(count)
      expect(steps.at(-1)).toContain(ending)
    }
  })
})
