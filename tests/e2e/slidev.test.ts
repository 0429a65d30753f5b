import type { Page } from 'playwright-chromium'
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { parseSync, stringify } from '@slidev/parser'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { projectRoot } from '../../packages/cli/src/log/run-command.ts'
import { findFreePort } from '../../packages/cli/test/free-port.ts'
import { readPdf } from '../../packages/cli/test/read-pdf.ts'
import { sampleCases } from '../../packages/compiler/test/sweep.ts'
import { launchBrowser } from './browser.ts'
import { runCommand } from './command.ts'
import { waitForSlide } from './geometry.ts'
import { findAlteredLiterals } from './served-sources.ts'
import { readSourceSlides } from './source-slides.ts'
import { PAGE_LOAD_TIMEOUT, startTalk } from './talk-server.ts'
import { collectPageErrors } from './walk-deck.ts'
import { getPosition } from './window-scenario.ts'

/** Next to `slides.md`, so that Slidev uses the same project files. Git ignores this name. */
const shortDeck = `slides.${process.pid}.short.md`
let folder: string

/** Four slides of the talk: the cover, a diagram, a scene and the last one, then the checksums. */
async function createShortDeck(): Promise<string> {
  const deck = parseSync(await readFile(join(projectRoot, 'slides.md'), 'utf8'), shortDeck)
  const findSlide = (tag: string) => deck.slides.find(({ content }) => content.includes(tag))!
  return stringify({
    ...deck,
    slides: [deck.slides[0]!, findSlide('```mermaid'), findSlide('<Scene '), ...deck.slides.slice(-2)],
  })
}

/** In presenter mode, clicks each of these buttons and then takes one step with Page Down, as a clicker does. */
async function presentWithClicker(page: Page): Promise<void> {
  for (const title of ['Increase font size', 'Decrease font size', 'Go to next slide', 'Toggle Presenter Layout']) {
    const start = await getPosition(page)
    await page.getByTitle(title).click()
    if (title === 'Go to next slide') await expect.poll(() => getPosition(page)).not.toBe(start)
    await waitForSlide(page)

    const position = await getPosition(page)
    await page.keyboard.press('PageDown')
    await expect.poll(() => getPosition(page), { message: title }).not.toBe(position)
    await waitForSlide(page)
  }
}

/** Returns the slides that Go to lists for a text. */
async function searchGoTo(page: Page, text: string): Promise<string> {
  await page.keyboard.press('g')
  await page.locator('#slidev-goto-input').fill(text)
  const listed = await page.locator('#slidev-goto-dialog').textContent()
  await page.keyboard.press('Escape')
  return listed ?? ''
}

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'podium-slidev-'))
  await writeFile(join(projectRoot, shortDeck), await createShortDeck())
})
afterAll(() => Promise.all([rm(folder, { recursive: true }), rm(join(projectRoot, shortDeck))]))

