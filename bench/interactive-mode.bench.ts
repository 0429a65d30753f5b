/**
 * Compares the main-thread time from pressing `t` until the cluster is ready with that of loading the slide. Uses the
 * browser tests' site of scenes.
 */
import type { Page } from 'playwright-chromium'
import { launchChromium } from '../packages/cli/src/browser/chromium.ts'
import { getSceneSite } from '../tests/e2e/built-site.ts'
import { serveFolder } from '../tests/e2e/serve.ts'
import { measureMedianPair } from './compare-times.ts'
import { reportRatio } from './report.ts'

const MAX_RATIO = 0.55
const CPU_SLOWDOWN = 4
const RUNS = 3

/** Returns seconds of main-thread time. */
async function measureStart(page: Page, url: string): Promise<{ load: number; start: number }> {
  const devtools = await page.context().newCDPSession(page)
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN })
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' })
  const readTaskTime = async () => {
    const { metrics } = await devtools.send('Performance.getMetrics')
    return metrics.find(({ name }) => name === 'TaskDuration')!.value
  }
  await page.goto(`${url}#/12?clicks=7`)
  await page.locator('.view-scene:visible').waitFor()
  const load = await readTaskTime()
  // The cluster is preloaded while the slide is shown.
  await page.waitForTimeout(5_000)
  const before = await readTaskTime()
  await page.keyboard.press('t')
  await page.locator('.live-cluster[data-ready]').waitFor()
  return { load, start: (await readTaskTime()) - before }
}

await using server = await serveFolder(await getSceneSite())
await using browser = await launchChromium()
const times = await measureMedianPair(RUNS, async () => {
  const page = await browser.newPage({ serviceWorkers: 'block' })
  const { start, load } = await measureStart(page, server.url)
  await page.close()
  return [start, load]
})
reportRatio('From pressing t to a ready cluster, relative to loading the slide', times, MAX_RATIO)
