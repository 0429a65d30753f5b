import type { Browser, Page } from 'playwright-chromium'
import type { PresentedArticle } from './present-article.ts'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { getSceneSite } from './built-site.ts'
import { test } from './fixtures.ts'
import { waitForSlide } from './geometry.ts'
import { presentArticle } from './present-article.ts'
import { serveFolder } from './serve.ts'
import { getPosition, openPage, waitForSlideCount } from './window-scenario.ts'

const NOTE = 'ZQnote'

function createArticle(extraSlide = ''): string {
  return (
    `# A night in the cluster\n\n${extraSlide}## First\n\nPods run on nodes.\n\n` +
    `## A node is lost\n\n<!-- slide: scene node-lost -->\n\nA node can die.\n\n<!-- note: ${NOTE} -->\n\n` +
    '## Last\n\nAll is well again.\n'
  )
}

const findPrompt = (page: Page) => page.getByLabel('Command line')
const readPosition = (page: Page) => getPosition(page).catch(() => 'loading')

async function readCard(page: Page): Promise<string> {
  return (await page.locator('.live-cluster [data-part="Deployment/web"]:not([data-away])').allTextContents()).join()
}

function isBlack(page: Page): Promise<boolean> {
  return page.evaluate(() => getComputedStyle(document.body, '::after').backgroundColor === 'rgb(0, 0, 0)')
}

async function reload(page: Page): Promise<void> {
  await page.reload()
  // Until then, the page shows a copy of the slide from before the reload.
  await page.locator('#slide-content .view-scene:visible').first().waitFor()
  await waitForSlide(page)
}

let browser: Browser
test.beforeAll(({ chromium }) => {
  browser = chromium
})

