/** Gives the talk with only keys and clicks, and checks what the audience sees. It follows the two presenting guides. */
import type { Browser, BrowserContext, Locator, Page } from 'playwright-chromium'
import type { FileServer } from './serve.ts'
import type { TalkServer } from './talk-server.ts'
import { readFileSync, rmSync } from 'node:fs'
import { relative } from 'node:path'
import process from 'node:process'
import { parseSync } from '@slidev/parser'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { projectRoot, resolveProjectPath, toViteFsUrl } from '#base/paths'
import { findFreePort } from '../../packages/cli/test/free-port.ts'
import { getSiteWithNotes } from './built-site.ts'
import { test } from './fixtures.ts'
import { waitForSlide } from './geometry.ts'
import { collectRefusedUrls, expectForbidden, writePrivateFiles } from './private-files.ts'
import { serveFolder } from './serve.ts'
import { PAGE_LOAD_TIMEOUT, startTalk } from './talk-server.ts'
import { openPage } from './window-scenario.ts'

const WATCH = 'A watch: ask once, hear about every change'
const SCHEDULER = 'The scheduler: filter, score, bind'

let browser: Browser
let presenter: Page
let audience: Page

test.beforeAll(({ chromium }) => {
  browser = chromium
})

function createContext(): Promise<BrowserContext> {
  return browser.newContext({ reducedMotion: 'reduce', serviceWorkers: 'block' })
}

/** The current slide, without the presenter's preview of the next one. */
const findSlide = (page: Page) => page.locator('#slide-content .slidev-page:visible')
const findButton = (page: Page, name: string) => findSlide(page).getByRole('button', { name, exact: true })
const findField = (page: Page) => page.getByLabel('Any kubectl write')
const findCaption = (page: Page) => findSlide(page).locator('.view-caption')
const findCard = (page: Page, id: string) => page.locator(`.live-cluster [data-part="${id}"]:not([data-away])`)

async function readText(locator: Locator): Promise<string> {
  return (await locator.allTextContents().catch(() => [])).join(' ')
}

function expectText(locator: Locator, text: string): Promise<void> {
  return expect.poll(() => readText(locator)).toContain(text)
}

/** The live cluster keeps running, and its card changes its wording once all replicas are ready. */
function expectReplicas(count: number): Promise<void> {
  const desired = new RegExp(`replicas: ${count}|of ${count} ready`)
  return expect.poll(() => readText(findCard(audience, 'Deployment/web'))).toMatch(desired)
}

async function expectSlide(title: string, pages = [presenter, audience]): Promise<void> {
  for (const page of pages) {
    await findSlide(page).locator('h1', { hasText: title }).waitFor({ timeout: PAGE_LOAD_TIMEOUT })
    await waitForSlide(page)
  }
}

/** Expects the audience to see this step of the slide's scene. */
async function expectStep(step: number): Promise<void> {
  for (const page of [presenter, audience]) await findSlide(page).locator(`.view-scene[data-step="${step}"]`).waitFor()
}

function expectBlack(isBlack: boolean, page = audience): Promise<void> {
  const readCover = () => page.evaluate(() => getComputedStyle(document.body, '::after').backgroundColor)
  return expect.poll(async () => (await readCover()) === 'rgb(0, 0, 0)').toBe(isBlack)
}

async function goTo(query: string, title: string): Promise<void> {
  await presenter.keyboard.press('g')
  await presenter.locator('input:focus').waitFor()
  await presenter.keyboard.type(`${query}\n`)
  await expectSlide(title)
}

async function reload(page: Page): Promise<void> {
  await page.reload()
  await findSlide(page).locator('.view-scene').first().waitFor({ timeout: PAGE_LOAD_TIMEOUT })
  await waitForSlide(page)
}

/** Delays the presenter's requests for a slide until the returned function is called. */
async function holdSlide(no: number): Promise<() => void> {
  let release = () => {}
  const released = new Promise<void>(resolve => (release = resolve))
  await presenter.route(new RegExp(`slides/${no}/md|__slidev_${no}\\.md`), route =>
    released.then(() => route.continue()),
  )
  return release
}

