import type { Browser, BrowserContext, Page } from 'playwright-chromium'
import type { PresentedArticle } from './present-article.ts'
import { copyFile, readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { claimViteCacheDir } from '../../packages/cli/src/slidev/vite-cache-dir.ts'
import { sampleCases } from '../../packages/compiler/test/sweep.ts'
import { test } from './fixtures.ts'
import { waitForSlide } from './geometry.ts'
import { createSampleArticle, presentArticle, SLIDE_TITLES } from './present-article.ts'
import { matchVisits, recordSteps } from './step-recorder.ts'
import { getPosition, runWindowScenario, waitForSlideCount } from './window-scenario.ts'

/** Includes the cover and the closing slide. */
const SLIDE_COUNT = SLIDE_TITLES.length + 2

let talk: PresentedArticle
let browser: Browser
let presenter: Page
let projector: Page

const open = (context: BrowserContext, path: string) => talk.open(context, path)
const save = (text: string) => talk.save(text)

/** Undoes a test's edit, and waits until a window has it, so that the update can't arrive during the next test. */
async function restoreArticle(page: Page): Promise<void> {
  await save(createSampleArticle('First version'))
  await waitForSlideCount(page, SLIDE_COUNT)
}

test.beforeAll(async ({ chromium }) => {
  talk = await presentArticle(createSampleArticle('First version'))
  browser = chromium
})
afterAll(() => talk?.end())

it('keeps all windows at the same position through late joins, reloads and edits', { tags: 'full' }, async () => {
  const deleteFifth = () =>
    save(
      createSampleArticle(
        'First version',
        SLIDE_TITLES.filter(word => word !== 'Five'),
      ),
    )
  for await (const { description, expected, windows, isLast } of runWindowScenario(browser, { open, deleteFifth })) {
    if (isLast) await Promise.all(windows.map(window => waitForSlideCount(window, SLIDE_COUNT - 1)))
    const readPositions = async () => Promise.all(windows.map(window => getPosition(window).catch(() => 'loading')))
    await expect.poll(readPositions, { message: description }).toEqual(windows.map(() => expected))
    // A stray update from another window would arrive a moment later.
    await windows[0]!.waitForTimeout(300)
    expect(await readPositions(), description).toEqual(windows.map(() => expected))
    if (isLast) await restoreArticle(windows[0]!)
  }
})

it('shows every slide in a browser that drops the first request for each file', { tags: 'full' }, async () => {
  const context = await browser.newContext()
  const requested = new Set<string>()
  let dropped = 0
  await context.route(/^http/, route => {
    const isFirst = route.request().method() === 'GET' && !requested.has(route.request().url())
    requested.add(route.request().url())
    dropped += Number(isFirst)
    return isFirst ? route.abort('failed') : route.continue()
  })
  const page = await context.newPage()
  const url = talk.address('1')
  // The first request is for the page itself, so the user has to open it again.
  await expect(page.goto(url)).rejects.toThrow()
  await page.waitForURL('chrome-error://**')
  await page.goto(url)
  for (const title of ['First version', ...SLIDE_TITLES]) {
    await expect.poll(() => page.locator('#slide-content h1:visible').allTextContents()).toEqual([title])
    await page.keyboard.press('ArrowDown')
  }
  expect(dropped).toBeGreaterThan(100)
  // The simulator is served as one bundle.
  expect([...requested].filter(url => /\/cluster\/.*\.ts/.test(url))).toEqual([])
  await context.close()
})

/** Opens the first slide, and holds the requests that match until `release` is called. */
async function openWhileHolding(context: BrowserContext, url: RegExp): Promise<{ page: Page; release: () => void }> {
  const { promise: released, resolve: release } = Promise.withResolvers<void>()
  onTestFinished(() => context.close())
  await context.route(url, route => released.then(() => route.continue()))
  const page = await context.newPage()
  await page.goto(talk.address('1'), { waitUntil: 'commit' })
  return { page, release }
}

const RE_ENTRY = /@slidev\/client\/main\.ts/

it.each([
  ['light', 'auto', 'rgb(255, 255, 255)'],
  ['dark', 'auto', 'rgb(14, 23, 41)'],
  ['light', 'dark', 'rgb(14, 23, 41)'],
] as const)(
  'shows the title before any module, on a %s system with Slidev set to %s',
  async (system, stored, paper) => {
    const context = await browser.newContext({ colorScheme: system })
    await context.addInitScript(scheme => localStorage.setItem('slidev-color-schema', scheme), stored)
    const { page } = await openWhileHolding(context, RE_ENTRY)

    await page.getByRole('heading', { name: 'First version' }).waitFor()
    await page.getByRole('progressbar', { name: 'Loading the slides…' }).waitFor()
    const screen = page.locator('#loading-screen')
    await expect.poll(() => screen.evaluate(element => getComputedStyle(element).backgroundColor)).toBe(paper)
    expect(await page.getByRole('alert').count()).toBe(0)
  },
)

it('shows no title before the password is entered', async () => {
  expect(await (await fetch(talk.address('1').split('?')[0]!)).text()).not.toContain('First version')
})

it('goes from the loading screen straight to the slide, without waiting for the controls or other slides', async () => {
  const context = await browser.newContext()
  await context.addInitScript(`sessionStorage.blankFrames = 0
    addEventListener('DOMContentLoaded', () => (${countBlankFrames})('#loading-screen, #slide-content .slidev-layout'))`)
  const { page, release } = await openWhileHolding(context, /\/(?:Nav)?Controls\.vue|\/slides\/[2-9]\/md/)
  await waitForSlide(page)
  expect(await page.evaluate(() => Number(sessionStorage.blankFrames))).toBe(0)

  await page.keyboard.press('g')
  release()
  await page.locator('#slidev-goto-input:focus').waitFor()
})

it('points to the terminal if the slides fail to load', async () => {
  const context = await browser.newContext({ serviceWorkers: 'block' })
  onTestFinished(() => context.close())
  await context.route(RE_ENTRY, route => route.fulfill({ status: 500 }))
  const page = await context.newPage()
  await page.goto(talk.address('1'), { waitUntil: 'commit' })
  await page.getByRole('alert').getByText('check the terminal').waitFor()
})

it('pre-bundles dependencies that import only Vue, since nothing else resolves from an installed cache', async () => {
  const folder = join(claimViteCacheDir({ mode: 'dev', userRoot: join(talk.folder, 'deck') }), 'deps')
  const files = (await readdir(folder)).filter(name => name.endsWith('.js'))
  const code = (await Promise.all(files.map(name => readFile(join(folder, name), 'utf8')))).join('\n')
  expect(new Set(code.match(/(?<=^(?:import|export) .* from ")[^."][^"]*/gm))).toEqual(new Set(['vue']))
})

/** The service worker doubles load times, so it is only installed after a dropped request. */
const hasWorker = (page: Page) => page.evaluate(() => navigator.serviceWorker.controller !== null).catch(() => false)

it.each(
  sampleCases<[string, RegExp]>([
    ['slide', /\/@slidev\/slides\/7\/md/],
    ['font', /\.woff2/],
  ]),
)('reloads the page when a %s request is dropped', { tags: 'full' }, async (_, file) => {
  const context = await browser.newContext()
  let requested = 0
  await context.route(file, route => (++requested === 1 ? route.abort('failed') : route.continue()))
  const page = await context.newPage()
  await page.goto(talk.address('1'))
  await expect.poll(() => hasWorker(page)).toBe(true)
  await page.goto(talk.address('7'))
  await expect.poll(() => page.locator('#slide-content h1:visible').allTextContents()).toEqual(['Seven'])
  expect(await page.evaluate(() => document.fonts.check('20px "Inter Variable"', 'Seven'))).toBe(true)
  await context.close()
})

describe('a presenter and an audience', () => {
  let presenterPage: Page
  let audience: Page

  beforeAll(async () => {
    presenterPage = await open(await browser.newContext(), 'presenter/1')
    audience = await open(await browser.newContext(), '')
  })
  afterAll(() => Promise.all([presenterPage, audience].map(page => page.context().close())))

  it('shows the audience the pointer, zoom and a black screen but no toolbar, and the next step restores the slide', async () => {
    await audience.setViewportSize({ width: 1024, height: 768 })
    const readToolbarOpacity = () =>
      audience.locator('nav').evaluate(({ parentElement }) => getComputedStyle(parentElement!).opacity)
    await expect.poll(readToolbarOpacity).toBe('0')
    await audience.mouse.move(20, 750)
    await expect.poll(readToolbarOpacity).toBe('1')
    await audience.mouse.move(500, 100)
    await expect.poll(readToolbarOpacity).toBe('0')
    await presenterPage.bringToFront()
    await presenterPage.mouse.move(300, 250)
    await audience.locator('.pointer-dot').waitFor()
    expect(await audience.locator('#slide-content > div > svg').isVisible()).toBe(false)
    expect(await presenterPage.locator('.pointer-dot').count()).toBe(0)
    // Animations pause in background windows.
    const expectZoom = async (scale: string) => {
      await audience.bringToFront()
      await expect
        .poll(() => audience.locator('#slideshow').evaluate(slides => getComputedStyle(slides).scale))
        .toBe(scale)
      await presenterPage.bringToFront()
    }
    await presenterPage.keyboard.press('z')
    await expectZoom('2')
    await presenterPage.keyboard.press('z')
    await expectZoom('none')
    await presenterPage.mouse.move(0, 0)
    await audience.locator('.pointer-dot').waitFor({ state: 'detached' })
    const readPixel = async () =>
      (await audience.screenshot({ clip: { x: 600, y: 300, width: 1, height: 1 } })).toString('base64')
    const light = await readPixel()
    await presenterPage.keyboard.press('b')
    await presenterPage.getByText('The audience’s screen is black').waitFor()
    await expect.poll(readPixel).not.toBe(light)
    const black = await readPixel()
    await presenterPage.keyboard.press('ArrowDown')
    await presenterPage.getByText('The audience’s screen is black').waitFor({ state: 'detached' })
    await expect.poll(readPixel).not.toBe(black)

    await presenterPage.keyboard.press('ArrowUp')
    await expect.poll(() => getPosition(audience)).toBe('1.0')
  })

  it('shows the presenter’s steps in order in a slow audience window', { tags: 'full' }, async () => {
    const windows = [presenterPage, audience]
    await Promise.all(windows.map(page => page.waitForLoadState('networkidle')))
    const devtools = await audience.context().newCDPSession(audience)
    await devtools.send('Emulation.setCPUThrottlingRate', { rate: 2 })

    const { led, followed } = await recordSteps(presenterPage, audience)

    expect(
      matchVisits(led, followed).filter(({ cause }) => !cause),
      'visits out of order',
    ).toEqual([])
    expect(followed.length).toBeGreaterThan(1)
    expect(followed.at(-1)?.position).toBe(led.at(-1)?.position)
  })
})

/** Runs in the page: counts the frames without a slide in sessionStorage, so that the count survives a reload. */
function countBlankFrames(selector: string): void {
  const slides = [...document.querySelectorAll<HTMLElement>(selector)]
  if (!slides.some(slide => slide.offsetWidth > 0)) sessionStorage.blankFrames = Number(sessionStorage.blankFrames) + 1
  requestAnimationFrame(() => countBlankFrames(selector))
}

it('leaves the screen blank for at most one frame when a slide is added', { tags: 'full' }, async () => {
  const context = await browser.newContext()
  await context.addInitScript(
    `requestAnimationFrame(() => (${countBlankFrames})('.last-slide, #slide-content .slidev-layout'))`,
  )
  const audience = await open(context, '3')
  onTestFinished(() => restoreArticle(audience).finally(() => context.close()))
  await audience.evaluate(() => (sessionStorage.blankFrames = 0))
  await save(createSampleArticle('First version', ['New', ...SLIDE_TITLES]))
  await waitForSlideCount(audience, SLIDE_COUNT + 1)
  expect(await audience.evaluate(() => Number(sessionStorage.blankFrames))).toBeLessThanOrEqual(1)
  // The third slide is now the fourth, even in a window without a presenter.
  await expect.poll(() => getPosition(audience)).toBe('4.0')
})

/** Reads the presenter's timer from the tab's storage. */
function readTimer() {
  return presenter.evaluate(
    () => JSON.parse(sessionStorage.getItem('podium:clock') ?? '{}') as { status?: string; startedAt?: number },
  )
}

it('starts over after all windows were closed, and starts the timer on the first step', async () => {
  presenter = await open(await browser.newContext(), 'presenter/1')
  expect(await getPosition(presenter)).toBe('1.0')
  projector = await open(await browser.newContext(), '')
  // A timer that never ran isn't stored.
  await expect.poll(async () => (await readTimer()).status ?? 'stopped').toBe('stopped')
  await presenter.bringToFront()
  const pressedAt = Date.now()
  await presenter.keyboard.press('ArrowDown')
  await expect.poll(readTimer).toMatchObject({ status: 'running' })
  // The cover's time has already passed.
  expect((await readTimer()).startedAt).toBeLessThan(pressedAt)
  await presenter.keyboard.press('ArrowUp')
  await expect.poll(() => getPosition(projector)).toBe('1.0')
})

it('applies recent clicks to a slide that is still loading, and drops older ones', async () => {
  let arrive = () => {}
  const there = new Promise<void>(resolve => (arrive = resolve))
  await presenter.route(/slides\/5\/md|__slidev_5\.md/, async route => {
    await there
    await route.continue()
  })
  await presenter.reload()
  await waitForSlide(presenter)
  await presenter.bringToFront()
  for (const key of ['ArrowDown', 'ArrowDown', 'ArrowDown', 'ArrowDown', 'Space', 'Space'])
    await presenter.keyboard.press(key)
  await presenter.locator('#slide-loading').waitFor()
  await expect.poll(() => getPosition(projector)).toBe('5.0')
  // Lets the first clicks expire, then stops the clock, so that a busy machine can't drop the next ones too.
  await presenter.evaluate(async () => {
    await new Promise(resolve => setTimeout(resolve, 1_000))
    const now = performance.now()
    performance.now = () => now
  })
  for (const key of ['Space', 'Space']) await presenter.keyboard.press(key)
  // A click that may still be dropped must move no window, or it would have to move back.
  expect(new URL(presenter.url()).searchParams.get('clicks')).toBeNull()
  expect(await getPosition(projector)).toBe('5.0')
  arrive()
  await waitForSlide(presenter)
  await expect.poll(() => getPosition(presenter)).toBe('5.2')
  await expect.poll(() => getPosition(projector)).toBe('5.2')
  await presenter.evaluate(() => Reflect.deleteProperty(performance, 'now'))
})

/** Versions differ in the second slide, because a change to the cover would reload every window. */
const createVersion = (title: string) => createSampleArticle('Second version', [title, ...SLIDE_TITLES.slice(1)])
const readHeading = () => projector.locator('#slide-content h1:visible').first().textContent()

it('shows the new slides soon after the article is saved', async () => {
  for (let slide = 5; slide > 1; slide--) await presenter.keyboard.press('ArrowUp')
  await expect.poll(() => getPosition(projector)).toBe('1.0')
  await save(createSampleArticle('Second version'))
  await expect.poll(readHeading).toBe('Second version')
  // Each window reloads on its own.
  await expect.poll(() => presenter.title()).toContain('Second version')
  await waitForSlide(presenter)
})

it('keeps the last valid slides on an error, and reports it in the terminal and to the presenter only', async () => {
  const good = await readFile(join(talk.folder, 'deck', 'article.md'), 'utf8')
  await save('+++\ntitle = Third\n+++\n')
  const message = presenter.locator('#deck-message')
  await message.waitFor()
  const line = (await message.textContent())!.split('\n')[0]!
  expect(line).toMatch(/article\.md:2: error: \S/)
  await expect.poll(talk.output).toContain(line)
  expect(await readHeading()).toBe('Second version')
  expect(await projector.locator('#deck-message').count()).toBe(0)
  expect(await readFile(join(talk.folder, 'deck', 'article.md'), 'utf8')).toBe(good)
  await presenter.reload()
  await message.waitFor()
})

it('clears the error when the article is fixed', async () => {
  await waitForSlide(presenter)
  await save(createVersion('Fourth version'))
  await presenter.locator('#deck-message').waitFor({ state: 'detached' })
  await presenter.keyboard.press('ArrowDown')
  await expect.poll(readHeading).toBe('Fourth version')
})

it('prints a warning once in the terminal and shows it briefly to the presenter', async () => {
  await save(`${createVersion('Fifth version')}\n[elsewhere](#nowhere)\n`)
  const message = presenter.locator('#deck-message[role=status]')
  await message.waitFor()
  expect(await message.textContent()).toMatch(/^\S*article\.md:\d+: warning: link to #nowhere /)
  expect(await projector.locator('#deck-message').count()).toBe(0)
  await save(`${createVersion('Sixth version')}\n[elsewhere](#nowhere)\n`)
  await expect.poll(readHeading).toBe('Sixth version')
  expect(talk.output().split('link to #nowhere')).toHaveLength(2)
  await message.waitFor({ state: 'detached' })
})

it('keeps the position when the first formula makes Slidev restart its server', { tags: 'full' }, async () => {
  const readPosition = () => getPosition(presenter).catch(() => 'loading')
  await waitForSlide(presenter)
  await presenter.bringToFront()
  for (let at = Number.parseInt(await readPosition()); at < 4; at++) await presenter.keyboard.press('ArrowDown')
  await expect.poll(readPosition).toBe('4.0')
  const { startedAt } = await readTimer()
  expect(startedAt).toBeGreaterThan(0)
  // The same save deletes the current slide, so finding its predecessor needs the previous deck.
  const titles = [...SLIDE_TITLES.filter(word => word !== 'Four'), 'Last']
  await save(createSampleArticle('Seventh version', titles).replace('## Three\n\nOne', '$& $\\ce{H2O}$'))
  await expect.poll(readHeading, { timeout: 120_000 }).toBe('Three')
  for (const window of [presenter, projector])
    await expect.poll(() => getPosition(window).catch(() => 'loading'), { timeout: 120_000 }).toBe('3.0')
  await expect.poll(readTimer).toMatchObject({ status: 'running', startedAt })

  const formula = projector.locator('#slide-content .katex annotation')
  await expect.poll(() => formula.allTextContents()).toEqual(['\\ce{H2O}'])
})

it('plays a video for the audience when the presenter starts it', { tags: 'full' }, async () => {
  const [here, there] = [presenter, projector]
  await copyFile(resolveProjectPath('tests/fixtures/red-rectangle.webm'), join(talk.folder, 'square.webm'))
  await save(`${createSampleArticle('With a film', ['Two'])}\n## A film\n\n![A square](square.webm)\n`)
  const findVideo = (page: Page) => page.locator('#slide-content [data-slidev-no="3"] video')
  await expect
    .poll(() => Promise.all([here, there].map(page => page.title())))
    .toEqual([expect.stringContaining('With a film'), 'With a film'])
  await waitForSlide(here)
  await here.bringToFront()
  for (let at = Number.parseInt(await getPosition(here)); at < 3; at++) await here.keyboard.press('ArrowDown')
  await findVideo(there).waitFor()
  await findVideo(here).evaluate((video: HTMLVideoElement) => video.play())
  await expect
    .poll(() => findVideo(there).evaluate((video: HTMLVideoElement) => video.played.length))
    .toBeGreaterThan(0)
})

it('updates the list of slides when a custom slide moves', { tags: 'full' }, async () => {
  await writeFile(join(talk.folder, 'custom.slide.md'), '# Custom\n')
  const saveWithCustomSlide = (section: string) =>
    save(createSampleArticle('Moved').replace(`## ${section}\n`, '$&\n<!-- slide: file custom.slide.md -->\n'))
  const findCustomSlide = () =>
    projector
      .evaluate(`__slidev__.nav.slides.find(({ meta }) => meta.slide.title === 'Custom').no`)
      .catch(() => 'loading')

  await saveWithCustomSlide('Seven')
  await expect.poll(findCustomSlide).toBe(7)
  await waitForSlide(projector)
  await saveWithCustomSlide('Eight')
  await expect.poll(findCustomSlide).toBe(8)
})

it('shows an edited title as text while loading, in the article’s language', { tags: 'full' }, async () => {
  await save(createSampleArticle('1 <b> 2 & $& </script>').replace('"en"', '"fr"'))
  await expect.poll(async () => (await fetch(talk.address('1'))).text()).toContain('Chargement')
  const { page } = await openWhileHolding(await browser.newContext(), RE_ENTRY)
  const title = await page.getByRole('heading').textContent()
  expect(title!.replaceAll('\u2060', '')).toBe('1 <b> 2 & $& </script>')
})
