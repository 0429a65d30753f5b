/** Generates the images in docs/images/. */
import type { Buffer } from 'node:buffer'
import type { Browser, Page } from 'playwright-core'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import process from 'node:process'
import { stripVTControlCharacters } from 'node:util'
import { UserError } from '#base/errors'
import { launchChromium } from '../packages/cli/src/browser/chromium.ts'
import { parseCommandLine, projectRoot, runAndReport } from '../packages/cli/src/log/run-command.ts'
import { escapeHtml } from '../packages/cli/src/site/meta-tags.ts'
import { SLIDEV_SELECTORS } from '../packages/client/src/shared/slidev-internals.ts'
import { captureModelTalk, captureOutline, captureTalkSlides, captureWatchExample } from './capture-examples.ts'
import { captureLayouts, captureThemes } from './capture-galleries.ts'
import { recordScene } from './record-scene.ts'
import { renderNightAnimation } from './render-night-animation.ts'
import { renderSceneGallery } from './render-scene-gallery.ts'

const OUTPUT = join(projectRoot, 'docs/images')
const SAMPLE_ARTICLE = join(projectRoot, 'packages/cli/src/init/template/talk.md')

/** The slides that the README plays, with their number of clicks. */
const COMPONENT_CLICKS = { 'etcd-watch': 5, 'scheduler-decision': 5 }
const TALK_SLIDE = 'deployment-life?clicks=3'
/** The headings of the sample article that the README shows, with their slides' route aliases. */
const SAMPLE_SECTIONS = { 'The path of a request': 'the-path-of-a-request', 'In code': 'in-code' }

const CANVAS = { width: 980, height: 552 }
const DESKTOP = { width: 1440, height: 860 }

const RE_SLIDES_URL = /(http:\/\/localhost:\d+\/)\s/
const RE_EDITOR_URL = /Editor: (\S+)\s/

/** Runs `podium present` during the callback, which can wait for a URL that the command prints. */
async function withPresentation(
  args: string[],
  use: (waitForUrl: (pattern: RegExp) => Promise<string>) => Promise<void>,
): Promise<void> {
  const command = [...process.execArgv, 'packages/cli/src/podium.ts', 'present', ...args, '--no-open']
  const server = spawn(process.execPath, command, { cwd: projectRoot, stdio: ['ignore', 'pipe', 'inherit'] })
  const closed = once(server, 'close')
  let output = ''
  server.stdout.on('data', chunk => (output += chunk))
  try {
    await use(async pattern => {
      for (;;) {
        const url = pattern.exec(stripVTControlCharacters(output))?.[1]
        if (url) return url
        if (server.exitCode !== null) throw new Error(`podium present exited:\n${output}`)
        await Promise.race([once(server.stdout, 'data'), closed])
      }
    })
  } finally {
    server.kill('SIGINT')
    await closed
  }
}

async function openPage(browser: Browser, viewport: typeof CANVAS, deviceScaleFactor: number): Promise<Page> {
  const page = await browser.newPage({ viewport, deviceScaleFactor, locale: 'en', reducedMotion: 'reduce' })
  page.setDefaultTimeout(240_000)
  return page
}

async function takeScreenshot(page: Page, url: string, selector = `${SLIDEV_SELECTORS.page} h1`): Promise<Buffer> {
  await page.goto(url)
  await page.waitForSelector(`${selector}:visible`)
  await page.evaluate(() => document.fonts.ready.then(() => {}))
  // Slides fade in. Presenter mode and the editor also load further slides and diagrams.
  await page.waitForTimeout(selector.includes(SLIDEV_SELECTORS.page) ? 1500 : 10_000)
  return page.screenshot()
}

async function saveImage(name: string, content: Buffer | string): Promise<void> {
  await mkdir(dirname(join(OUTPUT, name)), { recursive: true })
  await writeFile(join(OUTPUT, name), content)
  console.log(`docs/images/${name}`)
}