async function setSyncMode(page: Page, mode: string): Promise<void> {
  await page.mouse.move(20, 700)
  await page.getByTitle('Change sync settings').click()
  await page.getByText(mode, { exact: true }).click()
  await page.getByTitle('Change sync settings').click()
}

function rehearse(): void {
  it('follows Go to, the overview, the arrows and a clicker', async () => {
    await goTo('17', SCHEDULER)
    await presenter.keyboard.press('o')
    await presenter.locator('.z-modal .slidev-page-14').waitFor({ state: 'attached' })
    await presenter.locator('.z-modal .border', { has: presenter.locator('.slidev-page-14') }).click()
    await expectSlide(WATCH)

    const steps = { Space: 1, ArrowRight: 2, PageDown: 3, ArrowLeft: 2, PageUp: 1 }
    for (const [key, step] of Object.entries(steps)) {
      await presenter.keyboard.press(key)
      await expectStep(step)
    }

    await presenter.keyboard.press('ArrowDown')
    await expect.poll(() => readText(findSlide(audience))).not.toContain(WATCH)
    await presenter.keyboard.press('ArrowUp')
    await expectSlide(WATCH)
    await expectStep(0)
  })

  it('blacks out, zooms and replays', async () => {
    for (const key of ['b', '.']) {
      await presenter.keyboard.press(key)
      await expectBlack(true)
      await presenter.keyboard.press(key)
      await expectBlack(false)
    }

    for (const scale of ['2', 'none']) {
      await presenter.keyboard.press('z')
      await expect
        .poll(() => audience.locator('#slideshow').evaluate(slides => getComputedStyle(slides).scale))
        .toBe(scale)
    }

    await audience.emulateMedia({ reducedMotion: 'no-preference' })
    await presenter.keyboard.press('Space')
    await expectStep(1)
    const scene = await findSlide(audience).locator('.view-scene').elementHandle()
    const isMoving = (scene: Element | null) =>
      scene!.getAnimations({ subtree: true }).some(({ playState }) => playState === 'running')
    await expect.poll(() => audience.evaluate(isMoving, scene)).toBe(false)
    await Promise.all([audience.waitForFunction(isMoving, scene), presenter.keyboard.press('a')])
    await audience.emulateMedia({ reducedMotion: 'reduce' })
  })

  it('shows a write to the watch as it is typed, and its result', async () => {
    await presenter.keyboard.type('tkubectl label pod B app-')
    await expect.poll(() => findField(audience).inputValue()).toBe('kubectl label pod B app-')
    await expectBlack(false)

    await presenter.keyboard.press('Enter')
    await expectText(findCaption(audience), 'removes the label app from pod B')
    for (const page of [presenter, audience]) await expect.poll(() => findField(page).inputValue()).toBe('')
    await findButton(presenter, 'Next step').click()
    await expectText(findCaption(audience), 'ReplicaSet controller')
  })

  it('keeps the changes and a black screen when either window reloads', { tags: 'full' }, async () => {
    await presenter.keyboard.press('.')
    for (const page of [audience, presenter]) {
      await reload(page)
      await expectBlack(true)
      await expectText(findCaption(page), 'ReplicaSet controller')
    }
    await presenter.keyboard.press('.')
    await expectBlack(false)
  })

  it('undoes a write that the simulator refuses, and keeps typing in the field after a click', async () => {
    await presenter.keyboard.type('kubectl label pod missing a=b\n')
    await findButton(presenter, 'Create a pod').click()
    await expectText(findSlide(audience), 'kubectl run test-1')

    await presenter.keyboard.type('kubectl delete pod test-1\n')
    await expectText(findSlide(audience), 'kubectl delete pod test-1')
    await expectBlack(false)
    expect(await readText(audience.locator('.control-panel [role=status]'))).toBe('')
  })

  it('closes the controls with Esc, and moves on with a clicker', async () => {
    for (const [key, step] of Object.entries({ Escape: 1, PageDown: 2, PageUp: 1 })) {
      await findField(audience).waitFor()
      await presenter.keyboard.press(key)
      await findField(audience).waitFor({ state: 'detached' })
      await expectStep(step)
      await presenter.keyboard.press('t')
    }

    await findButton(presenter, 'Terminal').click()
    await audience.locator('.live-cluster[data-ready]').waitFor()
    await presenter.keyboard.press('Escape')
    await expectStep(1)
  })

  it('shows the scheduler’s answer to a what-if', async () => {
    await goTo('17', SCHEDULER)
    await presenter.keyboard.press('t')
    await findButton(presenter, 'node-2').click()
    await expectText(findCaption(audience), 'node-2 is cordoned, so node-4 wins')

    await presenter.keyboard.press('b')
    await expectBlack(true)
    await presenter.keyboard.press('b')
    await expectBlack(false)

    await findButton(presenter, 'Reset').click()
    await expect.poll(() => readText(findCaption(audience))).not.toContain('cordoned')
    await presenter.keyboard.press('Space')
    await audience.locator('.control-panel').waitFor({ state: 'detached' })
    await expectStep(1)
  })

  it('shows interactive mode: the terminal, an edit, switches and a rewind', async () => {
    await goTo('30', 'node-2 stays down')
    await presenter.keyboard.type('tkubectl scale deployment web --replicas=4\n')
    await expectText(audience.getByRole('log'), 'scaled')
    await expectReplicas(4)
    await expectBlack(false)

    await findButton(presenter, 'Edit Deployment web').click()
    await presenter.getByRole('textbox', { name: 'replicas' }).click({ clickCount: 3 })
    await presenter.keyboard.type('2\n')
    await expectReplicas(2)

    for (const name of ['node-1', 'scheduler']) {
      await presenter.getByRole('button', { name: `Stop ${name}` }).click()
      await audience.getByRole('button', { name: `Start ${name}` }).waitFor()
    }

    await presenter.getByRole('slider', { name: 'History' }).press('Home')
    await expectReplicas(3)
    await presenter.keyboard.press('End')
    await expectReplicas(2)
  })

  it('keeps the cluster after a step, and discards it with Esc', { tags: 'full' }, async () => {
    await presenter.keyboard.press('PageDown')
    await expectStep(1)
    await presenter.keyboard.press('PageUp')
    await expectStep(0)
    await presenter.keyboard.press('t')
    await expectReplicas(2)

    await presenter.keyboard.press('Escape')
    await expectStep(0)
    await presenter.keyboard.type('tkubectl get deploy web -o jsonpath=wanted:{.spec.replicas}\n')
    await expectText(audience.getByRole('log'), 'wanted:3')
    await presenter.keyboard.press('Escape')
    await expectStep(0)
  })

  it('leaves a window alone that is out of sync', { tags: 'full' }, async () => {
    await goTo('14', WATCH)
    await setSyncMode(audience, 'Disable')
    await presenter.keyboard.press('Space')
    await presenter.keyboard.press('b')
    await presenter.getByText('screen is black').waitFor()

    // It doesn't lead either.
    await audience.keyboard.press('ArrowDown')
    await expect.poll(() => readText(findSlide(audience))).not.toContain(WATCH)
    await expectBlack(false)
    await expectSlide(WATCH, [presenter])

    await setSyncMode(audience, 'Bidirectional Sync')
    await presenter.keyboard.press('Space')
    await expectStep(2)
  })
}

