import type { Browser, Frame, Page } from 'playwright-chromium'
import type { ServedSite } from './fixtures.ts'
import { Buffer } from 'node:buffer'
import { describe, expect, it, onTestFinished } from 'vitest'
import { readPdf } from '../../packages/cli/test/read-pdf.ts'
import { createProject } from '../../packages/cli/test/run-podium.ts'
import { test } from './fixtures.ts'
import { serveFolder } from './serve.ts'

const UNSAVED = 'Your progress isn’t saved here'

let browser: Browser
let site: ServedSite
let siteWithNotes: ServedSite

test.beforeAll(({ chromium, smallSite, sceneSite }) => {
  site = smallSite
  siteWithNotes = sceneSite
  browser = chromium
})

/** Does what Chromium does to a frame when it blocks third-party cookies. The headless shell lacks that setting. */
function blockStorage(): void {
  function deny(): never {
    throw new DOMException('Access is denied for this document.', 'SecurityError')
  }
  const reject = async () => deny()

  for (const name of ['localStorage', 'sessionStorage', 'indexedDB']) Object.defineProperty(window, name, { get: deny })
  Object.assign(navigator.serviceWorker ?? {}, { register: reject, getRegistrations: reject })
  Object.assign(window.caches ?? {}, { keys: reject, match: reject, open: reject })
}

async function openPage(url: string): Promise<Page> {
  const context = await browser.newContext({ serviceWorkers: 'block', reducedMotion: 'reduce', locale: 'en' })
  onTestFinished(() => context.close())
  const page = await context.newPage()
  await page.goto(url)
  return page
}

/** Opens a URL in a frame of a course page. An uncaught error fails the test. */
async function openFrame(url: string): Promise<Frame> {
  const html = `<iframe src="${url}" width="1200" height="680"></iframe>`
  const course = await serveFolder(createProject({ 'index.html': html }))
  onTestFinished(() => course.close())

  const page = await openPage('about:blank')
  const errors: Error[] = []
  page.on('pageerror', error => errors.push(error))
  onTestFinished(() => expect(errors).toEqual([]))

  await page.addInitScript(blockStorage)
  await page.goto(course.url.replace('127.0.0.1', 'localhost'))
  return page.frames()[1]!
}

const waitForSlidev = (scope: Page | Frame) => scope.locator('#prerendered').waitFor({ state: 'detached' })
const clickButton = (frame: Frame, name: string) => frame.getByRole('button', { name, exact: true }).click()

async function labelPod(frame: Frame): Promise<void> {
  await clickButton(frame, 'Label pod B')
  await frame.locator('.view-picture:visible', { hasText: 'version=1' }).waitFor()
}

