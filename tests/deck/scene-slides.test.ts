import type { Browser, Page } from 'playwright-chromium'
import type { FileServer } from './serve.ts'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { exportPdf } from '../../src/cli/pdf/pdf.ts'
import { lettersOf, readPdf } from '../../src/cli/pdf/read-pdf.ts'
import { sceneCues } from '../../src/scenes/cues.ts'
import { launchBrowser } from './browser.ts'
import { sceneDeck, sceneSite } from './built-site.ts'
import { serveFolder } from './serve.ts'

/** What a page does once it has settled, on a busy machine too. */
const soon = <T>(look: () => T) => expect.poll(look, { timeout: 15_000 })

/**
 * Slides of tests/fixtures/scenes: 1 cover, 2 none, 3 a scene, 4 a scene with another input after a v-click, 5 a wrong
 * input, 6 a scene with little room, 7 to 11 none, 12 and 14 scenes that `live.test.ts` takes over, and 15 a task.
 */
let browser: Browser
let server: FileServer
let folder: string
let site: string

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'scene-slides-'))
  site = await sceneSite()
  server = await serveFolder(site)
  browser = await launchBrowser()
})

afterAll(async () => {
  await browser?.close()
  await server?.close()
  await rm(folder, { recursive: true, force: true })
})

const shown = '.slidev-page:not([style*="display: none"]) .scene'

async function open(path: string, reducedMotion: 'reduce' | 'no-preference' = 'reduce'): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 980, height: 552 }, reducedMotion })
  await page.goto(`${server.url}#${path}`)
  // What the page was delivered with has given way to the slide itself.
  await page.locator('#prerendered').waitFor({ state: 'detached' })
  await page.locator(shown).or(page.locator('[role=alert]')).first().waitFor()
  return page
}

async function step(page: Page): Promise<number> {
  return Number(await page.locator(shown).getAttribute('data-step'))
}

it('gives a link to the site its picture, where the site was told its address', async () => {
  const page = await open('/3')
  expect(await page.locator('head meta[property="og:image"]').getAttribute('content')).toBe('https://example.org/talks/cover.png')
  await page.close()
})