describe('two browsers and the dev server', () => {
  let talk: TalkServer
  let port: number
  let privateFiles: { folder: string; files: string[] }
  let refusedUrls: string[][]
  const start = (...flags: string[]) =>
    startTalk('node', ['bin/podium.js', 'present', '--no-open', '--port', `${port}`, ...flags])

  beforeAll(async () => {
    port = await findFreePort()
    privateFiles = writePrivateFiles()
    talk = await start()

    const contexts = await Promise.all([createContext(), createContext()])
    refusedUrls = contexts.map(collectRefusedUrls)
    presenter = await openPage(contexts[0], `${talk.url}presenter/`)
    audience = await openPage(contexts[1], talk.url)
  })
  afterAll(async () => {
    await Promise.all([presenter, audience].map(page => page?.context().close()))
    await talk?.end()
    rmSync(privateFiles.folder, { recursive: true })
  })

  rehearse()

  it('holds the T key and a command while the slide loads', { tags: 'full' }, async () => {
    const release = await holdSlide(14)
    await presenter.reload({ waitUntil: 'commit' })
    await presenter.getByTitle('Go to next slide').waitFor({ timeout: PAGE_LOAD_TIMEOUT })

    await presenter.keyboard.type('tku')
    await presenter.mouse.click(1100, 500)
    await presenter.keyboard.type('bectl label pod B late=yes\n')
    release()
    await expectText(findSlide(audience), 'kubectl label pod B late=yes')
    await expectBlack(false)

    await presenter.keyboard.press('Escape')
    await findField(audience).waitFor({ state: 'detached' })
  })

  it('has dropped no message', () => {
    expect(talk.output()).not.toContain('dropped')
  })

  it('serves only the talk’s deck, and what it imports', async () => {
    expect(refusedUrls.flat()).toEqual([])

    // These slides import diagrams and scenes from the clone.
    const { slides } = parseSync(readFileSync(resolveProjectPath('slides.md'), 'utf8'), 'slides.md')
    for (const { index } of slides.filter(({ content }) => /<Diagram |<Scene /.test(content)))
      expect((await fetch(`${talk.url}slides.md__slidev_${index + 1}.md?import`)).status).toBe(200)

    const paths = privateFiles.files.flatMap(file => [toViteFsUrl(file), `/${relative(projectRoot, file)}`])
    await expectForbidden(paths, talk.url)
  })

  it(
    'resumes at the presenter’s step when the server restarts, even if a slide was still loading',
    { tags: 'full' },
    async () => {
      const release = await holdSlide(30)
      await reload(presenter)
      await talk.end()
      await Promise.all([presenter.waitForEvent('requestfailed'), release()])
      await presenter.locator('#connection-lost').waitFor()
      await presenter.keyboard.press('Space')

      const reloads = [presenter, audience].map(page => page.waitForEvent('load', { timeout: PAGE_LOAD_TIMEOUT }))
      talk = await start()
      await Promise.all(reloads)
      await expectSlide(WATCH)
      await expectStep(3)
    },
  )

  it.runIf(process.platform === 'linux')(
    'follows a phone with --remote, and lets a viewer on another device browse until the next step (needs Linux)',
    { tags: 'full' },
    async () => {
      await Promise.all([presenter, audience].map(page => page.context().close()))
      await talk.end()
      talk = await start('--remote', 'sesame')

      // Podium takes this loopback address for another device.
      const host = '127.0.0.2'
      presenter = await openPage(await createContext(), `http://${host}:${port}/presenter/14?password=sesame`)
      audience = await openPage(await createContext(), `http://${host}:${port}/?password=sesame`)
      await expectSlide(WATCH)

      await audience.keyboard.press('ArrowDown')
      await expect.poll(() => readText(findSlide(audience))).not.toContain(WATCH)
      await presenter.getByTitle('Go to next slide').click()
      await expectSlide(WATCH)
      await expectStep(1)
    },
  )
})

describe('two tabs of a site with notes', { tags: 'full' }, () => {
  let site: FileServer

  beforeAll(async () => {
    site = await serveFolder(await getSiteWithNotes())
    const context = await createContext()
    presenter = await openPage(context, `${site.url}#/presenter/1`)
    audience = await openPage(context, `${site.url}#/1`)
  })
  afterAll(async () => {
    await presenter?.context().close()
    await site?.close()
  })

  rehearse()
})