describe('in a frame on another site, with storage that throws', { tags: 'full' }, () => {
  it('runs the slides, the watch and dark mode', async () => {
    const frame = await openFrame(`${site.url}en/#/watch`)
    await waitForSlidev(frame)
    await frame.getByText(UNSAVED).waitFor()

    await clickButton(frame, 'Change it')
    await labelPod(frame)
    await clickButton(frame, 'Dark mode')
    await frame.locator('html.dark:not(.light)').waitFor()
  })

  it('runs slides that have notes', async () => {
    const frame = await openFrame(siteWithNotes.url)
    await waitForSlidev(frame)

    await frame.locator('#slide-content').click()
    await expect.poll(() => frame.url()).toContain('#/2')
    await frame.page().keyboard.press('ArrowDown')
    await expect.poll(() => frame.url()).toContain('#/3')
  })

  it('runs the reading view, its search and its watch', async () => {
    const frame = await openFrame(`${site.url}en/read/`)
    await frame.getByText(UNSAVED).waitFor()

    await frame.getByRole('searchbox').fill('group of containers')
    await frame.locator('.results a', { hasText: 'What a pod is' }).click()
    await frame.waitForURL(/#pod/)

    const watch = frame.locator('.player[data-file^=etcd-watch]')
    await watch.scrollIntoViewIfNeeded()
    await watch.locator('.view-picture').waitFor()
    await labelPod(frame)
  })

  it('opens a link to another site in a tab', async () => {
    const frame = await openFrame(`${site.url}fr/read/`)
    await frame.getByText('Votre progression n’est pas enregistrée ici').waitFor()
    const html = `<a href="${siteWithNotes.url}licenses.txt">Ailleurs</a>`
    await frame.locator('h1').evaluate((title, html) => title.insertAdjacentHTML('afterend', html), html)

    await Promise.all([frame.page().waitForEvent('popup'), frame.getByRole('link', { name: 'Ailleurs' }).click()])
    expect(frame.url()).toContain('fr/read/')
  })

  it('counts a solved exercise until the page closes', async () => {
    const frame = await openFrame(`${site.url}play/#task/hello`)
    await frame.locator('.live-cluster[data-ready]').waitFor()
    const prompt = frame.getByRole('textbox', { name: 'Command line' })
    await prompt.fill('kubectl run hello --image=nginx')
    await prompt.press('Enter')
    await frame.getByRole('heading', { name: 'Solved: Start a pod' }).waitFor()

    await frame.getByRole('button', { name: /^My results/ }).click()
    expect(await frame.locator('dialog textarea').inputValue()).toContain('Exercises solved: 1')
    expect(await frame.getByRole('dialog').textContent()).toContain('before you leave this page')
  })

  it('opens a file in the web editor', async () => {
    const frame = await openFrame(`${site.url}desk/`)
    const [chooser] = await Promise.all([frame.page().waitForEvent('filechooser'), clickButton(frame, 'Choose a file')])
    const buffer = Buffer.from('# Tides\n\n## Flood\n\nThe water rises.\n')
    await chooser.setFiles({ name: 'tides.md', mimeType: 'text/markdown', buffer })

    await frame.locator('.slidev-layout', { hasText: 'The water rises' }).first().waitFor()
  })
})

describe('a site without notes', () => {
  it('shows the slide for a presenter URL, and the first slide for any other path', async () => {
    const page = await openPage(`${site.url}en/#/presenter/watch?clicks=1`)
    await waitForSlidev(page)
    expect(new URL(page.url()).hash).toBe('#/watch?clicks=1')
    await page.getByRole('button', { name: /^My results/ }).waitFor()
    expect(await page.getByText(UNSAVED).isVisible()).toBe(false)

    await page.goto(`${site.url}en/#/no/such/slide`)
    await page.locator('#no-such-slide').waitFor()
  })

  it('blacks out the screen until the next step', async () => {
    const page = await openPage(`${site.url}en/`)
    await waitForSlidev(page)

    for (const key of ['b', '.']) {
      await page.keyboard.press(key)
      await page.locator('html.black-screen').waitFor()
      await page.keyboard.press('ArrowRight')
      await page.locator('html:not(.black-screen)').waitFor()
    }
  })

  it('prints a slide without its controls, and names no PDF if there is none', async () => {
    const page = await openPage(`${site.url}en/#/watch`)
    await page.getByRole('button', { name: 'Change it' }).waitFor()
    await page.emulateMedia({ media: 'print' })

    expect(await page.getByRole('heading', { name: 'A watch' }).isVisible()).toBe(true)
    expect(await page.locator('button:visible, #print-hint').count()).toBe(0)
  })
})

describe('a site with notes and a PDF', () => {
  it('prints one page, with the URL of the PDF', async () => {
    const page = await openPage(siteWithNotes.url)
    await waitForSlidev(page)

    const { pages } = await readPdf(await page.pdf({ preferCSSPageSize: true }))
    expect(pages).toEqual([expect.stringContaining(`${siteWithNotes.url}slides.pdf`)])
  })

  it('uncovers a page that has no current slide', async () => {
    const page = await openPage(`${siteWithNotes.url}#/notes`)

    await expect.poll(() => page.locator('#prerendered').count()).toBe(0)
  })
})
