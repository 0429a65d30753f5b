import type { Buffer } from 'node:buffer'
import type { Browser, Page } from 'playwright-core'
import type { SiteDeck } from '../src/build/site/site.ts'
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { extname, join, resolve } from 'node:path'
import { launchChromium } from '../src/build/chromium.ts'
import { compileDecks } from '../src/build/deck/compile.ts'
import { parseCommandLine, projectRoot, runAndReport } from '../src/build/run-command.ts'
import { buildSite } from '../src/build/site/build-site.ts'
import { UserError } from '../src/errors.ts'
import { getSlideSelector } from '../src/slidev/shared/slidev-internals.ts'

const usage = `Usage: npm run sheet [-- --lang CODE] [--scheme light|dark] [--site FOLDER]
Write a contact sheet of each deck and colour scheme to dist/sheet/. Each slide shows its last click.
  --lang CODE      Only the deck in this language
  --scheme NAME    Only this colour scheme
  --site FOLDER    Use an existing build, such as dist/site`

const out = join(projectRoot, 'dist', 'sheet')
const canvas = { width: 980, height: 552 }
const columns = 4
const tile = { width: 490, gap: 16 }

const MIME_TYPES: Record<string, string> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
  '.json': 'application/json',
}

/** A fake host whose requests are served from a folder. */
const host = 'http://sheet.invalid'

async function serve(page: Page, folder: string): Promise<void> {
  await page.route(`${host}/**`, async route => {
    const path = decodeURIComponent(new URL(route.request().url()).pathname)
    const file = join(folder, path.endsWith('/') ? `${path}index.html` : path)
    try {
      await route.fulfill({
        body: await readFile(file),
        contentType: MIME_TYPES[extname(file)] ?? 'application/octet-stream',
      })
    } catch {
      await route.fulfill({ status: 404 })
    }
  })
}

/** Screenshots every slide of a deck after its last click. */
async function takeScreenshots(
  browser: Browser,
  folder: string,
  slides: number,
  colorScheme: 'light' | 'dark',
): Promise<Buffer[]> {
  const context = await browser.newContext({ viewport: canvas, colorScheme, reducedMotion: 'reduce' })
  const page = await context.newPage()
  await serve(page, folder)
  const screenshots: Buffer[] = []
  for (let number = 1; number <= slides; number++) {
    await page.goto(`${host}/#/${number}?clicks=99`)
    const slide = page.locator(`${getSlideSelector(number)} .slidev-layout`).first()
    await slide.waitFor()
    await page.evaluate(async () => await document.fonts.ready)
    await page.waitForTimeout(250)
    screenshots.push(await page.screenshot())
  }
  await context.close()
  return screenshots
}

async function writeMontage(browser: Browser, screenshots: Buffer[], file: string): Promise<void> {
  const page = await browser.newPage({ viewport: { width: columns * (tile.width + tile.gap) + tile.gap, height: 100 } })
  const images = screenshots.map(
    (screenshot, index) =>
      `<figure><img src="data:image/png;base64,${screenshot.toString('base64')}">` +
      `<figcaption>${index + 1}</figcaption></figure>`,
  )
  await page.setContent(`<style>
    body { margin: ${tile.gap}px; display: grid; grid-template-columns: repeat(${columns}, ${tile.width}px); gap: ${tile.gap}px; background: #77746d; font: 16px system-ui; color: #fff }
    figure { margin: 0 } img { display: block; width: 100% }
  </style>${images.join('')}`)
  await page.screenshot({ path: file, fullPage: true })
  await page.close()
}

async function writeSheets(
  browser: Browser,
  deck: SiteDeck & { slides: number },
  folder: string,
  schemes: ('light' | 'dark')[],
): Promise<void> {
  for (const scheme of schemes) {
    const file = join(out, `${deck.language}.${scheme}.png`)
    await writeMontage(browser, await takeScreenshots(browser, folder, deck.slides, scheme), file)
    console.log(`dist/sheet/${deck.language}.${scheme}.png  ${deck.slides} slides`)
  }
}

async function main(): Promise<void> {
  const { values } = parseCommandLine(usage, {
    lang: { type: 'string' },
    language: { type: 'string' },
    scheme: { type: 'string' },
    site: { type: 'string' },
  })
  // `--language` is the name in earlier releases.
  const selectedLanguage = values.lang ?? values.language
  const decks = (await compileDecks()).filter(({ language }) => !selectedLanguage || language === selectedLanguage)
  if (!decks.length) throw new UserError(`deck.config.ts: no deck has the language "${selectedLanguage}"`)
  const schemes = (['light', 'dark'] as const).filter(scheme => !values.scheme || scheme === values.scheme)
  const built = values.site ? undefined : await mkdtemp(join(tmpdir(), 'podium-sheet-'))
  const site = resolve(values.site ?? built!)
  await mkdir(out, { recursive: true })
  const browser = await launchChromium()
  try {
    if (built) await buildSite({ decks: decks.map(deck => ({ ...deck, article: undefined, pdf: false })), out: site })
    for (const deck of decks)
      await writeSheets(browser, deck, built && decks.length === 1 ? site : join(site, deck.language), schemes)
    const sheets = decks
      .flatMap(({ language }) =>
        schemes.map(
          scheme =>
            `<h2>${language}, ${scheme}</h2>` +
            `<img style="width:100%" src="${language}.${scheme}.png" alt="All slides: ${language}, ${scheme}">`,
        ),
      )
      .join('')
    await writeFile(
      join(out, 'index.html'),
      `<!doctype html><meta charset="utf-8"><title>Contact sheets</title>${sheets}`,
    )
  } finally {
    await browser.close()
    if (built) await rm(built, { recursive: true, force: true })
  }
}

await runAndReport(main)
