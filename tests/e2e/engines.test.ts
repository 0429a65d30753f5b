// @module-tag full
import type { Tab } from './engines/engine.ts'
import type { FileServer } from './serve.ts'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { getBuiltSite, getSmallSite } from './built-site.ts'
import { firefox } from './engines/firefox.ts'
import { webkit } from './engines/webkit.ts'
import { serveFolder } from './serve.ts'

/** Runs in the page: the text of all rendered elements that match. */
function readText(selector: string): string {
  const rendered = [...document.querySelectorAll(selector)].filter(element => element.getClientRects().length > 0)
  return rendered.map(element => element.textContent).join('\n')
}

/** Runs in the page: how much of its frame a scaled slide fills. 1 is a perfect fit, a negative value upside down. */
function measureFit(selector: string): number {
  const slide = document.querySelector<HTMLElement>(selector)!
  const frame = slide.parentElement!
  const scale = new DOMMatrix(getComputedStyle(slide).transform).a
  return scale * Math.max(slide.offsetWidth / frame.clientWidth, slide.offsetHeight / frame.clientHeight)
}

describe.each([webkit, firefox])('the site in $name', ({ name, missing, launch }) => {
  let folder: string
  let editorSite: string
  let home: string
  let server: FileServer
  let tab: Tab

  beforeAll(async () => {
    if (missing) return console.warn(`Skipping the ${name} tests: install ${missing} (Debian package names).`)
    folder = await getBuiltSite()
    editorSite = await getSmallSite()
    server = await serveFolder(folder, '/course/')
    home = await mkdtemp(join(tmpdir(), 'podium-test-'))
    tab = await launch(home)
  })
  beforeEach(({ skip }) => skip(missing !== undefined, `install ${missing}`))
  afterAll(async () => {
    await tab?.close()
    await server?.close()
    if (home) await rm(home, { recursive: true, force: true, maxRetries: 5 })
  })

  async function evaluate<Result>(run: (argument: string) => Result, argument = ''): Promise<Result> {
    return JSON.parse(await tab.evaluate(`JSON.stringify((${run})(${JSON.stringify(argument)}) ?? null)`))
  }
  const poll = <Result>(run: (argument: string) => Result, argument = '') =>
    expect.poll(() => evaluate(run, argument), { timeout: 120_000, interval: 300 })
  const click = (selector: string) => evaluate(target => document.querySelector<HTMLElement>(target)!.click(), selector)

  it('shows the home page in one language, with the header', async () => {
    await tab.goto(server.url)
    await poll(readText, 'main h1').toMatch(/^[^\n]+ B$/)
    await poll(() => document.getElementById('site-header')?.shadowRoot?.querySelectorAll('nav a[href]').length).toBe(4)
  })

  it('fits the prerendered cover into the window', async () => {
    // Without its scripts, Slidev never replaces the prerendered slide.
    const html = await readFile(join(folder, 'en/index.html'), 'utf8')
    await writeFile(join(home, 'cover.html'), html.replaceAll(/<(?:script type="module"|link )[^>]*>/g, ''))
    const cover = await serveFolder(home)
    await tab.goto(`${cover.url}cover.html`).finally(cover.close)
    await poll(measureFit, '.prerendered-canvas').toBeCloseTo(1, 1)
  })

  it('shows a slide and goes to its next step', async () => {
    await tab.goto(`${server.url}en/#/lab-delete`)
    await poll(readText, '#slide-content .terminal').toContain('kubectl delete pod')
    await click('.reader-edges button:last-child')
    await poll(readText, '#slide-content .terminal').toContain('deleted from default namespace')
  })

  it('draws a scene in the reading view', async () => {
    await tab.goto(`${server.url}en/read/#deployment-life`)
    await poll(readText, '.passage:has(#deployment-life) .view-picture').toContain('Deployment')
  })

  it('solves an exercise', async () => {
    await tab.goto(`${server.url}play/en.html#task/nobody-home`)
    await poll(readText, '.live-cluster[data-ready]').toContain('scheduler')
    await evaluate(() => document.body.dispatchEvent(new PointerEvent('pointerdown', { bubbles: true })))
    await click('button[aria-label="Inspect scheduler"]')
    await poll(readText, '.workspace-finding').toBe('scheduler: stopped')
    await click('button[aria-label="Start scheduler again"]')
    await poll(readText, 'h1').toContain('Solved')
  })

  it('scales slides to their frames in the web editor', async () => {
    const editorServer = await serveFolder(editorSite)
    onTestFinished(() => editorServer.close())

    await tab.goto(`${editorServer.url}desk/?lang=en`)
    await poll(readText, '.empty button.link').not.toBe('')
    await click('.empty button.link')
    await poll(readText, '.grid .canvas-inner').toContain('Why is the sky blue?')
    await poll(measureFit, '.grid .canvas-inner').toBeCloseTo(1, 1)
    await click('.bar button.main')
    await poll(readText, '.stage .canvas-inner').toContain('Why is the sky blue?')
    await poll(measureFit, '.stage .canvas-inner').toBeCloseTo(1, 1)
  })
})