describe('a scene on a slide', () => {
  it('takes a click a step, forwards and backwards, and keeps it in the address', async () => {
    const page = await open('/3')
    await soon(() => step(page)).toBe(0)
    expect(await page.locator('.slidev-page:visible').textContent()).toContain('Said by the slide\'s own script.')
    for (const [key, expected] of [['ArrowRight', 1], ['ArrowRight', 2], ['ArrowLeft', 1]] as const) {
      await page.keyboard.press(key)
      await soon(() => step(page)).toBe(expected)
    }
    expect(page.url()).toContain('clicks=1')
    await page.close()
  })

  it.each([
    ['Slidev reads the address', '#app *'],
    ['the slide has not been drawn yet', '#page-root'],
  ])('takes the click of who is quick, while %s', async (_, sign) => {
    const page = await browser.newPage({ viewport: { width: 980, height: 552 }, reducedMotion: 'reduce' })
    await page.addInitScript((sign) => {
      const watcher = new MutationObserver(() => {
        if (!document.querySelector(sign))
          return
        watcher.disconnect()
        for (const kind of ['keydown', 'keyup'])
          document.body.dispatchEvent(new KeyboardEvent(kind, { key: 'ArrowRight', code: 'ArrowRight', bubbles: true }))
      })
      watcher.observe(document, { childList: true, subtree: true })
    }, sign)
    await page.goto(`${server.url}#/3`)
    await page.locator('#prerendered').waitFor({ state: 'detached' })
    await soon(() => page.url()).toContain('#/3?clicks=1')
    await soon(() => step(page)).toBe(1)
    await page.close()
  })

  it('opens at the step that its address names', async () => {
    const page = await open('/3?clicks=4')
    await soon(() => step(page)).toBe(4)
    await page.close()
  })

  it('goes by its own controls too, and the address follows', async () => {
    const page = await open('/3?clicks=1')
    await soon(() => step(page)).toBe(1)
    await page.locator(`${shown} input[type=range]`).fill('5')
    await soon(() => step(page)).toBe(5)
    expect(page.url()).toContain('clicks=5')
    await page.close()
  })

  it('waits for the clicks before it, and takes another input', async () => {
    const page = await open('/4')
    await soon(() => step(page)).toBe(0)
    await page.keyboard.press('ArrowRight')
    await soon(() => page.url()).toContain('clicks=1')
    expect(await step(page)).toBe(0)
    await page.keyboard.press('ArrowRight')
    await soon(() => step(page)).toBe(1)
    expect(await page.locator(`${shown} :is([data-part=a], [data-part=b]):not([data-away])`).count()).toBe(2)
    await page.close()
  })

  it('says what is wrong with its input', async () => {
    const page = await open('/5')
    await soon(() => page.locator('[role=alert]').textContent()).toContain(
      'nodes[0].cpu: "four" is not a quantity such as 2, 500m or 1Gi',
    )
    await page.close()
  })

  it('is drawn smaller where there is less room, and nothing is cut off', async () => {
    const page = await open('/6')
    await soon(() => step(page)).toBe(0)
    await page.locator(shown).waitFor()
    const widths = async () => {
      const [box, scene] = await Promise.all([
        page.locator('.scene-box:has(.scene)').filter({ visible: true }).boundingBox(),
        page.locator(shown).boundingBox(),
      ])
      return box
        && scene && {
        isWide: scene.width > 400,
        isInBox: scene.width <= box.width + 1,
        isOnSlide: scene.x + scene.width <= 980,
      }
    }
    await soon(widths).toEqual({ isWide: true, isInBox: true, isOnSlide: true })
    await page.close()
  })

  it('shows the presenter its next frame, still', async () => {
    const page = await open('/presenter/3?clicks=2')
    await soon(() =>
      page.locator('.scene').evaluateAll(scenes => scenes.map(scene => (scene as HTMLElement).dataset.step)),
    ).toEqual(['2', '3'])
    expect(await page.locator('.scene [aria-live]').count()).toBe(1)
    expect(await page.locator('.scene .board-controls').count()).toBe(0)
    await page.close()
  })

  it('stands still in the overview', async () => {
    const page = await open('/3', 'no-preference')
    await soon(() => step(page)).toBe(0)
    await page.keyboard.press('o')
    const thumbnails = page.locator('.z-modal .scene')
    await soon(() => thumbnails.count()).toBeGreaterThan(0)
    expect(await thumbnails.locator('.board-controls, [aria-live]').count()).toBe(0)
    expect(
      await page.evaluate(
        () =>
          document.getAnimations().filter(({ effect }) => (effect as KeyframeEffect).target?.closest('.scene')).length,
      ),
    ).toBe(0)
    await page.close()
  })

  it('is left alone by the browser when a class changes around it, as on each click', async () => {
    const page = await open('/3')
    const devtools = await page.context().newCDPSession(page)
    const events: { name: string, ts: number, args: { elementCount?: number } }[] = []
    devtools.on('Tracing.dataCollected', ({ value }) => events.push(...value as unknown as typeof events))
    await devtools.send('Tracing.start', {
      transferMode: 'ReportEvents',
      traceConfig: { includedCategories: ['devtools.timeline'] },
    })
    await page.evaluate(() => {
      const look = () => getComputedStyle(document.querySelector('.board-picture text')!).fill
      look()
      console.timeStamp('other class')
      document.getElementById('slideshow')!.classList.toggle('other')
      look()
    })
    const ended = new Promise(resolve => devtools.once('Tracing.tracingComplete', resolve))
    await devtools.send('Tracing.end')
    await ended
    const changed = events.find(({ name }) => name === 'TimeStamp')!.ts
    const [looked] = events
      .filter(({ name, ts }) => name === 'UpdateLayoutTree' && ts > changed)
      .sort((a, b) => a.ts - b.ts)
    expect(looked!.args.elementCount).toBeLessThan(10)
    await page.close()
  })

  it('has a page a step on paper, if that is asked for', async () => {
    const clicks = join(folder, 'clicks.pdf')
    const captions = await sceneCues('scheduler-decision', undefined, 'en')
    const pages = await exportPdf({ entry: sceneDeck, out: clicks, withClicks: true, site })
    expect(pages).toBeGreaterThan(14 + captions.length)
    const stepped = await readPdf(await readFile(clicks))
    captions.forEach((caption, index) => {
      const page = stepped.pages[stepped.labels.indexOf(`3.${index + 1}`)]!
      expect(lettersOf(page)).toContain(lettersOf(caption))
      expect(page).toContain(`Step ${index + 1} of ${captions.length}`)
    })
  })

  it('loads its code when its slide is near and not before, and not much of it', async () => {
    const page = await browser.newPage()
    const loaded: string[] = []
    page.on('response', response => loaded.push(new URL(response.url()).pathname))
    await page.goto(`${server.url}#/9`)
    // Slidev loads what it wants to have ready three seconds after the start.
    await page.waitForTimeout(4500)
    const before = new Set(loaded)
    await page.goto(`${server.url}#/3`)
    await page.locator('.scene').waitFor()
    const after = [...new Set(loaded)].filter(path => !before.has(path) && /\.(?:js|css)$/.test(path))
    const bytes = await Promise.all(after.map(async path => gzipSync(await readFile(join(site, path))).length))
    expect(after.length).toBeGreaterThan(0)
    expect(bytes.reduce((sum, size) => sum + size, 0)).toBeLessThan(150_000)
    const early = await Promise.all(
      [...before].filter(path => path.endsWith('.js')).map(path => readFile(join(site, path), 'utf8')),
    )
    expect(early.some(code => code.includes('Taints are checked first'))).toBe(false)
    await page.close()
  })
})
