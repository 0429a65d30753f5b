// @module-tag full
import type { Browser, BrowserContext, BrowserContextOptions, Page } from 'playwright-chromium'
import type { ExpectStatic, TestContext } from 'vitest'
import type { ServedSite } from './fixtures.ts'
import { describe, it } from 'vitest'
import { test } from './fixtures.ts'
import { waitForSlide } from './geometry.ts'

/**
 * Runs in the page: reads the visible text of objects and nodes as soon as a selector matches.
 * Control plane components are left out, since they depend on recent activity.
 */
function captureClusterText(selector: string): Promise<string[]> {
  return new Promise(resolve => {
    const observer = new MutationObserver(capture)
    function capture() {
      if (!document.querySelector(selector)) return
      observer.disconnect()
      const texts = [...document.querySelectorAll(':is([data-part*="/"], [data-part^="node-"]) text')]
      const visible = texts.filter(
        text => text.checkVisibility({ visibilityProperty: true }) && text.getBoundingClientRect().width > 0,
      )
      resolve(visible.map(({ textContent }) => textContent).sort())
    }
    observer.observe(document, { subtree: true, childList: true, attributes: true })
    capture()
  })
}

const readClusterText = (page: Page) => page.evaluate(captureClusterText, 'body')

/** Waits until an object shows some text. Its earlier states may still be in the DOM, hidden. */
async function waitForObjectText(page: Page, id: string, words: string | RegExp) {
  const text = page.getByText(words, { exact: true })
  await page.locator(`[data-part="${id}"]:not([data-away])`, { has: text }).waitFor()
}

/** Types a command with the keyboard only. */
async function typeCommand(page: Page, line: string) {
  await page.keyboard.type(line)
  await page.keyboard.press('Enter')
}

const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }

/** Reads the state of a window's cluster with kubectl. `step` tells the command from earlier ones in the scrollback. */
async function readClusterState(page: Page, expect: ExpectStatic, step: number) {
  // The selector matches every object.
  const command = `kubectl get deployments,replicasets,pods,nodes -o wide -l step!=${step}`
  await page.getByLabel('Command line').fill(command)
  await page.getByLabel('Command line').press('Enter')
  const readOutput = async () => (await page.getByRole('log').textContent())?.split(command)[1] ?? ''
  await expect.poll(readOutput).toContain('node/node-5')
  const output = await readOutput()
  // On a phone, the output has replaced the playground's cluster and its history.
  const clusterTab = page.getByRole('tab', { name: 'Cluster', selected: false })
  if (await clusterTab.isVisible()) await clusterTab.click()
  // A slide's terminal has line breaks where the playground's has one element per line.
  return output.replaceAll('\n', '')
}

/**
 * Expects the same cluster in both windows at each point of the history: initially, after starting node-2, and after
 * scaling web to 4.
 */
async function expectSameHistory(windows: Page[], expect: ExpectStatic) {
  let step = 0
  for (const [key, moment, replicas] of [
    ['Home', 'scene', 'replicas: 3'],
    ['ArrowRight', 'start node-2', 'replicas: 3'],
    ['ArrowRight', 'scale deployment web --replicas=4', 'replicas: 4'],
  ] as const) {
    for (const page of windows) {
      const line = page.getByRole('slider', { name: 'History' })
      await line.press(key)
      await expect.poll(async () => await line.getAttribute('aria-valuetext')).toMatch(new RegExp(`, ${moment}$`))
      await waitForObjectText(page, 'Deployment/web', replicas)
    }
    step++
    const [one, other] = await Promise.all(windows.map(page => readClusterState(page, expect, step)))
    expect(other).toBe(one)
  }
  // The time after the last action is still there.
  for (const page of windows) {
    await page.getByRole('slider', { name: 'History' }).press('End')
    await waitForObjectText(page, 'Deployment/web', '4 of 4 ready')
  }
}