async function captureTalk(browser: Browser): Promise<void> {
  await saveImage('night.svg', await renderNightAnimation())
  await saveImage('talk.png', await captureTalkSlides(browser))
  await withPresentation([], async waitForUrl => {
    const url = await waitForUrl(RE_SLIDES_URL)
    const presenter = await openPage(browser, DESKTOP, 1)
    await saveImage('presenter.png', await takeScreenshot(presenter, `${url}presenter/${TALK_SLIDE}`, '.note'))
    await presenter.close()
  })
}

async function captureComponents(browser: Browser): Promise<void> {
  await withPresentation([], async waitForUrl => {
    const url = await waitForUrl(RE_SLIDES_URL)
    for (const [slide, clicks] of Object.entries(COMPONENT_CLICKS)) {
      await saveImage(`${slide}.gif`, await recordScene(browser, url + slide, clicks))
    }
  })
}

async function captureSampleArticle(browser: Browser): Promise<void> {
  const sections = (await readFile(SAMPLE_ARTICLE, 'utf8')).split(/^(?=## )/m)
  await withPresentation([SAMPLE_ARTICLE], async waitForUrl => {
    const url = await waitForUrl(RE_SLIDES_URL)
    const page = await openPage(browser, CANVAS, 1.5)
    const rows: string[] = []
    for (const [heading, alias] of Object.entries(SAMPLE_SECTIONS)) {
      const source = sections.find(section => section.startsWith(`## ${heading}`))
      if (!source) throw new Error(`The sample article has no heading "${heading}"`)
      const slide = await takeScreenshot(page, `${url}${alias}?clicks=99`)
      rows.push(
        `<pre>${escapeHtml(source.trim())}</pre><b>→</b><img src="data:image/png;base64,${slide.toString('base64')}">`,
      )
    }
    await page.goto('about:blank')
    await page.setContent(`<style>
      body { margin: 0; padding: 20px; display: grid; grid-template-columns: 1fr auto 500px; gap: 20px 14px }
      body { background: #e6e8eb } b { align-self: center; font: 28px system-ui; color: #555 }
      pre { margin: 0; padding: 18px; background: #1a1f26; color: #e8eaed; font: 14px/20px monospace }
      pre, img { border-radius: 8px } img { width: 100% }
    </style>${rows.join('')}`)
    await saveImage('article.png', await page.screenshot({ fullPage: true }))
    await page.close()
    const editor = await openPage(browser, DESKTOP, 1)
    const diagram = '.thumb svg:has-text("Database")'
    await saveImage('editor.png', await takeScreenshot(editor, await waitForUrl(RE_EDITOR_URL), diagram))
    await editor.close()
  })
}

async function saveImages(images: [path: string, image: Buffer][]): Promise<void> {
  for (const [path, image] of images) await saveImage(path, image)
}

const GROUPS = new Map(
  Object.entries({
    components: captureComponents,
    talk: captureTalk,
    article: captureSampleArticle,
    outline: async (browser: Browser) => saveImage('outline.png', await captureOutline(browser)),
    model: async (browser: Browser) => saveImage('model-talk.png', await captureModelTalk(browser)),
    watch: async () => saveImage('watch-example.png', await captureWatchExample()),
    layouts: async () => saveImages(await captureLayouts()),
    themes: async (browser: Browser) => saveImages(await captureThemes(browser)),
    scenes: renderSceneGallery,
  }),
)

const usage = `Usage: npm run pictures [-- GROUP...]
Regenerate the images in docs/images/.
  GROUP  Only these images: ${[...GROUPS.keys()].join(', ')}`

await runAndReport(async () => {
  const { positionals } = parseCommandLine(usage, {})
  const unknown = positionals.find(name => !GROUPS.has(name))
  if (unknown) throw new UserError(`unknown group "${unknown}". Valid groups: ${[...GROUPS.keys()].join(', ')}`)
  await using browser = await launchChromium()
  for (const [name, capture] of GROUPS) {
    if (positionals.length === 0 || positionals.includes(name)) await capture(browser)
  }
})