describe('a presenter and an audience window in different browsers', () => {
  let talk: PresentedArticle
  let presenter: Page
  let audience: Page
  /** Podium's own messages to the audience window. */
  const received: string[] = []

  /** Waits until both terminals show a command's result. A late update would overwrite what the next window types. */
  async function expectLog(pattern: RegExp): Promise<void> {
    for (const page of [presenter, audience]) {
      await expect.poll(() => page.getByRole('log').textContent()).toMatch(pattern)
      await expect.poll(() => findPrompt(page).inputValue()).toBe('')
    }
  }

  async function scaleTo(replicas: number, page = presenter): Promise<void> {
    await page.keyboard.type(`kubectl scale deployment.apps web --replicas=${replicas}`)
    await page.keyboard.press('Enter')
    await expectLog(new RegExp(`deployment.apps web --replicas=${replicas}.*scaled`, 's'))
    // Pods only become ready while some window runs the cluster's clock.
    await expectReady(replicas)
  }

  async function expectReady(replicas: number): Promise<void> {
    for (const page of [presenter, audience])
      await expect.poll(() => readCard(page)).toContain(`${replicas} of ${replicas} ready`)
  }

  beforeAll(async () => {
    talk = await presentArticle(createArticle())
    presenter = await talk.open(await browser.newContext({ reducedMotion: 'reduce' }), 'presenter/3')
    const context = await browser.newContext({ reducedMotion: 'reduce' })
    context.on('page', page =>
      page.on('websocket', socket =>
        socket.on('framereceived', ({ payload }) => {
          if (payload.includes('"event":"podium:')) received.push(String(payload))
        }),
      ),
    )
    audience = await talk.open(context, '')
  })
  afterAll(async () => {
    await Promise.all([presenter, audience].map(page => page?.context().close()))
    await talk?.end()
  })

  it('keeps the screen black when either window reloads', { tags: 'full' }, async () => {
    await presenter.keyboard.press('b')
    await expect.poll(() => isBlack(audience)).toBe(true)
    await reload(audience)
    expect(await isBlack(audience)).toBe(true)
    await reload(presenter)
    await presenter.getByText('screen is black').waitFor()
    await presenter.keyboard.press('b')
    await expect.poll(() => isBlack(audience)).toBe(false)
  })

  it('shares interactive mode, whichever window types', async () => {
    await presenter.keyboard.press('t')
    for (const page of [presenter, audience]) await page.locator('.live-cluster[data-ready]').waitFor()
    await presenter.keyboard.type('stop node-2\n')
    await expect.poll(() => audience.getByRole('button', { name: 'Start node-2' }).count()).toBe(1)
    // A pod that is scheduled to the lost node would never become ready.
    await presenter.keyboard.type('start node-2\n')
    await expect.poll(() => audience.getByRole('button', { name: 'Stop node-2' }).count()).toBe(1)
    // Setting a variable is part of the shared history too.
    await presenter.keyboard.type('export N=1\n')
    await expectLog(/export N=1/)
    await scaleTo(1, audience)
    await scaleTo(2)
  })

  it.each(['.', 'b'])('toggles the black screen with %s at an empty prompt, and types it in a command', async key => {
    for (const expected of [true, false]) {
      await presenter.keyboard.press(key)
      await expect.poll(() => isBlack(audience)).toBe(expected)
    }
    await presenter.keyboard.type(`k${key}`)
    await expect.poll(() => findPrompt(audience).inputValue()).toBe(`k${key}`)
    expect(await isBlack(audience)).toBe(false)
    await findPrompt(presenter).fill('')
    await expect.poll(() => findPrompt(audience).inputValue()).toBe('')
  })

  it('keeps the cluster running when a slide is added before it', { tags: 'full' }, async () => {
    await talk.save(createArticle('## Added\n\nOne more slide.\n\n'))
    for (const page of [presenter, audience]) await waitForSlideCount(page, 6)
    for (const page of [presenter, audience]) await expect.poll(() => readPosition(page)).toBe('4.0')
    await expectReady(2)
    await scaleTo(3)
  })

  it('keeps the cluster running when both windows reload', { tags: 'full' }, async () => {
    await presenter.keyboard.type('kubectl scale deployment web --replicas=4')
    await presenter.keyboard.press('Enter')
    await expect.poll(() => readCard(audience)).toContain('replicas: 4')
    await Promise.all([presenter, audience].map(reload))
    await expectReady(4)
  })

  it('leaves interactive mode and takes one step with the clicker', { tags: 'full' }, async () => {
    for (const [key, position] of [
      ['PageDown', '4.1'],
      ['PageUp', '4.0'],
    ] as const) {
      await presenter.keyboard.press(key)
      for (const page of [presenter, audience]) {
        await expect.poll(() => readPosition(page)).toBe(position)
        await page.locator('.live-cluster').waitFor({ state: 'detached' })
      }
      await presenter.keyboard.press('t')
      for (const page of [presenter, audience]) await page.locator('.live-cluster[data-ready]').waitFor()
    }
  })

  it('ends interactive mode when the presenter changes the slide', { tags: 'full' }, async () => {
    await presenter.getByTitle('Go to previous slide').click()
    await expect.poll(() => readPosition(audience)).toBe('3.0')
    await presenter.getByTitle('Go to next slide').click()
    await expect.poll(() => readPosition(audience)).toBe('4.0')
    for (const page of [presenter, audience]) expect(await page.locator('.live-cluster').count()).toBe(0)
  })

  it(
    'opens the cluster paused in both windows, and has the same picture after a reload',
    { tags: 'full' },
    async () => {
      const windows = [presenter, audience]
      await presenter.keyboard.press('t')
      for (const page of windows) await page.getByText('Paused. Press ▶ to continue.').waitFor()

      await scaleTo(1)
      await presenter.getByRole('button', { name: 'Pause the simulation' }).click()
      await audience.getByRole('button', { name: 'Resume the simulation' }).waitFor()
      await reload(presenter)
      await presenter.locator('.live-cluster[data-ready]').waitFor()

      const readPicture = async (page: Page) =>
        (await page.locator('.live-cluster [data-part]:not([data-away])').allTextContents()).sort()
      const picture = await readPicture(audience)
      await expect.poll(() => readPicture(presenter)).toEqual(picture)
      await presenter.keyboard.press('Escape')
    },
  )

  it(
    'goes to the slide in a typed presenter URL, but not to the first one for /presenter/',
    { tags: 'full' },
    async () => {
      async function expectPosition(position: string): Promise<void> {
        await waitForSlide(presenter)
        for (const page of [presenter, audience]) await expect.poll(() => readPosition(page)).toBe(position)
      }

      await presenter.goto(talk.address('presenter/2'))
      await expectPosition('2.0')
      await presenter.goto(talk.address('presenter/'))
      await expectPosition('2.0')
      await presenter.goto(new URL('/presenter/a-node-is-lost?clicks=1', presenter.url()).href)
      await expect.poll(() => audience.url()).toContain('/a-node-is-lost?clicks=1')

      const position = await getPosition(audience)
      await reload(presenter)
      await expectPosition(position)
    },
  )

  it('sends the audience no speaker notes with these messages', async () => {
    expect(await presenter.locator('body').textContent()).toContain(NOTE)
    expect(received.some(message => message.includes('podium:interactive'))).toBe(true)
    expect(received.filter(message => message.includes(NOTE))).toEqual([])
    expect(await audience.locator('body').textContent()).not.toContain(NOTE)
  })
})

describe('two windows of one browser on a static site', { tags: 'full' }, () => {
  it('shares zoom and the black screen, also with a window that reloads or opens late', async () => {
    const site = await serveFolder(await getSceneSite())
    onTestFinished(() => site.close())
    const context = await browser.newContext({ reducedMotion: 'reduce', serviceWorkers: 'block' })
    onTestFinished(() => context.close())
    const presenter = await openPage(context, `${site.url}#/presenter/3`)
    const audience = await openPage(context, `${site.url}#/3`)
    await presenter.keyboard.press('z')
    await expect.poll(() => audience.locator('#slideshow').evaluate(slides => getComputedStyle(slides).scale)).toBe('2')
    await presenter.keyboard.press('b')
    await expect.poll(() => isBlack(audience)).toBe(true)
    await reload(audience)
    await expect.poll(() => isBlack(audience)).toBe(true)
    const late = await openPage(context, `${site.url}#/3`)
    await expect.poll(() => isBlack(late)).toBe(true)
    await presenter.keyboard.press('PageDown')
    for (const page of [audience, late]) {
      await expect.poll(() => isBlack(page)).toBe(false)
      await expect.poll(() => page.url()).toContain('clicks=1')
    }
  })
})
