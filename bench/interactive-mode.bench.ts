/** Main-thread time from pressing `t` on a scene until its cluster is ready, with the CPU throttled. */
import type { Page } from 'playwright-chromium'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { launchChromium } from '../src/build/chromium.ts'
import { buildSite } from '../src/build/site/build-site.ts'
import { serveFolder } from '../src/build/site/serve-folder.ts'
import { resolveProjectPath } from '../src/paths.ts'

const MAX_MS = 500
const SLOWDOWN = 4
const RUNS = 5

async function measureStart(page: Page, url: string): Promise<number> {
  await page.goto(`${url}#/12?clicks=7`)
  await page.locator('.view-scene:visible').waitFor()
  // The cluster is preloaded while the slide is shown.
  await page.waitForTimeout(3_000)
  const devtools = await page.context().newCDPSession(page)
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: SLOWDOWN })
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' })
  const readTaskTime = async () => {
    const { metrics } = await devtools.send('Performance.getMetrics')
    return metrics.find(({ name }) => name === 'TaskDuration')!.value * 1000
  }
  const before = await readTaskTime()
  await page.keyboard.press('t')
  await page.locator('.live-cluster[data-ready]').waitFor()
  return (await readTaskTime()) - before
}

const folder = await mkdtemp(join(tmpdir(), 'podium-bench-'))
const entry = resolveProjectPath('tests/fixtures/scenes/slides.md')
await buildSite({ decks: [{ entry, language: 'en', title: 'Scenes', pdf: false }], out: folder })
const server = await serveFolder(folder)
const browser = await launchChromium()
try {
  // Other load can only add time, so the best run counts.
  let best = Infinity
  for (let run = 0; run < RUNS; run++) {
    const page = await browser.newPage()
    best = Math.min(best, await measureStart(page, server.url))
    await page.close()
  }
  console.log(`Interactive mode starts in ${best.toFixed(0)} ms (limit: ${MAX_MS} ms, CPU ${SLOWDOWN}× slower)`)
  if (best >= MAX_MS) process.exitCode = 1
} finally {
  await browser.close()
  await server.close()
  await rm(folder, { recursive: true, force: true })
}