describe('the standard Slidev commands', () => {
  it('slidev build writes a site without the checksums', async () => {
    await runCommand('slidev', ['build', shortDeck, '--out', join(folder, 'dist')])
    expect(await readdir(join(folder, 'dist'))).toEqual(expect.arrayContaining(['assets', 'index.html', 'favicon.svg']))

    const [, checksum] = /^# hidden:([\w+/]+)/m.exec(await readFile(join(projectRoot, shortDeck), 'utf8'))!
    const files = await readdir(join(folder, 'dist'), { recursive: true })
    for (const file of files.filter(name => /\.(?:js|html|json)$/.test(name)))
      expect((await readFile(join(folder, 'dist', file), 'utf8')).includes(checksum!), file).toBe(false)
  })

  it('slidev export writes a PDF with the installed browser', { tags: 'full' }, async () => {
    const output = join(folder, 'slides.pdf')
    await runCommand('slidev', ['export', shortDeck, '--output', output])
    const { pages } = await readPdf(await readFile(output))
    const slides = await readSourceSlides(join(projectRoot, shortDeck))
    expect(pages.slice(0, slides.length).filter(text => text === '')).toEqual([])
    expect(pages.length).toBeGreaterThanOrEqual(slides.length)
  })

  it('slidev export prints only the slides in --range, also with an outline', { tags: 'full' }, async () => {
    const output = join(folder, 'range.pdf')
    await runCommand('slidev', ['export', shortDeck, '--range', '1,4', '--with-toc', '--output', output])
    const { pages } = await readPdf(await readFile(output))
    const slides = await readSourceSlides(join(projectRoot, shortDeck))
    expect(pages).toHaveLength(2)
    expect(pages[1]).toContain(slides[3]!.title)
  })

  it(
    'slidev shows edited headings in Go to, but neither the checksums nor the side editor',
    { tags: 'full' },
    async () => {
      const path = join(projectRoot, shortDeck)
      const deck = await createShortDeck()
      onTestFinished(() => writeFile(path, deck))
      const saved = `${deck.replace('editor: false', 'editor: true').replace(/^# The life.*/m, '# Orchard')}\n# Meadow\n`
      await writeFile(path, saved)

      const { url, output, end } = await startTalk('slidev', [shortDeck, '--port', `${await findFreePort()}`])
      const browser = await launchBrowser()
      try {
        const page = await browser.newPage()
        page.setDefaultNavigationTimeout(PAGE_LOAD_TIMEOUT)
        await page.goto(`${url}presenter/4`)
        await waitForSlide(page)
        await page.getByText('The official overview is the best place to start').waitFor()
        expect(await page.content()).not.toMatch(/checksums|hidden:[\w+/]{6}:/)
        expect(await page.getByTitle('Show editor').count()).toBe(0)
        expect(output()).toContain('"editor: true" is ignored')

        await page.goto(`${url}5`)
        await waitForSlide(page)
        expect(await page.locator('#slide-content h1:visible').textContent()).toBe('Meadow')
        await expect.poll(() => searchGoTo(page, 'Orchard')).toContain('Orchard')

        // The cover's title is the deck's too, so the page reloads, and would lose a key.
        await Promise.all([page.waitForEvent('load'), writeFile(path, saved.replace('# Orchard', '# Vineyard'))])
        await waitForSlide(page)
        await expect.poll(() => searchGoTo(page, 'Vineyard')).toContain('Vineyard')
      } finally {
        await browser.close()
        await end()
      }
    },
  )

  it.each(
    sampleCases<[string, string[]]>([
      ['node', ['packages/cli/src/podium.ts', 'present', '--no-open']],
      ['slidev', ['slides.md']],
    ]),
  )('%s serves the deck, and presenter mode follows a clicker', { tags: 'full' }, async (program, args) => {
    const { child, url, end } = await startTalk(program, [...args, '--port', `${await findFreePort()}`])
    const browser = await launchBrowser()
    try {
      const page = await browser.newPage()
      // A headless browser doesn't grant this permission by default.
      await page.context().grantPermissions(['screen-wake-lock'])
      page.setDefaultNavigationTimeout(PAGE_LOAD_TIMEOUT)
      const errors = await collectPageErrors(page, url)
      await page.goto(`${url}2`)
      await waitForSlide(page)
      const [, second] = await readSourceSlides(join(projectRoot, 'slides.md'))
      expect(await page.locator('#slide-content h1:visible').textContent()).toBe(second!.title)
      await page.goto(`${url}presenter/2`)
      await page.waitForSelector('#slide-content .slidev-page:visible')
      await presentWithClicker(page)
      expect(errors).toEqual({ console: [], failed: [], foreign: [] })
      if (program === 'node') expect(await findAlteredLiterals(url)).toEqual([])
    } finally {
      await browser.close()
      await end()
    }
    expect(child.exitCode ?? child.signalCode).toBe(program === 'node' ? 0 : 'SIGINT')
  })
})
