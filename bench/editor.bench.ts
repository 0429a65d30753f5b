import type { Page } from 'playwright-chromium'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { launchChromium } from '../src/build/chromium.ts'
import { projectRoot } from '../src/build/run-command.ts'
import { buildEditor } from '../src/build/site/build-editor.ts'
import { serveFolder } from '../src/build/site/serve-folder.ts'

/**
 * Measures the web editor: bytes of a first visit, time from a drop to the slides, and time from an edit to the updated
 * slide.
 */
const RUNS = 5
const lesson = await readFile(join(projectRoot, 'src/editor/example/sky.en.md'), 'utf8')
const getMedian = (values: number[]) => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)]!

/**
 * Drops the lesson on the page.
 * @returns the ms until its slides are rendered
 */
async function measureDrop(page: Page): Promise<number> {
  return page.evaluate(async lesson => {
    const dataTransfer = new DataTransfer()
    dataTransfer.items.add(new File([lesson], 'lesson.md'))
    const start = performance.now()
    document
      .querySelector('.web-editor')!
      .dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }))
    while (document.querySelectorAll('.thumb h1').length < 5) await new Promise(requestAnimationFrame)
    return performance.now() - start
  }, lesson)
}

/**
 * Changes the third slide's title.
 * @returns the ms until the slide shows it
 */
async function measureRetitle(page: Page): Promise<number> {
  await page.locator('.thumb > button').nth(2).click()
  return page.evaluate(async () => {
    const title = document.querySelector<HTMLTextAreaElement>('.opened textarea')!
    title.value = 'Another title'
    title.dispatchEvent(new Event('input'))
    const start = performance.now()
    title.dispatchEvent(new Event('change'))
    while (!document.querySelectorAll('.thumb')[2]!.textContent!.includes('Another title'))
      await new Promise(requestAnimationFrame)
    return performance.now() - start
  })
}

const folder = await mkdtemp(join(projectRoot, 'node_modules', '.bench-'))
await buildEditor(folder)
const server = await serveFolder(folder)
const browser = await launchChromium()
try {
  const runs: { bytes: number; slides: number; click: number }[] = []
  for (let run = 0; run < RUNS; run++) {
    const context = await browser.newContext({ viewport: { width: 1280, height: 900 }, serviceWorkers: 'block' })
    const page = await context.newPage()
    const sizes: Promise<number>[] = []
    // Listen on the context to include the worker's requests.
    context.on('requestfinished', request =>
      sizes.push(
        request.sizes().then(
          ({ responseBodySize }) => responseBodySize,
          () => 0,
        ),
      ),
    )
    await page.goto(`${server.url}desk/?lang=en`, { waitUntil: 'networkidle' })
    const slides = await measureDrop(page)
    await page.waitForLoadState('networkidle')
    const bytes = (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0)
    runs.push({ bytes, slides, click: await measureRetitle(page) })
    await context.close()
  }
  const getMedianResult = (name: keyof (typeof runs)[number]) => getMedian(runs.map(run => run[name]))
  console.log(
    `First visit up to the slides: ${Math.round(getMedianResult('bytes') / 1000)} kB; from the drop to the slides ` +
      `${Math.round(getMedianResult('slides'))} ms, from a click to the slide ${Math.round(getMedianResult('click'))} ms; medians of ${RUNS}`,
  )
} finally {
  await browser.close()
  await server.close()
  await rm(folder, { recursive: true, force: true })
}
