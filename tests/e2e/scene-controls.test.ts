import type { Browser, BrowserContextOptions, Locator, Page } from 'playwright-chromium'
import type { ServedSite } from './fixtures.ts'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { test } from './fixtures.ts'
import { checkSlideGeometry, waitForSlide } from './geometry.ts'

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }
const LAPTOP = { viewport: { width: 1366, height: 768 } }
/** Part of a message that only the simulated scheduler has. */
const SIMULATOR_TEXT = 'node(s) were unschedulable'

let browser: Browser
let server: ServedSite
let site: string

test.beforeAll(({ chromium, smallSite }) => {
  site = smallSite.folder
  server = smallSite
  browser = chromium
})

async function openPage(options: BrowserContextOptions): Promise<Page> {
  const context = await browser.newContext({ serviceWorkers: 'block', reducedMotion: 'reduce', ...options })
  onTestFinished(() => context.close())
  return context.newPage()
}

async function openSlide(page: Page, route: string): Promise<void> {
  await page.goto(`${server.url}en/#/${route}`)
  await page.locator('#prerendered').waitFor({ state: 'detached' })
  await findButton(page, 'Change it').waitFor()
}

function findButton(scope: Page | Locator, name: string): Locator {
  return scope.getByRole('button', { name, exact: true })
}

async function expectText(locator: Locator, text: string): Promise<void> {
  await expect.poll(async () => (await locator.allTextContents()).join(' ')).toContain(text)
}

/** Returns a function that tells whether the page has downloaded the simulator. */
function trackSimulator(page: Page): () => Promise<boolean> {
  const paths: string[] = []
  page.on('request', request => paths.push(new URL(request.url()).pathname))
  return async () => {
    const scripts = paths.filter(path => path.endsWith('.js')).map(path => readFile(join(site, path), 'utf8'))
    return (await Promise.all(scripts)).some(code => code.includes(SIMULATOR_TEXT))
  }
}

/** Delays a chunk until the returned function is called. */
async function holdScript(page: Page, name: string): Promise<() => void> {
  let release = () => {}
  const released = new Promise<void>(resolve => (release = resolve))
  await page.route(new RegExp(`/${name}-[^/]*\\.js`), route => released.then(() => route.continue()))
  return release
}

const findField = (scope: Page | Locator) => scope.getByLabel('Any kubectl write')
const findPicture = (scope: Page | Locator) => scope.locator('.view-picture:visible > :not([data-away])')
const findCaption = (page: Page) => page.locator('.view-caption[aria-live]')

describe.each([
  { method: 'touch', device: PHONE, opening: 'B has no node yet', press: (button: Locator) => button.tap() },
  {
    method: 'keyboard',
    device: LAPTOP,
    opening: 'the scheduler writes one field',
    press: (button: Locator) => button.press('Enter'),
  },
])('by $method', ({ device, opening, press }) => {
  it('changes both pictures in the reading view, and loads the simulator only then', async () => {
    const page = await openPage(device)
    const hasSimulator = trackSimulator(page)
    await page.goto(`${server.url}en/read/`)

    const scheduler = page.locator('.player[data-file^=scheduler-decision]')
    await scheduler.scrollIntoViewIfNeeded()
    await scheduler.locator('.view-picture').waitFor()
    await expectText(scheduler.locator('.now'), opening)
    expect(await hasSimulator()).toBe(false)

    await press(findButton(scheduler, 'node-2'))
    await expectText(scheduler.locator('.now'), 'node-2 is cordoned, so node-4 wins')
    expect(await hasSimulator()).toBe(true)
    await press(findButton(scheduler, 'Reset'))
    await expectText(scheduler.locator('.now'), opening)
    expect(await scheduler.locator('.try').getAttribute('href')).toContain('#scheduler-decision/')

    const watch = page.locator('.player[data-file^=etcd-watch]')
    await watch.scrollIntoViewIfNeeded()
    await watch.locator('.view-picture').waitFor()
    await press(findButton(watch, 'Label pod B'))
    await expectText(findPicture(watch), 'version=1')
    await findField(watch).fill('kubectl label pod B tier=front')
    await press(findButton(watch, 'Run'))
    await expectText(findPicture(watch), 'tier=front')
    await expectText(watch.locator('.now'), 'MODIFIED')
  })

  it('changes both pictures on the slides', async () => {
    const page = await openPage(device)
    await openSlide(page, 'scheduler')
    await press(findButton(page, 'Change it'))
    await press(findButton(page, 'node-2'))
    await expectText(findCaption(page), 'node-2 is cordoned, so node-4 wins')
    expect(await findButton(page, 'node-2').getAttribute('aria-pressed')).toBe('true')
    expect(page.url()).not.toContain('clicks')

    await openSlide(page, 'watch')
    await press(findButton(page, 'Change it'))
    await press(findButton(page, 'Label pod B'))
    await expectText(findPicture(page), 'version=1')

    await press(findButton(page, 'Terminal'))
    await page.getByLabel('Command line').waitFor()
  })
})