// Concurrent, because each test waits for a cluster that runs in real time.
describe.concurrent('interactive mode', () => {
  let site: ServedSite
  let browser: Browser
  test.beforeAll(({ chromium, sceneSite }) => {
    site = sceneSite
    browser = chromium
  })

  /** Closes the context after the test, because a running cluster would take CPU time from later tests. */
  async function createContext(
    { onTestFinished }: TestContext,
    options?: BrowserContextOptions,
  ): Promise<BrowserContext> {
    // Offline caching is covered by offline.test.ts.
    const context = await browser.newContext({ reducedMotion: 'reduce', ...options, serviceWorkers: 'block' })
    onTestFinished(() => context.close())
    return context
  }
  /** Opens a scene, by default the lost node while its pod is being replaced. */
  async function openScene(context: BrowserContext, step = '12?clicks=7'): Promise<Page> {
    const page = await context.newPage()
    await page.goto(`${site.url}#/${step}`)
    await page.locator('.view-scene:visible').waitFor()
    await waitForSlide(page)
    return page
  }
  async function waitForCluster(page: Page) {
    await page.locator('.live-cluster[data-ready]').waitFor()
  }

  it('works by keyboard: start a node, scale, rewind, share a link and exit', async test => {
    const { expect } = test
    const page = await openScene(await createContext(test, { reducedMotion: 'no-preference' }))
    const sceneText = await readClusterText(page)
    // Reads the cluster's first picture, which must continue the scene's.
    const [clusterText] = await Promise.all([
      page.evaluate(captureClusterText, '.live-cluster[data-ready]'),
      page.keyboard.press('t'),
    ])
    expect(sceneText).toEqual(expect.arrayContaining(['N', 'no node yet', 'B', 'Terminating']))
    expect(clusterText).toEqual(expect.arrayContaining(['Terminating', 'node-5']))
    expect(clusterText).toContain('2 of 3 ready')
    // This step's pods, with their letters and their name suffixes.
    expect(clusterText.filter(text => /^[A-Z] [a-z0-9]{5}$/.test(text))).toEqual(['B fvqk5', 'N h6znr'])
    await page.keyboard.type('sta')
    await page.keyboard.press('Tab')
    await typeCommand(page, 'node-2')
    await waitForObjectText(page, 'Node/node-2', 'Ready')
    await typeCommand(page, 'kubectl scale deployment web --replicas=4')
    await waitForObjectText(page, 'Deployment/web', '4 of 4 ready')

    const readFocusedText = () => page.evaluate(() => document.activeElement?.textContent?.trim())
    while ((await readFocusedText()) !== 'Link') await page.keyboard.press('Tab')
    await page.keyboard.press('Enter')
    const url = await page.getByRole('dialog', { name: /link/ }).getByRole('textbox').inputValue()
    await page.keyboard.press('Escape')
    const other = await (await createContext(test)).newPage()
    await other.goto(url)
    await waitForCluster(other)
    await waitForObjectText(other, 'Deployment/web', '4 of 4 ready')
    await expectSameHistory([page, other], expect)

    await page.keyboard.press('Escape')
    await page.locator('.live-cluster').waitFor({ state: 'detached' })
    await expect.poll(() => readClusterText(page)).toEqual(sceneText)
  })

  it('keeps an exercise’s state on its slide, in all windows', async test => {
    const context = await createContext(test)
    const open = async () => {
      const page = await context.newPage()
      await page.goto(`${site.url}#/15`)
      await page.getByText('Fix the Deployment shop so that both pods are ready.').waitFor()
      return page
    }
    const [presenter, projector] = [await open(), await open()]
    await presenter.keyboard.press('t')
    await waitForCluster(presenter)
    await waitForCluster(projector)
    // The slide's list markers stay out of the checklist.
    const markers = await presenter
      .locator('.exercise-checklist > *')
      .evaluateAll(items => items.map(item => getComputedStyle(item, '::before').content))
    const { expect } = test
    expect(markers).toEqual(['none', 'none'])
    await presenter.getByRole('button', { name: 'Hint', exact: true }).click()
    await projector.getByText(/The pods have nodes/).waitFor()
    // The "t" in this command must not trigger the shortcut.
    await typeCommand(presenter, 'kubectl set image deploy/shop ngnix=nginx')
    for (const page of [presenter, projector]) await page.getByText('Solved:').waitFor()
    const waitForExit = () =>
      Promise.all([presenter, projector].map(page => page.locator('.live-cluster').waitFor({ state: 'detached' })))
    await presenter.keyboard.press('t')
    await waitForExit()
    await presenter.keyboard.press('t')
    await waitForObjectText(presenter, 'Deployment/shop', '2 of 2 ready')
    await waitForObjectText(projector, 'Deployment/shop', '2 of 2 ready')
    await presenter.keyboard.press('Escape')
    await waitForExit()
  })

  it('branches from an earlier point in the history', async test => {
    const { expect } = test
    const page = await openScene(await createContext(test))
    await page.keyboard.press('t')
    await waitForCluster(page)
    await typeCommand(page, 'kubectl scale deployment web --replicas=5')
    await waitForObjectText(page, 'Deployment/web', /5/)
    const line = page.getByRole('slider', { name: 'History' })
    await line.press('Home')
    await expect.poll(async () => await line.getAttribute('aria-valuetext')).toBe('0:00, scene')
    await page.getByLabel('Command line').focus()
    await typeCommand(page, 'kubectl scale deployment web --replicas=1')
    await waitForObjectText(page, 'Deployment/web', '1 of 1 ready')
    expect(await line.textContent()).not.toContain('replicas=5')
  })

  it('shows the API server’s error for an invalid edit, and keeps the input', async test => {
    const { expect } = test
    const page = await openScene(await createContext(test))
    await page.keyboard.press('t')
    await waitForCluster(page)
    await typeCommand(page, 'kubectl scale deployment web --replicas=2')
    await page.getByRole('button', { name: 'Edit Deployment web' }).press('Enter')
    const replicas = page.getByRole('textbox', { name: 'replicas' })
    await replicas.fill('-1')
    await replicas.press('Enter')
    await expect
      .poll(async () => await page.getByRole('alert').textContent())
      .toContain('spec.replicas: Invalid value: -1: must be greater than or equal to 0')
    expect(await replicas.inputValue()).toBe('-1')
    await replicas.fill('3')
    await replicas.press('Enter')
    await waitForObjectText(page, 'Deployment/web', /3/)
  })

  it('keeps the presenter and audience windows in sync', async test => {
    const { expect } = test
    const context = await createContext(test)
    const [presenter, projector] = [await openScene(context), await openScene(context)]
    await presenter.keyboard.press('t')
    await waitForCluster(presenter)
    await waitForCluster(projector)
    for (const [replicas, words] of [
      [1, '1 of 1 ready'],
      [2, '2 of 2 ready'],
    ] as const) {
      await typeCommand(presenter, `kubectl scale deployment web --replicas=${replicas}`)
      for (const page of [presenter, projector]) await waitForObjectText(page, 'Deployment/web', words)
    }
    expect(await presenter.getByRole('timer').textContent()).toMatch(/node-2 silent for \d+ min/)
    // After a click, typing goes to the command line and is mirrored to the audience.
    await presenter.getByRole('button', { name: 'Start node-2 again' }).click()
    await waitForObjectText(presenter, 'Node/node-2', 'Ready')
    await presenter.keyboard.type('kubectl get no ')
    await expect.poll(async () => await projector.getByLabel('Command line').inputValue()).toBe('kubectl get no ')
    await typeCommand(presenter, '-o name')
    await expect
      .poll(async () => await projector.getByRole('log').textContent())
      .toMatch(/kubectl get no -o name.*node\/node-5/s)
    expect(await presenter.getByRole('button', { name: 'Stop node-2' }).count()).toBe(1)
    await presenter.getByRole('button', { name: 'Pause the simulation' }).click()
    await presenter.getByRole('button', { name: 'Resume the simulation' }).waitFor()
    const pausedText = await readClusterText(presenter)
    await expect.poll(() => readClusterText(projector)).toEqual(pausedText)
    await presenter.keyboard.press('Escape')
    await projector.locator('.live-cluster').waitFor({ state: 'detached' })
  })

  it('works by touch on a phone', async test => {
    const { expect } = test
    const page = await openScene(await createContext(test, phone))
    await page.getByRole('button', { name: 'Live' }).tap()
    await waitForCluster(page)
    await page.getByRole('button', { name: 'Start node-2 again' }).tap()
    await waitForObjectText(page, 'Node/node-2', 'Ready')
    await page.getByLabel('Command line').tap()
    await typeCommand(page, 'kubectl scale deployment web --replicas=4')
    await waitForObjectText(page, 'Deployment/web', '4 of 4 ready')
    // No horizontal overflow.
    expect(
      await page.locator('.phone-cluster').evaluate(sheet => sheet.scrollWidth - sheet.clientWidth),
    ).toBeLessThanOrEqual(0)
    // The buttons leave enough of the timeline to touch.
    expect((await page.getByRole('slider', { name: 'History' }).boundingBox())!.width).toBeGreaterThanOrEqual(44)
    await page.getByRole('button', { name: 'Link' }).tap()
    const url = await page.getByRole('dialog', { name: /link/ }).getByRole('textbox').inputValue()
    await page.getByRole('button', { name: 'Close' }).tap()
    const other = await (await createContext(test, phone)).newPage()
    await other.goto(url)
    await waitForCluster(other)
    await expectSameHistory([page, other], expect)
    await page.getByRole('button', { name: 'Back to the scene' }).tap()
    await page.locator('.view-caption.below').waitFor()
  })

  it('falls back to the talk’s cluster for a scene without one, and says so', async test => {
    const { expect } = test
    const page = await openScene(await createContext(test), '14?clicks=1')
    await page.keyboard.press('t')
    await waitForCluster(page)
    await expect.poll(() => page.getByRole('log').textContent()).toContain('This slide has no cluster')
    await waitForObjectText(page, 'Deployment/web', '3 of 3 ready')
  })
})
