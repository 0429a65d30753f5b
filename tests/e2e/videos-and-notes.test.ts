// @module-tag full
import type { Browser, BrowserContextOptions, Page } from 'playwright-chromium'
import { copyFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import buildCommand from '../../packages/cli/src/commands/build.ts'
import exportCommand from '../../packages/cli/src/commands/export.ts'
import { serveFolder } from '../../packages/cli/src/site/serve-folder.ts'
import { readPdf } from '../../packages/cli/test/read-pdf.ts'
import { test } from './fixtures.ts'
import { waitForSlide } from './geometry.ts'
import { openPage } from './window-scenario.ts'

const ARTICLE = `---
title: Films
lang: en
---

## The drain

\`\`\`mermaid
flowchart LR
  p[Producer] --> w[Worker]
\`\`\`

<!-- note: Point at the box. -->

## Silent

<video src="film.webm" aria-label="Silent" autoplay loop muted poster="poster.jpg"></video>

## Loud

<video autoplay loop aria-label="Loud"><source src="film.webm"></video>

## Afterwards

${'A paragraph that makes the page long enough to scroll.\n\n'.repeat(30)}
## Before the animation

It comes next.

## Animation

![Red, then blue](once.gif)
`

let folder: string
let browser: Browser
let site: Awaited<ReturnType<typeof serveFolder>>

test.beforeAll(async ({ chromium }) => {
  folder = await mkdtemp(join(tmpdir(), 'podium-videos-'))
  await writeFile(join(folder, 'films.md'), ARTICLE)
  await copyFile(resolveProjectPath('tests/fixtures/red-rectangle.webm'), join(folder, 'film.webm'))
  await copyFile(resolveProjectPath('tests/fixtures/image-metadata/photo.jpg'), join(folder, 'poster.jpg'))
  await copyFile(resolveProjectPath('tests/fixtures/red-then-blue.gif'), join(folder, 'once.gif'))
  await buildCommand.execute([join(folder, 'films.md'), '--notes'])
  await exportCommand.execute([join(folder, 'films.md'), '--format', 'html'])

  site = await serveFolder(join(folder, 'films-site'))
  browser = chromium
})
afterAll(async () => {
  await site?.close()
  await rm(folder, { recursive: true, force: true })
})

async function createPage(options: BrowserContextOptions = {}): Promise<Page> {
  const context = await browser.newContext({ serviceWorkers: 'block', ...options })
  onTestFinished(() => context.close())
  return context.newPage()
}

/** Names each video of the page that is playing, previews included. */
function listPlaying(page: Page): Promise<string[]> {
  return page.$$eval('video', videos =>
    videos.filter(({ paused }) => !paused).map(({ ariaLabel, muted }) => `${ariaLabel}${muted ? ', muted' : ''}`),
  )
}

async function waitForVideo(page: Page, label: string): Promise<void> {
  const video = page.locator(`video[aria-label="${label}"]:visible`).first()
  await expect.poll(() => video.evaluate(({ readyState }: HTMLVideoElement) => readyState)).toBeGreaterThan(0)
}

describe.each([
  ['a site', () => `${site.url}#/`],
  ['an HTML file', () => `${pathToFileURL(join(folder, 'films.html')).href}#`],
])('a video with autoplay in %s', (_, getUrl) => {
  it('plays only while its slide is shown', async () => {
    const page = await createPage()
    await page.goto(`${getUrl()}3`)
    await expect.poll(() => listPlaying(page)).toEqual(['Silent, muted'])

    await page.keyboard.press('ArrowDown')
    await expect.poll(() => listPlaying(page)).toEqual(['Loud'])
    await page.keyboard.press('ArrowDown')
    await expect.poll(() => listPlaying(page)).toEqual([])
    await page.keyboard.press('ArrowUp')
    await expect.poll(() => listPlaying(page)).toEqual(['Loud'])
  })

  it('waits if motion is reduced', async () => {
    const page = await createPage({ reducedMotion: 'reduce' })
    await page.goto(`${getUrl()}3`)
    await waitForVideo(page, 'Silent')

    expect(await listPlaying(page)).toEqual([])
  })
})

it('plays no preview, and has its sound only in presenter mode', async () => {
  const projector = await createPage()
  await projector.goto(`${site.url}#/3`)
  await waitForSlide(projector)
  const presenter = await projector.context().newPage()
  await presenter.goto(`${site.url}#/presenter/3`)
  await waitForVideo(presenter, 'Loud')
  await expect.poll(() => listPlaying(presenter)).toEqual(['Silent, muted'])

  await presenter.keyboard.press('ArrowDown')
  await expect.poll(() => Promise.all([presenter, projector].map(listPlaying))).toEqual([['Loud'], ['Loud, muted']])
})

it('plays only a muted video in the reading view, while it is on the screen', async () => {
  const page = await createPage()
  await page.goto(`${site.url}read/`)
  const silent = page.locator('video[aria-label="Silent"]')
  await silent.evaluate(video => video.scrollIntoView({ block: 'center', behavior: 'instant' }))
  await expect.poll(() => listPlaying(page)).toEqual(['Silent, muted'])

  await page.evaluate(() => scrollTo({ top: document.body.scrollHeight, behavior: 'instant' }))
  await expect.poll(() => listPlaying(page)).toEqual([])
})

/** Opens presenter mode and a slide, in two windows of one browser. */
async function openWindows(slide: string): Promise<[presenter: Page, projector: Page]> {
  const presenter = await createPage()
  await presenter.goto(`${site.url}#/presenter/${slide}`)
  await waitForSlide(presenter)

  return [presenter, await openPage(presenter.context(), `${site.url}#/${slide}`)]
}

/** Tells the frame of the animation from a screenshot, since a canvas would always get the first one. */
async function readFrame(page: Page): Promise<string> {
  const screenshot = await page.locator('#slide-content img[alt="Red, then blue"]').screenshot()

  return page.evaluate(
    async bytes => {
      const bitmap = await createImageBitmap(new Blob([Uint8Array.from(bytes)]))
      const context = new OffscreenCanvas(1, 1).getContext('2d')!
      context.drawImage(bitmap, -bitmap.width / 2, -bitmap.height / 2)
      return context.getImageData(0, 0, 1, 1).data[0]! > 127 ? 'red' : 'blue'
    },
    [...screenshot],
  )
}

it('starts a GIF with its slide in both windows, without downloading it again', async () => {
  const windows = await openWindows('animation')
  const [presenter] = windows
  const readFrames = () => Promise.all(windows.map(readFrame))
  await expect.poll(readFrames).toEqual(['blue', 'blue'])
  await presenter.context().setOffline(true)

  // It is repeated if the machine stalls for the whole first frame.
  async function revisit(): Promise<string[]> {
    await presenter.keyboard.press('ArrowUp')
    for (const page of windows) await page.waitForURL(/before-the-animation/)
    await presenter.keyboard.press('ArrowDown')
    return readFrames()
  }
  await expect.poll(revisit).toEqual(['red', 'red'])
  await expect.poll(readFrames).toEqual(['blue', 'blue'])
})

it('takes all windows to the slide in a new presenter URL', async () => {
  const windows = await openWindows('the-drain')
  windows.push(await openPage(windows[0].context(), `${site.url}#/presenter/animation`))

  for (const page of windows) await expect.poll(() => page.url()).toMatch(/\/animation$/)
})

it("shows the presenter's pointer in the other window after the timer has started", async () => {
  const [presenter, projector] = await openWindows('silent')
  await presenter.keyboard.press('ArrowDown')
  await projector.waitForURL(/loud/)

  const slide = (await presenter.locator('#slide-content').boundingBox())!
  const pointer = projector.locator('#slide-content > .pointer-events-none > svg')

  async function pointAt(percent: number): Promise<number> {
    const x = slide.x + (slide.width * percent) / 100
    // Only a change is sent, so each attempt moves twice.
    for (const y of [10, 20]) await presenter.mouse.move(x, slide.y + y)
    return pointer.evaluate(({ style }) => Number.parseFloat(style.left))
  }
  for (const percent of [25, 75]) await expect.poll(() => pointAt(percent)).toBeCloseTo(percent, 0)
})

describe('letter shortcuts', () => {
  async function openSlide(url = `${site.url}#/2`): Promise<Page> {
    const page = await createPage()
    await page.goto(url)
    if (url.startsWith(site.url)) await waitForSlide(page)
    return page
  }

  function readEffects(page: Page): Promise<string[]> {
    return page.evaluate(() => {
      const { classList } = document.documentElement
      const effects = {
        black: classList.contains('black-screen'),
        dark: classList.contains('dark'),
        fullscreen: document.fullscreenElement !== null,
        goto: document.querySelector('#slidev-goto-input:enabled') !== null,
      }
      return Object.entries(effects).flatMap(([name, isOn]) => (isOn ? [name] : []))
    })
  }

  /** Playwright's keyboard only has the US layout. */
  async function pressKey(page: Page, key: string, code: string): Promise<void> {
    const session = await page.context().newCDPSession(page)
    await session.send('Input.dispatchKeyEvent', { type: 'keyDown', key, code, text: key })
    await session.send('Input.dispatchKeyEvent', { type: 'keyUp', key, code })
  }

  it.each(['Control', 'Meta', 'Alt'])('leave letters with %s to the browser', async modifier => {
    const page = await openSlide()
    for (const letter of 'dfg') await page.keyboard.press(`${modifier}+${letter}`)
    await page.keyboard.press('b')

    await expect.poll(() => readEffects(page)).toEqual(['black'])
  })

  it('leave Cmd+` to macOS, which switches windows with it', async () => {
    const page = await openSlide()
    await page.keyboard.press('Meta+`')
    // In the overview, this key would only move the selection.
    await page.keyboard.press('ArrowDown')

    await expect.poll(() => page.locator('#slide-content [data-slidev-no="3"]').isVisible()).toBe(true)
  })

  it('go by position on a Russian layout, except in a text field', async () => {
    const page = await openSlide()
    await pressKey(page, 'а', 'KeyF')
    await pressKey(page, 'в', 'KeyD')
    await pressKey(page, 'и', 'KeyB')
    await expect.poll(() => readEffects(page)).toEqual(['black', 'dark', 'fullscreen'])

    await pressKey(page, 'и', 'KeyB')
    await pressKey(page, 'п', 'KeyG')
    const field = page.locator('#slidev-goto-input:focus')
    await field.waitFor()
    await pressKey(page, 'в', 'KeyD')
    expect(await field.inputValue()).toBe('в')
    expect(await readEffects(page)).toEqual(['dark', 'fullscreen', 'goto'])
  })

  it("open the Go to field below the site's header", async () => {
    const page = await openSlide()
    await page.keyboard.press('g')

    const isClear = (field: Element) => {
      const { left, top, right } = field.getBoundingClientRect()
      const isInFront = [left + 1, right - 1].every(x => document.elementFromPoint(x, top + 1) === field)
      return isInFront && top > document.querySelector('#site-header')!.getBoundingClientRect().bottom
    }
    await expect.poll(() => page.locator('#slidev-goto-input:focus').evaluate(isClear)).toBe(true)
  })

  it('go by position in an HTML file', async () => {
    const page = await openSlide(pathToFileURL(join(folder, 'films.html')).href)
    await pressKey(page, 'а', 'KeyF')

    await expect.poll(() => readEffects(page)).toEqual(['fullscreen'])
  })

  it('go by letter on a Dvorak layout', async () => {
    const page = await openSlide()
    await pressKey(page, 'e', 'KeyD')
    await pressKey(page, 'b', 'KeyN')

    await expect.poll(() => readEffects(page)).toEqual(['black'])
  })
})

describe('printed notes', () => {
  async function readNotes(path: string) {
    const { pages, outline, isTagged } = await readPdf(await readFile(join(folder, path)))
    return { text: pages.join(' ').replaceAll(/\s+/g, ' '), titles: outline.map(({ title }) => title), isTagged }
  }

  it('are in a site that publishes its notes, below the text of their slide', async () => {
    const { text, titles, isTagged } = await readNotes('films-site/speaker-notes.pdf')

    expect(text).toMatch(/Producer.*Worker.*Point at the box\./)
    expect(text).not.toMatch(/Mermaid|flowchart/)
    expect(titles.slice(0, 4)).toEqual(['Films', '1 Films', '2 The drain', '3 Silent'])
    expect(isTagged).toBe(true)
    expect(await readFile(join(folder, 'films-site/read/index.html'), 'utf8')).toContain('../speaker-notes.pdf')
  })

  it('can be exported for some slides', async () => {
    await exportCommand.execute([join(folder, 'films.md'), '--notes', '--range', '2'])
    const { text, titles } = await readNotes('films-notes.pdf')

    expect(text).toMatch(/Producer.*Point at the box\./)
    expect(titles).toEqual(['Films', '2 The drain'])
  })
})
