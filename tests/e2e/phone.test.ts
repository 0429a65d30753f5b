// @module-tag full
import { describe, expect, it } from 'vitest'
import { useBuiltSite } from './fixtures.ts'
import { waitForSlide } from './geometry.ts'
import { decks, decksToTest, findLongScene, readSourceSlides } from './source-slides.ts'
import { pinch, swipe, tap } from './touch.ts'
import { collectPageErrors } from './walk-deck.ts'

const site = useBuiltSite()

describe.each(decksToTest)('the site in $language, on a phone', ({ language, entry }) => {
  it('navigates by touch through steps and slides, to any slide, and to the other language', async () => {
    const slides = await readSourceSlides(entry)
    const scene = findLongScene(slides)
    const other = decks.find(deck => deck.language !== language)!
    for (const viewport of [
      { width: 390, height: 844 },
      { width: 844, height: 390 },
    ]) {
      await site.open(
        `${language}/#/${scene.number}`,
        { viewport, isMobile: true, hasTouch: true, reducedMotion: 'reduce' },
        async page => {
          await waitForSlide(page)
          const bar = page.locator('.reader-bar')
          const boxes = await bar.locator(':is(button, a, label):visible').evaluateAll(targets =>
            targets.map(target => {
              const { width, height } = target.getBoundingClientRect()
              return Math.min(width, height)
            }),
          )
          // In portrait, the header has the colour scheme and the language.
          const hasHeader = viewport.width < viewport.height
          expect(boxes).toHaveLength(hasHeader ? 6 : 8)
          expect(Math.min(...boxes)).toBeGreaterThanOrEqual(44)

          await bar.locator('.reader-on').tap()
          await bar.locator('.reader-on').tap()
          await page.waitForURL(url => url.hash.includes('clicks=2'))
          await bar.locator('.reader-back').tap()
          await page.waitForURL(url => url.hash.includes('clicks=1'))
          await page.locator(hasHeader ? '#site-header .language' : '.reader-language').tap()
          await page.waitForURL(
            url => url.pathname.endsWith(`/${other.language}/`) && url.hash === `#/${scene.alias}?clicks=1`,
          )
          await waitForSlide(page)
          expect(await page.locator('#slide-content h1:visible').textContent()).toBe(
            (await readSourceSlides(other.entry))[scene.number - 1]!.title,
          )
          await page.locator('.reader-place select').selectOption(String(slides.length))
          await page.waitForURL(url => url.hash === `#/${slides.at(-1)!.alias}`)
        },
      )
    }
  })

  it.each([
    [
      'portrait',
      { width: 390, height: 844 },
      [
        { x: 250, y: 138 },
        { x: 250, y: 448 },
        { x: 250, y: 640 },
      ],
    ],
    [
      'on its side',
      { width: 844, height: 390 },
      [
        { x: 500, y: 200 },
        { x: 815, y: 300 },
      ],
    ],
  ])('advances one step per swipe or tap on a phone %s', async (_, viewport, places) => {
    const scene = findLongScene(await readSourceSlides(entry))
    await site.open(
      `${language}/#/${scene.number}`,
      { viewport, isMobile: true, hasTouch: true, reducedMotion: 'reduce' },
      async page => {
        await waitForSlide(page)
        const readClicks = () => Number(new URLSearchParams(new URL(page.url()).hash.split('?')[1]).get('clicks') ?? 0)
        const expectClicks = async (count: number, gesture: string) => {
          await expect.poll(readClicks, { message: gesture }).toBe(count)
          // A duplicate step would follow immediately.
          await page.waitForTimeout(250)
          expect(readClicks(), gesture).toBe(count)
        }
        for (const [index, place] of places.entries()) {
          await swipe(page, place, -180)
          await expectClicks(index + 1, `swipe at ${place.y}`)
        }
        const isPortrait = viewport.width < viewport.height
        if (isPortrait) {
          for (const x of [60, 250]) await tap(page, { x, y: 568 })
          await expectClicks(places.length, 'taps on the article')
        }
        await pinch(page, { x: 200, y: 150 }, 50, 300)
        await expectClicks(places.length, 'two fingers')
        const readScale = () => page.evaluate(() => visualViewport!.scale)
        await expect.poll(readScale).toBeGreaterThan(1)
        await pinch(page, { x: 200, y: 150 }, 300, 20)
        await expect.poll(readScale).toBe(1)
        // In portrait, the caption is below the slide.
        const taps = isPortrait ? [208, 348] : [200]
        for (const [index, y] of taps.entries()) {
          await tap(page, { x: 250, y })
          await expectClicks(places.length + index + 1, `tap at ${y}`)
        }
        await swipe(page, { ...places[0]!, x: 100 }, 180)
        await expectClicks(places.length + taps.length - 1, 'swipe back')
      },
    )
  })

  it('plays a scene by touch', async () => {
    const scene = findLongScene(await readSourceSlides(entry))
    await site.open(
      `${language}/#/${scene.number}`,
      { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true, reducedMotion: 'no-preference' },
      async page => {
        await waitForSlide(page)
        expect(await page.locator('.scene .controls:visible').count()).toBe(0)
        // With the timers paused, the scene only advances when the test lets time pass.
        await page.clock.install({ time: 0 })
        await page.clock.pauseAt(3_600_000)
        await page.locator('.reader-play').tap()
        await page.waitForURL(url => url.hash.includes('clicks=1'))
        const progress = page.locator('.scene:visible .waiting')
        const measureProgress = (line: Element, fraction: number) => {
          const [animation] = line.getAnimations()
          const { playState } = animation!
          animation!.currentTime = fraction * Number(animation!.effect!.getTiming().duration)
          return playState === 'paused' ? 0 : line.getBoundingClientRect().width
        }
        const early = await progress.evaluate(measureProgress, 0.25)
        expect(await progress.evaluate(measureProgress, 0.75)).toBeGreaterThan(early)
        await page.locator('.reader-speed').tap()
        await expect
          .poll(() => page.locator('.reader-speed').textContent())
          .toContain(language === 'fr' ? '1,5' : '1.5')
        const duration = await progress.evaluate(line => Number(line.getAnimations()[0]!.effect!.getTiming().duration))
        await page.clock.fastForward(Math.ceil(duration) + 1)
        await page.waitForURL(url => url.hash.includes('clicks=2'))
        await progress.waitFor({ state: 'attached' })
        await page.locator('.reader-play').tap()
        await expect.poll(() => page.locator('.waiting').count()).toBe(0)
        await page.clock.resume()
        await page.goto(`${page.url().split('#')[0]}#/1`)
        await page.locator('.reader-play').waitFor({ state: 'detached' })
      },
    )
  })

  it('fits the screen and logs no errors', async () => {
    await site.open(
      `${language}/`,
      { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true, serviceWorkers: 'allow' },
      async page => {
        const errors = await collectPageErrors(page, site.url())
        await page.reload()
        await waitForSlide(page)
        const { width, sideways: overflow } = await page.evaluate(() => ({
          width: document.querySelector('#slide-content')!.getBoundingClientRect().width,
          sideways: document.documentElement.scrollWidth - document.documentElement.clientWidth,
        }))
        expect(width).toBeCloseTo(390, 0)
        expect(overflow).toBe(0)
        expect(errors).toEqual({ console: [], failed: [], foreign: [] })
      },
    )
  })
})

