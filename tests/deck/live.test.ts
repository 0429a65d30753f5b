import type { Browser, BrowserContext, BrowserContextOptions, Page } from 'playwright-chromium'
import type { ExpectStatic, TestContext } from 'vitest'
import type { FileServer } from './serve.ts'
import { afterAll, beforeAll, describe, it } from 'vitest'
import { launchBrowser } from './browser.ts'
import { sceneSite } from './built-site.ts'
import { serveFolder } from './serve.ts'

/** Other programs may take the CPU meanwhile. */
const patience = { timeout: 30_000 }

/**
 * What somebody sees on the board: cards and nodes, by their words.
 * Who stands above it depends on who was seen at work.
 */
async function seen(page: Page) {
  return (await page.locator(':is([data-part*="/"], [data-part^="node-"]) text:visible').allTextContents()).sort()
}

/** Waits until a card says something. Its earlier looks may still stand in the page, unseen. */
async function says(page: Page, card: string, words: string | RegExp) {
  const text = page.getByText(words, { exact: true })
  await page.locator(`[data-part="${card}"]:not([data-away])`, { has: text }).waitFor(patience)
}

/** What a person types who has no mouse. */
async function type(page: Page, line: string) {
  await page.keyboard.type(line)
  await page.keyboard.press('Enter')
}

const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }

/** All that matters of the cluster in a window, as kubectl tells it. */
async function clusterOf(page: Page, expect: ExpectStatic) {
  await page.getByLabel('Command line').fill('kubectl get deployments,replicasets,pods,nodes -o wide')
  await page.getByLabel('Command line').press('Enter')
  const log = page.getByRole('log')
  await expect.poll(async () => await log.textContent(), patience).toContain('node/node-5')
  return await log.textContent()
}

/** Two windows in which node-2 was started and then web scaled to 4 have the same cluster at each of these moments. */
async function haveSamePast(windows: Page[], expect: ExpectStatic) {
  for (const [key, moment, replicas] of [
    ['Home', 'film', 'wants 3'],
    ['ArrowRight', 'start node-2', 'wants 3'],
    ['ArrowRight', 'scale deployment web --replicas=4', 'wants 4'],
  ] as const) {
    for (const page of windows) {
      const line = page.getByRole('slider', { name: 'What was done' })
      await line.press(key)
      await expect
        .poll(async () => await line.getAttribute('aria-valuetext'), patience)
        .toMatch(new RegExp(`, ${moment}$`))
      await says(page, 'Deployment/web', replicas)
    }
    const [one, other] = await Promise.all(windows.map(page => clusterOf(page, expect)))
    expect(other).toBe(one)
  }
  // What came after the last action isn't forgotten.
  for (const page of windows) {
    await page.getByRole('slider', { name: 'What was done' }).press('End')
    await says(page, 'Deployment/web', '4 of 4 ready')
  }
}

