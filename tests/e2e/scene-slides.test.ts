import type { Browser, Page } from 'playwright-chromium'
import type { ServedSite } from './fixtures.ts'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, describe, expect, it } from 'vitest'
import { exportPdf } from '../../packages/cli/src/export/pdf/export-pdf.ts'
import { normalizePdfText } from '../../packages/cli/src/export/pdf/read-pdf.ts'
import { readPdf } from '../../packages/cli/test/read-pdf.ts'
import { getSceneCaptions } from '../../packages/kubernetes/src/scene-files/presenter-cues.ts'
import { BUDGETS } from '../budgets.ts'
import { sceneDeck } from './built-site.ts'
import { test } from './fixtures.ts'
import { waitForSlide } from './geometry.ts'

/**
 * The slides of tests/fixtures/scenes: 1 cover, 2 plain, 3 a scene, 4 a scene with custom input after a v-click, 5
 * invalid input, 6 a scene with little space, 7 to 11 plain, 12 and 14 scenes for `interactive-mode.test.ts`, 15 an
 * exercise.
 */
let browser: Browser
let server: ServedSite
let folder: string
let site: string

test.beforeAll(async ({ chromium, sceneSite }) => {
  folder = await mkdtemp(join(tmpdir(), 'scene-slides-'))
  site = sceneSite.folder
  server = sceneSite
  browser = chromium
})

afterAll(() => rm(folder, { recursive: true, force: true }))

const VISIBLE_SCENE = '.slidev-page:not([style*="display: none"]) .scene'

async function open(path: string, reducedMotion: 'reduce' | 'no-preference' = 'reduce'): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 980, height: 600 }, reducedMotion })
  await page.goto(`${server.url}#${path}`)
  // Wait until Slidev has replaced the prerendered slide.
  await page.locator('#prerendered').waitFor({ state: 'detached' })
  await page.locator(VISIBLE_SCENE).or(page.locator('[role=alert]')).first().waitFor()
  return page
}

async function readStep(page: Page): Promise<number> {
  return Number(await page.locator(VISIBLE_SCENE).getAttribute('data-step'))
}

it('uses an absolute URL for the preview image when the site has a base URL', async () => {
  const page = await open('/3')
  expect(await page.locator('head meta[property="og:image"]').getAttribute('content')).toBe(
    'https://example.org/talks/cover.png',
  )
  await page.close()
})