it('shows the text below a slide only after the last click, unless the reader asks for it', async () => {
  const options = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true }
  const slides = await readSourceSlides(decks[0]!.entry)
  await site.open('en/#/lab-delete', options, async page => {
    const readText = () => page.locator('.article-text').textContent()
    const reveal = page.getByRole('button', { name: 'Show it now' })
    await waitForSlide(page)
    expect(await readText()).not.toContain('Three, with new names')
    await page.locator('.reader-on').tap()
    await page.waitForURL(/clicks=1/)
    expect(await readText()).not.toContain('web-7887448d46-mkhjv')
    await page.locator('.reader-on').tap()
    await expect.poll(readText).toContain('Three, with new names')
    await page.locator('.reader-back').tap()
    await reveal.tap()
    await expect.poll(readText).toContain('Three, with new names')

    for (const alias of ['lab-apply', 'lab-image', 'lab-mend', 'lab-drain']) {
      await page.goto(`${site.url()}en/#/${alias}`)
      await page.locator(`[data-slidev-no="${slides.find(slide => slide.alias === alias)!.number}"]`).waitFor()
      await waitForSlide(page)
      await reveal.waitFor()
      expect(await readText(), alias).not.toContain('kubectl')
    }
  })
})

it('keeps the text clear of the slide in a narrow window with a mouse', async () => {
  await site.open('en/#/lab-delete', { viewport: { width: 390, height: 780 } }, async page => {
    await waitForSlide(page)
    const measureGap = async () => {
      const slide = (await page.locator('#slide-content').boundingBox())!
      return (await page.locator('.article-text').boundingBox())!.y - slide.y - slide.height
    }
    await expect.poll(measureGap).toBeGreaterThanOrEqual(0)
  })
})