it('opens the controls with T, and the terminal with another', async () => {
  const page = await openPage(LAPTOP)
  await openSlide(page, 'scheduler')

  await page.keyboard.press('t')
  await page.locator('.slide-controls .steps button').last().click()
  await expectText(findCaption(page), 'Filter:')

  await findButton(page, 'Tolerate the GPU taint').click()
  await findButton(page, 'Request less CPU').click()
  await expectText(findCaption(page), 'so gpu-1 wins')
  expect(await page.locator('#page-root nav:visible').count()).toBe(0)

  await page.keyboard.press('t')
  await page.getByLabel('Command line').waitFor()
})

it('takes a write without triggering a shortcut, and leaves other commands to the terminal', async () => {
  const page = await openPage(LAPTOP)
  await openSlide(page, 'watch')
  const url = page.url()
  await page.keyboard.press('t')

  await page.keyboard.type('kubectl get pods\n')
  await expectText(page.locator('.control-panel [role=status]'), 'Terminal')
  expect(await findField(page).inputValue()).toBe('kubectl get pods')

  // Each of these letters is a shortcut of Slidev or Podium.
  await findField(page).clear()
  await page.keyboard.type('kubectl label pod B a.b=dfgortz\n')
  await expectText(findPicture(page), 'a.b=dfgortz')
  expect(page.url()).toBe(url)
  expect(await page.locator('html').getAttribute('class')).not.toMatch(/dark|black-screen|part-enlarged/)

  await page.keyboard.press('PageDown')
  await page.locator('.control-panel').waitFor({ state: 'detached' })
  await expect.poll(() => page.url()).toContain('clicks=1')
})

it(
  'holds what is typed while the controls or the terminal load, and stops loading on Escape',
  { tags: 'full' },
  async () => {
    const page = await openPage(LAPTOP)
    const hasShortcutActed = async () =>
      /dark|black-screen|part-enlarged/.test((await page.locator('html').getAttribute('class')) ?? '')

    const releaseControls = await holdScript(page, 'SlideControls')
    const releaseTerminal = await holdScript(page, 'LiveCluster')
    await page.goto(`${server.url}en/#/watch`, { waitUntil: 'commit' })
    await page.locator('#prerendered').waitFor({ state: 'detached' })
    await findCaption(page).waitFor()
    const url = page.url()

    await page.keyboard.type('tkubectl label pod B a.b=dfgortzx')
    await page.keyboard.press('Backspace')
    await page.keyboard.type('\nkubectl lab')
    expect(await findField(page).count()).toBe(0)
    releaseControls()
    await expectText(findPicture(page), 'a.b=dfgortz')
    await page.keyboard.type('el')
    expect(await findField(page).inputValue()).toBe('kubectl label')

    await findButton(page, 'Terminal').click()
    await page.keyboard.press('Escape')
    await page.locator('.control-panel').waitFor({ state: 'detached' })
    await page.keyboard.press('t')
    await findButton(page, 'Terminal').click()
    await page.keyboard.type('kubectl get deploy web\nkubectl de')
    releaseTerminal()
    await expect
      .poll(() => page.getByRole('log').textContent())
      .toMatch(/^(?:(?!kubectl).)*kubectl get deploy web.*READY/s)
    expect(await page.getByLabel('Command line').inputValue()).toBe('kubectl de')

    expect(await hasShortcutActed()).toBe(false)
    expect(page.url()).toBe(url)
  },
)

it(
  'keeps the pictures legible on a short phone, and links a step without a cluster to the terminal',
  { tags: 'full' },
  async () => {
    const page = await openPage({ ...PHONE, viewport: { width: 390, height: 664 } })
    await page.goto(`${server.url}en/read/`)

    for (const name of ['scheduler-decision', 'etcd-watch']) {
      const player = page.locator(`.player[data-file^=${name}]`)
      await player.scrollIntoViewIfNeeded()
      await player.locator('.view-picture').waitFor()
      expect((await player.locator('.picture').boundingBox())!.width, name).toBeGreaterThan(260)
      expect(await player.locator('.try:visible').getAttribute('href')).toContain(`#${name}`)
    }
  },
)

it(
  'opens both pictures at their first step on a phone, and fits them on the screen with their controls',
  { tags: 'full' },
  async () => {
    const page = await openPage({ ...PHONE, viewport: { width: 390, height: 664 } })
    await page.goto(`${server.url}en/read/`)

    for (const name of ['scheduler-decision', 'etcd-watch']) {
      const player = page.locator(`.player[data-file^=${name}]`)
      await player.scrollIntoViewIfNeeded()
      await player.locator('.view-picture').waitFor()
      expect(await player.locator('.position').textContent(), name).toMatch(/^1\s/)

      await player.locator('.stage').evaluate(stage => stage.scrollIntoView({ behavior: 'instant' }))
      await findButton(player, 'Add a replica').tap()
      await expect.poll(() => player.locator('.position').textContent()).not.toMatch(/^1\s/)

      const picture = (await player.locator('.picture').boundingBox())!
      const controls = (await player.locator('.scene-controls').boundingBox())!
      expect(picture.y, name).toBeGreaterThan(0)
      expect(controls.y + controls.height, name).toBeLessThan(664)
    }
  },
)

it('keeps the button clear of a long title', async () => {
  const page = await openPage(LAPTOP)
  await openSlide(page, 'scheduler')
  await waitForSlide(page)

  const title = page.locator('#slide-content h1:visible')
  await title.evaluate(heading => heading.append(', and then binds the pod to it'))
  expect(await checkSlideGeometry(page, { ignore: '.view-controls' })).toEqual([])
})