describe('a scene on a slide', () => {
  it('takes one step per click in both directions, and records it in the URL', async () => {
    const page = await open('/3')
    await expect.poll(() => readStep(page)).toBe(0)
    expect(await page.locator('.slidev-page:visible').textContent()).toContain("Said by the slide's own script.")
    for (const [key, expected] of [
      ['ArrowRight', 1],
      ['ArrowRight', 2],
      ['ArrowLeft', 1],
    ] as const) {
      await page.keyboard.press(key)
      await expect.poll(() => readStep(page)).toBe(expected)
    }
    expect(page.url()).toContain('clicks=1')
    await page.close()
  })

  it.each([
    ['Slidev reads the address', '#app *'],
    ['the slide has not been drawn yet', '#page-root'],
  ])('doesn’t lose an early key press while %s', async (_, selector) => {
    const page = await browser.newPage({ viewport: { width: 980, height: 600 }, reducedMotion: 'reduce' })
    await page.addInitScript(selector => {
      const observer = new MutationObserver(() => {
        if (!document.querySelector(selector)) return
        observer.disconnect()
        for (const kind of ['keydown', 'keyup'])
          document.body.dispatchEvent(new KeyboardEvent(kind, { key: 'ArrowRight', code: 'ArrowRight', bubbles: true }))
      })
      observer.observe(document, { childList: true, subtree: true })
    }, selector)
    await page.goto(`${server.url}#/3`)
    await page.locator('#prerendered').waitFor({ state: 'detached' })
    await expect.poll(() => page.url()).toContain('#/3?clicks=1')
    await expect.poll(() => readStep(page)).toBe(1)
    await page.close()
  })

  it('opens at the step in the URL', async () => {
    const page = await open('/3?clicks=4')
    await expect.poll(() => readStep(page)).toBe(4)
    await page.close()
  })

  it('updates the URL when its own controls are used', async () => {
    const page = await open('/3?clicks=1')
    await expect.poll(() => readStep(page)).toBe(1)
    await page.locator(`${VISIBLE_SCENE} input[type=range]`).fill('5')
    await expect.poll(() => readStep(page)).toBe(5)
    expect(page.url()).toContain('clicks=5')
    await page.close()
  })

  it('waits for earlier clicks, and accepts custom input', async () => {
    const page = await open('/4')
    await expect.poll(() => readStep(page)).toBe(0)
    await page.keyboard.press('ArrowRight')
    await expect.poll(() => page.url()).toContain('clicks=1')
    expect(await readStep(page)).toBe(0)
    await page.keyboard.press('ArrowRight')
    await expect.poll(() => readStep(page)).toBe(1)
    expect(await page.locator(`${VISIBLE_SCENE} :is([data-part=a], [data-part=b]):not([data-away])`).count()).toBe(2)
    await page.close()
  })

  it('reports invalid input', async () => {
    const page = await open('/5')
    await expect
      .poll(() => page.locator('[role=alert]').textContent())
      .toContain('nodes[0].cpu: "four" is not a quantity such as 2, 500m or 1Gi')
    await page.close()
  })

  it('scales down to the available space without clipping', async () => {
    const page = await open('/6')
    await expect.poll(() => readStep(page)).toBe(0)
    await page.locator(VISIBLE_SCENE).waitFor()
    const measureFit = async () => {
      const [box, scene] = await Promise.all([
        page.locator('.scene-box:has(.scene)').filter({ visible: true }).boundingBox(),
        page.locator(VISIBLE_SCENE).boundingBox(),
      ])
      return (
        box &&
        scene && {
          isWide: scene.width > 400,
          isInBox: scene.width <= box.width + 1,
          isOnSlide: scene.x + scene.width <= 980,
        }
      )
    }
    await expect.poll(measureFit).toEqual({ isWide: true, isInBox: true, isOnSlide: true })
    await page.close()
  })

  it('shows the presenter a static preview of the next frame', async () => {
    const page = await open('/presenter/3?clicks=2')
    await expect
      .poll(() =>
        page.locator('.scene').evaluateAll(scenes => scenes.map(scene => (scene as HTMLElement).dataset.step)),
      )
      .toEqual(['2', '3'])
    expect(await page.locator('.scene [aria-live]').count()).toBe(1)
    expect(await page.locator('.scene .view-controls').count()).toBe(0)
    await page.close()
  })

  it('shows the audience what the presenter changes, until a clicker continues the talk', async () => {
    const context = await browser.newContext({ reducedMotion: 'reduce' })
    const presenter = await context.newPage()
    const audience = await context.newPage()
    await presenter.goto(`${server.url}#/presenter/3`)
    await audience.goto(`${server.url}#/3`)
    await audience.getByRole('button', { name: 'Change it' }).waitFor()

    await presenter.getByRole('button', { name: 'Change it' }).waitFor()
    await presenter.keyboard.press('t')
    await presenter.getByRole('button', { name: 'node-2' }).click()
    await expect.poll(() => audience.locator('.view-caption[aria-live]').textContent()).toContain('node-4')

    await presenter.keyboard.press('PageDown')
    for (const page of [presenter, audience]) await page.locator('.control-panel').waitFor({ state: 'detached' })
    await expect.poll(() => readStep(audience)).toBe(1)
    await context.close()
  })

  it('is static in the overview', { tags: 'full' }, async () => {
    const page = await open('/3', 'no-preference')
    await expect.poll(() => readStep(page)).toBe(0)
    await page.keyboard.press('o')
    const thumbnails = page.locator('.z-modal .scene')
    await expect.poll(() => thumbnails.count()).toBeGreaterThan(0)
    expect(await thumbnails.locator('.view-controls, [aria-live]').count()).toBe(0)
    // The slide behind the overview may still be playing its first step.
    expect(
      await thumbnails.evaluateAll(all => all.flatMap(scene => scene.getAnimations({ subtree: true })).length),
    ).toBe(0)
    await page.close()
  })

  it('isn’t restyled when an ancestor’s class changes, as on every click', async () => {
    const page = await open('/3')
    const devtools = await page.context().newCDPSession(page)
    const events: { name: string; ts: number; args: { elementCount?: number } }[] = []
    devtools.on('Tracing.dataCollected', ({ value }) => events.push(...(value as unknown as typeof events)))
    await devtools.send('Tracing.start', {
      transferMode: 'ReportEvents',
      traceConfig: { includedCategories: ['devtools.timeline'] },
    })
    await page.evaluate(() => {
      const forceStyleRecalculation = () => getComputedStyle(document.querySelector('.view-picture text')!).fill
      forceStyleRecalculation()
      console.timeStamp('other class')
      document.getElementById('slideshow')!.classList.toggle('other')
      forceStyleRecalculation()
    })
    const ended = new Promise(resolve => devtools.once('Tracing.tracingComplete', resolve))
    await devtools.send('Tracing.end')
    await ended
    const changed = events.find(({ name }) => name === 'TimeStamp')!.ts
    const [recalculation] = events
      .filter(({ name, ts }) => name === 'UpdateLayoutTree' && ts > changed)
      .sort((a, b) => a.ts - b.ts)
    expect(recalculation!.args.elementCount).toBeLessThan(10)
    await page.close()
  })

  it('exports a page per step on request', { tags: 'full' }, async () => {
    const clicks = join(folder, 'clicks.pdf')
    const captions = await getSceneCaptions('scheduler-decision', undefined, 'en')
    const pages = await exportPdf({ entry: sceneDeck, out: clicks, withClicks: true, site })
    expect(pages).toBeGreaterThan(14 + captions.length)
    const stepped = await readPdf(await readFile(clicks))
    captions.forEach((caption, index) => {
      const page = stepped.pages[stepped.labels.indexOf(`3.${index + 1}`)]!
      expect(normalizePdfText(page)).toContain(normalizePdfText(caption))
      expect(page).toContain(`step ${index + 1} of ${captions.length}`)
    })
  })

  it('loads its code only when its slide is near, and stays within its budget', async () => {
    const page = await browser.newPage()
    const loaded: string[] = []
    page.on('request', request => loaded.push(new URL(request.url()).pathname))
    await page.goto(`${server.url}#/9`)
    await waitForSlide(page)
    // Slidev preloads after three seconds. A longer timer in the page always fires after that one.
    await page.evaluate(() => new Promise(resolve => setTimeout(resolve, 4000)))
    const before = new Set(loaded)
    // Listed in the page as the scene appears, because its controls and its cluster are prefetched soon afterwards.
    const needed = await page.evaluate(async () => {
      performance.clearResourceTimings()
      await new Promise<void>(resolve => {
        const observer = new MutationObserver(() => document.querySelector('.scene') && resolve())
        observer.observe(document.body, { childList: true, subtree: true })
        location.hash = '#/3'
      })
      return performance.getEntriesByType('resource').map(({ name }) => new URL(name).pathname)
    })
    const after = [...new Set(needed)].filter(path => !before.has(path) && /\.(?:js|css)$/.test(path))
    const bytes = await Promise.all(after.map(async path => gzipSync(await readFile(join(site, path))).length))
    expect(after.length).toBeGreaterThan(0)
    expect(bytes.reduce((sum, size) => sum + size, 0) / 1000).toBeLessThan(BUDGETS.gzippedSceneCode)
    const early = await Promise.all(
      [...before].filter(path => path.endsWith('.js')).map(path => readFile(join(site, path), 'utf8')),
    )
    expect(early.some(code => code.includes('Taints are checked first'))).toBe(false)
    await page.close()
  })
})
