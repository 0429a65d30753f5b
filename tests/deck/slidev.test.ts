import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { parseSync, stringify } from '@slidev/parser'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { projectRoot } from '../../src/cli/command.ts'
import { readPdf } from '../../src/cli/pdf/read-pdf.ts'
import { launchBrowser } from './browser.ts'
import { command } from './command.ts'
import { settle } from './geometry.ts'
import { isLongRun } from './long-run.ts'
import { differentSources } from './served-sources.ts'
import { sourceSlides } from './source.ts'
import { PATIENCE, startTalk } from './talk.ts'
import { listen } from './walk.ts'

/** Beside `slides.md`, as Slidev's own files there are taken; git ignores the name. */
const few = `slides.${process.pid}.short.md`
/** The whole talk is served once here, and by plain Slidev as well in the long run. */
const plain = isLongRun ? 'slides.md' : few
let folder: string

/** Four slides of the talk: its cover, a diagram, a scene, and its last. */
async function fewSlides(): Promise<string> {
  const deck = parseSync(await readFile(join(projectRoot, 'slides.md'), 'utf8'), few)
  const first = (tag: string) => deck.slides.find(({ content }) => content.includes(tag))!
  return stringify({ ...deck, slides: [deck.slides[0]!, first('<Diagram '), first('<Scene '), deck.slides.at(-1)!] })
}

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'podium-slidev-'))
  await writeFile(join(projectRoot, few), await fewSlides())
})
afterAll(() => Promise.all([rm(folder, { recursive: true }), rm(join(projectRoot, few))]))

describe('the plain commands that every Slidev user knows', () => {
  it('slidev build writes a site', async () => {
    await command('slidev', ['build', few, '--out', join(folder, 'dist')])
    expect(await readdir(join(folder, 'dist'))).toEqual(expect.arrayContaining(['assets', 'index.html', 'favicon.svg']))
  })

  it('slidev export writes a PDF, with whatever browser the machine has', async () => {
    const output = join(folder, 'slides.pdf')
    await command('slidev', ['export', few, '--output', output])
    const { pages } = await readPdf(await readFile(output))
    const slides = await sourceSlides(join(projectRoot, few))
    expect(pages.slice(0, slides.length).filter(text => text === '')).toEqual([])
    expect(pages.length).toBeGreaterThanOrEqual(slides.length)
  })

  it.each([
    ['slidev', [plain, '--port', '3911'], plain],
    ['node', ['src/cli/podium.ts', 'present', '--no-open', '--port', '3912'], 'slides.md'],
  ])('%s serves the deck and the presenter’s view', async (program, args, entry) => {
    const { child, url, end } = await startTalk(program, args)
    const browser = await launchBrowser()
    try {
      const page = await browser.newPage()
      // A browser without windows grants it to nobody by itself.
      await page.context().grantPermissions(['screen-wake-lock'])
      page.setDefaultNavigationTimeout(PATIENCE)
      const complaints = await listen(page, url)
      await page.goto(`${url}2`)
      await settle(page)
      const [, second] = await sourceSlides(join(projectRoot, entry))
      expect(await page.locator('#slide-content h1:visible').textContent()).toBe(second!.title)
      await page.goto(`${url}presenter/2`)
      await page.waitForSelector('#slide-content .slidev-page:visible')
      expect(complaints).toEqual({ console: [], failed: [], foreign: [] })
      if (program === 'node')
        expect(await differentSources(url)).toEqual([])
    }
    finally {
      await browser.close()
      await end()
    }
    expect(child.exitCode ?? child.signalCode).toBe(program === 'node' ? 0 : 'SIGINT')
  })
})