// Each waits for a cluster whose clock is that of the wall: the others go on meanwhile.
describe.concurrent('a scene that is taken over', () => {
  let site: FileServer
  let browser: Browser
  beforeAll(async () => {
    site = await serveFolder(await sceneSite())
    browser = await launchBrowser()
  })
  afterAll(async () => {
    await browser?.close()
    await site?.close()
  })

  /** Clusters that go on running would take the processor from the next ones. */
  async function contextFor({ onTestFinished }: TestContext, options?: BrowserContextOptions): Promise<BrowserContext> {
    // To keep the site for reading offline is the matter of offline.test.ts.
    const context = await browser.newContext({ reducedMotion: 'reduce', ...options, serviceWorkers: 'block' })
    onTestFinished(() => context.close())
    return context
  }
  /** The scene of the lost node while its pod is being replaced. */
  async function slide(context: BrowserContext, step = '12?clicks=6'): Promise<Page> {
    const page = await context.newPage()
    await page.goto(`${site.url}#/${step}`)
    await page.locator('.board-scene:visible').waitFor()
    return page
  }
  async function live(page: Page) {
    await page.locator('.live-cluster[data-ready]').waitFor()
  }

  it('is done by keyboard alone: started again, scaled, gone back, shared with a fresh browser, and left', async (test) => {
    const { expect } = test
    const page = await slide(await contextFor(test, { reducedMotion: 'no-preference' }))
    const film = await seen(page)
    await page.keyboard.press('t')
    await live(page)
    const cards = await seen(page)
    expect(cards.filter(text => film.includes(text))).toEqual(
      expect.arrayContaining(['Terminating', '2 of 3 addresses']),
    )
    // The pods of this step, by their letters and by what a command line knows them by.
    expect(cards.filter(text => /^[A-Z] [a-z0-9]{5}$/.test(text))).toEqual(['B fvqk5', 'N h6znr'])
    await page.keyboard.type('sta')
    await page.keyboard.press('Tab')
    await type(page, 'node-2')
    await says(page, 'Node/node-2', 'Ready')
    await type(page, 'kubectl scale deployment web --replicas=4')
    await says(page, 'Deployment/web', '4 of 4 ready')

    const focused = () => page.evaluate(() => document.activeElement?.textContent?.trim())
    while (await focused() !== 'Link')
      await page.keyboard.press('Tab')
    await page.keyboard.press('Enter')
    const address = await page.getByRole('dialog', { name: /link/ }).getByRole('textbox').inputValue()
    await page.keyboard.press('Escape')
    const other = await (await contextFor(test)).newPage()
    await other.goto(address)
    await live(other)
    await says(other, 'Deployment/web', '4 of 4 ready')
    await haveSamePast([page, other], expect)

    await page.keyboard.press('Escape')
    await page.locator('.live-cluster').waitFor({ state: 'detached' })
    expect(await seen(page)).toEqual(film)
  })

  it('may be a task, which waits on its slide as it was left, in all windows', async (test) => {
    const context = await contextFor(test)
    const open = async () => {
      const page = await context.newPage()
      await page.goto(`${site.url}#/15`)
      await page.getByText('Get both pods of shop ready.').waitFor(patience)
      return page
    }
    const [presenter, projector] = [await open(), await open()]
    await presenter.keyboard.press('t')
    await live(presenter)
    await live(projector)
    await presenter.getByRole('button', { name: 'Hint', exact: true }).click()
    await projector.getByText(/The pods have nodes/).waitFor(patience)
    // Its t is a letter of a command, not the key.
    await type(presenter, 'kubectl set image deploy/shop ngnix=nginx')
    for (const page of [presenter, projector])
      await page.getByText('Solved:').waitFor(patience)
    const gone = () =>
      Promise.all([presenter, projector].map(page => page.locator('.live-cluster').waitFor({ state: 'detached' })))
    await presenter.keyboard.press('t')
    await gone()
    await presenter.keyboard.press('t')
    await says(presenter, 'Deployment/shop', '2 of 2 ready')
    await says(projector, 'Deployment/shop', '2 of 2 ready')
    await presenter.keyboard.press('Escape')
    await gone()
  })

  it('goes another way from an earlier moment', async (test) => {
    const { expect } = test
    const page = await slide(await contextFor(test))
    await page.keyboard.press('t')
    await live(page)
    await type(page, 'kubectl scale deployment web --replicas=5')
    await says(page, 'Deployment/web', /5/)
    const line = page.getByRole('slider', { name: 'What was done' })
    await line.press('Home')
    await expect.poll(async () => await line.getAttribute('aria-valuetext'), patience).toBe('0:00, film')
    await page.getByLabel('Command line').focus()
    await type(page, 'kubectl scale deployment web --replicas=1')
    await says(page, 'Deployment/web', '1 of 1 ready')
    expect(await line.textContent()).not.toContain('replicas=5')
  })

  it('says in the API server’s words why it refuses an edit, and keeps what was typed', async (test) => {
    const { expect } = test
    const page = await slide(await contextFor(test))
    await page.keyboard.press('t')
    await live(page)
    await type(page, 'kubectl scale deployment web --replicas=2')
    await page.getByRole('button', { name: 'Edit Deployment web' }).press('Enter')
    const replicas = page.getByRole('textbox', { name: 'replicas' })
    await replicas.fill('-1')
    await replicas.press('Enter')
    await expect
      .poll(async () => await page.getByRole('alert').textContent(), patience)
      .toContain('spec.replicas: Invalid value: -1: must be greater than or equal to 0')
    expect(await replicas.inputValue()).toBe('-1')
    await replicas.fill('3')
    await replicas.press('Enter')
    await says(page, 'Deployment/web', /3/)
  })

  it('is shown by the presenter’s window and the projector’s alike, after each step', async (test) => {
    const { expect } = test
    const context = await contextFor(test)
    const [presenter, projector] = [await slide(context), await slide(context)]
    await presenter.keyboard.press('t')
    await live(presenter)
    await live(projector)
    for (const [replicas, words] of [[1, '1 of 1 ready'], [2, '2 of 2 ready']] as const) {
      await type(presenter, `kubectl scale deployment web --replicas=${replicas}`)
      for (const page of [presenter, projector])
        await says(page, 'Deployment/web', words)
    }
    expect(await presenter.getByRole('timer').textContent()).toMatch(/node-2 silent for \d+ min/)
    // After a click, what is typed belongs to the command line, and stands on the projector too.
    await presenter.getByRole('button', { name: 'Start node-2 again' }).click()
    await says(presenter, 'Node/node-2', 'Ready')
    await presenter.keyboard.type('kubectl get no ')
    await expect
      .poll(async () => await projector.getByLabel('Command line').inputValue(), patience)
      .toBe('kubectl get no ')
    await type(presenter, '-o name')
    await expect
      .poll(async () => await projector.getByRole('log').textContent(), patience)
      .toMatch(/kubectl get no -o name.*node\/node-5/s)
    expect(await presenter.getByRole('button', { name: 'Stop node-2' }).count()).toBe(1)
    await presenter.getByRole('button', { name: 'Let time stand' }).click()
    await expect.poll(async () => await seen(projector), patience).toEqual(await seen(presenter))
    await presenter.keyboard.press('Escape')
    await projector.locator('.live-cluster').waitFor({ state: 'detached' })
  })

  it('is done with a thumb, on a phone', async (test) => {
    const { expect } = test
    const page = await slide(await contextFor(test, phone))
    await page.getByRole('button', { name: 'Live' }).tap()
    await live(page)
    await page.getByRole('button', { name: 'Start node-2 again' }).tap()
    await says(page, 'Node/node-2', 'Ready')
    await page.getByLabel('Command line').tap()
    await type(page, 'kubectl scale deployment web --replicas=4')
    await says(page, 'Deployment/web', '4 of 4 ready')
    // Nothing is wider than the phone.
    expect(
      await page.locator('.phone-cluster').evaluate(sheet => sheet.scrollWidth - sheet.clientWidth),
    ).toBeLessThanOrEqual(0)
    await page.getByRole('button', { name: 'Link' }).tap()
    const address = await page.getByRole('dialog', { name: /link/ }).getByRole('textbox').inputValue()
    await page.getByRole('button', { name: 'Close' }).tap()
    const other = await (await contextFor(test, phone)).newPage()
    await other.goto(address)
    await live(other)
    await haveSamePast([page, other], expect)
    await page.getByRole('button', { name: 'Back to the film' }).tap()
    await page.locator('.board-caption.below').waitFor()
  })

  it('opens the talk’s cluster where a picture has none of its own, and says so', async (test) => {
    const { expect } = test
    const page = await slide(await contextFor(test), '14?clicks=1')
    await page.keyboard.press('t')
    await live(page)
    expect(await page.getByRole('log').textContent()).toContain('no cluster of its own')
    await says(page, 'Deployment/web', '3 of 3 ready')
  })
})
